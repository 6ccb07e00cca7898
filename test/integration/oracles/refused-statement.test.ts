import { expect, test } from 'vitest'
import { state } from '../../../oracles/state/state.js'
import { parseCase } from '../../../src/cases/case-file.js'
import { statement } from '../../../src/core/statement.js'
import { wrapWithOverrides } from '../../../src/core/wrap.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const two = twoDuckDBs('refused', 1)
const UNSUPPORTED = {
  kind: 'error',
  errorClass: 'not-implemented',
  sqlstate: '0A000',
  message: 'not supported',
} as const

/** The server refuses a write of NULL before DuckDB sees it, and loses a write of 2. */
async function judge(text: string) {
  const subject = wrapWithOverrides(two.honest, {
    open: async (...where) => {
      const session = await two.honest.open(...where)
      return wrapWithOverrides(session, {
        announce: undefined,
        send: async (sent, limits) => {
          const isSkipped = /\((?:NULL|2)\)/.test(sent.sql)
          const reply = await session.send(isSkipped ? statement('SELECT 1') : sent, limits)
          return sent.sql.includes('(NULL)') ? { ...reply, outcomes: [UNSUPPORTED] } : reply
        },
      })
    },
  })
  const { plan } = parseCase(`CREATE TABLE t (k INTEGER NOT NULL); ${text}`, 'a.sql')
  const sides = { reference: two.reference, subject, profile: duckdb }
  return (await tryPlan(plan, sides, [state], two.settings)).verdicts[0]?.verdict.kind
}

test('a refusal that keeps a transaction open, which the reference aborts, is no wrong data', async () => {
  expect(await judge('BEGIN; INSERT INTO t VALUES (1); INSERT INTO t VALUES (NULL); COMMIT;')).toBe(
    'inconclusive',
  )
})

test('a refusal of a statement that has no effect on the reference excuses no lost write', async () => {
  expect(await judge('INSERT INTO t VALUES (NULL); INSERT INTO t VALUES (2);')).toBe('mismatch')
})
