import { expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { state } from '../../../oracles/state/state.js'
import { planOfSessions } from '../../../src/core/plan.js'
import { statement } from '../../../src/core/statement.js'
import type { Session, Target } from '../../../src/core/target.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { detectServerBugs } from '../../../src/triage/explain/blame/server-bugs.js'
import { type Lie, mistakenTarget } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { createTriage } from '../../unit/triage/create-triage.js'
import { ANY_TAG, withOneConnection } from './shared-connection.js'

const two = twoDuckDBs('shared', 1)
const triageText = createTriage(two)

test.each([false, true])(
  'a dirty read diagnoses a shared connection; always idle: %s',
  async (isAlwaysIdle) => {
    const text = `
CREATE TABLE t (i INTEGER); BEGIN; INSERT INTO t VALUES (1);
-- @session b
SELECT * FROM t;`
    const { diagnoses } = await triageText(
      text,
      ANY_TAG,
      withOneConnection(two.honest, isAlwaysIdle),
    )
    expect(diagnoses[0]).toBe('all sessions share one connection')
  },
)

test('a dirty read is not blamed on a shared connection if BEGIN has no effect', async () => {
  const text = `
CREATE TABLE t (i INTEGER); BEGIN; INSERT INTO t VALUES (1);
-- @session b
SELECT * FROM t;`
  const deaf = mistakenTarget(two.honest, (sql) =>
    sql.replace(/^(?:BEGIN|ROLLBACK).*/, 'RESET VARIABLE other'),
  )
  const { diagnoses, causes } = await triageText(text, ANY_TAG, deaf)
  expect([diagnoses[0], causes]).toEqual(['an earlier BEGIN has no effect', 2])
})

/** Simulates a server that opens a new connection for each statement. */
function withNewConnections(): Target {
  const open: Target['open'] = async (...where) => {
    const send: Session['send'] = async (...sent) => {
      const session = await two.honest.open(...where)
      return session.send(...sent).finally(() => session.close())
    }
    return { send, cancel: async () => undefined, close: async () => undefined }
  }
  return { ...mistakenTarget(two.honest, (sql) => sql), open }
}

test.each([
  "SET VARIABLE answer = 42; SELECT getvariable('answer');",
  'CREATE TEMP TABLE t (i INTEGER); SELECT * FROM t;',
  'PREPARE p AS SELECT 1; EXECUTE p;',
  'BEGIN; COMMIT;',
  'CREATE TABLE t (i INTEGER); BEGIN; CREATE TABLE u (i INTEGER);',
])('a new connection for each statement is diagnosed in %s', async (text) => {
  const oracles = [differential, state]
  const { diagnoses } = await triageText(text, ANY_TAG, withNewConnections(), oracles)
  expect(diagnoses[0]).toBe('each statement runs on a new connection')
})

test('an unrelated bug is not blamed on the connections of such a server', async () => {
  const text = 'CREATE TABLE t AS SELECT 1 AS i; UPDATE t SET i = i + 1; SELECT * FROM t;'
  const subject = mistakenTarget(withNewConnections(), (sql) => sql.replace('+ 1', '+ 2'))
  expect((await triageText(text, ANY_TAG, subject)).diagnoses).toEqual([undefined])
})

test.each([
  ['is healthy', /^$/],
  ['ignores INSERT', /^INSERT .*/],
  ['ignores BEGIN and ROLLBACK', /^(?:BEGIN|ROLLBACK)/],
  ['ignores SET', /^SET .*/],
])('a server that %s is not diagnosed with a connection bug', async (_, ignored) => {
  const subject = mistakenTarget(two.honest, (sql) => sql.replace(ignored, 'RESET VARIABLE other'))
  const sides = { reference: two.reference, subject, profile: duckdb }
  const plan = planOfSessions([
    ['a', 'SELECT 1; SELECT 2'],
    ['b', 'SELECT 3'],
  ])
  expect(await detectServerBugs(plan, sides, two.settings)).toEqual([])
})

test('a shared connection is diagnosed if the server disconnects instead of returning the error', async () => {
  const closes: Lie = (sql, outcome) =>
    outcome.kind === 'error'
      ? { kind: 'unknown', reason: 'connection-lost', detail: '' }
      : ANY_TAG(sql, outcome)
  const text = '-- @session a\nBEGIN;\n-- @session b\nBEGIN;'
  const { diagnoses } = await triageText(text, closes, withOneConnection(two.honest, false))
  expect(diagnoses).toEqual(['all sessions share one connection'])
})

test('a later query reveals that a disconnect committed an open transaction', async () => {
  const open: Target['open'] = async (...where) => {
    const session = await two.honest.open(...where)
    const close = async () => {
      await session.send(statement('COMMIT'), two.settings)
      await session.close()
    }
    return { send: (...sent) => session.send(...sent), cancel: () => session.cancel(), close }
  }
  const text =
    'CREATE TABLE t (c INTEGER); BEGIN; INSERT INTO t VALUES (0);\n-- @close a\n-- @open a\nFROM t;'
  const subject = { ...mistakenTarget(two.honest, (sql) => sql), open }
  const { diagnoses } = await triageText(text, ANY_TAG, subject)
  expect(diagnoses).toEqual(['a transaction that is open when its client disconnects is committed'])
})

test('a snapshot that is taken at BEGIN is not blamed on the COMMIT of another session', async () => {
  const text = `
CREATE TABLE t (i INTEGER); BEGIN; INSERT INTO t VALUES (1);
-- @session b
BEGIN;
-- @session a
COMMIT;
-- @session b
SELECT * FROM t;`
  const open: Target['open'] = async (...where) => {
    const session = await two.honest.open(...where)
    const send: Session['send'] = async (sent, limits) => {
      const reply = await session.send(sent, limits)
      if (sent.sql === 'BEGIN') await session.send(statement('FROM t'), limits)
      return reply
    }
    return { send, cancel: () => session.cancel(), close: () => session.close() }
  }
  const eager = { ...mistakenTarget(two.honest, (sql) => sql), open }
  const { diagnoses } = await triageText(text, ANY_TAG, eager)
  expect(diagnoses).toEqual(['BEGIN takes the snapshot, before the first read'])
})
