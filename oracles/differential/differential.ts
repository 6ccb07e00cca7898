import {
  AffectedObjects,
  addPostgresRule,
  assertCursorPages,
  buildStepGap,
  defineOracle,
  type Evidence,
  endsSession,
  findCatalogRejection,
  type Gap,
  hasConsequences,
  type Inconclusive,
  listGaps,
  type Mismatch,
  mismatchesIn,
  oneSqlstate,
  type Profile,
  sendsPrecisions,
  type Verdict,
  verdictOf,
} from '../../src/building-blocks.js'
import { type ComparedStep, compareStep } from './compare-step.js'
import { listStepAssertions } from './step-assertions.js'

export const differential = defineOracle({
  name: 'differential',
  summary:
    'The reference and the subject return the same columns, types, rows, counts, error class and transaction status for every statement.',
  judge: (evidence, profile) => judgeSteps(evidence, profile),
  judgeEachStep: (evidence, profile) =>
    compareSteps(evidence, profile).map(({ verdict, tolerated = [] }) =>
      tolerated.length > 0
        ? verdictOf([...tolerated, ...mismatchesIn(verdict)], listGaps(verdict))
        : verdict,
    ),
  listAssertions: (evidence, profile) =>
    compareSteps(evidence, profile).flatMap((step, at) => listStepAssertions(evidence, at, step)),
})

/** The latest comparison, from which both the verdict and the assertions of a trial are read. */
let latest: WeakMap<Evidence, { profile: Profile; steps: readonly ComparedStep[] }> | undefined

function compareSteps(evidence: Evidence, profile: Profile): readonly ComparedStep[] {
  const cached = latest?.get(evidence)
  if (cached?.profile === profile) return cached.steps
  const rules = {
    profile,
    hasPrecisions: sendsPrecisions(evidence.subject, profile),
    ofCursors: assertCursorPages(evidence, profile),
  }
  const steps = evidence.plan.steps.map((_, stepIndex) => compareStep(evidence, stepIndex, rules))
  latest = new WeakMap([[evidence, { profile, steps }]])
  return steps
}

/**
 * Ignores a step that may differ only because of an earlier one, unless it is fatal. A step that cannot be judged makes
 * the verdict inconclusive.
 */
function judgeSteps(evidence: Evidence, profile: Profile): Verdict {
  const ignored: Gap[] = []
  const mismatches: Mismatch[] = []
  const affected = new AffectedObjects(evidence.plan, profile)
  const unaffected = new Set<number>()
  let undecided: Inconclusive | undefined
  /** The step after which any later one may differ. */
  let causeOfAll: number | undefined
  // Once the subject has lost a session, further losses are only consequences.
  const firstLoss = evidence.subject.records.find(endsSession)?.stepIndex ?? Infinity
  for (const [stepIndex, step] of compareSteps(evidence, profile).entries()) {
    const { verdict, fatal, tolerated = [] } = step
    mismatches.push(...tolerated)
    // The run reports such a query as not executed. Its assertion fails, so `check` sees a regression.
    if (findCatalogRejection(evidence, stepIndex)) {
      ignored.push(buildStepGap('unsupported', stepIndex, 'the subject rejects this catalog query'))
      continue
    }
    const cause = causeOfAll ?? affected.causeOf(stepIndex)
    if (cause === undefined) unaffected.add(stepIndex)
    const isOwn =
      stepIndex === firstLoss ||
      evidence.subject.records[stepIndex]?.isReopened ||
      fatal?.mismatch !== 'crash'
    if (cause !== undefined && fatal && stepIndex <= firstLoss && isOwn) mismatches.push(fatal)
    else if (cause !== undefined && verdict.kind !== 'agree') {
      const because = `it may follow from the difference at step ${cause + 1}`
      ignored.push(buildStepGap('masked', stepIndex, because))
    } else {
      ignored.push(...listGaps(verdict))
      mismatches.push(...mismatchesIn(verdict))
      if (verdict.kind === 'inconclusive') undecided ??= verdict
    }
    if (affected.isEverything) continue
    // Whatever a statement writes from affected objects is affected too, even if its own result matches.
    if (cause !== undefined || hasEffects(verdict, evidence, profile))
      affected.add(evidence, stepIndex, cause ?? stepIndex)
    if (affected.isEverything) causeOfAll = cause ?? stepIndex
  }
  const sharedSqlstate = oneSqlstate(evidence, unaffected)
  if (sharedSqlstate) mismatches.push(addPostgresRule(sharedSqlstate, evidence, profile))
  return mismatches.length === 0 && undecided
    ? { ...undecided, ignored }
    : verdictOf(mismatches, ignored)
}

/** Many servers report wrong counts for correct writes, so only later reads show whether rows are wrong too. */
function hasEffects(verdict: Verdict, evidence: Evidence, profile: Profile): boolean {
  if (verdict.kind === 'inconclusive') return true
  return mismatchesIn(verdict).some(
    (one) => one.mismatch !== 'affected-rows' && hasConsequences(one, evidence, profile),
  )
}
