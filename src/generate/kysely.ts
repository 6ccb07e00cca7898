import {
  type Compilable,
  DummyDriver,
  Kysely,
  PostgresAdapter,
  PostgresIntrospector,
  PostgresQueryCompiler,
  type RawBuilder,
  sql,
} from 'kysely'
import { assert } from '../core/errors.js'
import { type Delivery, type Parameter, type Statement, statement } from '../core/statement.js'
import type { TypedText } from './columns/scalar.js'
import { asParameter } from './writer.js'

/** Accepts any table and column names, because a plan's schema only exists while the plan is generated. */
export type AnySchema = Readonly<Record<string, Readonly<Record<string, unknown>>>>

export const builder = new Kysely<AnySchema>({
  dialect: {
    createAdapter: () => new PostgresAdapter(),
    createDriver: () => new DummyDriver(),
    createIntrospector: (db) => new PostgresIntrospector(db),
    createQueryCompiler: () => new PostgresQueryCompiler(),
  },
})

/** A value with its type, as an expression in a query: `$n::T`. */
export function typedValue(value: TypedText): RawBuilder<unknown> {
  const { parameter, sql: around } = asParameter(value)
  const [before, after] = around('\u0000').split('\u0000')
  return sql`${sql.raw(before ?? '')}${parameter}${sql.raw(after ?? '')}`
}

/**
 * Compiles a kysely query whose values were added with `typedValue`. A query with values needs the
 * `extended` or `prepared` mode, because a simple query has no parameters.
 */
export function compiled(
  query: Compilable,
  delivery: Delivery,
  more: Partial<Pick<Statement, 'expect' | 'compare'>> = {},
): Statement {
  const { sql: text, parameters } = query.compile()
  assert(delivery !== 'simple' || parameters.length === 0, 'a simple query has no parameters')
  return statement(text, { params: parameters.map(requireTypedParameter), delivery, ...more })
}

function requireTypedParameter(value: unknown): Parameter {
  const parameter = value as Parameter
  assert(typeof parameter?.type === 'string', 'a parameter has no type')
  return parameter
}
