import { TargetLost } from '../../model/errors.js'
import type { History } from '../../model/history.js'
import type { Plan } from '../../model/plan.js'
import type { Target } from '../../model/target.js'
import { isAbsent } from '../../targets/absent.js'
import { isCutShort, unlessCutShort } from '../../trial/cut-short.js'
import { execute, type Sides, type Trial, type TrialSettings } from '../../trial/trial.js'
import type { FoundMismatch } from '../identity/signature.js'
import type { Investigation } from '../investigate/investigate.js'
import { isUnanswered } from '../unanswered.js'
import { diagnosisOf } from './diagnosis.js'
import { inSubquery, onSingleNodes, otherDeliveries, type PlanVariant } from './plan-variants.js'
import type { ReferenceVariant } from './reference-stability.js'
import { rewrittenText } from './rewritten.js'
import { type Attribution, type AttributionRun, decide, rightAsText, UNSENT } from './votes.js'

const VOTING_MS_MAX = 30_000

interface ReducedMismatch extends FoundMismatch {
  readonly isFlaky: boolean
}

interface AttributionOptions
  extends Pick<Investigation, 'settings' | 'nowMs' | 'signal' | 'isExplained'> {
  readonly perturbed: readonly ReferenceVariant[]
}

/**
 * Finds the component at fault by rerunning the reduced case in several variations (attribution
 * runs). Returns undefined if there was no time for a single run.
 */
export async function attribute(
  accused: ReducedMismatch,
  sides: Sides,
  voting: AttributionOptions,
): Promise<Attribution | undefined> {
  const startedMs = voting.nowMs()
  const votes: AttributionRun[] = []
  for (const ballot of ballotsOf(accused, sides, voting.perturbed)) {
    if (voting.signal.aborted || voting.nowMs() - startedMs > VOTING_MS_MAX) break
    votes.push(await cast(ballot, accused, sides, voting.settings))
  }
  if (votes.length === 0) return undefined
  const { mismatch } = accused.mismatch
  const isViolation = mismatch === 'protocol'
  const decided = decide(votes, {
    isFlaky: accused.isFlaky,
    isBetweenNodes: mismatch === 'nodes',
    isViolation,
    isAlone: isAbsent(sides.reference.facts),
  })
  // Attribution runs of a flaky case agree or differ by chance, so a diagnosis would mean nothing.
  if (accused.isFlaky) return decided
  if (mismatch !== 'value' && mismatch !== 'type' && rightAsText(votes))
    return { ...decided, diagnosis: UNSENT }
  const { settings, isExplained } = voting
  const diagnosis = await unlessCutShort(() => diagnosisOf(accused, sides, settings, isExplained))
  // Do not resend a statement that hangs or crashes the server just to learn how it was rewritten.
  if (diagnosis || decided.blame !== 'genuine' || isUnanswered(accused.mismatch))
    return { ...decided, diagnosis }
  const imitation = { sides, settings, isExplained }
  return { ...decided, rewritten: await unlessCutShort(() => rewrittenText(accused, imitation)) }
}

interface Ballot extends Pick<AttributionRun, 'voter' | 'about'> {
  readonly plan: Plan
  readonly open: () => Promise<Target>
  readonly asksAnew?: true
  /** Compare this run's result with the subject's instead of the reference's. */
  readonly isLikeSubject?: boolean
}

function ballotsOf(
  { trial, mismatch }: ReducedMismatch,
  { reference, subject, profile }: Sides,
  perturbed: readonly ReferenceVariant[],
): readonly Ballot[] {
  const { plan } = trial.evidence
  const otherWays = (about: AttributionRun['about'], ways: readonly PlanVariant[]) =>
    ways.map(({ what, ...way }) => ({
      voter: `the subject ${what}`,
      about,
      open: async () => subject,
      ...way,
    }))
  const inside = hasRows(trial, mismatch.stepIndex) ? inSubquery(plan, mismatch) : undefined
  const again = { voter: 'the reference again', about: 'again', plan } as const
  const ofReference: readonly Ballot[] = [
    ...(isAbsent(reference.facts) ? [] : [{ ...again, open: async () => reference }]),
    ...perturbed.map(({ what, path, open }) => ({
      voter: path === 'version' ? what : `the reference ${what}`,
      about: path,
      plan,
      open,
      isLikeSubject: path === 'version',
    })),
  ]
  // Confirmation has already repeated a hang, and each further run on the subject would cost a full timeout.
  if (mismatch.mismatch === 'hang') return ofReference
  return [
    ...ofReference,
    ...otherWays('node', onSingleNodes(plan, subject.facts.nodes)),
    ...otherWays('wire', otherDeliveries(plan, profile)),
    ...otherWays('subquery', inside ? [inside.plain] : []),
    ...otherWays('as-text', inside ? [inside.asText] : []),
  ]
}

/** Without rows, a comparison of values as text would always agree. */
function hasRows({ evidence }: Trial, stepIndex = -1): boolean {
  const outcomes = evidence.reference.records[stepIndex]?.outcomes ?? []
  return outcomes.some((outcome) => outcome.kind === 'rows' && outcome.rows.length > 0)
}

async function cast(
  { voter, about, plan, open, asksAnew, isLikeSubject }: Ballot,
  { oracle, trial }: ReducedMismatch,
  sides: Sides,
  settings: TrialSettings,
): Promise<AttributionRun> {
  const run = (on: Target): Promise<History> => {
    const profile = on === sides.subject ? undefined : sides.profile
    const isAlone = isAbsent(sides.reference.facts)
    return execute(plan, on, { settings, oracles: [oracle], profile, isAlone })
  }
  const { unrepeated } = trial.evidence
  try {
    const reference = asksAnew ? await run(sides.reference) : trial.evidence.reference
    const answer = await run(await open())
    const histories = isLikeSubject
      ? { reference: answer, subject: trial.evidence.subject }
      : { reference, subject: answer }
    const verdict = oracle.judge({ plan, ...histories, unrepeated }, sides.profile)
    if (verdict.kind === 'agree') return { voter, about, says: 'agrees', detail: '' }
    return verdict.kind === 'mismatch'
      ? { voter, about, says: 'differs', detail: verdict.summary }
      : { voter, about, says: 'unclear', detail: verdict.because }
  } catch (error) {
    if (!isCutShort(error)) throw error
    const detail = error instanceof TargetLost ? error.reason : 'the time was over'
    return { voter, about, says: 'unclear', detail }
  }
}
