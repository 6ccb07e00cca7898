import type { Damage, NodeAction, Reply, WaitLimit } from '../../src/building-blocks.js'
import { type ClientRoutine, isDone } from '../attach-storm/at-once/client-routines.js'
import type { Pin } from './pinned-writer.js'

/** A sequence of faults to inject while clients write. It ends with all nodes up again. */
export interface FaultSchedule {
  /** The node actions that the schedule requires. */
  readonly needs: readonly NodeAction[]
  /** Whether the schedule targets a follower, or waits for one to take over. */
  readonly needsFollower?: boolean
  /** The schedule reads or writes the tables of `write-bursts` itself, so it needs those clients. */
  readonly needsBursts?: true
  /** The schedule needs the client that keeps writing to one node. */
  readonly needsPinnedWriter?: true
  /** The fault could spread to the user's data, so on their cluster it runs only if `--faults` names it. */
  readonly isOptIn?: true
  /** Returns true if a series may continue afterward. */
  readonly run: (call: ScheduleCall) => ClientRoutine<unknown>
}

export interface ScheduleCall extends WritesBetween {
  readonly damage: Damage
  readonly pin: Pin
  /** Runs between a fault and its repair. Returns false if it fails. */
  readonly duringOutage?: (outage: Outage) => ClientRoutine<boolean>
  readonly onRepaired?: () => void
  /** The node to strike, whatever its role is now. */
  readonly node?: string
}

export interface Outage {
  readonly nodes: readonly string[]
  /** Whether the other nodes accept writes. */
  readonly isServing: boolean
}

/** The number of writes to acknowledge before the first fault, and before each later action. */
export interface WritesBetween {
  readonly before: number
  readonly between: number
}

export const POLL_MS = 100

export interface NodeInCluster {
  readonly name: string
  readonly leads: boolean
}

/** Waits until `count` more writes are acknowledged. Returns false if they never are. */
export function* waitForWrites(count: number): ClientRoutine<boolean> {
  return isDone(yield { kind: 'until', writes: 'acknowledged', count })
}

/** Repeats an attempt until it returns true, or until the target's time limit expires. */
export function* pollUntil(
  limit: WaitLimit,
  intervalMs: number,
  attempt: () => ClientRoutine<boolean>,
): ClientRoutine<void> {
  yield { kind: 'start-limit', limit }
  while (!(yield* attempt())) if (!isDone(yield { kind: 'retry', ms: intervalMs })) return
}

export function* applyNodeAction(action: NodeAction, node: string): ClientRoutine<boolean> {
  return isDone(yield { kind: 'act', action, node })
}

/** An unresponsive node keeps its clients waiting, so their connections are cut once there is a new leader. Some wait out a pause. */
export function* waitForTakeover(before: string, between: number): ClientRoutine<boolean> {
  yield* pollUntil('takeover', POLL_MS, function* () {
    const leader = findLeaderName(yield* listNodes())
    return leader !== undefined && leader !== before
  })
  yield { kind: 'cut', node: before }
  return yield* waitForWrites(between)
}

/** Undoes all faults. Returns false if the cluster does not recover. */
export function* repairCluster(between: number, onRepaired?: () => void): ClientRoutine<boolean> {
  if (!isDone(yield { kind: 'repair' })) return false
  onRepaired?.()
  return yield* waitForWrites(between)
}

export function* listNodes(): ClientRoutine<readonly NodeInCluster[]> {
  const { outcomes }: Reply = yield { kind: 'nodes' }
  const [answer] = outcomes
  if (answer?.kind !== 'rows') return []
  return answer.rows.map(([name, role]) => ({ name: name ?? '', leads: role === 'leader' }))
}

export function findLeaderName(nodes: readonly NodeInCluster[]): string | undefined {
  return nodes.find(({ leads }) => leads)?.name
}

export function* listActions(): ClientRoutine<readonly (string | null | undefined)[]> {
  const [answer] = (yield { kind: 'actions' }).outcomes
  return answer?.kind === 'rows' ? answer.rows.map(([action]) => action) : []
}
