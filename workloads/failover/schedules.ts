import type { FaultAction, NodeAction, Reply } from '../../src/building-blocks.js'
import {
  type ClientRoutine,
  isDone,
  waitMilliseconds,
} from '../attach-storm/at-once/client-routines.js'

/** A sequence of faults to inject while clients write. It ends with all nodes up again. */
export interface FaultSchedule {
  /** The node actions that the schedule requires. */
  readonly needs: readonly NodeAction[]
  /** Whether the schedule targets a follower, or waits for one to take over. */
  readonly needsFollower?: boolean
  readonly run: (writes: WritesBetween) => ClientRoutine<void>
}

/** The number of writes to acknowledge before the first fault, and before each later action. */
export interface WritesBetween {
  readonly before: number
  readonly between: number
}

const POLL_MS = 100
/** The maximum number of polls while waiting for a new leader. */
const LEADER_POLLS_MAX = 600

interface NodeInCluster {
  readonly name: string
  readonly leads: boolean
}

export const SCHEDULES = {
  'kill-leader': defineLeaderFaultSchedule('kill'),
  'pause-leader': defineLeaderFaultSchedule('pause'),
  'isolate-leader': defineLeaderFaultSchedule('isolate'),
  'kill-follower': defineNodeFaultSchedule('kill', createFollowerSelector(1)),
  'pause-follower': defineNodeFaultSchedule('pause', createFollowerSelector(1)),
  'kill-majority': defineNodeFaultSchedule('kill', (nodes) =>
    nodes.slice(0, Math.floor(nodes.length / 2) + 1),
  ),
  'kill-all': { ...defineNodeFaultSchedule('kill', (nodes) => nodes), needsFollower: false },
  'replication-stops': {
    needs: ['stop-replication', 'kill'],
    needsFollower: true,
    run: function* ({ before, between }) {
      yield* waitForWrites(before)
      for (const { name } of createFollowerSelector()(yield* listNodes()))
        yield* applyNodeAction('stop-replication', name)
      yield* waitForWrites(between)
      yield* failLeader('kill', between)
    },
  },
  'rolling-restart': defineRollingSchedule(['drain']),
  'rolling-upgrade': defineRollingSchedule(['upgrade']),
  'rebuild-follower': defineRollingSchedule(['kill', 'wipe'], createFollowerSelector(1)),
  'rebuild-leader': defineRollingSchedule(['kill', 'wipe'], (nodes) =>
    nodes.filter(({ leads }) => leads),
  ),
  'cut-connections': {
    needs: [],
    run: function* ({ before, between }) {
      yield* waitForWrites(before)
      for (let left = 5; left > 0; left -= 1) {
        yield { kind: 'until', writes: 'sent', count: 1 }
        yield { kind: 'cut' }
        yield* waitForWrites(between)
      }
    },
  },
} satisfies Readonly<Record<string, FaultSchedule>>

function defineLeaderFaultSchedule(fault: FaultAction): FaultSchedule {
  return {
    needs: [fault],
    needsFollower: true,
    run: function* ({ before, between }) {
      yield* waitForWrites(before)
      yield* failLeader(fault, between)
    },
  }
}

type Choose = (nodes: readonly NodeInCluster[]) => readonly NodeInCluster[]

function createFollowerSelector(most?: number): Choose {
  return (nodes) => nodes.filter(({ leads }) => !leads).slice(0, most)
}

function defineNodeFaultSchedule(fault: FaultAction, choose: Choose): FaultSchedule {
  return {
    needs: [fault],
    needsFollower: true,
    run: function* ({ before, between }) {
      yield* waitForWrites(before)
      const nodes = yield* listNodes()
      const chosen = choose(nodes)
      yield { kind: 'until', writes: 'sent', count: 1 }
      for (const { name } of chosen) yield* applyNodeAction(fault, name)
      if (chosen.length * 2 < nodes.length) yield* waitForWrites(between)
      yield* repairCluster(between)
    },
  }
}

/**
 * Applies the actions to one chosen node at a time, with writes in between, and repairs each node
 * before the next.
 */
function defineRollingSchedule(actions: readonly NodeAction[], choose?: Choose): FaultSchedule {
  return {
    needs: actions,
    ...(choose && { needsFollower: true }),
    run: function* ({ before, between }) {
      yield* waitForWrites(before)
      const nodes = yield* listNodes()
      for (const { name } of choose?.(nodes) ?? nodes) {
        yield { kind: 'until', writes: 'sent', count: 1 }
        for (const [at, action] of actions.entries()) {
          if (at > 0) yield* waitForWrites(between)
          yield* applyNodeAction(action, name)
        }
        yield* repairCluster(between)
      }
    },
  }
}

/** Waits until `count` more writes are acknowledged. The schedule continues even if they never are. */
function* waitForWrites(count: number): ClientRoutine<void> {
  yield { kind: 'until', writes: 'acknowledged', count }
}

function* applyNodeAction(action: NodeAction, node: string): ClientRoutine<boolean> {
  return isDone(yield { kind: 'act', action, node })
}

/**
 * Injects a fault into the leader. An unresponsive node keeps its clients waiting, so their
 * connections are cut once there is a new leader.
 */
function* failLeader(fault: FaultAction, between: number): ClientRoutine<void> {
  // If there is no leader, the action fails and reports that.
  const before = findLeaderName(yield* listNodes()) ?? 'leader'
  yield { kind: 'until', writes: 'sent', count: 1 }
  if (!(yield* applyNodeAction(fault, before))) return
  for (let left = LEADER_POLLS_MAX; left > 0; left -= 1) {
    const leader = findLeaderName(yield* listNodes())
    if (leader !== undefined && leader !== before) break
    yield* waitMilliseconds(POLL_MS)
  }
  yield { kind: 'cut' }
  yield* waitForWrites(between)
  yield* repairCluster(between)
}

function* repairCluster(between: number): ClientRoutine<void> {
  yield { kind: 'repair' }
  yield* waitForWrites(between)
}

function* listNodes(): ClientRoutine<readonly NodeInCluster[]> {
  const { outcomes }: Reply = yield { kind: 'nodes' }
  const [answer] = outcomes
  if (answer?.kind !== 'rows') return []
  return answer.rows.map(([name, role]) => ({ name: name ?? '', leads: role === 'leader' }))
}

function findLeaderName(nodes: readonly NodeInCluster[]): string | undefined {
  return nodes.find(({ leads }) => leads)?.name
}
