import { describe, expect, test } from 'vitest'
import { BANK, LOST_UPDATE, TOTAL } from '../../bench/sensitivity/excuses.js'
import { fail, isReplica, type Misbehavior, rewrite } from '../../bench/sensitivity/misbehavior.js'
import { EngineError } from '../../src/lab/engine.js'
import { useMisbehavingServer } from '../integration/bench/misbehaving.js'

const READS = { reads: 'linearizable' }

describe('a write with an unknown outcome', () => {
  const unknown = fail('leadership lost while committing', '40003')
  const answer = (times: number): Misbehavior => ({
    match: LOST_UPDATE.match,
    act: async (arrival) => {
      for (let at = 0; at < times; at += 1) await arrival.execute()
      return unknown(arrival)
    },
  })

  test('may have been applied or not, but not twice, and is never repeated', async () => {
    const server = await useMisbehavingServer({ nodes: 2, text: `${BANK}${TOTAL}` })
    server.configure({ cluster: { ...READS, retryable: [{ sqlstate: '40003' }] } })
    await server.replay(0, { ...answer(0), nth: 1 })
    await server.replay(0, { ...answer(1), nth: 1 })
    await server.replay(1, { ...answer(2), nth: 1 })
  })

  test('is a finding in every command if it never takes effect', async () => {
    const text = `${BANK}${TOTAL}`
    const server = await useMisbehavingServer({ nodes: 2, text })
    await server.record(1)
    const run = `run fixed --cases 1 ${server.addFixedWorkload(`-- goldeneye case 1\n${text}`)}`
    for (const command of [`replay ${server.file}`, 'check', run]) {
      const output = await server.run(command, 1, answer(0))
      expect(output).toMatch(/UPDATE acct SET bal.*leadership lost/s)
      expect(output).not.toMatch(/SELECT 1|lost data/i)
    }
    await server.run('check', 0, { ...answer(0), nth: 1 })
    await server.replay(0, answer(1))
    await server.run('check --update --runs 1', 0, answer(0))
    await server.run('check', 0, answer(0))
  })

  test('may follow another, if some combination of outcomes explains all results', async () => {
    const second = 'UPDATE acct SET bal = bal + 10 WHERE id = 2;\n'
    const text = `${BANK}${second}${TOTAL}`
    const server = await useMisbehavingServer({ nodes: 2, text })
    const first = { ...answer(0), match: /bal - 10/, nth: 1 }
    const next = (times: number) => ({ ...answer(times), match: /bal \+ 10/, nth: 1 })
    await server.record(1)
    const run = `run fixed --cases 1 ${server.addFixedWorkload(`-- goldeneye case 1\n${text}`)}`
    for (const command of [`replay ${server.file}`, 'check', run])
      await server.run(command, 0, first, next(0))
    await server.replay(0, first, next(1))
    await server.replay(1, first, next(2))
    await server.run('check', 1, first, next(2))
  })
})

test("a standby's recovery conflict is retried, and the result is still compared", async () => {
  const server = await useMisbehavingServer({ nodes: 2, text: `${BANK}${TOTAL}` })
  const act = fail('canceling statement due to conflict with recovery', '40001')
  const conflict = { match: /^SELECT sum/, act, nth: 1 }
  await server.replay(0, conflict)
  await server.replay(1, conflict, { ...conflict, act: rewrite(' AS total', ' + 1 AS total') })
})

test('attached databases may be declared node-local, while tables must still agree', async () => {
  const server = await useMisbehavingServer({
    nodes: 2,
    text: `${BANK}ATTACH ':memory:' AS side;\nCREATE TABLE side.t AS SELECT 7 AS i;\n${TOTAL}`,
    standing: [
      { match: /^(?:ATTACH|CREATE TABLE \S*side)/, on: isReplica, act: rewrite(/.*/s, 'SELECT 1') },
    ],
  })
  expect(await server.replay(1)).toContain('"databases": "local"')
  server.configure({ cluster: { ...READS, databases: 'local' } })
  await server.replay(0)
  await server.replay(1, { ...LOST_UPDATE, on: isReplica })
  await server.replay(1, {
    match: /^CREATE TABLE \S*side/,
    on: (arrival) => !isReplica(arrival),
    act: rewrite('7 AS', '8 AS'),
  })
})

describe('a conflict that is reported at COMMIT', () => {
  const race = (table: string) => `-- goldeneye case 1
${BANK}CREATE TABLE other AS SELECT 1 AS id, 1 AS bal;
CREATE SCHEMA s2;
CREATE TABLE s2.acct AS SELECT 1 AS id, 1 AS bal;
BEGIN;
-- @session b
UPDATE ${table} SET bal = 5 WHERE id = 1;
-- @session a
UPDATE acct SET bal = 7 WHERE id = 1;
SELECT id FROM acct;
COMMIT;
${TOTAL}`
  // The server keeps the loser's write to itself. It changes the other row, so that DuckDB does not object.
  const deferred = { match: /bal = 7/, act: rewrite('id = 1', 'id = 2') }
  const failCommit = (end: string): Misbehavior => ({
    match: /^COMMIT/,
    on: ({ schema }) => schema !== undefined,
    act: async ({ execute }) => {
      await execute(end)
      throw new EngineError('Failed to commit: Transaction conflict', 'other', '40001')
    },
  })

  test('passes if it is declared, and the transaction fails without an effect', async () => {
    const text = race('acct').replace('BEGIN;', 'BEGIN;\nSELECT id FROM acct;')
    const server = await useMisbehavingServer({ text, standing: [deferred] })
    await server.replay(1, failCommit('ROLLBACK'))
    server.configure({ cluster: { conflicts: 'commit' } })
    await server.replay(0, failCommit('ROLLBACK'))
    await server.replay(1, failCommit('COMMIT'))
    await server.replay(1)
  })

  test.each(['other', 's2.acct'])(
    'needs a rival that wrote the same table, not %s',
    async (rival) => {
      const server = await useMisbehavingServer({ text: race(rival) })
      server.configure({ cluster: { conflicts: 'commit' } })
      await server.replay(1, failCommit('ROLLBACK'))
    },
  )
})
