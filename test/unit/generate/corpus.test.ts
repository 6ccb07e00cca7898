import { expect, test } from 'vitest'
import { parseCase, printCase } from '../../../src/cases/case-file.js'
import { type Plan, SCRATCH_DATABASE, statementsOf } from '../../../src/core/plan.js'
import { MUTATION_FEATURES, mutateSource } from '../../../src/generate/corpus/mutate.js'
import { shortenSeries } from '../../../src/generate/corpus/sizes.js'
import { type CorpusSource, prepareForMutation } from '../../../src/generate/corpus/source.js'
import { findSourceOfTurn } from '../../../src/generate/corpus/source-order.js'
import { diceOf } from '../../../src/generate/dice.js'
import { planOf } from '../../../src/generate/sample.js'
import { corpusWorkload } from '../../../workloads/corpus/corpus.js'
import { checkOnGrowingSample, Sample } from '../workloads/samples.js'

const TABLE = "CREATE TABLE t (n INTEGER, s TEXT); INSERT INTO t VALUES (7, 'seven');"

/** Mutations of the first script. The others only donate statements. */
function sampleMutations(...scripts: readonly string[]): Sample {
  const corpus = scripts.map((text) => ({
    name: 'a.sql',
    plan: prepareForMutation(parseCase(text, 'a.sql').plan),
  }))
  const context = { supports: (name: string) => name !== 'ducklake-client', maxSteps: 80, corpus }
  return new Sample((seed) => mutateSource(corpus[0] as CorpusSource, context, diceOf(seed)))
}

function mutate(...scripts: readonly string[]): readonly Plan[] {
  return sampleMutations(...scripts).take(150)
}

function listSql(plans: readonly Plan[], part = ''): readonly string[] {
  return plans.flatMap(statementsOf).flatMap(({ sql }) => (sql.includes(part) ? sql : []))
}

test('applies every mutation, repeatably, and removes expectations', () => {
  const script = `${TABLE}\n-- @expect conversion\nSELECT 'x'::INT;`
  const sample = sampleMutations(script)
  expect(sample.findMissingFeatures([...MUTATION_FEATURES, 'reopen'])).toEqual([])
  const plans = sample.take(150)
  expect(plans.flatMap(statementsOf).filter((one) => one.expect)).toEqual([])
  expect(mutate(script)).toEqual(plans)
})

test.each([
  "FROM read_csv('data', delim = ';')",
  "FROM t, read_text(['notes'])",
  "FROM 'data.csv', 'other.parquet'",
  "FROM t, postgres_query('db', 'SELECT 1')",
  'FROM t, range(3, 100)',
  ", repeat('x', 20), lpad(s, 5, '0') FROM t",
  ", nextval('ids'), '${secret:key}', n::DECIMAL(9, 2) FROM t ORDER BY 1, 2",
])('keeps the literals in %s, but changes the one next to them', (rest) => {
  const queries = listSql(mutate(`SELECT 41 AS x ${rest};`), ' AS x ')
  expect(queries.filter((sql) => !sql.endsWith(rest))).toEqual([])
  expect(new Set(queries).size).toBeGreaterThan(5)
})

test.each([
  "COPY t TO 'out'",
  "ATTACH 'file' AS other",
  'SET threads = 2',
  'DELETE FROM __ducklake_metadata_lake.public.t WHERE n = 1',
])('never changes %s', (sql) => {
  expect(new Set(listSql(mutate(`${TABLE} ${sql};`), sql.slice(0, 9)))).toEqual(new Set([sql]))
})

test('the snapshot reader asks PostgreSQL for a snapshot too', () => {
  const plan = sampleMutations(TABLE)
    .filter(
      ({ features }) =>
        features.includes('snapshot-reader') && !features.includes(SCRATCH_DATABASE),
    )
    .at(0)
  expect(plan.steps.find(({ session }) => session === 'snapshot')).toMatchObject({
    statement: { postgres: 'BEGIN ISOLATION LEVEL REPEATABLE READ' },
  })
})

test('row limits stay small', () => {
  for (const sql of listSql(mutate('FROM a, b, c LIMIT (5);'), 'LIMIT'))
    expect(sql).toMatch(/\(\d\)$/)
})

