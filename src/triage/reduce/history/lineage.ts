import type { Evidence } from '../../../core/history.js'
import { LOCATION } from '../../../core/mismatch-location.js'
import type { Step } from '../../../core/plan.js'
import type { Mismatch } from '../../../core/verdict.js'
import { listStepEffects } from '../../../sql/dependence.js'
import { readEffects } from '../../../sql/effects.js'
import { listIdentifiers } from '../../../sql/identifiers.js'
import { isRead, listStatementKinds, statementKind } from '../../../sql/statement-kind.js'
import {
  dropEmptyTransactions,
  getStepSql,
  groupByTransaction,
  listTexts,
} from '../plans/transactions.js'

/**
 * Yields guesses at the steps that a mismatch needs in a case that reuses its table names, smallest first.
 * Each ends where the mismatch was seen. The first follows its table back through renames to its CREATE.
 * The later ones add the tables that have taken its earlier names, and then all others. If no name is
 * reused, there is no guess, because the later slices by name do as well.
 */
export function* generateLineageSlices(
  { plan, reference }: Pick<Evidence, 'plan' | 'reference'>,
  mismatch: Mismatch,
): Generator<readonly Step[]> {
  const { stepIndex, facts, [LOCATION]: location } = mismatch
  const end = stepIndex ?? location?.point ?? plan.steps.length
  const history = plan.steps.slice(0, end)
  const tail = stepIndex === undefined ? [] : plan.steps.slice(end)
  const given = plan.steps.flatMap(listTexts).flatMap(listNewNames)
  const tables = new Set(given)
  if (tables.size === given.length) return
  const sought = listIdentifiers(tail.map(getStepSql)[0] ?? facts?.name ?? '')
  const own = sought.filter((name) => tables.has(name))
  const isUndone = (at: number): boolean =>
    listStatementKinds(getStepSql(history[at] as Step)).includes('ROLLBACK') ||
    reference.records[at]?.outcomes.some(({ kind }) => kind === 'error') === true
  const groups = groupByTransaction(history).filter((group) => !group.some(isUndone))
  const lasting = new Set(groups.flat())
  const effective = history.filter((_, at) => lasting.has(at))
  const lineage = traceTables(effective, tables, own)
  const wider = [lineage.names, [...tables]].map((names) => traceTables(effective, tables, names))
  for (const { steps } of own.length > 0 ? [lineage, ...wider] : []) yield [...steps, ...tail]
  yield [...history, ...tail]
}

interface Lineage {
  readonly steps: readonly Step[]
  /** Every name that the traced tables have had, or were copied from. */
  readonly names: readonly string[]
}

/** Keeps the writes to the tables that have the `sought` names at the end, and the steps that concern no table. */
function traceTables(
  steps: readonly Step[],
  tables: ReadonlySet<string>,
  sought: readonly string[],
): Lineage {
  const needed = new Set(sought)
  const names = new Set(sought)
  const kept = new Set<Step>()
  for (const step of steps.toReversed()) {
    const writes = listTexts(step).filter((sql) => !isRead(sql))
    const used = writes.flatMap(listIdentifiers).filter((name) => tables.has(name))
    if (used.length === 0 && (writes.length > 0 || step.kind !== 'statement')) kept.add(step)
    for (const sql of writes.toReversed()) if (traceStatement(sql, tables, needed)) kept.add(step)
    for (const name of needed) names.add(name)
  }
  const complete = dropOrphans(steps, addDrops(steps, kept))
  return { steps: dropEmptyTransactions(complete), names: [...names] }
}

/** Returns whether a statement affects a needed table. If so, changes `needed` to the names before the statement. */
function traceStatement(sql: string, tables: ReadonlySet<string>, needed: Set<string>): boolean {
  const used = listIdentifiers(sql).filter((name) => tables.has(name))
  const [created] = listNewNames(sql)
  if (created === undefined) {
    const isNeeded = used.some((name) => needed.has(name))
    for (const name of isNeeded ? used : []) needed.add(name)
    return isNeeded
  }
  if (!needed.delete(created)) return false
  for (const name of used.toSpliced(used.indexOf(created), 1)) needed.add(name)
  return true
}

/** Lists the name under which a statement creates a table, or to which it renames one. */
function listNewNames(sql: string): readonly string[] {
  if (/\bIF\s+NOT\s+EXISTS\b/i.test(sql)) return []
  const { writes } = readEffects(sql)
  return writes.flatMap(({ action, type, name }, at) =>
    action === 'create' && (type === 'TABLE' || at > 0) ? name : [],
  )
}

/** A table that was only copied must still be dropped, because a later one may take its name. */
function addDrops(steps: readonly Step[], kept: ReadonlySet<Step>): ReadonlySet<Step> {
  const existing = new Set<string>()
  return new Set(
    steps.filter((step) => {
      const freed = listStepEffects(step)
        .flatMap(({ writes }) => writes)
        .filter(({ renamed, action }) => renamed || action === 'drop')
      const frees = freed.filter(({ name }) => existing.delete(name)).length > 0
      if (!kept.has(step) && !frees) return false
      for (const name of listTexts(step).flatMap(listNewNames)) existing.add(name)
      return true
    }),
  )
}

/** An EXECUTE or a DROP INDEX names no table, and goes with the step that first had its object's name. */
function dropOrphans(steps: readonly Step[], kept: ReadonlySet<Step>): readonly Step[] {
  const firstSteps = new Map<string, Step>()
  return steps.filter((step) => {
    const sql = getStepSql(step)
    const names = listIdentifiers(sql)
    for (const name of names) if (!firstSteps.has(name)) firstSteps.set(name, step)
    const isDependent = /^(?:EXECUTE|DEALLOCATE|DROP INDEX)/.test(statementKind(sql))
    const name = names.find((one) => !/^(?:execute|deallocate|prepare|drop|index)$/.test(one))
    return kept.has(step) && (!isDependent || kept.has(firstSteps.get(name ?? '') ?? step))
  })
}
