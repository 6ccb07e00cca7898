import { discountVariantFailures } from '../../../compare/variant-failures.js'
import { TargetLost } from '../../../core/errors.js'
import type { History } from '../../../core/history.js'
import type { Plan } from '../../../core/plan.js'
import type { Target } from '../../../core/target.js'
import { ignoreLossOrInterrupt, isCutShort } from '../../../execute/both-sides/cut-short.js'
import { followAnswers } from '../../../execute/both-sides/follow-answers.js'
import { executeOnTarget } from '../../../execute/both-sides/one-side.js'
import { executeWithRejections } from '../../../execute/both-sides/permitted-rejections.js'
import type { Trial } from '../../../execute/both-sides/trial.js'
import type { Sides, TrialSettings } from '../../../execute/both-sides/trial-settings.js'
import { isUnanswered } from '../../../execute/both-sides/unanswered.js'
import { isAbsent } from '../../../targets/absent.js'
import { RESERVES } from '../../confirm/budget.js'
import type { Investigation, ReferenceVariant } from '../../confirm/investigation.js'
import type { FoundMismatch } from '../../key/culprit.js'
import { diagnoseMismatch } from './diagnosis.js'
import { missesLastWrite } from './missed-write.js'
import {
  buildProtocolVariants,
  buildSingleNodeVariants,
  buildSubqueryVariants,
  type PlanVariant,
} from './plan-variants.js'
import { findRewrittenSql } from './rewritten.js'
import {
  type Attribution,
  type AttributionRun,
  decideBlame,
  findCorrectAsTextRun,
  UNSENT,
} from './votes.js'

const ATTRIBUTION_MS_MAX = 30_000

interface ReducedMismatch extends FoundMismatch {
  readonly isFlaky: boolean
}

interface AttributionOptions
  extends Pick<Investigation, 'settings' | 'nowMs' | 'signal' | 'isExplained' | 'rerunBudget'> {
  readonly perturbed: readonly ReferenceVariant[]
}

/**
 * Finds the component at fault by rerunning the reduced case in several variations (attribution
 * runs). Returns undefined if there was no time for a single run.
 */
export async function attributeBlame(
  reduced: ReducedMismatch,
  sides: Sides,
  options: AttributionOptions,
): Promise<Attribution | undefined> {
  const attribute = () => runVariations(reduced, sides, options)
  return options.rerunBudget ? options.rerunBudget.charge(attribute) : attribute()
}

async function runVariations(
  reduced: ReducedMismatch,
  sides: Sides,
  options: AttributionOptions,
): Promise<Attribution | undefined> {
  // For diverging nodes, the write matters more than the component.
  const reserve = RESERVES[reduced.mismatch.mismatch === 'nodes' ? 'reduction' : 'attribution']
  const settings = options.rerunBudget?.limit(options.settings, reserve) ?? options.settings
  const startedMs = options.nowMs()
  const votes: AttributionRun[] = []
  for (const planned of planAttributionRuns(reduced, sides, options.perturbed)) {
    if (options.signal.aborted || options.nowMs() - startedMs > ATTRIBUTION_MS_MAX) break
    // The runs on the reference decide the verdict, because they can show that the subject is not at fault.
    const own = planned.isOfSubject ? settings : options.settings
    const vote = await executeAttributionRun(planned, reduced, sides, own)
    votes.push({ ...vote, ...(planned.settings && { settings: planned.settings }) })
  }
  if (votes.length === 0) return undefined
  const { mismatch } = reduced.mismatch
  const isViolation = mismatch === 'protocol'
  const blamed = decideBlame(votes, {
    isFlaky: reduced.isFlaky,
    isBetweenNodes: mismatch === 'nodes',
    isViolation,
    isAlone: isAbsent(sides.reference.facts),
  })
  // Attribution runs of a flaky case agree or differ by chance, so a diagnosis would mean nothing.
  if (reduced.isFlaky) return blamed
  const { isExplained } = options
  const imitation = { sides, settings, isExplained }
  const isBehind = await ignoreLossOrInterrupt(() => missesLastWrite(reduced, imitation))
  const decided = isBehind ? { ...blamed, missesLastWrite: isBehind } : blamed
  if (mismatch !== 'value' && mismatch !== 'type' && findCorrectAsTextRun(votes))
    return { ...decided, diagnosis: UNSENT }
  const diagnosed = await ignoreLossOrInterrupt(() =>
    diagnoseMismatch(reduced, sides, settings, isExplained),
  )
  // Do not resend a statement that hangs or crashes the server just to learn how it was rewritten.
  if (diagnosed || decided.blame !== 'genuine' || isUnanswered(reduced.mismatch))
    return { ...decided, ...diagnosed }
  return {
    ...decided,
    rewritten: await ignoreLossOrInterrupt(() => findRewrittenSql(reduced, imitation)),
  }
}

