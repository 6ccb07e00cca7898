import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Target } from '../../../src/core/target.js'
import { wrapWithOverrides } from '../../../src/core/wrap.js'
import { findFirstMismatch, tryPlan } from '../../../src/execute/both-sides/trial.js'
import { ORACLES } from '../../../src/runner/registry.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('rejected')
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
