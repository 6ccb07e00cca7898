import { setTimeout as pause } from 'node:timers/promises'
import type { FaultEvent } from '../core/client.js'
import type { NodeControl } from '../core/node-control.js'
import type { Outcome } from '../core/outcome.js'
import { buildErrorOutcome } from './write-progress.js'

const POLL_INTERVAL_MS = 200

interface UpgradeOptions {
  readonly control: NodeControl | undefined
  /** Runs the `upgrade` action. */
  readonly act: () => Promise<Outcome>
  /** How long the node may take to report its version again. */
  readonly withinMs: number
  readonly signal?: AbortSignal
}

/** Upgrades a node, and records its version before and after. The same version is an error, because that was only a restart. */
export async function upgradeNode(
  node: string,
  { control, act, withinMs, signal }: UpgradeOptions,
): Promise<Pick<FaultEvent, 'outcome' | 'versions'>> {
  // The action itself explains why it cannot run.
  if (!control?.actions.has('upgrade') || !control.nodes.includes(node))
    return { outcome: await act() }
  const before = await readVersion(control, node)
  if (before instanceof Error) return { outcome: explainUnknownVersion(before) }
  const outcome = await act()
  if (outcome.kind !== 'done') return { outcome, versions: { before } }
  const untilMs = performance.now() + withinMs
  let after = await readVersion(control, node)
  while (after instanceof Error && !signal?.aborted && performance.now() < untilMs) {
    await pause(POLL_INTERVAL_MS)
    after = await readVersion(control, node)
  }
  if (after instanceof Error) {
    // A node that does not come back is a finding, which the repair reports.
    const isDown = (await control.isUp?.(node)) === false
    return { outcome: isDown ? outcome : explainUnknownVersion(after), versions: { before } }
  }
  const unchanged = `the node still runs ${before}, so it was only restarted; install a different version, or print it with a "version" command`
  return {
    outcome: after === before ? buildErrorOutcome(unchanged) : outcome,
    versions: { before, after },
  }
}

async function readVersion(control: NodeControl, node: string): Promise<string | Error> {
  const version = await control.readVersion?.(node).catch((error: Error) => error)
  return version ?? new Error('the target does not report it')
}

function explainUnknownVersion({ message }: Error): Outcome {
  return buildErrorOutcome(`the node's version is unknown: ${message}`)
}
