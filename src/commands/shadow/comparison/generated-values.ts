import { serialize } from 'pg-protocol/dist/serializer.js'
import { matchesInOrder } from '../../../core/matches-in-order.js'
import type { Outcome, Row, Rows } from '../../../core/outcome.js'
import { normalizeIdentifier, quoteIdentifier, quoteString } from '../../../sql/identifiers.js'
import { placedTokens } from '../../../sql/query-tokens.js'
import { splitStatements } from '../../../sql/split.js'
import { changesSchema } from '../../../sql/statement-classes.js'
import { statementKind } from '../../../sql/statement-kind.js'
import type { Doubts } from './doubts.js'
import { findGeneratedColumns, isUnstable, type TableColumn } from './generated-columns.js'
import { FIRST_USER_OID } from './same-response.js'
import { type Ask, IN_USER_SCHEMAS } from './user-tables.js'
import { listWrittenTables } from './written-tables.js'

export const GENERATED_VALUES_DIFFER =
  'each server generated its own timestamps, random values or ids'
const RETURNING =
  /^\s*(?:insert\s+into|update)\s+((?:"[^"]*"|[\w$.])+)(?!["\w$.])[\s\S]*\breturning\b/i
const ASK_AGAIN_MS = 1_000
/** Integer and UUID types, which are likely to be indexed keys. */
const KEY_OIDS = new Set([20, 21, 23, 2950])

/**
 * Both servers' results for a write, and a function that sends a further request in the candidate's
 * transaction.
 */
export interface Returned {
  readonly today: Outcome | undefined
  readonly candidate: Outcome | undefined
  readonly send: (request: Buffer) => Promise<boolean>
}

/**
 * Tracks server-generated values: timestamps, random values and sequence numbers. Values that
 * RETURNING reveals are copied into the candidate's rows, because applications keep using them. For
 * the others, the column is no longer compared.
 */
export class GeneratedValues {
  /**
   * Maps each table to the columns in which the servers store different generated values. Names are
   * in lower case.
   */
  private readonly stored = new Map<string, Set<string>>()
  private readonly columns = new Map<string, readonly TableColumn[]>()
  private views: ReadonlyMap<string, string> | undefined

  constructor(
    private readonly ask: Ask,
    private readonly doubts: Doubts,
  ) {}

  static isReturned(sql: string): boolean {
    return RETURNING.test(sql)
  }

  /** Call for each SQL text that the candidate has executed. */
  async note(text: string, returned?: Returned): Promise<void> {
    const all = splitStatements(text)
    for (const { text: sql } of all) {
      if (changesSchema(statementKind(sql))) {
        this.columns.clear()
        this.views = undefined
        if (
          matchesInOrder(sql, /\btable\b/i, /\b(?:add|select)\b/i) &&
          isUnstable(placedTokens(sql))
        )
          this.doubts.add(GENERATED_VALUES_DIFFER, [sql])
        continue
      }
      for (const table of listWrittenTables(sql) ?? []) {
        const { made, isElsewhere } = findGeneratedColumns(sql, await this.columnsOf(table))
        if (isElsewhere || this.readsGenerated(sql))
          this.doubts.addTable(table, GENERATED_VALUES_DIFFER)
        const same =
          returned && all.length === 1 ? await this.copyToCandidate(sql, table, returned) : []
        for (const { name } of made.filter((one) => !same.includes(one)))
          this.stored.getOrInsert(table, new Set()).add(name.toLowerCase())
      }
    }
  }

  /** Call for a table that a function or trigger writes: any of its generated defaults may have been used. */
  async noteDefaults(table: string): Promise<void> {
    for (const { name, made } of await this.columnsOf(table))
      if (made) this.stored.getOrInsert(table, new Set()).add(name.toLowerCase())
  }

  /**
   * Returns the SQL with its view definitions appended, and the columns that cannot be compared in
   * its result.
   */
  async about(sql: string): Promise<{ readonly text: string; readonly made: ReadonlySet<string> }> {
    this.views ??= new Map(
      (
        await this.rowsOf(
          `SELECT lower(table_name), view_definition FROM information_schema.views WHERE ${IN_USER_SCHEMAS}`,
        )
      ).map(([name, text]) => [name ?? '', text ?? '']),
    )
    const { views } = this
    const texts = new Set([sql])
    for (const text of texts)
      for (const name of listTokenNames(text)) texts.add(views.get(name) ?? sql)
    const text = [...texts].join('\n;')
    const made = this.storedIn(text)
    for (const table of RETURNING.test(sql) ? (listWrittenTables(sql) ?? []) : [])
      for (const { name } of findGeneratedColumns(sql, await this.columnsOf(table)).made)
        made.add(name.toLowerCase())
    return { text, made }
  }

  /** Lists the uncompared columns for the report, such as `orders.created`. */
  get all(): readonly string[] {
    return [...this.stored].flatMap(([table, names]) => [...names].map((one) => `${table}.${one}`))
  }

  private storedIn(sql: string): Set<string> {
    return new Set(listTokenNames(sql).flatMap((name) => [...(this.stored.get(name) ?? [])]))
  }

  /** Whether a write filters on such a column or copies it. */
  private readsGenerated(sql: string): boolean {
    const [made, names] = [this.storedIn(sql), listTokenNames(sql)]
    const from = names.findIndex((name) => name === 'where' || name === 'select')
    return from >= 0 && names.slice(from).some((name) => made.has(name))
  }

