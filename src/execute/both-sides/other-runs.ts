import { isDeepStrictEqual } from 'node:util'
import type { History } from '../../core/history.js'
import { statementAt } from '../../core/plan.js'
import { isFatalMismatch } from '../../core/severity.js'
import { type Mismatch, mismatchesIn } from '../../core/verdict.js'
import type { Trial } from './trial-settings.js'

/** A trial, followed by the other executions of its case that have further mismatches. */
export function listRuns(trial: Trial): readonly Trial[] {
  return [trial, ...(trial.otherRuns ?? [])]
}

/** Whether any execution of the case had a mismatch. */
export function hasMismatch(trial: Trial): boolean {
  return listRuns(trial).some((one) => listMismatches(one).length > 0)
}

/** Whoever runs a case again passes the earlier executions here. Those with a mismatch that `kept` lacks stay with it. */
export function keepOtherRuns(kept: Trial, others: readonly Trial[]): Trial {
  if (others.length === 0) return kept
  const seen = new Set(listMismatchKeys(kept))
  const otherRuns = [...(kept.otherRuns ?? []), ...others.flatMap(listRuns)].flatMap((trial) => {
    const added = listMismatchKeys(trial).filter((key) => !seen.has(key))
    for (const key of added) seen.add(key)
    return added.length > 0 ? { ...trial, otherRuns: undefined } : []
  })
  return otherRuns.length > 0 ? { ...kept, otherRuns } : kept
}

/** Of several executions of one plan, returns the worst, with the others. Damage counts first, and then the number of mismatches. */
export function keepWorstRun(trials: readonly Trial[]): Trial {
  const worst = trials.reduce((found, trial) => {
    const [own, others] = [listMismatches(trial), listMismatches(found)]
    const isWorse =
      own.some(isDamage) === others.some(isDamage) ? own.length > others.length : own.some(isDamage)
    return isWorse ? trial : found
  })
  return keepOtherRuns(worst, trials)
}

function isDamage(one: Mismatch): boolean {
  return one.mismatch === 'state' || one.mismatch === 'nodes' || isFatalMismatch(one)
}

function listMismatches({ verdicts }: Trial): readonly Mismatch[] {
  return verdicts.flatMap(({ verdict }) => mismatchesIn(verdict))
}

/** The keys omit what differs between any two executions: the schema, the nodes' addresses and the step numbers. */
function listMismatchKeys(trial: Trial): readonly string[] {
  const counts = new Map<string, number>()
  return listMismatches(trial).map(({ mismatch, code, stepIndex, subject, facts }) => {
    const sql = statementAt(trial.evidence.plan, stepIndex)?.sql
    const observed = subject
      .replace(facts?.nodes?.[1] ?? '', '')
      .replaceAll(/goldeneye_\w+|before-step-\d+/g, '')
    const key = JSON.stringify([mismatch, code, sql, observed])
    counts.set(key, (counts.get(key) ?? 0) + 1)
    return `${key} ${counts.get(key)}`
  })
}

/** Returns a history for each retry of a transaction in which its earlier statements had other results. */
export function listRetriedRuns(history: History): readonly History[] {
  const attempts = history.records.flatMap(({ repeated = [] }) => repeated)
  return attempts.flatMap((attempt) => {
    const records = history.records.map((record) => {
      const outcomes = attempt.get(record.outcomes) ?? record.outcomes
      return isDeepStrictEqual(outcomes, record.outcomes) ? record : { ...record, outcomes }
    })
    const isChanged = records.some((record, at) => record !== history.records[at])
    return isChanged ? { ...history, records, rejectedRuns: undefined } : []
  })
}
