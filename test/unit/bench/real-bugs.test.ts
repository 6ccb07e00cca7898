import { readdirSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import {
  attribute,
  BUGS,
  findDetections,
  listCandidates,
  listEarlierFindings,
} from '../../../bench/real-bugs/attribution.js'
import {
  atEnd,
  BUG_SETS,
  type Bug,
  findExampleFolder,
  inOrder,
  WRONG_RESULT,
} from '../../../bench/real-bugs/bug.js'
import { listLaterReleases, SEARCH_TARGETS } from '../../../bench/real-bugs/releases.js'
import { formatReport } from '../../../bench/real-bugs/report.js'
import { EMPTY_RUN, type Finding, readPlan } from '../../../bench/real-bugs/run-folder.js'
import { statementsOf } from '../../../src/core/plan.js'

const BUG: Bug = {
  name: 'duckdb-1-lost-delete',
  set: 'listed',
  product: 'duckdb',
  brokenIn: ['1.5.0'],
  fixedIn: '1.5.2',
  sql: [inOrder(/BEGIN/, /DELETE/), atEnd(/count/)],
  symptom: WRONG_RESULT,
}

const SQL = 'BEGIN\nDELETE FROM t\nSELECT count(*) FROM t'
const SYMPTOM = 'value: 0 became 1\nexpected 0\ngot 1'
const UNREDUCED: Finding = {
  caseName: 'queries-0',
  cpuSeconds: 7,
  oracle: 'differential',
  kind: 'value',
  sql: SQL,
  sessionCount: 1,
  symptom: SYMPTOM,
}

function reduceTo(changes: Partial<Finding['reduced']> = {}, cpuSeconds = 7): Finding {
  const reduced = { sql: SQL, symptom: SYMPTOM, sessionCount: 1, fixedIn: '1.5.2', ...changes }
  return { ...UNREDUCED, cpuSeconds, reduced }
}

const BY_MODEL: Finding = { ...reduceTo(), oracle: 'table-model' }

describe('attribution', () => {
  test('counts a finding with the fixing release and the patterns of a bug', () => {
    expect(attribute(reduceTo(), [BUG])).toBe(BUG)
  })

  test.each<[string, Finding]>([
    ['an earlier release fixes', reduceTo({ fixedIn: '1.5.1' })],
    ['no release fixes', reduceTo({ fixedIn: null })],
    ['reproduces without the DELETE', reduceTo({ sql: 'BEGIN\nSELECT count(*) FROM t' })],
    [
      'has its statements in a different order',
      reduceTo({ sql: 'DELETE\nBEGIN\nSELECT count(*)' }),
    ],
    ['is in a later statement', reduceTo({ sql: `${SQL}\nSELECT 1` })],
    [
      'is an error',
      reduceTo({ symptom: 'invariant: internal\nexpected rows\ngot error internal' }),
    ],
    ['is not reduced', UNREDUCED],
    ['did not reproduce', { ...UNREDUCED, reduced: null }],
  ])('does not count a finding that %s', (_, finding) => {
    expect(attribute(finding, [BUG])).toBeUndefined()
  })

  test('counts a finding for a concurrency bug only if it needs several sessions', () => {
    const bug = { ...BUG, isConcurrent: true }
    expect(attribute(reduceTo(), [bug])).toBeUndefined()
    expect(attribute(reduceTo({ sessionCount: 2 }), [bug])).toBe(bug)
  })

  test('counts an ambiguous finding for no bug', () => {
    expect(attribute(reduceTo(), [BUG, { ...BUG, name: 'duckdb-2-other' }])).toBeUndefined()
  })

  test('reports the time of the first attributed finding', () => {
    const findings = [reduceTo({ fixedIn: null }, 1), reduceTo({}, 4), reduceTo({}, 9)]
    expect([...findDetections(findings, [BUG])]).toEqual([[BUG, 4]])
  })

  test('reduces only findings that may be a first detection', () => {
    expect(listCandidates(UNREDUCED, [reduceTo({ fixedIn: null })], [BUG])).toEqual([BUG])
    expect(listCandidates(UNREDUCED, [reduceTo()], [BUG])).toEqual([])
    expect(listCandidates({ ...UNREDUCED, sql: 'SELECT 1' }, [], [BUG])).toEqual([])
  })

  test('still reduces the finding of another oracle after a detection by the table model', () => {
    const findings = [BY_MODEL, UNREDUCED, BY_MODEL]
    expect(listEarlierFindings(findings, 1)).toEqual([])
    expect(listEarlierFindings(findings, 2)).toEqual([BY_MODEL, UNREDUCED])
  })
})

test('the report has a time for each seed, and a recall for each set of the searched releases', () => {
  const catalog: Bug[] = [
    BUG,
    { ...BUG, name: 'duckdb-2-missed', set: 'added', fixedIn: '1.5.3' },
    { ...BUG, name: 'duckdb-3-not-searched', brokenIn: ['1.4.0'] },
  ]
  const run = { ...EMPTY_RUN, cases: 1 }
  const report = formatReport(
    [
      { release: { product: 'duckdb', version: '1.4.0' }, runs: [EMPTY_RUN] },
      {
        release: { product: 'duckdb', version: '1.5.0' },
        runs: [run, { ...run, findings: [reduceTo()] }],
      },
    ],
    catalog,
  )
  expect(report).toContain('| listed | duckdb-1-lost-delete | 1.5.0: -, 7 |')
  expect(report).toContain(
    'listed: found 1 of 1\nunfixed: found 0 of 0\nadded: found 0 of 1\nearlier: found 0 of 0\nblind: found 0 of 0',
  )
})

test.each<[string, Finding[][], string]>([
  ['only the table model found', [[BY_MODEL], []], 'duckdb-1-lost-delete (listed)'],
  ['another oracle found later', [[BY_MODEL, reduceTo()]], 'none'],
  ['another oracle found with another seed', [[BY_MODEL], [reduceTo()]], 'none'],
  ['no oracle found', [[UNREDUCED]], 'none'],
])('the report credits the table model correctly for a bug that %s', (_, seeds, expected) => {
  const runs = seeds.map((findings) => ({ ...EMPTY_RUN, cases: 1, findings }))
  const report = formatReport([{ release: { product: 'duckdb', version: '1.5.0' }, runs }], [BUG])
  expect(report).toContain(`Found only by the oracle table-model: ${expected}`)
})

describe('the catalog', () => {
  test.each(BUG_SETS)('has one example for each %s bug', (set) => {
    const names = BUGS.filter((bug) => bug.set === set).map(({ name }) => `${name}.case.sql`)
    expect(readdirSync(findExampleFolder(set)).toSorted()).toEqual(names.toSorted())
  })

  test.each(BUGS)('$name has searched releases, and SQL patterns that match its example', (bug) => {
    for (const version of bug.brokenIn) {
      const release = { product: bug.product, version }
      expect(SEARCH_TARGETS).toContainEqual(expect.objectContaining(release))
      expect([...listLaterReleases(release).map((one) => one.version), null]).toContain(bug.fixedIn)
    }
    const lines = statementsOf(readPlan(findExampleFolder(bug.set), bug.name)).map(({ sql }) => sql)
    // The mismatch may be in any statement of the example.
    const prefixes = lines.map((_, index) => lines.slice(0, index + 1).join('\n'))
    expect(prefixes.some((sql) => bug.sql.every((pattern) => pattern.test(sql)))).toBe(true)
  })
})
