import type { Case } from '../model/case.js'
import { mismatchOf, type Trial } from './trial.js'

/** Runs a case until it no longer agrees, at most as often as its header says: a fault may show only at times. Gives the last trial. */
export async function repeatCase(
  { header: { repeat = 1 } }: Case,
  run: () => Promise<Trial>,
  signal: AbortSignal,
): Promise<Trial> {
  for (let runs = 1; ; runs += 1) {
    const trial = await run()
    if (runs >= repeat || signal.aborted || !agrees(trial)) return { ...trial, runs }
  }
}

/** A statement without an answer is no mismatch to most oracles. */
function agrees(trial: Trial): boolean {
  const outcomes = trial.evidence.subject.records.flatMap((record) => record.outcomes)
  if (mismatchOf(trial) || outcomes.some(({ kind }) => kind === 'unknown')) return false
  return trial.verdicts.some(({ verdict }) => verdict.kind === 'agree')
}
