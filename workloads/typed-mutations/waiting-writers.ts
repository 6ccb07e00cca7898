import { type Operation, statement, type Turn } from '../../src/building-blocks.js'
import { ANY_ORDER } from '../plan-state.js'

/** In PostgreSQL, a write conflict blocks. It needs a known row and a fixed order of steps, so it gets its own table. */
export const WAITING_WRITER: Operation = {
  name: 'concurrent-writers',
  kind: 'ddl',
  weight: 1,
  needs: ['postgres', 'multi-session'],
  run: writeAfterWaiting,
}

/** The second writer fails after a COMMIT and succeeds after a ROLLBACK. The model would not wait, so it gets none of this. */
function writeAfterWaiting({ episode, session, dice, language }: Turn): void {
  if (episode.open.size > 0 || session === 'peer') return
  const second = session === 'a' ? 'b' : 'a'
  const table = `waiting${episode.script.steps.length}`
  const isInsert = language.has('on-conflict') && dice.chance(1, 2)
  const write = (n: number): string =>
    isInsert ? `INSERT INTO ${table} VALUES (1, ${n})` : `UPDATE ${table} SET n = n + ${n}`
  const isCommitted = dice.chance(2, 3)
  const conflict = isInsert ? 'constraint' : 'transaction'
  episode.add(
    session,
    statement(`CREATE TABLE ${table} (k INTEGER${isInsert ? ' PRIMARY KEY' : ''}, n INTEGER)`),
  )
  episode.add(session, statement(`INSERT INTO ${table} VALUES (0, 0)`))
  for (const one of [session, second]) {
    episode.add(one, statement('BEGIN', { postgres: 'BEGIN ISOLATION LEVEL REPEATABLE READ' }))
    episode.add(one, statement(`SELECT count(*) AS row_count FROM ${table}`))
  }
  episode.add(session, statement(write(1), { expect: 'ok' }))
  episode.add(session, statement(isCommitted ? 'COMMIT' : 'ROLLBACK'))
  episode.add(second, statement(write(10), { expect: isCommitted ? conflict : 'ok', waits: true }))
  episode.add(second, statement(dice.pick(['COMMIT', 'ROLLBACK'])))
  episode.add(second, statement(`SELECT k, n FROM ${table}`, { compare: ANY_ORDER }))
}
