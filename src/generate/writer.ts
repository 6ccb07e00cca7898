import { type Delivery, type Parameter, type Statement, statement } from '../core/statement.js'
import { quoteString } from '../sql/identifiers.js'
import type { TypedText } from './columns/scalar.js'
import { describeType } from './columns/types.js'

/** Writes the values of one statement: as literals for a simple query, else as parameters. */
export interface StatementWriter {
  readonly delivery: Delivery
  value(value: TypedText): string
  done(sql: string, more?: Partial<Pick<Statement, 'expect' | 'compare'>>): Statement
}

/** With `quoted`, values are always written as `'..'::T`, even if a plain number would do. */
export function statementWriter(delivery: Delivery, quoted = false): StatementWriter {
  const params: Parameter[] = []
  return {
    delivery,
    value(value) {
      if (delivery === 'simple') return literal(value, quoted)
      const { parameter, sql } = asParameter(value)
      params.push(parameter)
      return sql(`$${params.length}`)
    },
    done: (sql, more = {}) => statement(sql, { params, delivery, ...more }),
  }
}

const BARE_NUMBER = /^(?:-?\d{1,18}(?:\.\d+)?|true|false)$/
const BARE_LENGTH_MAX = 18

/** The value as a literal: `'..'::T`, or without quotes if the type and the value allow that exactly. */
export function literal({ type, text }: TypedText, quoted = false): string {
  if (text === null) return 'NULL'
  const bare = !quoted && describeType(type).bare === true && text.length <= BARE_LENGTH_MAX
  return bare && BARE_NUMBER.test(text) ? text : `${quoteString(text)}::${type}`
}

/** The value as a parameter, and the SQL to write around its `$n`. */
export function asParameter({ type, text }: TypedText): {
  readonly parameter: Parameter
  readonly sql: (place: string) => string
} {
  const asText = describeType(type).parameter === 'text' || (text?.includes('BC') ?? false)
  if (!asText) return { parameter: { type, text }, sql: (place) => `${place}::${type}` }
  return { parameter: { type: 'VARCHAR', text }, sql: (place) => `${place}::VARCHAR::${type}` }
}
