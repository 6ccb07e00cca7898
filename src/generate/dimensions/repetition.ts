import { reach } from '../plan-state.js'
import { send } from '../script.js'
import { readTable } from '../writes/reads.js'
import { beginTransaction, finishTransaction, recordWrite } from '../writes/transactions.js'
import { type Action, sendQuery, type Turn } from '../writes/world.js'
import type { Dimension } from './dimension.js'
import {
  captureStatement,
  drawPlainInsert,
  findOtherTurn,
  sendOrdinaryWrite,
} from './ordinary-writes.js'

/** Just above the usual intervals of heartbeats, leases and background flushes. */
const IDLE_MS = [1200, 2200, 3200, 5500]
export const IDLE_MS_MAX = Math.max(...IDLE_MS)

const WRITE_AROUND_PAUSE: Action = {
  name: 'pause',
  kind: 'insert',
  weight: 1,
  run: writeAroundPause,
}

/** A case pauses only once. All of its connections and open transactions share that wait. */
export const IDLE_TIME: Dimension = { name: 'idle-time', percent: 3, actions: [WRITE_AROUND_PAUSE] }

export const REPETITION: Dimension = {
  name: 'repetition',
  percent: 15,
  moveCount: 3,
  actions: [
    { name: 'identical-write', kind: 'change', weight: 3, run: writeTwice },
    'table-replaced',
  ],
}

function writeAroundPause(turn: Turn): void {
  const { world, session, dice } = turn
  if (!world.open.has(session) && dice.chance(3, 4)) beginTransaction(turn)
  reach(world, world.open.has(session) ? 'idle-transaction' : 'idle-connection')
  const insert = (): void => sendQuery(turn, drawPlainInsert(turn))
  insert()
  const late = captureStatement(turn, insert)
  if (late) send(world.script, session, { ...late, wire: { idleMs: dice.pick(IDLE_MS) } })
  recordWrite(turn, WRITE_AROUND_PAUSE)
  finishTransaction(turn)
  readTable(findOtherTurn(turn) ?? turn)
}

/** A server that takes the second statement for a retry of the first drops it. */
function writeTwice(turn: Turn): void {
  const write = captureStatement(turn, sendOrdinaryWrite)
  if (!write) return
  for (const { session } of [turn, drawNextWriter(turn)]) send(turn.world.script, session, write)
}

/** Outside a transaction, another session sometimes continues. */
function drawNextWriter(turn: Turn): Turn {
  const changes = !turn.world.open.has(turn.session) && turn.dice.chance(1, 3)
  return (changes && findOtherTurn(turn)) || turn
}
