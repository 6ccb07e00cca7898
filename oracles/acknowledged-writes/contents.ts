import {
  type AnsweredWrite,
  type AskedStatement,
  describeRow,
  isInWrittenTable,
  type Mismatch,
  type Row,
} from '../../src/building-blocks.js'
import { buildWriteMismatch } from './write-mismatch.js'

/**
 * A row's allowed values after all writes: one, or several after an unanswered write. Null means
 * that the row is absent.
 */
interface ExpectedRow {
  readonly values: readonly (string | null)[]
  /** The last write that changed the row or tried to. */
  readonly by: AnsweredWrite
  /** The updates and deletes of this row that the server rejected. */
  readonly rejected: readonly RejectedChange[]
  /** What each update that may have been applied has added to the value. */
  readonly increments?: readonly number[]
}

interface RejectedChange {
  readonly by: AnsweredWrite
  /** What the update would have added to the value. Null for a delete. */
  readonly added: number | null
}

export type ExpectedRows = ReadonlyMap<string, ExpectedRow>

/**
 * Replays all writes to compute the expected rows. Only one session writes each row, so the order
 * between sessions does not matter.
 */
export function computeExpectedRows(writes: readonly AnsweredWrite[]): ExpectedRows {
  const rows = new Map<string, ExpectedRow>()
  for (const by of writes) {
    const { expected, end } = by
    if (expected.kind === 'violates')
      for (const key of expected.keys) rows.set(key, { values: [null], by, rejected: [] })
    if (expected.kind !== 'changes') continue
    for (const { key, before, after } of expected.rows) {
      const row = before === null ? undefined : rows.get(key)
      const rejected = row?.rejected ?? []
      const increments = [
        ...(row?.increments ?? []),
        ...(row ? [Number(after) - Number(before)] : []),
      ]
      if (end === 'done') rows.set(key, { values: [after], by, rejected, increments })
      else if (end === 'unknown')
        rows.set(key, { values: [before, after], by, rejected, increments })
      else if (before === null) rows.set(key, { values: [null], by, rejected })
      else if (row) {
        const added = after === null ? null : Number(after) - Number(before)
        rows.set(key, { ...row, rejected: [...rejected, { by, added }] })
      }
    }
  }
  return rows
}

export interface WrongRow {
  readonly mismatch: Mismatch
  /** The session that owns the row. Undefined if no client wrote it. */
  readonly writer?: string
}

export function checkFinalRows(
  { session, outcomes }: AskedStatement,
  right: ExpectedRows,
): readonly WrongRow[] {
  const last = outcomes.at(-1)
  if (last?.kind !== 'rows') return []
  const wrong: WrongRow[] = []
  const found = new Map<string, string | null>()
  const repeated = new Set<string>()
  for (const row of last.rows) {
    const [key, value] = [row[0] ?? '', row[1] ?? null]
    const own = right.get(key)
    if (!own || !isInWrittenTable(row, own.by)) {
      wrong.push({ mismatch: describeStrayRow(session, row, own) })
      continue
    }
    if (found.has(key)) {
      repeated.add(key)
      wrong.push({
        mismatch: describeRepeatedRow({ key, value, session }, own),
        writer: own.by.session,
      })
    }
    found.set(key, value)
  }
  for (const [key, own] of right) {
    const value = found.get(key) ?? null
    if (own.values.includes(value) || repeated.has(key)) continue
    wrong.push({
      mismatch: describeWrongValue({ key, value, session }, own),
      writer: own.by.session,
    })
  }
  return wrong
}

function describeRepeatedRow({ key, session }: FoundValue, { by }: ExpectedRow): Mismatch {
  const summary = `a write was applied twice: written by ${by.session}, read by ${session}`
  const sides = { right: `${key} once`, found: `${key} more than once`, write: by }
  return buildWriteMismatch('double-commit', { code: 'duplicate-write', summary }, sides)
}

/** `elsewhere` is set if a client wrote the row to the other table. */
function describeStrayRow(session: string, row: Row, elsewhere?: ExpectedRow): Mismatch {
  const what = elsewhere ? 'a row is in the wrong table' : 'a row exists that no client wrote'
  const summary = `${what}: ${row[0]}, read by ${session}`
  return buildWriteMismatch(
    'stray-commit',
    { code: 'unwritten-value', summary },
    { right: 'no such row', found: describeRow(elsewhere ? row : row.slice(0, 2)) },
  )
}

interface FoundValue {
  readonly key: string
  readonly value: string | null
  readonly session: string
}

/** The rejected write that explains a wrong value if the server executed it anyway. */
function findRejectedCause(value: string | null, row: ExpectedRow): AnsweredWrite | undefined {
  if (value === null) return row.rejected.find(({ added }) => added === null)?.by
  const reachable = new Set(row.values.filter((one) => one !== null).map(Number))
  for (const { added, by } of row.rejected) {
    for (const earlier of [...reachable]) reachable.add(earlier + (added ?? 0))
    if (reachable.has(Number(value))) return by
  }
  return undefined
}

/** Whether the row has this value if some of its updates are applied once more. */
function isExplainedByRepeats(
  value: string | null,
  { values, increments = [] }: ExpectedRow,
): boolean {
  const reachable = new Set(values.filter((one) => one !== null).map(Number))
  for (const added of increments)
    for (const earlier of [...reachable]) reachable.add(earlier + added)
  return reachable.has(Number(value))
}

function describeWrongValue({ key, value, session }: FoundValue, row: ExpectedRow): Mismatch {
  const { values } = row
  const by = findRejectedCause(value, row) ?? row.by
  const [right = null] = values
  // Updates add to a value, so applying one twice makes the value too large.
  const isTwice = value !== null && right !== null && Number(value) > Number(right)
  const excess = isExplainedByRepeats(value, row)
    ? 'a write was applied twice'
    : 'a value exceeds the acknowledged writes'
  const [kind, code, what] =
    by.end === 'refused'
      ? (['stray-commit', 'rejected-write-visible', 'a rejected write was applied'] as const)
      : isTwice
        ? (['double-commit', 'duplicate-write', excess] as const)
        : (['lost-commit', 'lost-write', 'an acknowledged write is lost'] as const)
  const text = (one: string | null) => (one === null ? `no row ${key}` : `${key} | ${one}`)
  const summary = `${what}: written by ${by.session}, read by ${session}`
  return buildWriteMismatch(
    kind,
    { code, summary },
    {
      right: values.map(text).join(' or '),
      found: text(value),
      write: by,
    },
  )
}
