import { setTimeout as pause } from 'node:timers/promises'
import type { FaultEvent, Note } from '../core/client.js'
import {
  DAMAGES,
  type Damage,
  explainForbiddenAction,
  findUndo,
  type NodeAction,
  type NodeControl,
  RESTORED_NODE,
  WAIT_LIMITS_MS,
  type WaitLimit,
} from '../core/node-control.js'
import type { Outcome, Reply } from '../core/outcome.js'
import { buildRows, DONE, replyWith } from './replies.js'
import { upgradeNode } from './upgrade-node.js'
import { buildErrorOutcome } from './write-progress.js'

/** How long a cluster's nodes may take to start, elect a leader and catch up. */
const HEALTHY_WITHIN_MS = 180_000
/** How long an interrupted run waits for a repaired node before it warns about it. */
const UP_WITHIN_MS = 5_000
const POLL_INTERVAL_MS = 200
/** A node is given up once `start` has failed this often. A port or a lock may stay taken for a moment. */
const START_ATTEMPTS = 3
const START_AGAIN_MS = 5_000
/** A command that fails later than this may only have stopped waiting for a slow node. */
const CLEAR_FAILURE_MS = 30_000

/** The result of an action, as its event records it. */
export type ActionResult = Pick<FaultEvent, 'outcome' | 'damage' | 'isRefused' | 'versions'>

interface ActionOptions {
  readonly signal?: AbortSignal
  readonly damage?: Damage
  /** Called right before the command starts. */
  readonly onStart?: () => void
}

/** Injects the faults that a step or one group of clients requests, and tracks what must be undone. */
export class NodeFaults {
  /** Whether any fault was injected, so that lost connections are expected. */
  hasAny = false
  /** Whether a node was made to fail. Cutting connections does not count. */
  hasAnyOfNode = false
  /** The leader at the latest call of `nodes`. */
  lastLeader: string | undefined
  private readonly upgraded = new Set<string>()
  private isUpgrading = false
  private readonly toUndo = new Map<string, Set<NodeAction>>()

  constructor(private readonly control: NodeControl | undefined) {}

  async nodes(): Promise<{ readonly leader: string | undefined; readonly reply: Reply }> {
    const { nodes = [] } = this.control ?? {}
    const leader = await this.control?.leader()
    this.lastLeader = leader
    const rows = nodes.map((name) => [name, name === leader ? 'leader' : 'follower'])
    return { leader, reply: replyWith(buildRows({ node: 'VARCHAR', role: 'VARCHAR' }, rows)) }
  }

  /** The cluster's size and guarantees, for the oracles. */
  describeCluster(): Note | undefined {
    const { control } = this
    return (
      control && {
        kind: 'cluster',
        nodeCount: control.nodes.length,
        guarantees: control.guarantees,
      }
    )
  }

  listActions(): Outcome {
    const rows = [...(this.control?.actions ?? [])]
      .filter((action) => explainForbiddenAction(action, this.control) === undefined)
      .map((action) => [action])
    return buildRows({ action: 'VARCHAR' }, rows)
  }

  addressOf(node: string): string | undefined {
    return this.control?.addressOf(node)
  }

  /** Behind a load balancer, the node of a session is unknown, and may be any paused one. */
  mayBePaused(node: string | undefined): boolean {
    const isKnown = this.control?.nodes.includes(node ?? '')
    return [...this.toUndo].some(
      ([name, actions]) => actions.has('continue') && (name === node || !isKnown),
    )
  }

  async isReady(node: string): Promise<boolean> {
    return (await this.control?.isReady(node)) === true
  }

  get resumeWithinMs(): number | undefined {
    return this.control?.guarantees.resumeWithinMs
  }

  get compactionAfter(): number | undefined {
    return this.control?.compactionAfter
  }

  /** True from the start of the first node's upgrade until the last node has recovered from its own. */
  get isInRollingUpgrade(): boolean {
    return this.isUpgrading
  }

  getWaitLimitMs(limit: WaitLimit): number {
    return this.control?.waitLimitsMs?.[limit] ?? WAIT_LIMITS_MS[limit]
  }

  /** How long a node that a fault has degraded may keep reporting that it is ready. */
  get unreadyAfterMs(): number {
    const { unreadyWithinMs = 0, lagMsMax = 0 } = this.control?.guarantees ?? {}
    return Math.max(unreadyWithinMs, lagMsMax)
  }

  /** Like `act`, with the details for the event. A corrupted node may refuse to start, which is not an error. */
  async perform(
    action: NodeAction,
    node: string,
    { signal, damage: wanted, onStart }: ActionOptions,
  ): Promise<ActionResult> {
    if (action === 'upgrade')
      return upgradeNode(node, {
        control: this.control,
        signal,
        withinMs: this.getWaitLimitMs('restart'),
        act: () => this.act(action, node, { signal }),
      })
    const damage =
      action === 'corrupt' ? chooseDamage(wanted, this.control?.damages ?? []) : undefined
    const mayRefuse = action === 'start' && this.toUndo.get(node)?.has('reseed')
    const outcome = await this.act(action, node, { signal, damage, onStart })
    if (mayRefuse && outcome.kind === 'error')
      return { outcome: { kind: 'done', affected: 0 }, isRefused: true }
    return { outcome, ...(damage && { damage }) }
  }

