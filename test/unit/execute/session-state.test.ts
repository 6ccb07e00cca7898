import { expect, test } from 'vitest'
import type { Reply } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'
import { SessionState } from '../../../src/execute/open-sessions.js'

const DONE: Reply = { outcomes: [{ kind: 'done', affected: undefined }], status: 'I' }
const FAILED: Reply = {
  outcomes: [{ kind: 'error', errorClass: 'other', message: 'no such setting' }],
  status: 'I',
}

function stateAfter(sql: string, reply = DONE): SessionState {
  const state = new SessionState()
  for (const text of sql.split('; ')) state.answered(statement(text), reply)
  return state
}

test.each([
  ['SELECT 1; CREATE TABLE t (i INTEGER); INSERT INTO t VALUES (1)', true],
  ['BEGIN; SELECT 1; COMMIT; SELECT 2', true],
  ['BEGIN; SELECT 1', false],
  ['SET threads = 1; SELECT 1', true],
  ['BEGIN; SET threads = 1; ROLLBACK', false],
  ['CREATE TEMP TABLE t (i INTEGER); SELECT 1', false],
  ['PREPARE p AS SELECT 1; SELECT 1', false],
  ["SELECT setseed(0.5); SELECT 'x'", false],
])('after %s, the connection is replaceable: %s', (sql, expected) => {
  expect(stateAfter(sql).isReplaceable).toBe(expected)
})

test('restores each successful session setting once', () => {
  const state = stateAfter("SET TimeZone = 'UTC'; USE a; SET LOCAL b = 1; USE c; USE a; SELECT 1")
  state.answered(statement('SET nothing = 1'), FAILED)
  expect(state.settings.map(({ sql }) => sql)).toEqual(["SET TimeZone = 'UTC'", 'USE c', 'USE a'])
})
