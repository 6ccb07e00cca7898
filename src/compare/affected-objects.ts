import { type Evidence, findTransactionSteps, type History, isUnfinished } from '../core/history.js'
import type { Plan, Step } from '../core/plan.js'
import type { Profile } from '../core/profile.js'
import {
  Dependents,
  type Links,
  linkObjects,
  listStepEffects,
  Sources,
  type StatementEffects,
} from '../sql/dependence.js'
import { changesNothing } from '../sql/effects.js'
import { normalizeIdentifier } from '../sql/identifiers.js'
import { changesSchema, mayChangeRows } from '../sql/statement-classes.js'
import { isReadKind } from '../sql/statement-kind.js'
import { hasDivergedStatus } from './consequences.js'

/**
 * Tracks the objects that may differ between the sides after a mismatch. A later difference in a
 * step that names one of them is inconclusive. Objects that appear in the same CREATE count as one.
 */
export class AffectedObjects {
  /** Set when any later step may differ because of an earlier one. */
  isEverything = false
  /** Maps each object name to the step that caused its difference. */
  private readonly causes = new Dependents<number>()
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
    if (this.causes.marks.size === 0) return undefined
    return listStepEffects(this.plan.steps[stepIndex]).flatMap((one) => this.causes.find(one))[0]
  }

  has(name: string): boolean {
    return this.causes.marks.has(normalizeIdentifier(name))
  }

  get names(): readonly string[] {
    return [...this.causes.marks.keys()]
  }

  addObject(object: string, cause: number): void {
    if (this.causes.marks.has(object)) return
    const links = RELATED.getOrInsertComputed(this.plan.steps, linkRelatedObjects)
    const related = new Sources(links).add([object]).names.intersection(links)
    this.causes.set([object, ...related], cause)
  }

  add(evidence: Evidence, stepIndex: number, cause: number): void {
    const { reference, subject } = evidence
    const [left, right] = [reference.records[stepIndex], subject.records[stepIndex]]
    const outcomes = [...(left?.outcomes ?? []), ...(right?.outcomes ?? [])]
    const isLost = [left, right].some((record) => record && isUnfinished(record))
    const isOtherStatus = hasDivergedStatus(evidence, stepIndex, this.profile)
    const statements = listStepEffects(this.plan.steps[stepIndex])
    if (!left || !right || isLost || isOtherStatus || statements.length === 0) {
      this.isEverything = true
      return
    }
    if (outcomes.every(({ kind }) => kind === 'error')) return
    if (isCheckpoint(this.plan, stepIndex)) return
    if (left.status === 'T')
      this.transactions.push({ cause, end: findTransactionEnd(reference, stepIndex) })
    for (const one of statements) {
      const names = listChangedNames(one)
      for (const name of names) this.addObject(name, cause)
      // "Anything" is no reason to excuse more, so a query or a named write affects only what it names.
      if (isReadKind(one.kind) || one.kind === 'EXPLAIN') continue
      const isUnnamed = names.length === 0 && !changesNothing(one.text)
      if (isUnnamed || one.changesSession) this.isEverything = true
    }
  }
}

/** Infinity if the transaction stays open. */
function findTransactionEnd(history: History, stepIndex: number): number {
  const isIdle = (at: number): boolean => (history.records[at]?.status ?? 'I') === 'I'
  return findTransactionSteps(history, stepIndex).find(isIdle) ?? Infinity
}

function isCheckpoint({ steps }: Plan, stepIndex: number): boolean {
  return (
    listStepEffects(steps[stepIndex])
      .map(({ kind }) => kind)
      .join() === 'CHECKPOINT'
  )
}

/** Returns the kind of the last statement that changes an object, or an empty string. */
export function findLastWriteKind({ steps }: Plan, name: string): string {
  const changes = (one: StatementEffects): boolean =>
    (mayChangeRows(one.kind) || changesSchema(one.kind)) &&
    listChangedNames(one)[0] === normalizeIdentifier(name)
  return steps.flatMap(listStepEffects).findLast(changes)?.kind ?? ''
}

/** A column or keyword that shares an object's name only makes the oracle more cautious. */
export function listStepIdentifiers(step: Step): readonly string[] {
  return listStepEffects(step).flatMap(({ names }) => [...names])
}

/** Omits the values of sequences, and databases and schemas of the case, which hold too much. */
function listChangedNames({ kind, writes }: StatementEffects): readonly string[] {
  // A secret need not have a name, so all secrets count as one object.
  if (kind.endsWith(' SECRET')) return ['secret']
  return writes
    .filter(({ type, action }) => (action === 'rows' ? type === 'TABLE' : type !== 'DATABASE'))
    .flatMap(({ name }) => (name.startsWith('${') ? [] : name))
}

const RELATED = new WeakMap<Plan['steps'], Links>()

/** Links each object that a plan creates with those that are created from it or with it, its new names and its sequences. */
function linkRelatedObjects(steps: Plan['steps']): Links {
  const linking = steps
    .flatMap(listStepEffects)
    .filter(
      ({ kind, writes }) =>
        kind.startsWith('CREATE ') ||
        writes.some(({ renamed, type }, at) => renamed || (at > 0 && type === 'SEQUENCE')),
    )
    .filter((one) => listChangedNames(one).length > 0)
  const created = new Set(linking.flatMap(listChangedNames))
  return linkObjects(linking, ({ names }) => [...created.intersection(names)])
}
