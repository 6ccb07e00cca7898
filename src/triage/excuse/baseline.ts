import { isUnfinished } from '../../core/history.js'
import type { Plan } from '../../core/plan.js'
import { ignoreLossOrInterrupt } from '../../execute/both-sides/cut-short.js'
import { listPlacedMismatches } from '../../execute/both-sides/ledger.js'
import { isSamePlace, recurs } from '../../execute/both-sides/recurrence.js'
import { type Trial, tryPlan } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { isConclusiveWithoutRerun } from '../../execute/both-sides/unanswered.js'
import { computeRequiredAttempts } from '../confirm/confirm.js'
import type { Investigation } from '../confirm/investigation.js'
import { rerun } from '../confirm/reruns.js'
import type { AttributionRun } from '../explain/blame/votes.js'
import { listCaseDifferences } from '../group/differences.js'
import type { Finding } from '../group/finding.js'
import type { FoundMismatch } from '../key/culprit.js'
import { buildMismatchSignature, findReproducedMismatch } from '../reduce/signature.js'

type Says = AttributionRun['says']

/**
 * Runs a finding's reduced case on the baseline. If it reproduces there, the bug predates the change under test.
 * Reduction can lead from a new bug to a similar old one, so the baseline must also have the `original` mismatch.
 */
export async function tryOnBaseline(
  finding: Finding,
  { baseline, settings, oracles }: Investigation,
  original: FoundMismatch,
): Promise<Finding> {
  const oracle = oracles.find(({ name }) => name === finding.oracle)
  if (!baseline || !oracle || finding.status === 'unconfirmed') return finding
  const { trial, mismatch, attribution } = finding
  const signature = buildMismatchSignature({ trial, mismatch, oracle }, baseline.profile)
  // Do not report the baseline's lost connections as the subject's.
  const quiet = { ...settings, onLost: undefined, onCut: undefined, onClients: undefined }
  const ask = async (
    plan: Plan,
    judge: typeof oracle,
    shows: (there: Trial) => unknown,
  ): Promise<Says> => {
    const run = () => ignoreLossOrInterrupt(() => tryPlan(plan, baseline, [judge], quiet))
    const runsMax = computeRequiredAttempts(finding)
    const all = await rerun(run, { runsMax, isDecided: (done) => done.some(shows) })
    if (all.some(shows)) return 'differs'
    return all.length < runsMax ? 'unclear' : 'agrees'
  }
  const { evidence } = original.trial
  let says = await ask(finding.case.plan, oracle, (there) =>
    findReproducedMismatch(there, signature),
  )
  if (says === 'differs' && !evidence.concurrent)
    says = await ask(evidence.plan, original.oracle, (there) =>
      hasOriginal(there, original, baseline),
    )
  const { name } = baseline.subject.facts
  const detail = { differs: mismatch.summary, unclear: 'the run was cut short', agrees: '' }[says]
  const vote: AttributionRun = { voter: `the baseline ${name}`, about: 'baseline', says, detail }
  const votes = [...(attribution?.votes ?? []), vote]
  if (says !== 'differs')
    return { ...finding, attribution: attribution && { ...attribution, votes } }
  const sentence = `baseline: it also reproduces on ${name}`
  return { ...finding, attribution: { blame: 'baseline', sentence, votes } }
}

/** A baseline that has lost its connection at an earlier step leaves the answer to the reduced case. */
function hasOriginal(there: Trial, original: FoundMismatch, { profile }: Sides): boolean {
  const isSame = isConclusiveWithoutRerun(original.mismatch) ? isSamePlace : recurs
  // The original may be one table of a final state.
  const parts = listCaseDifferences(there, profile).all.map((one) => ({ ...one, trial: there }))
  return (
    [...listPlacedMismatches(there), ...parts].some((one) => isSame(one, original)) ||
    there.evidence.subject.records.slice(0, original.mismatch.stepIndex).some(isUnfinished)
  )
}
