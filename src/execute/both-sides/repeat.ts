import type { Case } from '../../core/case.js'
import { findFirstMismatch, type Trial } from './trial.js'

/**
 * Repeats a case up to its header's `repeat` count to catch flaky bugs, stopping at the first run
 * for which `isFinal` holds. By default, that is a run that does not agree. Returns the last trial.
 */
export async function repeatCase(
  { header: { repeat = 1 } }: Case,
  run: () => Promise<Trial>,
  signal: AbortSignal,
  isFinal: (trial: Trial) => boolean = (trial) => !isAgreeingTrial(trial),
): Promise<Trial> {
  for (let runs = 1; ; runs += 1) {
    const trial = await run()
    if (runs >= repeat || signal.aborted || isFinal(trial)) return { ...trial, runs }
  }
}

/** Also checks for lost responses, which most oracles do not treat as a mismatch. */
function isAgreeingTrial(trial: Trial): boolean {
  const outcomes = trial.evidence.subject.records.flatMap((record) => record.outcomes)
  if (findFirstMismatch(trial) || outcomes.some(({ kind }) => kind === 'unknown')) return false
  return trial.verdicts.some(({ verdict }) => verdict.kind === 'agree')
}
