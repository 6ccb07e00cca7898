import {
  asParameter,
  type Comparison,
  type Delivery,
  type ErrorClass,
  literal,
  type Parameter,
  type Statement,
  statement,
  type TypedText,
  type WireForm,
} from '../../src/building-blocks.js'

export type ValuePrinter = (value: TypedText) => string

/** A statement independent of its protocol mode. `text` can print its values as literals or as parameters. */
export interface LogicalStatement {
  readonly text: (value: ValuePrinter) => string
  /**
   * `read`: a SELECT. `returning`: a write that returns rows. `write`: any other write. `batch`:
   * several SELECTs in one text.
   */
  readonly kind: 'read' | 'returning' | 'write' | 'batch'
  readonly hasValues?: boolean
  readonly expect?: ErrorClass | 'ok'
  readonly compare?: Comparison
}

export interface DeliveryForm {
  readonly delivery: Delivery
  readonly wire?: WireForm
  readonly parameters?: boolean
}

/**
 * Builds the statement for one protocol mode. All steps with the same `same` name must return the
 * same result.
 */
export function buildStatementForMode(
  logical: LogicalStatement,
  sending: DeliveryForm,
  same: string,
): Statement {
  const params: Parameter[] = []
  const asPlaceholder: ValuePrinter = (value) => {
    const { parameter, sql } = asParameter(value)
    params.push(parameter)
    return sql(`$${params.length}`)
  }
  const sql = logical.text(sending.parameters ? asPlaceholder : formatTypedLiteral)
  const { delivery, wire } = sending
  const { expect, compare } = logical
  return statement(sql, { params, delivery, wire, same, expect, compare })
}

/** The type is always printed, so that the column has the same type as with a parameter. */
function formatTypedLiteral(value: TypedText): string {
  return value.text === null ? `NULL::${value.type}` : literal(value, true)
}