  /**
   * Copies production's returned values to the candidate, and returns the columns that are now
   * equal. Sequence numbers are not copied, because another row may already have them.
   */
  private async copyToCandidate(sql: string, table: string, { today, candidate, send }: Returned) {
    if (today?.kind !== 'rows' || candidate?.kind !== 'rows') return []
    if (today.rows.length !== candidate.rows.length) return []
    const columns = await this.columnsOf(table)
    const own = today.columns.map((one) => columns.find(({ name }) => name === one.name))
    const shown = findGeneratedColumns(sql, columns).made.filter((one) => own.includes(one))
    const differs = (column: TableColumn) => {
      const at = own.indexOf(column)
      return today.rows.some((row, index) => row[at] !== candidate.rows[index]?.[at])
    }
    const carried = shown.filter(
      (one) => differs(one) && one.made !== 'number' && one.made !== 'trigger',
    )
    const set = carried.map((one) => own.indexOf(one))
    const where = today.columns.flatMap(({ type }, at) =>
      set.includes(at) || (own[at] && type.kind === 'pg' && KEY_OIDS.has(type.oid)) ? at : [],
    )
    const target = RETURNING.exec(sql)?.[1] ?? ''
    const isCarried =
      set.length > 0 && (await send(buildUpdates(target, today, { candidate, set, where })))
    return shown.filter((one) => !differs(one) || (isCarried && carried.includes(one)))
  }

  private async columnsOf(table: string): Promise<readonly TableColumn[]> {
    const known = this.columns.get(table)
    if (known) return known
    const name = quoteString(table)
    const triggers = await this.rowsOf(
      `SELECT 1 FROM information_schema.triggers WHERE lower(event_object_table) = ${name}`,
    )
    const rows = await this.rowsOf(
      `SELECT column_name, column_default, data_type, is_identity FROM information_schema.columns WHERE ${IN_USER_SCHEMAS} AND lower(table_name) = ${name} ORDER BY table_schema, ordinal_position`,
    )
    const columns = rows.map((row) => ({
      name: row[0] ?? '',
      made: classifyGeneration(row, triggers.length > 0),
    }))
    this.columns.set(table, columns)
    // The transaction that creates the table may still be open.
    if (rows.length === 0) setTimeout(() => this.columns.delete(table), ASK_AGAIN_MS).unref()
    return columns
  }

  private async rowsOf(sql: string): Promise<readonly Row[]> {
    const outcome = await this.ask(sql)
    return outcome.kind === 'rows' ? outcome.rows : []
  }
}

function classifyGeneration(
  [, preset, type, isIdentity]: Row,
  hasTrigger: boolean,
): TableColumn['made'] {
  if (hasTrigger && /^time/i.test(type ?? '')) return 'trigger'
  if (isIdentity === 'YES' || /\bnextval\b/i.test(preset ?? '')) return 'number'
  return isUnstable(placedTokens(preset ?? '')) ? 'default' : undefined
}

function listTokenNames(sql: string): readonly string[] {
  return placedTokens(sql).map(({ text }) => normalizeIdentifier(text))
}

/** Builds an UPDATE for each row. Values keep their original format, text or binary. */
function buildUpdates(
  target: string,
  { columns, rows }: Rows,
  { candidate, set, where }: { candidate: Rows; set: number[]; where: number[] },
): Buffer {
  const messages = rows.flatMap((row, index) => {
    const theirs = candidate.rows[index] ?? []
    const known = where.filter((at) => theirs[at] !== null)
    if (!set.every((at) => known.includes(at))) return []
    const places = [...set, ...known]
    const equal = places.map((at, n) => `${quoteIdentifier(columns[at]?.name ?? '')} = $${n + 1}`)
    const text = `UPDATE ${target} SET ${equal.slice(0, set.length).join(', ')} WHERE ${equal.slice(set.length).join(' AND ')}`
    const declared = places.map((at) => columns[at]?.type).filter((type) => type?.kind === 'pg')
    const values = places.map((at, n) => {
      const cell = (n < set.length ? row : theirs)[at] ?? null
      return cell !== null && declared[n]?.format === 'binary' ? Buffer.from(cell, 'latin1') : cell
    })
    const types = declared.map(({ oid }) => (oid < FIRST_USER_OID ? oid : 0))
    return [serialize.parse({ text, types }), serialize.bind({ values }), serialize.execute()]
  })
  return Buffer.concat([...messages, serialize.sync()])
}

/** Replaces these columns with the same value in both results. Whether a cell is NULL is still compared. */
export function maskGenerated(
  answers: readonly [readonly Outcome[], readonly Outcome[]],
  made: ReadonlySet<string>,
): readonly (readonly Outcome[])[] {
  return answers.map((outcomes) =>
    outcomes.map((outcome, index) => {
      const first = answers[0][index]
      if (outcome.kind !== 'rows' || first?.kind !== 'rows') return outcome
      const same = first.columns.map(({ name }, at) =>
        made.has(name.toLowerCase()) ? first.rows.find((row) => row[at] !== null)?.[at] : undefined,
      )
      const rows = outcome.rows.map((row) => row.map((cell, at) => cell && (same[at] ?? cell)))
      return { ...outcome, rows }
    }),
  )
}

/** Whether the SQL filters, sorts or computes on these columns, rather than only selecting them. */
export function usesGenerated(text: string, made: ReadonlySet<string>, outcome?: Outcome): boolean {
  const selected =
    outcome?.kind === 'rows' ? outcome.columns.map(({ name }) => name.toLowerCase()) : []
  const named = listTokenNames(text)
  const count = (names: readonly string[], name: string) =>
    names.filter((one) => one === name).length
  const isComputed = /\b(?:copy|row_to_json|to_jsonb?|jsonb?_agg)\b/i.test(text)
  const hasStar = /(?:\bselect\s+|[.,]\s*)\*/i.test(text)
  return [...made].some(
    (name) => isComputed || count(named, name) > (hasStar ? 0 : count(selected, name)),
  )
}
