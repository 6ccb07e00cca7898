import {
  type Action,
  beginTransaction,
  finishTransaction,
  freshNumber,
  send,
  statement,
  type Turn,
} from '../../src/building-blocks.js'
import { ANY_ORDER } from '../plan-state.js'

/** In PostgreSQL, a write conflict blocks. It needs a known row and a fixed order of steps, so it gets its own table. */
export const WAITING_WRITER: Action = {
  name: 'concurrent-writers',
  kind: 'ddl',
  weight: 4,
  needs: ['postgres'],
  run: writeAfterWaiting,
}

/** The second writer fails after a COMMIT and succeeds after a ROLLBACK. */
function writeAfterWaiting(first: Turn): void {
  const { world, dice } = first
  const { script, language, style } = world
  if (style.sessionCount === 1 || script.sessions.length === 1) return
  const second = {
    ...first,
    session: dice.pick(script.sessions.filter(({ name }) => name !== first.session)).name,
  }
  const table = `w${freshNumber(world)}`
  const isInsert = language.hasKeys && dice.chance(1, 2)
  const write = (n: number) =>
    isInsert ? `INSERT INTO ${table} VALUES (1, ${n})` : `UPDATE ${table} SET n = n + ${n}`
  send(
    script,
    first.session,
    `CREATE TABLE ${table} (k INTEGER${isInsert ? ' PRIMARY KEY' : ''}, n INTEGER)`,
  )
  send(script, first.session, `INSERT INTO ${table} VALUES (0, 0)`)
  beginTransaction(first)
  beginTransaction(second)
  send(script, first.session, statement(write(1), { expect: 'ok' }))
  const isCommitted = dice.chance(2, 3)
  finishTransaction(first, isCommitted ? 'COMMIT' : 'ROLLBACK')
  const conflict = isInsert ? 'constraint' : 'transaction'
  send(
    script,
    second.session,
    statement(write(10), { expect: isCommitted ? conflict : 'ok', waits: true }),
  )
  finishTransaction(second)
  send(script, second.session, statement(`SELECT k, n FROM ${table}`, { compare: ANY_ORDER }))
}