  async act(
    action: NodeAction,
    node: string,
    { signal, damage, onStart }: ActionOptions = {},
  ): Promise<Outcome> {
    const { control } = this
    const before = this.hasAny ? undefined : await control?.whyUnhealthy()
    if (before !== undefined)
      return buildErrorOutcome(`the cluster was unhealthy before the first fault: ${before}`)
    // A restore must never target one of the cluster's own nodes.
    const isOfBackup = action === 'restore' || action === 'discard-restore'
    if (!control || !(isOfBackup ? node === RESTORED_NODE : control.nodes.includes(node)))
      return buildErrorOutcome(
        `${node} is not one of the nodes that goldeneye controls; check that their addresses match the URL`,
      )
    if (!control.actions.has(action))
      return buildErrorOutcome(`no "${action}" command is configured`)
    const forbidden = explainForbiddenAction(action, control)
    if (forbidden !== undefined) return buildErrorOutcome(forbidden)
    const unsafe = await control.whyUnsafe?.(action)
    if (unsafe !== undefined) return buildErrorOutcome(unsafe)
    this.hasAny = true
    this.hasAnyOfNode = true
    if (action === 'upgrade') this.upgraded.add(node)
    this.isUpgrading ||= action === 'upgrade'
    const undone = this.toUndo.getOrInsertComputed(node, () => new Set())
    const wasDue = undone.delete(action)
    // Record the undo first, because a failed action may still have had a partial effect.
    const undo = findUndo(action)
    if (undo) undone.add(undo)
    // Reseeding starts the node. A repair must not start it with the damaged files first.
    if (action === 'corrupt') undone.delete('start')
    const observer = await control.observe?.(action, node, damage)
    try {
      onStart?.()
      await control.act(action, node, damage)
      const unverified = await observer?.verify(signal)
      return unverified === undefined ? DONE : buildErrorOutcome(unverified)
    } catch (error) {
      if (wasDue && action === 'start') undone.add(action)
      return buildErrorOutcome((error as Error).message)
    } finally {
      observer?.close()
    }
  }

  /** Undoes the remaining faults, then waits for a healthy cluster unless the run is interrupted. */
  async repair(signal?: AbortSignal): Promise<Outcome> {
    const { control, toUndo } = this
    if (!control || toUndo.size === 0) return DONE
    const failed: string[] = []
    const dead: string[] = []
    const undo = async ([node, actions]: readonly [string, ReadonlySet<NodeAction>]) => {
      for (const action of [...actions].filter((one) => control.actions.has(one))) {
        const { outcome, isDead } =
          action === 'start'
            ? await this.start(node, signal)
            : { outcome: await this.act(action, node), isDead: false }
        if (outcome.kind === 'error') failed.push(`${action} ${node}: ${outcome.message}`)
        if (isDead) dead.push(node)
      }
    }
    await Promise.all([...toUndo].map(undo))
    const nodes = [...toUndo.keys()].filter((node) => node !== RESTORED_NODE)
    toUndo.clear()
    const withinMs = Math.max(HEALTHY_WITHIN_MS, this.getWaitLimitMs('restart'))
    const untilMs = performance.now() + withinMs
    for (;;) {
      const reason = await control.whyUnhealthy()
      if (reason === undefined) {
        this.isUpgrading &&= this.upgraded.size < control.nodes.length
        return DONE
      }
      if (signal?.aborted) {
        await Promise.all(nodes.map((node) => waitUntilUp(control, node)))
        return buildErrorOutcome(['the run was interrupted', ...failed].join('; '))
      }
      const summary =
        dead.length > 0
          ? `${dead.join(', ')} failed to start ${START_ATTEMPTS} times: ${reason}`
          : `the cluster is not healthy after ${withinMs / 1000} s: ${reason}`
      if (dead.length > 0 || performance.now() > untilMs)
        return buildErrorOutcome([summary, ...failed].join('; '))
      await pause(POLL_INTERVAL_MS)
    }
  }

  /** A node is dead if its command keeps failing at once, and nothing else has started it. */
  private async start(
    node: string,
    signal?: AbortSignal,
  ): Promise<{ readonly outcome: Outcome; readonly isDead: boolean }> {
    for (let attempts = 1; ; attempts += 1) {
      const startedMs = performance.now()
      const outcome = await this.act('start', node)
      if (outcome.kind !== 'error' || performance.now() - startedMs > CLEAR_FAILURE_MS)
        return { outcome, isDead: false }
      await pause(START_AGAIN_MS, undefined, { signal }).catch(() => undefined)
      const isDown = !signal?.aborted && !(await this.control?.isUp?.(node))
      if (!isDown || attempts === START_ATTEMPTS) return { outcome, isDead: isDown }
    }
  }
}

/** Maps a plan's damage to one that the target supports, so that a replay applies the same one. */
function chooseDamage(
  wanted: Damage = DAMAGES[0],
  supported: readonly Damage[],
): Damage | undefined {
  return supported.includes(wanted) ? wanted : supported[DAMAGES.indexOf(wanted) % supported.length]
}

async function waitUntilUp(control: NodeControl, node: string): Promise<void> {
  const untilMs = performance.now() + UP_WITHIN_MS
  while ((await control.isUp?.(node)) === false && performance.now() < untilMs)
    await pause(POLL_INTERVAL_MS)
}
