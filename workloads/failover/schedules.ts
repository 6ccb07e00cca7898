import type { FaultAction, NodeAction } from '../../src/building-blocks.js'
import { leaderInMinority, splitBrain } from './minority-schedules.js'
import {
  backupRestore,
  corruptFollower,
  leaderReadiness,
  readiness,
} from './node-read-schedules.js'
import {
  applyNodeAction,
  type FaultSchedule,
  failLeader,
  listNodes,
  type NodeInCluster,
  repairCluster,
  waitForWrites,
} from './routines.js'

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
  'split-brain': splitBrain,
  'leader-in-minority': leaderInMinority,
  'corrupt-follower': corruptFollower,
  readiness,
  'leader-readiness': leaderReadiness,
  'backup-restore': backupRestore,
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
 * before the next. It stops at the first failure, so that a bad upgrade does not reach every node.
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
          if (!(yield* applyNodeAction(action, name))) return
        }
        if (!(yield* repairCluster(between))) return
      }
    },
  }
}