test.each([
  'SELECT range(n) FROM t',
  'SELECT s.repeat(n) FROM t',
  'SELECT range(days) FROM t AS u(days)',
  "CREATE MACRO pad(n) AS repeat('x', n)",
  'WITH RECURSIVE r(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM r, t WHERE i < n) FROM r',
])('%s runs only on the original values', (sql) => {
  const sample = sampleMutations(`${TABLE} ${sql};`)
  return checkOnGrowingSample(150, (count) => {
    const plans = sample.take(count)
    const kept = plans.filter((plan) => listSql([plan]).includes(sql))
    expect(kept.length).toBeGreaterThan(count / 15)
    for (const insert of listSql(kept, 'INSERT')) expect(insert).toContain("(7, 'seven')")
    expect(new Set(listSql(plans, 'INSERT')).size).toBeGreaterThan(10)
  })
})

test.each([
  ['range(10_000_000)', 'range(5000)'],
  ['repeat(s, 200) FROM range(9000)', 'repeat(s, 200) FROM range(250)'],
  ['range(2048 * 60)', 'range(5000)'],
  ['generate_series(10, -1000000, -2)', 'generate_series(10, -9990, -2)'],
  ['range(1000000, 1000010)', 'range(1000000, 1000010)'],
  ['range(0, 1000000, n)', 'range(0, 1000000, n)'],
])('%s becomes %s', (before, after) => expect(shortenSeries(before)).toBe(after))

const DONOR =
  'CREATE TABLE u (label TEXT, k BIGINT); DELETE FROM u WHERE k > length(label); FROM u a, u b;'
const WITH_DONOR = sampleMutations(TABLE, DONOR)

test('splices statements with the names of the host, and joins only small tables', () => {
  const spliced = ['DELETE FROM t WHERE n > length(s)', 'FROM t a, t b']
  expect(WITH_DONOR.findMissing(spliced, (plan) => listSql([plan]))).toEqual([])
  expect(listSql(mutate('CREATE TABLE t AS FROM range(5000) r(n);', DONOR), 't a, t b')).toEqual([])
})

test('indexes deleted rows only in a scratch database', () => {
  const late = WITH_DONOR.filter((plan) => /DELETE.*INDEX/.test(listSql([plan]).join())).take(10)
  for (const { features } of late) expect(features).toContain(SCRATCH_DATABASE)
})

test('a long file gives short cases that keep its setup and reach its end', () => {
  const rounds = Array.from(
    { length: 150 },
    (_, at) => `CREATE OR REPLACE TABLE w (i INT); SELECT n AS c${at} FROM t;`,
  )
  const unspliced = sampleMutations(TABLE + rounds.join('\n')).filter(
    ({ features }) => !features.includes('spliced-statement'),
  )
  for (const plan of unspliced.take(30)) {
    expect(plan.steps.length).toBeLessThan(140)
    expect(listSql([plan], 'CREATE TABLE t')).not.toEqual([])
  }
  expect(unspliced.findMissingForms([/c149/])).toEqual([])
})

test('varies the protocol mode, but uses binary results only where the file does', () => {
  const { plan } = parseCase('SELECT a;\n-- @delivery extended results=binary\nSELECT b;', 'a.sql')
  const context = { supports: () => true, maxSteps: 80, corpus: [{ name: 'a.sql', plan }] }
  const sent = Array.from({ length: 150 }, (_, seed) =>
    planOf(corpusWorkload, context, BigInt(seed)),
  ).flatMap(statementsOf)
  expect(sent.map(({ delivery }) => delivery)).toContain('prepared')
  for (const { sql, wire } of sent) expect(wire?.results === 'binary').toBe(sql === 'SELECT b')
})

test('stores no clock or random value', () => {
  const plans = mutate('CREATE TABLE t AS SELECT now() a, random() b, current_date c;')
  expect(listSql(plans).join()).not.toMatch(/now|random|current_date/)
})

test.each(['a b.sql', 'a\nDROP TABLE t;.sql', '"é".sql'])(
  'the source %j survives a case file',
  (source) => {
    const header = { from: { workload: 'corpus', seed: '1', index: 2, source } }
    const one = { ...parseCase(TABLE, 'a.sql'), header }
    expect(parseCase(printCase(one), 'a.sql')).toEqual(one)
  },
)

test('the first cases of a run reach every query once', () => {
  const schema = { prelude: [], definitions: [], tables: [], session: 'a' }
  const corpus = [1, 20].map((length) => {
    const queries = Array.from({ length }, (_, at) => `SELECT ${length}, ${at};`)
    return { name: 'a.sql', schema, plan: parseCase(queries.join(''), 'a.sql').plan }
  })
  const plans = [0, 1, 2, 3].map((index) => findSourceOfTurn(corpus, { seed: 1n, index }).plan)
  expect(listSql(plans).toSorted()).toEqual(listSql(corpus.map(({ plan }) => plan)).toSorted())
})
