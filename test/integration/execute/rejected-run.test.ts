import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Target } from '../../../src/core/target.js'
import { wrapWithOverrides } from '../../../src/core/wrap.js'
import { findFirstMismatch, tryPlan } from '../../../src/execute/both-sides/trial.js'
import { ORACLES } from '../../../src/runner/registry.js'
import { overrideTargetSessions } from '../../../src/runner/with-sessions.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('rejected', 1)
const NOT_LEADER = { kind: 'error', errorClass: 'transaction', message: 'not leader' } as const

test.each([
  ['SELECT 1 AS n', undefined],
  ['SELECT 7 AS n', 'wrong-value'],
])('if a rejected run first answered with %s, the mismatch is %s', async (sql, code) => {
  let sent = 0
  const subject = wrapWithOverrides<Target>(two.honest, {
    open: async (...where) => {
      const session = await two.honest.open(...where)
      return wrapWithOverrides(session, {
        send: async (one, limits) => {
          sent += 1
          if (sent === 2) return { outcomes: [NOT_LEADER], status: 'I', rejection: 'transient' }
          return session.send(sent === 1 ? { ...one, sql } : one, limits)
        },
      })
    },
  })
  const trial = await tryPlan(
    parseCase('SELECT 1 AS n; SELECT 2 AS n;', 'case').plan,
    { reference: two.reference, subject, profile: duckdb },
    ORACLES.filter(({ name }) => name === 'differential'),
    two.settings,
  )
  expect(sent).toBe(4)
  expect(findFirstMismatch(trial)?.mismatch.code).toBe(code)
})

const SETUP = 'CREATE TABLE t (n INT); CREATE VIEW v AS FROM t; CREATE TABLE u AS SELECT 1 AS n;'
const WRITE = 'INSERT INTO t VALUES (1);'
const BATCH = `\n-- @batch\nSELECT 1; ${WRITE}\n-- @end\n`

test.each([
  ['a read that lacks the rejected row', `${WRITE} FROM t;`, 0, undefined],
  ['a wrong read after the rejection', `${WRITE} FROM u;`, 1, 'wrong-value'],
  ['a wrong read in the second of three runs', `FROM u; ${WRITE}`, 2, 'wrong-value'],
  ['a view that lacks the row of a rejected batch', `${BATCH} FROM v;`, 0, undefined],
  ['a wrong read of another table after a rejected batch', `${BATCH} FROM u;`, 1, 'wrong-value'],
])('judges %s', async (_, script, wrongRun, code) => {
  let run = 0
  const subject = overrideTargetSessions(two.honest, (session) => ({
    send: async (one, limits) => {
      if (one.sql.startsWith('CREATE VIEW')) run += 1
      const instead = (sql: string) => session.send({ ...one, sql }, limits)
      if (run === wrongRun && one.sql.startsWith('FROM')) return instead('SELECT 7 AS n')
      if (run > 2 || !one.sql.includes('INSERT')) return session.send(one, limits)
      const before = one.sql.startsWith('SELECT') ? (await instead('SELECT 1')).outcomes : []
      return { outcomes: [...before, NOT_LEADER], status: 'I', rejection: 'transient' }
    },
  }))
  const trial = await tryPlan(
    parseCase(SETUP + script, 'case').plan,
    { reference: two.reference, subject, profile: duckdb },
    ORACLES.filter(({ name }) => name === 'differential'),
    two.settings,
  )
  expect(run).toBe(3)
  expect(findFirstMismatch(trial)?.mismatch.code).toBe(code)
})
