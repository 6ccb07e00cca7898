import {
  type Capability,
  type ErrorClass,
  type Parameter,
  quoteString,
  type Statement,
  statement,
  toStatement,
} from '../../../src/building-blocks.js'

/** A statement whose context decides whether its values are literals or parameters. */
export type Write = string | Statement

/** SQL that PostgreSQL lacks, or understands differently. */
export const DUCKDB: readonly Capability[] = ['duckdb-types']
/** A server in front of a lake may accept a key and ignore it. A working ON CONFLICT proves that it has keys. */
export const KEYS: readonly Capability[] = ['on-conflict']

export function integer(value: number): Parameter {
  return { type: 'INTEGER', text: String(value) }
}

export function text(value: string | null): Parameter {
  return { type: 'VARCHAR', text: value }
}

/** SQL, or a parameter. */
export type Value = string | Parameter

/** A template tag. It inserts values, and lists of them with commas. */
export function write(
  parts: TemplateStringsArray,
  ...values: readonly (Value | readonly Value[])[]
): Statement {
  const params: Parameter[] = []
  const print = (value: (typeof values)[number] = ''): string =>
    [value]
      .flat()
      .map((one) => (typeof one === 'string' ? one : `$${params.push(one)}`))
      .join(', ')
  const sql = parts.map((part, at) => part + print(values[at])).join('')
  return statement(sql, { params, expect: 'ok' })
}

export function printLiteral({ type, text: value }: Parameter): string {
  if (value === null) return 'NULL'
  return type === 'INTEGER' ? value : quoteString(value)
}

/** Replaces the parameters of `write` with literals. A statement that has chosen its protocol mode keeps them. */
export function inline(one: Write): Statement {
  const whole = toStatement(one)
  const { sql, params, delivery } = whole
  if (params.length === 0 || delivery !== 'simple') return whole
  const print = (_: string, at: string): string => printLiteral(params[Number(at) - 1] as Parameter)
  return { ...whole, sql: sql.replaceAll(/\$(\d+)/g, print), params: [] }
}

export function expectError(expect: ErrorClass, one: Write): Statement {
  return { ...toStatement(one), expect }
}

/** A cluster may reject a statement that is hard to replicate, if the statement then has no effect. */
export function allowRejection(one: Write): Statement {
  return { ...toStatement(one), mayReject: true }
}

export function copyIn(sql: string, data: string): Statement {
  return { ...toStatement(sql), copyData: { text: data } }
}
