import { expect, test } from 'vitest'
import { parseCase, printCase } from '../../../src/cases/case-file.js'
import { buildKnownCase, readRecordedDifference } from '../../../src/commands/known/known-case.js'
import type { Target } from '../../../src/core/target.js'
import type { EventBody, RunEvent } from '../../../src/report/events.js'
import { type FindingSummary, groupFindings, isCounted } from '../../../src/report/findings.js'
import { runCampaign } from '../../../src/runner/campaign.js'
import { ORACLES } from '../../../src/runner/registry.js'
import { duckdbGrammar } from '../../../src/targets/duckdb/grammar.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import type { KnownCase } from '../../../src/triage/excuse/known/known-case.js'
import { KnownDifferences } from '../../../src/triage/excuse/known/known-differences.js'
import type { DifferenceKey } from '../../../src/triage/key/key.js'
import { defineFixedWorkload } from '../../harness/fixed-workload.js'
import { lyingTarget, mistakenTarget, wrongCells } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { accepted, acceptFinding } from '../../unit/triage/accepted.js'

const two = twoDuckDBs('own', 1)

/** Returns the findings that fail the run. */
async function run(text: string, subject: Target, known: readonly KnownCase[] = [], old?: Target) {
  const events: EventBody[] = []
  const sides = { reference: two.reference, subject, profile: duckdb }
  await runCampaign(
    sides,
    {
      seed: 1n,
      workloads: [defineFixedWorkload('own', text)],
      context: { supports: () => true, maxSteps: 10 },
      budget: { cases: 1 },
      known: new KnownDifferences(known),
      baseline: old && { ...sides, subject: old },
      pause: async () => undefined,
      settings: two.settings,
      oracles: ORACLES.filter(({ name }) => name === 'differential'),
      confirm: 1,
      // The clock is frozen, so no reduction ends early.
      reduceBudgetMs: 1,
      nowMs: () => 0,
      signal: new AbortController().signal,
      perturbed: async () => [],
      grammar: duckdbGrammar,
    },
    (event) => events.push(event),
  )
  return groupFindings(events as RunEvent[]).findings.filter(isCounted)
}

test('a known SET without effect covers its own setting, and no other', {
  tags: 'slow',
}, async () => {
  const subject = mistakenTarget(two.honest, (sql) => sql.replace(/^SET .*/, 'SET VARIABLE x = 1'))
  const zone = (name: string) => `SET TimeZone = '${name}';\nSELECT current_setting('TimeZone');`
  const known = (await run(zone('Asia/Tokyo'), subject)).map(acceptFinding)
  expect(known).toMatchObject([{ known: { match: { cause: 'an earlier SET has no effect' } } }])
  expect(await run(zone('Europe/Rome'), subject, known)).toEqual([])
  const other = "SET Calendar = 'japanese';\nSELECT current_setting('Calendar');"
  expect(await run(other, subject, known)).toHaveLength(1)
})

test('an entry for a misread table covers no wrong write behind its query', {
  tags: 'slow',
}, async () => {
  const table = 'CREATE TABLE t (a INT);\nINSERT INTO t VALUES (4242);\n'
  const [read, update] = ['SELECT a FROM t;\n', 'UPDATE t SET a = a + 1;\n']
  const types = 'types="INTEGER" shows="INTEGER: another number"'
  const entry = accepted(`kind=value skeleton="SELECT i1 FROM i2" ${types}`)
  const known = [{ ...entry, case: parseCase(table + read, 'a.sql') }]
  const misreads = mistakenTarget(two.honest, (sql) => sql.replace('SELECT a', 'SELECT a + 7 AS a'))
  expect(await run(table + update + read, misreads, known)).toEqual([])
  const miswrites = mistakenTarget(two.honest, (sql) => sql.replace('a + 1', 'a + 7'))
  expect(await run(table + update + read, miswrites, known)).toHaveLength(1)
})

const misread = (wrong: Readonly<Record<string, string>>) =>
  lyingTarget(
    two.honest,
    wrongCells('INTEGER', (cell) => wrong[cell] ?? cell),
  )

