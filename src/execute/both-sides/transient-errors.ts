import type { History, StepRecord } from '../../core/history.js'
import { hasUnknownCommit } from '../../core/outcome.js'

const RUNS_MAX = 5
/** An error persists if it strikes the same step in this many runs. */
const PERSISTENT_RUNS = 3

/**
 * Runs a case again if a cluster rejected a statement that its session could not retry, such as one in
 * a transaction that overlaps another. Errors that persist, or that the reference has too, lose their mark.
 * It also runs again if the outcome of a write was unknown, to see whether that write ever works.
 */
export async function rerunAfterTransientErrors(
  first: History,
  reference: History | undefined,
  rerun: () => Promise<History>,
): Promise<History> {
  if (!first.records.some(isTransient) && listUnknownSteps(first).length === 0) return first
  const counts = new Map<number, number>()
  const unmark = (record: StepRecord): StepRecord => {
    if (!isTransient(record)) return record
    const { rejection: _, ...plain } = record
    const count = (counts.get(record.stepIndex) ?? 0) + 1
    counts.set(record.stepIndex, count)
    return count >= PERSISTENT_RUNS || hasConflict(reference?.records[record.stepIndex])
      ? plain
      : record
  }
  const decide = (history: History): History => ({
    ...history,
    records: history.records.map(unmark),
  })
  const rejectedRuns: History[] = []
  let last = decide(first)
  let unknown = listUnknownSteps(first)
  const needsRerun = (runs: number): boolean =>
    (runs < RUNS_MAX && last.records.some(isTransient)) ||
    (runs < PERSISTENT_RUNS && unknown.length > 0)
  while (needsRerun(rejectedRuns.length + 1)) {
    rejectedRuns.push(last)
    const next = decide(await rerun())
    last = { ...next, retries: (last.retries ?? 0) + 1 + (next.retries ?? 0) }
    unknown = listUnknownSteps(last).filter((stepIndex) => unknown.includes(stepIndex))
  }
  const records = last.records.map(
    (one): StepRecord =>
      unknown.includes(one.stepIndex) ? { ...one, isAlwaysUnknown: true } : one,
  )
  return rejectedRuns.length > 0 ? { ...last, records, rejectedRuns } : last
}

/** Concurrent clients and declared rejections have their own rules. */
function listUnknownSteps({ records, target, clients }: History): readonly number[] {
  if (!target.topology || clients) return []
  return records.flatMap(({ stepIndex, outcomes, rejection }) =>
    hasUnknownCommit(outcomes[0]) && !rejection ? stepIndex : [],
  )
}

function isTransient({ rejection }: StepRecord): boolean {
  return rejection === 'transient'
}

function hasConflict(record: StepRecord | undefined): boolean {
  return (
    record?.outcomes.some((one) => one.kind === 'error' && one.errorClass === 'transaction') ===
    true
  )
}
