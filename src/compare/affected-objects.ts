import { type Evidence, findTransactionSteps, type History, isUnfinished } from '../core/history.js'
import type { Plan } from '../core/plan.js'
import type { Profile } from '../core/profile.js'
import { listIdentifiers, normalizeIdentifier } from '../sql/identifiers.js'
import { isIdentifier, significantTokens } from '../sql/lexer.js'
import { splitStatements } from '../sql/split.js'
import { changesSchema, mayChangeRows } from '../sql/statement-classes.js'
import { isReadKind, statementKind, writesInCte } from '../sql/statement-kind.js'
import { readTarget } from '../sql/statement-target.js'
import { findWrittenObject } from '../sql/written-object.js'
import { hasDivergedStatus } from './consequences.js'

/** Statements that change one object, which is the first name in the statement. */
function changesOneObject(kind: string): boolean {
  return mayChangeRows(kind) || changesSchema(kind)
}

/**
 * Tracks the objects that may differ between the sides after a mismatch. A later difference in a
 * step that names one of them is inconclusive. Objects that appear in the same CREATE count as one.
 */
export class AffectedObjects {
  /** Set when any later step may differ because of an earlier one. */
  isEverything = false
  /** Maps each object name to the step that caused its difference. */
  private readonly causes = new Map<string, number>()
  /** A transaction with a difference may block a checkpoint on one side only, until step `end`. */
  private readonly transactions: { readonly cause: number; readonly end: number }[] = []

  constructor(
    private readonly plan: Plan,
    private readonly profile: Profile,
  ) {}

  /** Returns the earlier step that may cause this one to differ, if any. */
  causeOf(stepIndex: number): number | undefined {
    const open = this.transactions.find(({ cause, end }) => cause <= stepIndex && stepIndex < end)
    if (open && isCheckpoint(this.plan, stepIndex)) return open.cause
    if (this.causes.size === 0) return undefined
    const step = this.plan.steps[stepIndex]
    const known = step && listStepIdentifiers(step).find((name) => this.causes.has(name))
    return known === undefined ? undefined : this.causes.get(known)
  }

  has(name: string): boolean {
    return this.causes.has(normalizeIdentifier(name))
  }

  get names(): readonly string[] {
    return [...this.causes.keys()]
  }

  addObject(object: string, cause: number): void {
    for (const name of getCachedRelatedObjects(this.plan).get(object) ?? [object])
      if (!this.causes.has(name)) this.causes.set(name, cause)
  }

  add(evidence: Evidence, stepIndex: number, cause: number): void {
    const { reference, subject } = evidence
    const [left, right] = [reference.records[stepIndex], subject.records[stepIndex]]
    const outcomes = [...(left?.outcomes ?? []), ...(right?.outcomes ?? [])]
    const isLost = [left, right].some((record) => record && isUnfinished(record))
    const isOtherStatus = hasDivergedStatus(evidence, stepIndex, this.profile)
    const texts = listSqlTextsAt(this.plan, stepIndex)
    if (!left || !right || isLost || isOtherStatus || texts.length === 0) {
      this.isEverything = true
      return
    }
    if (outcomes.every(({ kind }) => kind === 'error')) return
    if (isCheckpoint(this.plan, stepIndex)) return
    if (left.status === 'T')
      this.transactions.push({ cause, end: findTransactionEnd(reference, stepIndex) })
    for (const text of texts) {
      const kind = statementKind(text)
      // Later statements may read a file through any glob, so its name does not say which are
      // affected. COPY FROM DATABASE names none of its tables.
      const isUnnamed = kind === 'COPY' && /\bTO\s+'|\bFROM\s+DATABASE\b/i.test(text)
      const target = changesOneObject(kind) && !isUnnamed ? findChangedObjectName(text) : undefined
      if (writesInCte(text)) this.isEverything = true
      if (isReadKind(kind) || kind === 'EXPLAIN') continue
      if (target === undefined) this.isEverything = true
      else this.addObject(target, cause)
    }
  }
}

