import { describe, expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { loadCase } from '../../../src/cases/import/load.js'
import type { Target } from '../../../src/core/target.js'
import { wrapWithOverrides } from '../../../src/core/wrap.js'
import { tryPlan } from '../../../src/execute/both-sides/trial.js'
import { explainUnparsableCase } from '../../../src/execute/both-sides/unreadable.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'

const sides = twoDuckDBs('nesting', 1)

/** A target that computes with 43 in place of 42. */
function miscount(target: Target): Target {
  return wrapWithOverrides(target, {
    open: async (node, scope) => {
      const session = await target.open(node, scope)
      return wrapWithOverrides(session, {
        send: (sent, limits) =>
          session.send(
            { ...sent, sql: sent.sql.replace('T 42', 'T 43').replace('(42', '(43') },
            limits,
          ),
      })
    },
  })
}

async function replay(sql: string, subject: Target) {
  const { plan } = (await loadCase('a.sql', { piped: sql, isDuckDB: false })).case
  const both = { reference: sides.reference, subject, profile: duckdb }
  return tryPlan(plan, both, [differential], { ...sides.settings, timeoutMs: 600_000 })
}

describe.each([
  [
    'function calls',
    50,
    60,
    (depth: number) => `SELECT ${'abs('.repeat(depth)}42${')'.repeat(depth)} AS a;`,
  ],
  [
    'subqueries in FROM',
    80,
    85,
    (depth: number) => `${'SELECT * FROM ('.repeat(depth)}SELECT 42 AS a${')'.repeat(depth)};`,
  ],
])('nested %s', (_, below, above, nest) => {
  test(`are compared at ${below} levels`, async () => {
    const matching = await replay(nest(below), sides.honest)
    expect(explainUnparsableCase(matching.evidence)).toBeUndefined()
    expect(matching.verdicts[0]?.verdict.kind).toBe('agree')
    expect((await replay(nest(below), miscount(sides.honest))).verdicts[0]?.verdict.kind).toBe(
      'mismatch',
    )
  })

  test(`are skipped at ${above} levels, with a reason that names the limit`, async () => {
    const { evidence } = await replay(nest(above), sides.honest)
    expect(explainUnparsableCase(evidence)).toContain('the limit on nesting: 1,200 grammar rules')
  })
})

test('a sum of 2,000 terms reaches DuckDB, which names its own limit', async () => {
  const { evidence } = await replay(`SELECT 1${' + 1'.repeat(2_000)};`, sides.honest)
  expect(evidence.reference.records[0]?.outcomes).toMatchObject([
    { kind: 'error', message: expect.stringContaining('depth limit of 1000') },
  ])
})
