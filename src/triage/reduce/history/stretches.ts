import type { Step } from '../../../core/plan.js'
import { isCopyFromStdin } from '../../../sql/copy-from-stdin.js'
import { readEffects } from '../../../sql/effects.js'
import { normalizeIdentifier } from '../../../sql/identifiers.js'
import { significantTokens } from '../../../sql/lexer.js'
import { changesRows } from '../../../sql/statement-classes.js'
import {
  controlsTransaction,
  isRead,
  listStatementKinds,
  statementKind,
} from '../../../sql/statement-kind.js'
import { readTarget } from '../../../sql/statement-target.js'
import { getStepSql, groupByTransaction, listTexts } from '../plans/transactions.js'

/** A statement's change to a table. */
export interface TableWrite {
  readonly step: Step
  /** The name as written, with its qualifiers. */
  readonly table: string
  /** Equal for the spellings of one name. */
  readonly key: string
  readonly kind: string
}

/** Consecutive steps whose only effect is on the tables in `writes`. A short transaction is never split. */
export interface Part {
  readonly start: number
  readonly end: number
  readonly writes: readonly TableWrite[]
}

/** Consecutive parts. Between two stretches is a step that rows cannot replace, such as an ALTER or a SET. */
export type Stretch = readonly Part[]

export interface StretchOptions {
  /** The index of the first step that must stay as it is, like all later ones. */
  readonly tailStart: number
  /** The keys of the tables whose writes must stay. */
  readonly keptTables: ReadonlySet<string>
}

/** A longer transaction is split into its statements, and its BEGIN and COMMIT stay. */
const TRANSACTION_STEPS_MAX = 50

/** Finds the steps that can be replaced with the rows that they leave. */
export function findStretches(
  steps: readonly Step[],
  { tailStart, keptTables }: StretchOptions,
): readonly Stretch[] {
  const staging = findStagingTables(steps)
  const writes = steps.map((step, at) => {
    const all = at < tailStart ? listWrites(step, staging) : undefined
    return all?.some(({ key }) => keptTables.has(key)) ? undefined : all
  })
  const stretches: Part[][] = []
  for (const [start, end] of listRanges(steps)) {
    const own = writes.slice(start, end)
    if (own.includes(undefined)) continue
    const part = { start, end, writes: own.flatMap((some) => some ?? []) }
    const last = stretches.at(-1)
    if (last?.at(-1)?.end === start) last.push(part)
    else stretches.push([part])
  }
  return stretches
}

/** Yields each group of overlapping short transactions, and each other step that can be replaced by itself. */
function* listRanges(steps: readonly Step[]): Generator<readonly [start: number, end: number]> {
  const ends = new Map<number, number>()
  const staying = new Set<number>()
  for (const group of groupByTransaction(steps)) {
    const [start = 0] = group
    const end = (group.at(-1) ?? 0) + 1
    if (end - start <= TRANSACTION_STEPS_MAX) {
      ends.set(start, end)
      continue
    }
    // It sees other rows than the sessions that run meanwhile.
    const isOverlapped = group.length < end - start
    for (const at of group)
      if (isOverlapped || listStatementKinds(getStepSql(steps[at])).some(controlsTransaction))
        staying.add(at)
  }
  for (let start = 0, end = 1; start < steps.length; start = end, end += 1) {
    let stays = false
    for (let at = start; at < end; at += 1) {
      end = Math.max(end, ends.get(at) ?? 0)
      stays ||= staying.has(at)
    }
    if (!stays) yield [start, end]
  }
}

/** Returns undefined if the step may have an effect that rows do not show. */
function listWrites(step: Step, staging: ReadonlySet<string>): readonly TableWrite[] | undefined {
  if (step.kind !== 'statement') return undefined
  const texts = listTexts(step)
  const writes: TableWrite[] = []
  for (const text of texts) {
    const kind = statementKind(text)
    if (controlsTransaction(kind) || isRead(text)) continue
    const tables = readEffects(text).writes.filter(({ type }) => type === 'TABLE')
    const table = tables[0]?.text
    if (table === undefined || new Set(tables.map(({ name }) => name)).size > 1) return undefined
    const key = toTableKey(table)
    const isStaging = isDefinition(kind) && texts.length === 1 && staging.has(key)
    if (!isStaging && !changesRows(kind) && !isCopyFromStdin(text)) return undefined
    writes.push({ step, table, key, kind })
  }
  return writes
}

export function isDefinition(kind: string): boolean {
  return kind === 'CREATE TABLE' || kind === 'DROP TABLE'
}

/** The tables that the steps create more than once. Only the last definition of such a table lasts. */
function findStagingTables(steps: readonly Step[]): ReadonlySet<string> {
  const created = steps
    .flatMap(listTexts)
    .filter((text) => statementKind(text) === 'CREATE TABLE')
    .flatMap((text) => readTarget(text) ?? [])
    .filter(({ head }) => !head.endsWith('IF NOT EXISTS'))
  const byKey = Map.groupBy(created, ({ text }) => toTableKey(text))
  return new Set([...byKey].flatMap(([key, { length }]) => (length > 1 ? key : [])))
}

function toTableKey(table: string): string {
  return significantTokens(table)
    .map(({ text }) => normalizeIdentifier(text))
    .join('')
}