interface PlannedRun extends Pick<AttributionRun, 'voter' | 'about' | 'settings'> {
  readonly plan: Plan
  readonly open: () => Promise<Target>
  readonly asksAnew?: true
  readonly isOfSubject?: boolean
  /** Compare this run's result with the subject's instead of the reference's. */
  readonly isLikeSubject?: boolean
}

function planAttributionRuns(
  { trial, mismatch }: ReducedMismatch,
  { reference, subject, profile }: Sides,
  perturbed: readonly ReferenceVariant[],
): readonly PlannedRun[] {
  const { plan } = trial.evidence
  const otherWays = (about: AttributionRun['about'], ways: readonly PlanVariant[]) =>
    ways.map(({ what, ...way }) => ({
      voter: `the subject ${what}`,
      about,
      open: async () => subject,
      isOfSubject: true,
      ...way,
    }))
  const inside = hasRows(trial, mismatch.stepIndex)
    ? buildSubqueryVariants(plan, mismatch)
    : undefined
  const again = { voter: 'the reference again', about: 'again', plan } as const
  const ofReference: readonly PlannedRun[] = [
    ...(isAbsent(reference.facts) ? [] : [{ ...again, open: async () => reference }]),
    ...perturbed.flatMap(({ what, path, open }) => {
      // The case already ran with the other catalog before its mismatch was queued.
      if (path === 'catalog') return []
      const run = { about: path, plan, open }
      if (path === 'version') return { ...run, voter: what, isLikeSubject: true }
      return { ...run, voter: `the reference ${what}`, settings: what }
    }),
  ]
  // Confirmation has already repeated a hang, and each further run on the subject would cost a full timeout.
  if (mismatch.mismatch === 'hang') return ofReference
  return [
    ...ofReference,
    ...otherWays('node', buildSingleNodeVariants(plan, subject.facts.nodes)),
    ...otherWays('wire', buildProtocolVariants(plan, profile)),
    ...otherWays('subquery', inside ? [inside.plain] : []),
    ...otherWays('as-text', inside ? [inside.asText] : []),
  ]
}

/** Without rows, a comparison of values as text would always agree. */
function hasRows({ evidence }: Trial, stepIndex = -1): boolean {
  const outcomes = evidence.reference.records[stepIndex]?.outcomes ?? []
  return outcomes.some((outcome) => outcome.kind === 'rows' && outcome.rows.length > 0)
}

async function executeAttributionRun(
  { voter, about, plan, open, asksAnew, isLikeSubject }: PlannedRun,
  { oracle, trial }: ReducedMismatch,
  sides: Sides,
  settings: TrialSettings,
): Promise<AttributionRun> {
  const run = (on: Target): Promise<History> => {
    const profile = on === sides.subject ? undefined : sides.profile
    const isAlone = isAbsent(sides.reference.facts)
    const rejected = profile && plan === trial.evidence.plan ? trial.evidence.rejected : undefined
    const choices = profile && trial.evidence.choices
    return executeWithRejections({ plan, rejected, choices }, (accepted) =>
      executeOnTarget(accepted, on, { settings, oracles: [oracle], profile, isAlone }),
    )
  }
  const { unrepeated } = trial.evidence
  try {
    const reference = asksAnew ? await run(sides.reference) : trial.evidence.reference
    const target = await open()
    const answer = await run(target)
    const histories = isLikeSubject
      ? { reference: answer, subject: trial.evidence.subject }
      : { reference, subject: answer }
    const { profile } = sides
    const asRun = { plan, ...histories, unrepeated }
    const evidence =
      isLikeSubject && reference.asAnswered
        ? await followAnswers(
            { ...asRun, rejected: trial.evidence.rejected },
            profile,
            (answered) =>
              executeOnTarget(answered, target, { settings, oracles: [oracle], profile }),
          )
        : asRun
    const verdict = oracle.judge(evidence, profile)
    if (verdict.kind === 'agree') return { voter, about, says: 'agrees', detail: '' }
    if (about === 'engine' || about === 'optimizer') {
      // Compared with itself, the reference shares no error, so every error of this run is discounted.
      const subject = discountVariantFailures(
        answer,
        { plan, reference, subject: reference },
        sides.profile,
      )
      if (oracle.judge({ plan, reference, subject, unrepeated }, sides.profile).kind === 'agree')
        return { voter, about, says: 'unclear', detail: 'a statement failed only in this run' }
    }
    return verdict.kind === 'mismatch'
      ? { voter, about, says: 'differs', detail: verdict.summary }
      : { voter, about, says: 'unclear', detail: verdict.because }
  } catch (error) {
    if (!isCutShort(error)) throw error
    const detail = error instanceof TargetLost ? error.reason : 'the time limit was reached'
    return { voter, about, says: 'unclear', detail }
  }
}
