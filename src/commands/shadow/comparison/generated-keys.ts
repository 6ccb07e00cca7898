import type { Column, Outcome } from '../../../core/outcome.js'
import { identifierName, quoteIdentifier, quoteString } from '../../../sql/identifiers.js'
import type { Ask } from './user-tables.js'

const INSERT = /^\s*insert\s+into\s+((?:"[^"]*"|[\w$.])+)(?!["\w$.])[\s\S]*\breturning\b/i
const NEXT =
  /^\s*select\s+nextval\s*\(\s*('(?:[^']|'')[^']*(?:''[^']*)*')(?:::\w+)?\s*\)\s*(?:;\s*)?$/i

/** The start of temporary key values: higher than almost any table's keys, but within a 4-byte integer. */
const SPARE_FROM = 2_000_000_000

/**
 * Makes the candidate generate the same keys as production. Sequence values depend on the arrival
 * order of inserts, and applications keep using production's keys, so the candidate's sequences are
 * set before each insert. This works only with PostgreSQL's sequences.
 */
export class GeneratedKeys {
  /** Maps each table to the sequences of its columns. */
  private readonly sequences = new Map<string, Promise<ReadonlyMap<string, string>>>()

  private spare = SPARE_FROM

  constructor(private readonly ask: Ask) {}

  static isIn(sql: string): boolean {
    return INSERT.test(sql) || NEXT.test(sql)
  }

  /**
   * Sets the candidate's sequences from `given`, production's result. After concurrent inserts,
   * production's keys may have gaps that no sequence can reproduce. The return value is then an
   * UPDATE to run after the insert.
   */
  async give(sql: string, given: Outcome | undefined): Promise<string | undefined> {
    if (given?.kind !== 'rows') return undefined
    const named = NEXT.exec(sql)?.[1]
    const table = INSERT.exec(sql)?.[1]
    const known = table === undefined ? undefined : await this.sequencesOf(table)
    const renumbered: string[] = []
    for (const [at, column] of given.columns.entries()) {
      const sequence = named ?? known?.get(column.name)
      const numbers = given.rows.flatMap((row) => decodeIntegerCell(row[at], column) ?? [])
      const [first] = numbers
      if (sequence === undefined || first === undefined) continue
      const isWithoutGap = numbers.every((number, index) => number === first + index)
      const from = isWithoutGap ? first : this.spare
      await this.ask(`SELECT setval(${sequence}, ${from}, false)`)
      if (isWithoutGap) continue
      this.spare += numbers.length
      const name = quoteIdentifier(column.name)
      const right = numbers.map((number, index) => `WHEN ${from + index} THEN ${number}`)
      renumbered.push(
        `UPDATE ${table} SET ${name} = CASE ${name} ${right.join(' ')} END WHERE ${name} BETWEEN ${from} AND ${from + numbers.length - 1}`,
      )
    }
    return renumbered.length === 0 ? undefined : renumbered.join('; ')
  }

  private sequencesOf(table: string): Promise<ReadonlyMap<string, string>> {
    return this.sequences.getOrInsertComputed(table, () => this.find(table))
  }

  private async find(table: string): Promise<ReadonlyMap<string, string>> {
    const name = quoteString(table)
    const found = await this.ask(
      `SELECT attname, coalesce(pg_get_serial_sequence(${name}, attname), substring(pg_get_expr(adbin, adrelid) FROM '^nextval.''(.+)''::regclass.$'))
FROM pg_attribute LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum WHERE attrelid = ${name}::regclass AND attnum > 0 AND NOT attisdropped`,
    )
    if (found.kind === 'unknown') this.sequences.delete(table)
    if (found.kind !== 'rows') return new Map()
    return new Map(
      found.rows.flatMap(([column, sequence]) =>
        column && sequence ? [[identifierName(column), quoteString(sequence)] as const] : [],
      ),
    )
  }
}

function decodeIntegerCell(cell: string | null | undefined, { type }: Column): number | undefined {
  if (cell == null) return undefined
  if (type.kind === 'pg' && type.format === 'binary') {
    const bytes = Buffer.from(cell, 'latin1')
    if (bytes.length === 4) return bytes.readInt32BE()
    return bytes.length === 8 ? Number(bytes.readBigInt64BE()) : undefined
  }
  return /^-?\d+$/.test(cell) ? Number(cell) : undefined
}
