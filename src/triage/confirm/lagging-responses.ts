import { compareOutcomes } from '../../compare/compare-outcomes.js'
import { hasFaultSteps } from '../../core/fault-step.js'
import type { Evidence } from '../../core/history.js'
import type { Plan, Step } from '../../core/plan.js'
import { statement } from '../../core/statement.js'
import type { Mismatch } from '../../core/verdict.js'
import { executeOnTarget } from '../../execute/both-sides/one-side.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import type { Sides, TrialSettings } from '../../execute/both-sides/trial-settings.js'
import type { CaseDifference } from '../group/case-difference.js'

/** Marker values that reveal a lagging response. */
const MARKERS = ['goldeneye 1', 'goldeneye 2'] as const

/**
 * Returns the first difference whose result would be correct for the previous statement in the same
 * session.
 */
export function findFirstLagging(
  all: readonly CaseDifference[],
  { evidence }: Pick<Trial, 'evidence'>,
  sides: Sides,
): CaseDifference | undefined {
  // Confirming the guess would repeat the faults, and the cases without any show this bug too.
  if (evidence.concurrent || hasFaultSteps(evidence.plan)) return undefined
  return all.find(({ mismatch: { stepIndex }, known }) => {
    return !known && stepIndex !== undefined && looksLikeLaggingResponse(evidence, stepIndex, sides)
  })
}

/**
 * Reruns the steps up to a difference, followed by two marker queries. Returns a mismatch if each
 * response arrives one statement late.
 */
export async function confirmLaggingResponses(
  { evidence }: Pick<Trial, 'evidence'>,
  stepIndex: number,
  on: { readonly sides: Sides; readonly settings: TrialSettings },
): Promise<Mismatch | undefined> {
  const { sides, settings } = on
  const session = evidence.plan.steps[stepIndex]?.session ?? ''
  const ask = (text: string): Step => ({
    kind: 'statement',
    session,
    statement: statement(`SELECT '${text}' AS marker`),
  })
  const steps = [...evidence.plan.steps.slice(0, stepIndex + 1), ...MARKERS.map(ask)]
  const plan: Plan = { ...evidence.plan, steps, clients: undefined }
  const side = { settings, oracles: [], profile: undefined }
  const { records } = await executeOnTarget(plan, sides.subject, side)
  const last = records.at(-1)?.outcomes[0]
  const said = last?.kind === 'rows' ? last.rows[0]?.[0] : undefined
  if (said !== MARKERS[0]) return undefined
  return {
    kind: 'mismatch',
    mismatch: 'protocol',
    code: 'late-responses',
    stepIndex,
    summary: 'from this step on, each response belongs to the previous statement',
    reference: `SELECT '${MARKERS[1]}' gives ${MARKERS[1]}`,
    subject: `SELECT '${MARKERS[1]}' gives ${said}`,
    ignored: [],
  }
}

function looksLikeLaggingResponse(
  { reference, subject }: Evidence,
  stepIndex: number,
  { profile }: Sides,
): boolean {
  const answer = subject.records[stepIndex]
  const before = reference.records
    .slice(0, stepIndex)
    .findLast(({ session }) => session === answer?.session)
  const [right, said] = [before?.outcomes.at(-1), answer?.outcomes.at(-1)]
  if (!right || !said || said.kind === 'unknown') return false
  const comparison = { rows: 'bag', because: 'it is only a guess' } as const
  return compareOutcomes(right, said, { comparison, profile }).kind === 'same'
}
