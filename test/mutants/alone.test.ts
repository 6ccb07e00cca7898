import { afterAll, beforeAll, expect, test } from 'vitest'
import { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { INVESTIGATION } from '../../bench/sides.js'
import { constants } from '../../oracles/constants/constants.js'
import { parseCase } from '../../src/cases/case-file.js'
import { statementsOf } from '../../src/core/plan.js'
import { listFirstOracleMismatches, tryPlan } from '../../src/execute/both-sides/trial.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { ORACLES } from '../../src/runner/registry.js'
import { absentTarget } from '../../src/targets/absent.js'
import { investigateMismatch } from '../../src/triage/confirm/investigate.js'

let mutants: MutantSides
beforeAll(async () => {
  mutants = await MutantSides.open({ nodes: 1 })
})
afterAll(() => mutants.close())

const ROWS =
  'CREATE TABLE t AS SELECT * FROM (VALUES (1, 1), (2, 1), (2, 2), (NULL, 3)) AS v(a, b);'

/** Returns the mismatches that the reference-free oracles report for one query. */
async function found(query: string, mutant?: MutantName): Promise<readonly string[]> {
  const sides = { ...(await mutants.with(mutant)), reference: absentTarget }
  const oracles = ORACLES.filter(({ judgesSubjectAlone }) => judgesSubjectAlone)
  const { plan } = parseCase(`${ROWS}\n${query};`, 'a.sql')
  const { verdicts } = await tryPlan(plan, sides, oracles, INVESTIGATION.settings)
  return verdicts.flatMap(({ oracle, verdict }) =>
    verdict.kind === 'mismatch' ? [`${oracle.name}: ${verdict.summary}`] : [],
  )
}

test('reduces a case to its setup followed by the oracle query', async () => {
  const sides = { ...(await mutants.with('constant-includes-equal')), reference: absentTarget }
  const { plan } = parseCase(
    `${ROWS}\nSELECT b FROM t;\nSELECT b AS x, a FROM t WHERE a > 1 AND b < 9;`,
    'a.sql',
  )
  const investigation = {
    ...INVESTIGATION,
    oracles: [constants],
    confirm: 1,
    reduceBudgetMs: 60_000,
  }
  const trial = await tryPlan(plan, sides, investigation.oracles, investigation.settings)
  const [found] = listFirstOracleMismatches(trial)
  if (!found) throw new Error('nothing was found')
  const result = await investigateMismatch({ ...found, trial }, undefined, sides, investigation)
  const texts = result.kind === 'finding' ? statementsOf(result.case.plan) : []
  expect(texts.map(({ sql }) => sql)).toEqual([
    expect.stringMatching(/^CREATE TABLE t AS .{1,40}$/),
    expect.stringContaining('asked by the oracle constants: columns'),
  ])
})

test.each<readonly [MutantName, query: string, finding: string]>([
  [
    'not-keeps-unknown',
    'SELECT a FROM t WHERE a > b',
    'partitioning: the condition of a query is true for 1, false for 3 and NULL for 1 of 4 rows',
  ],
  [
    'filter-includes-equal',
    'SELECT a FROM t WHERE a < b',
    'partitioning: a filter keeps 2 rows, but its condition is true for 0',
  ],
  [
    'having-ignored',
    'SELECT a, count(*) FROM t GROUP BY a HAVING count(*) > 1',
    'partitioning: the groups that HAVING keeps and removes do not add up to all groups',
  ],
  [
    'union-keeps-duplicates',
    'SELECT b FROM t WHERE a > 1',
    'partitioning: the distinct rows of a query differ from those of its partitions',
  ],
  [
    'union-all-loses-duplicates',
    'SELECT count(b) FROM t WHERE a > 1',
    'partitioning: an aggregate over all rows differs from the combined aggregates of its partitions',
  ],
  [
    'constant-includes-equal',
    'SELECT a FROM t WHERE a > 1',
    'constants: a query returns different rows if its constants are replaced with columns',
  ],
  [
    'optimizer-keeps-duplicates',
    'SELECT DISTINCT b FROM t',
    'settings: a query has a different row-count under other settings (optimizers)',
  ],
])('exactly one oracle detects %s without a reference', async (mutant, query, finding) => {
  expect(await found(query)).toEqual([])
  expect(await found(query, mutant)).toEqual([finding])
})
