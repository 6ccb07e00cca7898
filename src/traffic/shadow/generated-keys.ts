import type { Column, Outcome } from '../../model/outcome.js'
import { identifierName, quoteIdentifier, quoteString } from '../../sql/identifiers.js'
import type { Ask } from './user-tables.js'

const INSERT = /^\s*insert\s+into\s+((?:"(?:[^"]|"")+"|[\w$.])+)[\s\S]*\breturning\b/i
const NEXT = /^\s*select\s+nextval\s*\(\s*('(?:[^']|'')+')(?:::\w+)?\s*\)\s*;?\s*$/i

/** Numbers that hardly any table has reached, and that a column of four bytes can hold. */
const SPARE_FROM = 2_000_000_000

/**
 * Servers number new rows by themselves, in the order in which statements happen to come. Applications go on with the numbers that today's
 * server has given, so the candidate gets the same before it inserts. Only PostgreSQL's sequences can be set.
 */
export class GeneratedKeys {
  /** By table: the sequence of each column that has one. */
  private readonly sequences = new Map<string, Promise<ReadonlyMap<string, string>>>()

  private spare = SPARE_FROM

  constructor(private readonly ask: Ask) {}

  static isIn(sql: string): boolean {
    return INSERT.test(sql) || NEXT.test(sql)
  }

  /**
   * `given`: what today's server has answered. Where sessions had inserted at once, its numbers have gaps, and no sequence gives them: then
   * the result is a statement that has to follow the insert.
   */
  async give(sql: string, given: Outcome | undefined): Promise<string | undefined> {
    if (given?.kind !== 'rows') return undefined
    const named = NEXT.exec(sql)?.[1]
    const table = INSERT.exec(sql)?.[1]
    const known = table === undefined ? undefined : await this.sequencesOf(table)
    const renumbered: string[] = []
    for (const [at, column] of given.columns.entries()) {
      const sequence = named ?? known?.get(column.name)
      const numbers = given.rows.flatMap((row) => integerOf(row[at], column) ?? [])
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
    const known = this.sequences.get(table) ?? this.find(table)
    this.sequences.set(table, known)
    return known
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

function integerOf(cell: string | null | undefined, { type }: Column): number | undefined {
  if (cell == null) return undefined
  if (type.kind === 'pg' && type.format === 'binary') {
    const bytes = Buffer.from(cell, 'latin1')
    if (bytes.length === 4) return bytes.readInt32BE()
    return bytes.length === 8 ? Number(bytes.readBigInt64BE()) : undefined
  }
  return /^-?\d+$/.test(cell) ? Number(cell) : undefined
}