/** Infinity if the transaction stays open. */
function findTransactionEnd(history: History, stepIndex: number): number {
  const isIdle = (at: number): boolean => (history.records[at]?.status ?? 'I') === 'I'
  return findTransactionSteps(history, stepIndex).find(isIdle) ?? Infinity
}

function isCheckpoint(plan: Plan, stepIndex: number): boolean {
  return listSqlTextsAt(plan, stepIndex).map(statementKind).join() === 'CHECKPOINT'
}

/** Returns the kind of the last statement that changes an object, or an empty string. */
export function findLastWriteKind({ steps }: Plan, name: string): string {
  if (name === '') return ''
  const changes = (text: string): boolean =>
    changesOneObject(statementKind(text)) &&
    findChangedObjectName(text) === normalizeIdentifier(name)
  const last = steps.flatMap(listStepSqlTexts).findLast(changes)
  return last === undefined ? '' : statementKind(last)
}

type Step = Plan['steps'][number]

// Caches: a case is judged again after each rerun, and tokenizing its statements costs more than judging.
const RELATED = new WeakMap<Plan['steps'], ReadonlyMap<string, ReadonlySet<string>>>()
const NAMES = new WeakMap<Step, readonly string[]>()

function getCachedRelatedObjects(plan: Plan): ReadonlyMap<string, ReadonlySet<string>> {
  return RELATED.getOrInsertComputed(plan.steps, () => mapRelatedObjects(plan))
}

/** A column or keyword that shares an object's name only makes the oracle more cautious. */
export function listStepIdentifiers(step: Step): readonly string[] {
  const names =
    NAMES.get(step) ??
    listStepSqlTexts(step).flatMap((text) => [...listIdentifiers(text), ...listSequences(text)])
  NAMES.set(step, names)
  return names
}

function listSqlTextsAt({ steps }: Plan, stepIndex: number): readonly string[] {
  const step = steps[stepIndex]
  return step ? listStepSqlTexts(step) : []
}

function listStepSqlTexts(step: Step): readonly string[] {
  return step.kind === 'statement'
    ? splitStatements(step.statement.sql).map(({ text }) => text)
    : []
}

/** Returns the unqualified name of the object that a statement changes, or undefined if it is unclear. */
function findChangedObjectName(sql: string): string | undefined {
  // A secret need not have a name, so all secrets count as one object.
  if (statementKind(sql).endsWith(' SECRET')) return 'secret'
  const target = readTarget(sql)
  return target && isIdentifier(significantTokens(sql)[target.end - 1]) ? target.name : undefined
}

/** Maps each object that a plan creates to the objects that are created from it or with it, its new names and its sequences. */
function mapRelatedObjects(plan: Plan): ReadonlyMap<string, ReadonlySet<string>> {
  const created = [...plan.steps.keys()].flatMap((index) =>
    listSqlTextsAt(plan, index).flatMap((text) => {
      const kind = statementKind(text)
      const isLinking =
        /^CREATE /.test(kind) || (changesOneObject(kind) && listSequences(text).length > 0)
      const target = isLinking
        ? findChangedObjectName(text)
        : findWrittenObject(text)?.renamed?.name
      return target === undefined ? [] : [{ target, text }]
    }),
  )
  const groups = new Map(created.map(({ target }) => [target, new Set([target])]))
  for (const { target, text } of created) {
    const group = groups.get(target) ?? new Set()
    for (const name of [...listIdentifiers(text), ...listSequences(text)]) {
      const other = groups.get(name)
      if (!other || other === group) continue
      for (const member of other) {
        group.add(member)
        groups.set(member, group)
      }
    }
  }
  return groups
}

/** A sequence is named in a string. */
export function listSequences(sql: string): readonly string[] {
  return [...sql.matchAll(/\b(?:next|curr)val\s*\(\s*'(?:[^']*\.)?([^'.]*)'/gi)].map(([, name]) =>
    normalizeIdentifier(name),
  )
}
