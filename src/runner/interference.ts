import type { StepRecord } from '../core/history.js'
import { mismatchesIn } from '../core/verdict.js'
import type { Trial } from '../execute/both-sides/trial.js'

/** DuckDB's errors when another transaction has a snapshot of the database. */
const BLOCKED_BY_SNAPSHOT =
  /index with outstanding updates|Cannot CHECKPOINT: there are other|Unique file handle conflict/

function isBlocked(record: StepRecord | undefined): boolean {
  const outcome = record?.outcomes.at(-1)
  return outcome?.kind === 'error' && BLOCKED_BY_SNAPSHOT.test(outcome.message)
}

/** Lists the steps that found their database in use on the subject only, if any of them is a mismatch. */
export function listBlockedSteps({ evidence, verdicts }: Trial): readonly number[] {
  const blocked = evidence.subject.records.filter(
    (one) => isBlocked(one) && !isBlocked(evidence.reference.records[one.stepIndex]),
  )
  const wrong = verdicts.flatMap(({ verdict }) => mismatchesIn(verdict)).map((one) => one.stepIndex)
  return blocked.some(({ stepIndex }) => wrong.includes(stepIndex))
    ? blocked.map(({ stepIndex }) => stepIndex)
    : []
}
