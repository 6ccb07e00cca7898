import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { parseCase } from '../../../../src/cases/case-file.js'
import { statementsOf } from '../../../../src/core/plan.js'
import type { Workload } from '../../../../src/core/workload.js'
import { tryPlan } from '../../../../src/execute/both-sides/trial.js'
import { planOf } from '../../../../src/generate/sample.js'
import {
  type Guidance,
  NO_GUIDANCE,
  printGuidance,
  readGuidance,
} from '../../../../src/runner/guidance/guidance-file.js'
import { Learned } from '../../../../src/runner/guidance/learned.js'
import { extractOperatorTree } from '../../../../src/runner/guidance/query-plans.js'
import {
  createStatementScorer,
  extractGuidanceWords,
} from '../../../../src/runner/guidance/weights.js'
import { duckdb } from '../../../../src/targets/profile/duckdb.js'
import { queries } from '../../../../workloads/queries/queries.js'
import { twoDuckDBs } from '../../../unit/runner/two-duckdbs.js'

const duckdbs = twoDuckDBs('guidance', 1)
const folder = mkdtempSync(join(tmpdir(), 'goldeneye-guidance-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const LEARNED: Guidance = {
  weights: { PIVOT: 2 },
  words: { SELECT: [1000, 0, 100], ASOF: [100, 0, 40], abs: [100, 100, 0], ABS: [100, 0, 0] },
  plans: ['0123456789'],
  features: ['queries: cte'],
  errors: ['binder'],
}

test('tracks keywords, types and functions, but not identifiers', () => {
  const sql = 'SELECT a.k AS x0, lower(s)::VARCHAR FROM t1 AS a WHERE "Sum"(1) > 2'
  expect([...extractGuidanceWords(sql)]).toEqual([
    'SELECT',
    'AS',
    'lower',
    'VARCHAR',
    'FROM',
    'WHERE',
  ])
})

test('a guidance file round-trips', () => {
  const path = join(folder, 'guidance.json')
  writeFileSync(path, printGuidance(LEARNED))
  expect(readGuidance(path)).toMatchObject(LEARNED)
})

test.each([
  ['{}', /is not a goldeneye guidance file: expected it to begin with "goldeneye": "guidance 1"/],
  ['', /is empty/],
  ['{"goldeneye": "guidance 1",\n "weights" {"PIVOT": 3}}', /is not valid JSON \(line 2\)/],
  ['{"goldeneye": "guidance 1", "weigths": {}}', /guidance file: Unrecognized key: "weigths"/],
  ['{"goldeneye": "guidance 1", "weights": {"PIVOT": "often"}}', /weights.PIVOT/],
])('rejects %s', (text, message) => {
  const path = join(folder, 'broken.json')
  writeFileSync(path, text)
  expect(() => readGuidance(path)).toThrow(message)
})

test('accepts comments and trailing commas', () => {
  const path = join(folder, 'edited.json')
  writeFileSync(path, '{"goldeneye": "guidance 1",\n // mine\n "weights": {"PIVOT": 3,},}')
  expect(readGuidance(path)).toMatchObject({ ...NO_GUIDANCE, weights: { PIVOT: 3 } })
})

test('scores rise with new query plans, fall with failures, and follow user weights', () => {
  const wanted = createStatementScorer(LEARNED)
  const usual = wanted('SELECT x')
  expect(wanted('SELECT ASOF')).toBeGreaterThan(usual)
  expect(wanted('SELECT never_tried(x)')).toBeGreaterThan(usual)
  expect(wanted('SELECT abs(x)')).toBeLessThan(usual / 10)
  expect(createStatementScorer({ ...NO_GUIDANCE, weights: { PIVOT: 0 } })('PIVOT t')).toBe(0)
  expect(createStatementScorer(NO_GUIDANCE)('SELECT x')).toBe(1)
})

test('a guided plan is deterministic and differs from the unguided plan', () => {
  const context = { supports: () => true, maxSteps: 80 }
  const guided = {
    ...context,
    wanted: createStatementScorer({ ...NO_GUIDANCE, weights: { PIVOT: 0, ASOF: 9 } }),
  }
  const texts = (of: typeof context) => statementsOf(planOf(queries, of, 1n)).map(({ sql }) => sql)
  expect(texts({ ...guided })).toEqual(texts({ ...guided }))
  expect(texts(guided)).not.toEqual(texts(context))
  expect(texts(guided).filter((sql) => /\bPIVOT\b/.test(sql))).toEqual([])
})

test('a word with weight 0 appears in no view, macro or write', () => {
  const context = {
    supports: () => true,
    maxSteps: 80,
    wanted: createStatementScorer({ ...NO_GUIDANCE, weights: { abs: 0, ASOF: 0 } }),
  }
  const texts = Array.from({ length: 30 }, (_, seed) => planOf(queries, context, BigInt(seed)))
    .flatMap(statementsOf)
    .map(({ sql }) => sql)
  expect(texts.some((sql) => sql.startsWith('CREATE VIEW'))).toBe(true)
  expect(texts.filter((sql) => /\babs\(|\bASOF\b/.test(sql))).toEqual([])
})

test('a run records the plans, features and errors that it reached, and lists what it missed', async () => {
  const learned = new Learned({ ...NO_GUIDANCE, weights: { SELECT: 2, select: 3, ln: 0 } })
  const { reference, honest, settings } = duckdbs
  const sides = learned.asking({ reference, subject: honest, profile: duckdb })
  const text = `-- goldeneye case 1
-- features: one
CREATE TABLE t (a INTEGER);
SELECT abs(a) FROM t;
SELECT abs(a) + 1 FROM t;
SELECT sqrt(a, a) FROM t;
`
  const { evidence } = await tryPlan(parseCase(text, 'a.sql').plan, sides, [], settings)
  learned.see('w', evidence)
  const { words, plans, features, errors } = learned.guidance
  expect(words).toMatchObject({ SELECT: [3, 1, 1], abs: [2, 0, 1], sqrt: [1, 1, 0] })
  expect(plans).toHaveLength(1)
  expect({ features, errors }).toEqual({ features: ['w: one'], errors: ['binder'] })
  const workload = { name: 'w', features: ['one', 'two'], functions: () => ['abs', 'sqrt', 'ln'] }
  expect(learned.event([workload as unknown as Workload])).toEqual({
    type: 'coverage',
    plans: 1,
    newPlans: 1,
    never: [
      { what: 'features', of: 2, names: ['w: two'] },
      { what: 'functions', of: 3, names: ['sqrt', 'ln'] },
      { what: 'words with a weight', of: 2, names: ['select (write SELECT)'] },
    ],
  })
})

test('a query plan is identified by its operators', () => {
  const scan = { name: 'SEQ_SCAN', children: [], extra_info: { Table: 't' } }
  const join = { name: 'HASH_JOIN', children: [scan, scan], extra_info: { 'Join Type': 'LEFT' } }
  expect(extractOperatorTree(JSON.stringify([join]))).toBe('HASH_JOIN LEFT(SEQ_SCAN(),SEQ_SCAN())')
  expect(extractOperatorTree('no plan')).toBeUndefined()
})
