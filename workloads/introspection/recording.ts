import {
  type Driver,
  formatStandIn,
  quoteString,
  type Statement,
  statement,
} from '../../src/building-blocks.js'

/** A recorded query. `${schema}`, `${table}` and `${oid}` stand for the recorded schema, table and OID. */
export interface RecordedQuery extends Pick<Statement, 'sql' | 'params' | 'delivery' | 'wire'> {
  readonly name: string
}

/** The queries that a client sends for one command or method. */
export interface RecordedCall {
  readonly name: string
  readonly queries: readonly RecordedQuery[]
}

export interface Recording {
  readonly driver: Driver
  readonly calls: readonly RecordedCall[]
}

const TABLE_PLACEHOLDER = '${table}'

export function getClientName({ driver }: Recording): string {
  return driver.name.split(' ')[0] ?? ''
}

/** Whether a call describes one table, instead of listing the schema. */
export function isAboutTable(call: RecordedCall): boolean {
  return JSON.stringify(call).includes(TABLE_PLACEHOLDER)
}

/** The table's name must have no character that is special in LIKE patterns or regular expressions. */
export function buildCatalogStatement(
  query: RecordedQuery,
  call: string,
  table?: string,
): Statement {
  const { name, sql, params, ...protocol } = query
  const inLiteral = quoteString(table ?? '').slice(1, -1)
  return statement(formatStandIn({ call, name, table }, params.length), {
    ...protocol,
    postgres: sql.replaceAll(TABLE_PLACEHOLDER, () => inLiteral),
    params: params.map((one) =>
      one.text === TABLE_PLACEHOLDER ? { ...one, text: table ?? null } : one,
    ),
    compare: { rows: 'none', because: 'the oracle introspection checks it' },
  })
}
