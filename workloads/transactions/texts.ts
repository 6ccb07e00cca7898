import { type Statement, statement } from '../../src/building-blocks.js'

/** Tables with one row per key. Values are appended in `lists`, and overwritten in the others. */
export type TableName = 'lists' | 'registers' | 'accounts'

export const BALANCE = 100

export interface Sizes {
  readonly lists: number
  /** The number of registers, which is also the number of accounts. */
  readonly others: number
}

export function buildTableSetupSql({ lists, others }: Sizes, hasKeys: boolean): readonly string[] {
  const key = hasKeys ? ' PRIMARY KEY' : ''
  return [
    `CREATE TABLE \${schema}.lists (k INTEGER${key}, v VARCHAR)`,
    `CREATE TABLE \${schema}.registers (k INTEGER${key}, v INTEGER)`,
    `CREATE TABLE \${schema}.accounts (k INTEGER${key}, v INTEGER, balance INTEGER)`,
    `INSERT INTO \${schema}.lists VALUES ${formatInitialRows(lists, "'0'")}`,
    `INSERT INTO \${schema}.registers VALUES ${formatInitialRows(others, '0')}`,
    `INSERT INTO \${schema}.accounts VALUES ${formatInitialRows(others, `0, ${BALANCE}`)}`,
  ]
}

function formatInitialRows(count: number, values: string): string {
  return Array.from({ length: count }, (_, key) => `(${key}, ${values})`).join(', ')
}

/** DuckDB has only one isolation level, which corresponds to PostgreSQL's REPEATABLE READ. */
export function buildBeginStatement(isSerializable: boolean): Statement {
  const level = isSerializable ? 'SERIALIZABLE' : 'REPEATABLE READ'
  return statement('BEGIN', { postgres: `BEGIN ISOLATION LEVEL ${level}` })
}

/** Selects the rows that match a condition such as `k = 3`, or all rows if there is none. */
export function buildSelectStatement(table: TableName, condition?: string): Statement {
  const columns = table === 'accounts' ? 'k, v, balance' : 'k, v'
  const where = condition === undefined ? '' : ` WHERE ${condition}`
  return statement(`SELECT ${columns} FROM \${schema}.${table}${where}`)
}

export function buildUpdateStatement(table: TableName, key: number, changes: string): Statement {
  return statement(`UPDATE \${schema}.${table} SET ${changes} WHERE k = ${key}`)
}
