import { addUnsentRows } from '../../compare/state-mismatch.js'
import { findNondeterministicResults, mergeNondeterministic } from '../../compare/unrepeated.js'
import type { Evidence, History, Unrepeated } from '../../core/history.js'
import { isDataMismatch } from '../../core/severity.js'
import {
  type Mismatch,
  mismatchesIn,
  type Oracle,
  type Verdict,
  verdictOf,
} from '../../core/verdict.js'
import { isSamePlace } from '../../execute/both-sides/recurrence.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import { type InvestigatorContext, runPlan, type TriageTask } from '../explain/explanation.js'
import { listCaseDifferences } from '../group/differences.js'

/** A known write may store random values, and these reruns show where. They stop once nothing is left to explain. */
const FURTHER_RERUNS_MAX = 3
const SEEN_ONCE = 'seen once, beside a known wrong write'
const OBSERVED = `${SEEN_ONCE}. The expected values are those of ${FURTHER_RERUNS_MAX + 1} reruns on the subject`

/** Several parts of one final state may match known writes. */
const examined = new WeakSet<Trial>()

/**
 * A known write is blamed for what a rerun without it lacks, but any rerun lacks a rare bug. So the case
 * also runs again with the write, and wrong data is reported unless it recurs with the same values.
 */
export async function reportStrayData(task: TriageTask): Promise<void> {
  const trial = task.waiting.whole ?? task.waiting.trial
  if (examined.has(trial)) return
  await compareWithReruns(trial, task)
  examined.add(trial)
}

async function compareWithReruns(trial: Trial, task: TriageTask): Promise<void> {
  const { plan, unrepeated } = trial.evidence
  const rerun = await runPlan(task, plan)
  const disallowed = findStrayChoice(trial, rerun, task.context)
  if (disallowed) return task.context.reportAsSeen(disallowed, SEEN_ONCE)
  const first = completeTables(rerun.evidence)
  let varying = mergeNondeterministic(unrepeated ? [unrepeated] : [])
  for (let reruns = 0; ; reruns += 1) {
    const stray = findStrayData(trial, { ...task.context, rerun: first, unrepeated: varying })
    if (!stray) return
    if (reruns === FURTHER_RERUNS_MAX) return task.context.reportAsSeen(stray, OBSERVED)
    const again = completeTables((await runPlan(task, plan)).evidence)
    const found = findNondeterministicResults(plan, { first, again }, task.context.sides.profile)
    varying = mergeNondeterministic([varying, found])
  }
}

/**
 * If a query has several correct results, as with LIMIT, only the reference knows them. So both
 * executions are compared with the reference, and a result that is wrong only in the first is returned.
 */
function findStrayChoice(
  { evidence, verdicts }: Trial,
  rerun: Trial,
  { sides, known }: InvestigatorContext,
): Trial | undefined {
  const hasChoice = ({ stepIndex = -1 }: Mismatch): boolean =>
    evidence.reference.records[stepIndex]?.allowed !== undefined
  return verdicts
    .flatMap(({ oracle, verdict }) => {
      const wrong = listWrongData(verdict).filter(hasChoice)
      if (wrong.length === 0) return []
      const once = dropRecurring(wrong, { oracle, evidence, rerun: rerun.evidence }, sides)
      return { evidence, verdicts: [{ oracle, verdict: verdictOf(once, []) }] }
    })
    .find((stray) => listCaseDifferences(stray, sides.profile, known).all.some((one) => !one.known))
}

/** Returns the subject's history. A server sends only the rows of the tables that differ from the reference. */
function completeTables({ reference, subject }: Evidence): History {
  const [[expected], [own, ...others]] = [reference.state, subject.state]
  if (expected?.kind !== 'state' || own?.kind !== 'state') return subject
  return { ...subject, state: [addUnsentRows(own, expected), ...others] }
}

/** Judges the original execution again, with a rerun on the subject in place of the reference. */
function findStrayData(
  trial: Trial,
  {
    sides,
    known,
    rerun,
    unrepeated,
  }: InvestigatorContext & { rerun: History; unrepeated: Unrepeated },
): Trial | undefined {
  const subject = completeTables(trial.evidence)
  const evidence = { ...trial.evidence, reference: rerun, subject, unrepeated }
  for (const { oracle, verdict } of trial.verdicts) {
    // An oracle that judges the subject alone finds a recurring mismatch against any reference.
    const runs = { oracle, evidence, rerun: { ...evidence, subject: rerun } }
    const wrong = new Set(
      dropRecurring(listWrongData(verdict), runs, sides).map(({ stepIndex }) => stepIndex),
    )
    if (wrong.size === 0) continue
    const once = listWrongData(oracle.judge(evidence, sides.profile)).filter(({ stepIndex }) =>
      wrong.has(stepIndex),
    )
    const stray = { evidence, verdicts: [{ oracle, verdict: verdictOf(once, []) }] }
    if (listCaseDifferences(stray, sides.profile, known).all.some((one) => !one.known)) return stray
  }
  return undefined
}

interface TwoRuns {
  readonly oracle: Oracle
  readonly evidence: Evidence
  readonly rerun: Evidence
}

/** Keeps the mismatches whose place has none in the rerun. The wrong values may be random, so they are not compared. */
function dropRecurring(
  all: readonly Mismatch[],
  { oracle, evidence, rerun }: TwoRuns,
  { profile }: InvestigatorContext['sides'],
): readonly Mismatch[] {
  if (all.length === 0) return all
  const later = mismatchesIn(oracle.judge(rerun, profile))
  return all.filter(
    (mismatch) =>
      !later.some(
        (one) =>
          one.stepIndex === mismatch.stepIndex &&
          isSamePlace(
            { trial: { evidence }, oracle, mismatch },
            { trial: { evidence: rerun }, oracle, mismatch: one },
          ),
      ),
  )
}

function listWrongData(verdict: Verdict): readonly Mismatch[] {
  return mismatchesIn(verdict).filter(({ mismatch }) => isDataMismatch(mismatch))
}
