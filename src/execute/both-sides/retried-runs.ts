import { isDeepStrictEqual } from 'node:util'
import type { History } from '../../core/history.js'
import { isFatalMismatch } from '../../core/severity.js'
import { type Mismatch, mismatchesIn } from '../../core/verdict.js'
import type { Trial } from './trial-settings.js'

/** Of several executions of one plan, returns the worst. Damage counts first, and then the number of mismatches. */
export function findWorstRun(trials: readonly Trial[]): Trial {
  return trials.reduce((found, trial) => {
    const [own, others] = [listMismatches(trial), listMismatches(found)]
    const isWorse =
      own.some(isDamage) === others.some(isDamage) ? own.length > others.length : own.some(isDamage)
    return isWorse ? trial : found
  })
}

function isDamage(one: Mismatch): boolean {
  return one.mismatch === 'state' || one.mismatch === 'nodes' || isFatalMismatch(one)
}

function listMismatches({ verdicts }: Trial): readonly Mismatch[] {
  return verdicts.flatMap(({ verdict }) => mismatchesIn(verdict))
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
