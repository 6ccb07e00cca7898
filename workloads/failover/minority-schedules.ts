import {
  type ClientRoutine,
  isDone,
  waitMilliseconds,
} from '../attach-storm/at-once/client-routines.js'
import type { Pin } from './pinned-writer.js'
import {
  applyNodeAction,
  type FaultSchedule,
  findLeaderName,
  listNodes,
  POLL_MS,
  repairCluster,
  waitForTakeover,
  waitForWrites,
} from './routines.js'

/** The maximum number of polls while waiting for the pinned writer to reach its node. */
const WRITE_POLLS_MAX = 100
/** How long a node in the minority gets to acknowledge a write. */
const HOLD_MS = 2_000

const MINORITY = { needsFollower: true, needsBursts: true, needsPinnedWriter: true } as const

/** Isolates the leader, while one client keeps writing to it and the others move to its successor. */
export const splitBrain: FaultSchedule = {
  ...MINORITY,
  needs: ['isolate'],
  run: function* ({ before, between, pin }) {
    const leader = yield* pinLeader(pin, before)
    if (!(yield* applyNodeAction('isolate', leader))) return
    yield* writeToMinority(pin)
    yield* waitForTakeover(leader, between)
    // An old leader that has not noticed its successor is most dangerous now.
    yield* writeToMinority(pin)
    pin.node = undefined
    yield* repairCluster(between)
  },
}

/** Kills followers until the leader has no majority, while one client keeps writing to it. */
export const leaderInMinority: FaultSchedule = {
  ...MINORITY,
  needs: ['kill'],
  run: function* ({ before, between, pin }) {
    const leader = yield* pinLeader(pin, before)
    const nodes = yield* listNodes()
    const victims = nodes
      .filter(({ name }) => name !== leader)
      .slice(0, Math.ceil(nodes.length / 2))
    for (const { name } of victims) if (!(yield* applyNodeAction('kill', name))) return
    yield* writeToMinority(pin)
    // A supervisor may have restarted the nodes. These attempts show whether they are still down.
    for (const { name: node } of victims)
      if (isDone(yield { kind: 'open', node })) yield { kind: 'close' }
    pin.node = undefined
    yield* repairCluster(between)
  },
}

function* pinLeader(pin: Pin, before: number): ClientRoutine<string> {
  yield { kind: 'note', note: { kind: 'tests', guarantee: 'quorum' } }
  // If there is no leader, the next action fails and reports that.
  const leader = findLeaderName(yield* listNodes()) ?? 'leader'
  pin.node = leader
  yield* waitForWrites(before)
  yield { kind: 'until', writes: 'sent', count: 1 }
  return leader
}

/** A write from before the fault may be blocked, and proves nothing. Cutting it makes the writer send a new one. */
function* writeToMinority(pin: Pin): ClientRoutine<void> {
  const { sent } = pin
  yield { kind: 'cut' }
  for (let left = WRITE_POLLS_MAX; left > 0 && pin.sent === sent; left -= 1)
    yield* waitMilliseconds(POLL_MS)
  yield* waitMilliseconds(HOLD_MS)
}
