import type { Excuse } from '../../core/excuse.js'
import type { Mismatch } from '../../core/verdict.js'
import {
  attachObservations,
  getObservation,
  isLogged,
  listLogged,
  listPlacedMismatches,
  type Observation,
  type PlacedMismatch,
} from '../../execute/both-sides/ledger.js'
import { isSamePlace } from '../../execute/both-sides/recurrence.js'
import type { Trial } from '../../execute/both-sides/trial-settings.js'
import type { CaseDifference } from '../group/case-difference.js'

/* The only way to keep a mismatch from failing a command. core/excuse.ts lists the reasons. */

export function excuseObservation(one: Observation, excuse: Excuse, cause?: Observation): void {
  one.execution.addExcuse(one, excuse, cause)
}

/** The parts of a final state that have an excuse. */
const excusedParts = new WeakMap<Observation, Set<string>>()

/** Excuses the observations that a difference stands for. A final state needs an excuse for each of its parts. */
export function excuseDifference(difference: CaseDifference, excuse: Excuse): void {
  const { part } = difference
  for (const one of listObservations(difference)) {
    const parts = excusedParts.get(one) ?? new Set()
    if (part) excusedParts.set(one, parts.add(part.name))
    if (!part || part.allNames.every((name) => parts.has(name))) excuseObservation(one, excuse)
  }
}

export function isExcused(difference: CaseDifference): boolean {
  const all = listObservations(difference)
  const name = difference.part?.name ?? ''
  return all.length > 0 && all.every((one) => one.excuse || excusedParts.get(one)?.has(name))
}

export function countExcusedParts(one: Observation): number {
  return excusedParts.get(one)?.size ?? 0
}

/** Empty for a difference that triage has built itself. */
export function listObservations({ mismatch, part }: CaseDifference): readonly Observation[] {
  const all: readonly Mismatch[] = part?.wholes ?? [mismatch]
  return all.flatMap((one) => getObservation(one) ?? [])
}

/**
 * An execution was judged again with more evidence. Excuses the mismatches that are gone, logs the
 * new ones, and returns the new judgement.
 */
export function excuseVanished(before: Trial, after: Trial, excuse: Excuse): Trial {
  const { execution } = before
  if (!execution || after === before) return after
  const earlier = Map.groupBy(listPlacedMismatches(before), ({ mismatch }) => mismatch.stepIndex)
  const trial = attachObservations({ ...after, execution }, (one) => {
    const atStep = (earlier.get(one.mismatch.stepIndex) ?? []) as PlacedMismatch[]
    const at = atStep.findIndex((other) => isSamePlace(one, other))
    return atStep
      .splice(at < 0 ? atStep.length : at, 1)
      .map(({ mismatch }) => getObservation(mismatch))[0]
  })
  const left = new Set(listLogged(trial))
  for (const one of listLogged(before)) if (!left.has(one)) excuseObservation(one, excuse)
  execution.trial = trial
  return isLogged(trial) ? trial : execution.judge(trial)
}
