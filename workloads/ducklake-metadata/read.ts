import type { Comparison, Parameter, Statement } from '../../src/building-blocks.js'
import type { Catalog, Change } from './catalog/catalog.js'

/** A query with its comparison rule, or a write outside a batch. `{M}` stands for the metadata schema. */
export interface ClientQuery extends Partial<Change> {
  readonly sql: string
  readonly compare?: Comparison
  readonly expect?: Statement['expect']
  readonly params?: readonly Parameter[]
  /** Set if the client sends the query by COPY. An endpoint without COPY gets it as a simple query. */
  readonly delivery?: 'copy'
  readonly features?: readonly string[]
}

/** Builds queries for a catalog. Returns an empty list if there is nothing to query. */
export type ClientQueryMaker = (catalog: Catalog, pick: QueryChoices) => readonly ClientQuery[]

export interface QueryChoices {
  readonly target: number
  readonly value: number
}

export const ORDERED: Comparison = { rows: 'ordered', because: 'ORDER BY is total' }
export const BAG: Comparison = { rows: 'bag', because: 'no total ORDER BY' }
export const ONE_ROW: Comparison = { rows: 'ordered', because: 'one row' }

export function buildUnorderedQuery(sql: string, ...features: readonly string[]): ClientQuery {
  return { sql, compare: BAG, features }
}

export function buildOrderedQuery(sql: string, ...features: readonly string[]): ClientQuery {
  return { sql, compare: ORDERED, features }
}

export function buildSingleRowQuery(sql: string, ...features: readonly string[]): ClientQuery {
  return { sql, compare: ONE_ROW, features }
}

/** A query that tests whether a table exists. A catalog error means that it does not. */
export function buildTableExistsQuery(
  table: string,
  exists: boolean,
  ...features: readonly string[]
): ClientQuery {
  return {
    sql: `SELECT NULL AS ge_probe FROM {M}.${table} LIMIT 1`,
    compare: { rows: 'count', because: 'the type of a bare NULL is not determined' },
    expect: exists ? 'ok' : 'catalog',
    features,
  }
}

const PLAIN = { begin: 'begin_snapshot', end: 'end_snapshot' }

/** The SQL condition for the rows visible at a snapshot. Inlined tables may use different column names. */
export function formatVisibleAtSnapshot(version: number, alias = '', names = PLAIN): string {
  const [begin, end] = [`${alias}${names.begin}`, `${alias}${names.end}`]
  return `${version} >= ${begin} AND (${version} < ${end} OR ${end} IS NULL)`
}
