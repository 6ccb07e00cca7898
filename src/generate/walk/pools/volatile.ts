import type { Pools } from '../scene.js'

const SHARED_CLOCKS = [
  'now()',
  'CURRENT_TIMESTAMP',
  'transaction_timestamp()',
  'CURRENT_TIME',
  'LOCALTIMESTAMP',
  'LOCALTIME',
  'NOW ( )',
  '"now"()',
]
const SHARED_RANDOM = [
  'random()',
  'gen_random_uuid()',
  'RANDOM(/* none */)',
  'md5(CAST(random() AS VARCHAR))',
]
const DUCKDB_CLOCKS = [
  ...SHARED_CLOCKS,
  'get_current_timestamp()',
  'get_current_time()',
  'current_localtimestamp()',
  'epoch_us(now())',
]
const DUCKDB_RANDOM = [...SHARED_RANDOM, 'uuid()', 'uuidv4()', 'uuidv7()', 'txid_current()']

/** A clock or a random value, as text. */
export function drawVolatileCall({ language, dice }: Pools): string {
  const calls = dice.pick(
    language.isShared ? [SHARED_CLOCKS, SHARED_RANDOM] : [DUCKDB_CLOCKS, DUCKDB_RANDOM],
  )
  // The first two are the usual spellings, which a server may handle in some positions only.
  return `CAST(${dice.pick(dice.chance(1, 2) ? calls.slice(0, 2) : calls)} AS VARCHAR)`
}

/** In some clauses, DuckDB takes a keyword such as CURRENT_TIME for a column. */
export function replaceKeywords(call: string): string {
  return call.replace(/\b(?:CURRENT_|LOCAL)TIME(?:STAMP)?\b/, 'now()')
}

const NUMBERS = 'generate_series(1, 3000) AS series(i)'

const SHARED_UNORDERED = {
  'GROUP BY with LIMIT': `SELECT i FROM ${NUMBERS} GROUP BY i LIMIT 1`,
  'ORDER BY with ties': `SELECT i FROM ${NUMBERS} ORDER BY i % 2 LIMIT 1`,
  'ORDER BY random()': `SELECT i FROM ${NUMBERS} ORDER BY random() LIMIT 1`,
  'DISTINCT ON': `SELECT DISTINCT ON (i > 0) i FROM ${NUMBERS}`,
  string_agg: `SELECT md5(string_agg(CAST(i AS VARCHAR), ',')) FROM (SELECT DISTINCT i FROM ${NUMBERS}) AS ids`,
  'row_number()': `SELECT sum(i * place) FROM (SELECT i, row_number() OVER () AS place FROM ${NUMBERS} GROUP BY i) AS places`,
}

const DUCKDB_UNORDERED = {
  ...SHARED_UNORDERED,
  'USING SAMPLE': `SELECT i FROM ${NUMBERS} USING SAMPLE 1 ROWS`,
  TABLESAMPLE: `SELECT i FROM ${NUMBERS} TABLESAMPLE reservoir(1 ROWS)`,
  any_value: `SELECT any_value(i) FROM (SELECT DISTINCT i FROM ${NUMBERS})`,
}

interface VolatileExpression {
  readonly name: string
  readonly expression: string
  /** Whether PostgreSQL has it too. */
  readonly isShared: boolean
}

/** Every call and query above, for the listed combinations. */
export const VOLATILE_EXPRESSIONS: readonly VolatileExpression[] = [
  ...[...DUCKDB_CLOCKS, ...DUCKDB_RANDOM].map((name) => ({
    name,
    expression: name,
    isShared: [...SHARED_CLOCKS, ...SHARED_RANDOM].includes(name),
  })),
  ...Object.entries(DUCKDB_UNORDERED).map(([name, query]) => ({
    name,
    expression: `(${query})`,
    isShared: name in SHARED_UNORDERED,
  })),
]
