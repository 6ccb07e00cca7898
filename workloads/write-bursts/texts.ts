import { KEYS_PER_SESSION } from './own-rows.js'

/** The table with a unique key. */
export const KEYED = '${schema}.keyed'
/** The table without a key, in which a write that is applied twice leaves a duplicate row. */
export const PLAIN = '${schema}.plain'
export const COUNTERS = '${schema}.counters'

export const COUNTERS_MAX = 4

export function buildTableSetupSql({
  hasKeys,
  moreColumns = '',
}: {
  readonly hasKeys: boolean
  readonly moreColumns?: string
}): readonly string[] {
  const key = hasKeys ? ' PRIMARY KEY' : ''
  const counters = Array.from({ length: COUNTERS_MAX }, (_, counter) => `(${counter}, 0)`)
  return [
    `CREATE TABLE ${KEYED} (k BIGINT${key}, v INTEGER NOT NULL)`,
    `CREATE TABLE ${PLAIN} (k BIGINT, v INTEGER NOT NULL${moreColumns})`,
    `CREATE TABLE ${COUNTERS} (k INTEGER, n INTEGER${moreColumns})`,
    `INSERT INTO ${COUNTERS}${moreColumns && ' (k, n)'} VALUES ${counters.join(', ')}`,
  ]
}

const ALL = `(SELECT k, v FROM ${KEYED} UNION ALL SELECT k, v FROM ${PLAIN}) AS written`

/** A checksum query whose result differs between two nodes if one is missing a write. */
export const TOTALS = `SELECT count(*) AS rows, sum(k) AS keys, sum(v) AS total, (SELECT sum(n) FROM ${COUNTERS}) AS counted FROM ${ALL}`

/** Returns the name by which `ALL_ROWS` and the expected writes know a table. */
export function removeSchema(table: string): string {
  return table.slice(table.indexOf('.') + 1)
}

/** Also says which table has each row, because a row in the other table is a lost write. */
export const ALL_ROWS = [KEYED, PLAIN]
  .map((table) => `SELECT k, v, '${removeSchema(table)}' AS t FROM ${table}`)
  .join(' UNION ALL ')
export const ALL_COUNTERS = `SELECT k, n FROM ${COUNTERS}`

export const SUMS_BY_SESSION = `SELECT min(k) AS first, count(*) AS rows, sum(v) AS total FROM ${ALL} GROUP BY k - k % ${KEYS_PER_SESSION}`

export function buildSessionSumsSql(
  table: string,
  sessionNumber: number,
  except: readonly string[],
): string {
  const first = sessionNumber * KEYS_PER_SESSION
  const own = `k BETWEEN ${first} AND ${first + KEYS_PER_SESSION - 1}`
  const sure = except.length > 0 ? ` AND k NOT IN (${except.join(', ')})` : ''
  return `SELECT count(*) AS rows, sum(v) AS total FROM ${table} WHERE ${own}${sure}`
}