/** The entry that `--baseline reports` makes of a finding, as the run after next reads it. */
function inherit(finding: FindingSummary): KnownCase {
  const subject = { profile: 'duckdb' }
  const seen = readRecordedDifference({ finding, run: { subject, oracles: [] } })
  const metadata = { issue: '#7', reason: 'a test', applies: [] }
  const text = seen && printCase(buildKnownCase(seen, metadata, { reduced: finding.mismatch }))
  const file = parseCase(text ?? '', finding.id)
  return { name: finding.id, file: finding.id, known: file.header.known as never, case: file }
}

test('a baseline run covers its own reduced case, and no similar wrong value', async () => {
  const known = (await run('SELECT 4242;', misread({ 4242: '7' }))).map(inherit)
  expect(await run('SELECT 1, 4242;', misread({ 4242: '7' }), known)).toEqual([])
  expect(await run('SELECT 4141;', misread({ 4141: '7' }), known)).toHaveLength(1)
  expect(await run('SELECT 4242;', misread({ 4242: '9' }), known)).toHaveLength(1)
})

test('a baseline target must have the same wrong result in the original case', async () => {
  const old = misread({ 0: '7', 4242: '7' })
  expect(await run('SELECT 4242;', old, [], old)).toEqual([])
  expect(await run('SELECT 4242;', misread({ 4242: '9' }), [], old)).toHaveLength(1)
  // Reduction replaces the number with 0, which the baseline also gets wrong.
  expect(await run('SELECT 4141;', misread({ 0: '7', 4141: '7' }), [], old)).toHaveLength(1)
})

function coversClients(match: string, key: Partial<DifferenceKey>): boolean {
  const entry = accepted(match)
  const clients = ['storm-clock', 'burst-writer'].map((program) => ({ program }))
  const plan = { ...entry.case.plan, clients: clients as never }
  const known = new KnownDifferences([{ ...entry, case: { ...entry.case, plan } }])
  const seen = { skeleton: '', types: [], symptom: {}, shows: 'x', programs: ['burst-writer'] }
  return known.find({ ...seen, ...key } as DifferenceKey) !== undefined
}

const OUTAGE = { oracle: 'no-outage', kind: 'crash', running: ['DELETE', 'INSERT'] } as const
const VALUE = { oracle: 'acknowledged-writes', kind: 'value', code: 'wrong-value' } as const
const ELSEWHERE = { programs: ['transactions-writer'] }

test.each([
  ['kind=crash skeleton="" shows="x" running="DELETE, UPDATE"', OUTAGE, true],
  ['kind=crash skeleton="" shows="x" running="UPDATE"', OUTAGE, false],
  ['kind=crash skeleton="" shows="x" running=""', OUTAGE, false],
  ['kind=crash skeleton="" shows="x"', OUTAGE, true],
  ['kind=crash skeleton="" shows="x"', { ...OUTAGE, ...ELSEWHERE }, false],
  ['kind=value skeleton="" shows="x"', VALUE, false],
  ['kind=value skeleton="" shows="x (wrong-value)"', VALUE, true],
  ['kind=value skeleton="" shows="x"', { ...VALUE, ...ELSEWHERE }, false],
])('an entry of concurrent clients, %s, covers %j: %s', (match, key, isCovered) => {
  expect(coversClients(match, key)).toBe(isCovered)
})

test('an entry without a code covers only the codes that a replay of its case shows', async () => {
  const entry = accepted('kind=value skeleton="" shows="x"')
  const plan = { ...entry.case.plan, clients: [{ program: 'burst-writer' }] as never }
  const known = new KnownDifferences([{ ...entry, case: { ...entry.case, plan } }])
  const seen = { ...VALUE, skeleton: '', types: [], symptom: {}, shows: 'x' }
  for (const code of ['wrong-value', 'missing-result-set']) {
    const key = { ...seen, code, programs: ['burst-writer'] } as unknown as DifferenceKey
    await known.narrow(key, async () => code === 'wrong-value')
    expect(known.find(key) !== undefined).toBe(code === 'wrong-value')
  }
})
