import { ignoreLossOrInterrupt } from '../../execute/both-sides/cut-short.js'
import { tryPlan } from '../../execute/both-sides/trial.js'
import { computeRequiredAttempts } from '../confirm/confirm.js'
import type { Investigation } from '../confirm/investigation.js'
import type { AttributionRun } from '../explain/blame/votes.js'
import type { Finding } from '../group/finding.js'
import { buildMismatchSignature, findReproducedMismatch } from '../group/identity/signature.js'

/**
 * Runs a finding's reduced case on the baseline. If it reproduces there, the bug predates the
 * change under test.
 */
export async function tryOnBaseline(
  finding: Finding,
  { baseline, settings, oracles }: Investigation,
): Promise<Finding> {
  const oracle = oracles.find(({ name }) => name === finding.oracle)
  if (!baseline || !oracle || finding.status === 'unconfirmed') return finding
  const { trial, mismatch, attribution } = finding
  const { plan } = finding.case
  const signature = buildMismatchSignature({ trial, mismatch, oracle }, baseline.profile)
  // Do not report the baseline's lost connections as the subject's.
  const quiet = { ...settings, onLost: undefined, onCut: undefined, onClients: undefined }
  const vote = { voter: `the baseline ${baseline.subject.facts.name}`, about: 'baseline' } as const
  const votes: readonly AttributionRun[] = attribution?.votes ?? []
  for (let left = computeRequiredAttempts(finding); left > 0; left -= 1) {
    const there = await ignoreLossOrInterrupt(() => tryPlan(plan, baseline, [oracle], quiet))
    if (!there) {
      const last = { ...vote, says: 'unclear', detail: 'the run was cut short' } as const
      return { ...finding, attribution: attribution && { ...attribution, votes: [...votes, last] } }
    }
    const shown = findReproducedMismatch(there, signature)
    if (!shown) continue
    const last = { ...vote, says: 'differs', detail: shown.summary } as const
    const sentence = `baseline: it also reproduces on ${baseline.subject.facts.name}`
    return { ...finding, attribution: { blame: 'baseline', sentence, votes: [...votes, last] } }
  }
  if (!attribution) return finding
  const last = { ...vote, says: 'agrees', detail: '' } as const
  return { ...finding, attribution: { ...attribution, votes: [...votes, last] } }
}
