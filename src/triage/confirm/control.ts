import { hasInjectedFault } from '../../compare/unread-state.js'
import { ServerWatch } from '../../execute/both-sides/controls/server-watch.js'
import { describeStop, mayHaveUsed } from '../../execute/both-sides/stopped-nodes.js'
import type { Sides, TrialSettings } from '../../execute/both-sides/trial-settings.js'
import { isConclusiveWithoutRerun } from '../../execute/both-sides/unanswered.js'
import type { MismatchTrial } from '../reduce/candidates.js'

/**
 * A broken server fails every case, so a rerun confirms a mismatch only if a control passes just then. Returns why it
 * does not. Throws TargetLost and Interrupted.
 */
export async function findFailedControl(
  shown: MismatchTrial,
  { subject }: Sides,
  { timeoutMs, signal }: TrialSettings,
): Promise<string | undefined> {
  const watch = ServerWatch.of(subject)
  // The server answered when the rerun was set up, and the case itself has ended that.
  if (!watch || isConclusiveWithoutRerun(shown.mismatch)) return undefined
  const limits = { timeoutMs, signal }
  const failure = await watch.findFailingStatement(subject, limits)
  if (failure) return `not confirmed, because the server then also failed ${failure}`
  const { evidence } = shown.trial
  // Every other execution that reads the nodes has had this control.
  if (evidence.subject.state.length === 0 || hasInjectedFault(evidence))
    await watch.checkNodes(subject, limits)
  return explainStoppedNode(shown, { subject })
}

/** Returns why the mismatch cannot be rerun, if it needs a node that has stopped since. */
export function explainStoppedNode(
  { trial: { evidence }, mismatch }: MismatchTrial,
  { subject }: Pick<Sides, 'subject'>,
): string | undefined {
  const { records, state } = evidence.subject
  const startedNs = records.find(({ invokedNs }) => invokedNs > 0n)?.invokedNs ?? 0n
  const nodes = (ServerWatch.of(subject)?.stops ?? [])
    .filter(({ atNs }) => atNs >= startedNs)
    .flatMap((stop) => stop.nodes)
  if (nodes.length === 0) return undefined
  const compared = mismatch.facts?.nodes ?? state.map(({ node }) => node)
  const isNeeded =
    mismatch.mismatch === 'nodes'
      ? compared.some((node) => nodes.includes(node))
      : mayHaveUsed(evidence, nodes) || hasInjectedFault(evidence)
  return isNeeded ? `not confirmed, because ${describeStop(nodes)} afterward` : undefined
}
