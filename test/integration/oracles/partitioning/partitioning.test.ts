import { expect, test } from 'vitest'
import { extractCheckableQuery } from '../../../../oracles/contradictions/contradiction-oracle.js'
import { partitioning } from '../../../../oracles/partitioning/partitioning.js'
import { where } from '../../../../oracles/partitioning/rules.js'
import { parseCase } from '../../../../src/cases/case-file.js'
import { statementsOf } from '../../../../src/core/plan.js'
import { statement } from '../../../../src/core/statement.js'
import { findFirstMismatch, tryPlan } from '../../../../src/execute/both-sides/trial.js'
import type { Sides } from '../../../../src/execute/both-sides/trial-settings.js'
import { splitQuery } from '../../../../src/sql/query-parts.js'
import { duckdb } from '../../../../src/targets/profile/duckdb.js'
import { type Lie, lyingTarget } from '../../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../../unit/runner/two-duckdbs.js'

const duckdbs = twoDuckDBs('partitions')

async function judged(text: string, lie: Lie = () => undefined) {
  const { reference, honest, settings } = duckdbs
  const sides: Sides = { reference, subject: lyingTarget(honest, lie), profile: duckdb }
  const trial = await tryPlan(parseCase(text, 'a.sql').plan, sides, [partitioning], settings)
  return { trial, sides }
}

const ROWS = 'CREATE TABLE t AS SELECT * FROM (VALUES (1, 2), (2, NULL), (NULL, 3)) AS v(a, b);\n'

/** An engine for which NOT NULL is true. */
const wrongParts: Lie = (sql, outcome) =>
  outcome.kind === 'rows' && sql.includes('false_rows')
    ? { ...outcome, rows: [['3', '1', '2', '1', '1']] }
    : undefined

test('the partitions of a query add up to all of its rows on DuckDB', async () => {
  const text = `${ROWS}SELECT a FROM t WHERE a < b OR b IS NULL;\nWITH c AS (FROM t) SELECT * FROM c, t WHERE c.a = t.b GROUP BY ALL;`
  const { trial } = await judged(text)
  expect(trial.evidence.subject.checks).toHaveLength(2)
  expect(trial.evidence.subject.checks?.map(({ outcome }) => outcome?.kind)).toEqual([
    'rows',
    'rows',
  ])
  expect(trial.verdicts.map(({ verdict }) => verdict.kind)).toEqual(['agree'])
})

test('if the partitions do not add up, the case ends with a statement that reproduces it', async () => {
  const { trial, sides } = await judged(`${ROWS}SELECT a FROM t WHERE a < b;`, wrongParts)
  expect(findFirstMismatch(trial)?.mismatch.summary).toBe(
    'the condition of a query is true for 1, false for 2 and NULL for 1 of 3 rows',
  )
  const [plan] = partitioning.askInPlan?.(trial.evidence) ?? []
  if (!plan) throw new Error('there is no such statement')
  expect(statementsOf(plan).at(-1)?.sql).toContain('asked by the oracle partitioning: where')
  const again = await tryPlan(plan, sides, [partitioning], duckdbs.settings)
  expect(findFirstMismatch(again)?.mismatch).toMatchObject({ mismatch: 'invariant', stepIndex: 2 })
})

test('the reference is queried only if the subject contradicts itself, and then decides the verdict', async () => {
  const query = `${ROWS}SELECT a FROM t WHERE a < b;`
  const { trial } = await judged(query)
  expect(trial.evidence.reference.checks ?? []).toEqual([])
  const { honest, reference, settings } = duckdbs
  const alike: Sides = {
    reference: lyingTarget(reference, wrongParts),
    subject: lyingTarget(honest, wrongParts),
    profile: duckdb,
  }
  const plan = parseCase(query, 'a.sql').plan
  const shared = await tryPlan(plan, alike, [partitioning], settings)
  expect(shared.evidence.reference.checks).toHaveLength(1)
  expect(shared.verdicts[0]?.verdict).toMatchObject({
    kind: 'agree',
    ignored: [{ because: expect.stringContaining('the reference returns the same counts') }],
  })
})

test.each([
  ['SELECT a FROM t WHERE a > (1) ORDER BY a LIMIT 1', 't', 'a > (1)'],
  [
    "SELECT 'WHERE' FROM t JOIN u USING (a) WHERE a IN (SELECT b FROM v WHERE c);",
    't JOIN u USING (a)',
    'a IN (SELECT b FROM v WHERE c)',
  ],
])('%s has the filter %s, %s', (sql, from, condition) => {
  expect(splitQuery(sql)).toMatchObject({ ctes: '', from, condition })
})

test.each([
  'SELECT a FROM t',
  'SELECT a FROM t WHERE random() < 0.5',
  'SELECT a FROM (FROM t LIMIT 1) WHERE a > 1',
  'SELECT a FROM t WHERE a > $1',
  'SELECT a FROM t WHERE a UNION SELECT b FROM t WHERE b',
  'FROM t SELECT a WHERE a > 1',
])('%s is not checked', (sql) => {
  const step = { kind: 'statement' as const, session: 'a', statement: statement(sql) }
  const asked = extractCheckableQuery(step)
  expect(asked && where.question(asked.query)).toBeUndefined()
})
