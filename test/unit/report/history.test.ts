import { expect, test } from 'vitest'
import { type PastRun, toPastRun } from '../../../src/report/history/past-run.js'
import { computeTrends } from '../../../src/report/history/trends.js'
import { formatHistorySummary, renderHistoryPage } from '../../../src/report/html/history-page.js'
import { summarizeRun } from '../../../src/report/summary.js'
import { syntheticRun } from './synthetic-run.js'

const past = toPastRun(summarizeRun(syntheticRun()), 'a-run/index.html')

/**
 * Builds one run per character: the finding is seen (x), flaky (~), known (a) or not seen (-), or
 * the server is unreachable (?).
 */
function runsThat(sights: string, seed = '42'): readonly PastRun[] {
  const [finding] = past.findings
  if (!finding) throw new Error('the run has no findings')
  return [...sights].map((sight, at) => ({
    ...past,
    seed: seed === 'each its own' ? `${at}` : seed,
    accepted: sight === 'a' ? [finding.id] : [],
    workloads: new Map(finding.seen.map(({ workload, index }) => [workload, index + 1])),
    isWhole: sight !== '?',
    findings: sight === 'x' || sight === '~' ? [{ ...finding, isFlaky: sight === '~' }] : [],
  }))
}

test.each([
  ['--x', '42', 'new'],
  ['x', '42', 'new'],
  ['-xx', '42', 'old'],
  ['xx-', '42', 'gone'],
  ['xx-?', '42', 'gone'],
  ['xx?', '42', 'old'],
  ['xa', '42', 'accepted'],
  ['xa-', '42', 'gone'],
  ['x-x', '42', 'flaky'],
  ['~-', '42', 'flaky'],
  ['xx-', 'each its own', 'not seen'],
  ['x-x', 'each its own', 'old'],
])('a finding in runs %s with the seed %s: %s', (sights, seed, trend) => {
  expect(computeTrends(runsThat(sights, seed)).map((one) => one.trend)).toEqual([trend])
})

test('a run without its workload says nothing about a finding', () => {
  const [first, last] = runsThat('x-')
  if (!first || !last) throw new Error('there are two runs')
  const [only] = computeTrends([first, { ...last, workloads: new Map([['queries', 30]]) }])
  expect(only).toMatchObject({ trend: 'old', sights: ['seen', 'unsaid'] })
})

test('subjects are compared with themselves only', () => {
  const [first, last] = runsThat('x-')
  if (!first || !last) throw new Error('there are two runs')
  expect(formatHistorySummary([first, last])).toBe('findings: 1 gone in 2 runs')
  expect(formatHistorySummary([first, { ...last, subject: 'other' }])).toBe(
    'findings: 1 new in 2 runs',
  )
})

test('a finding is not gone if a shorter run ended before its case', () => {
  const [first, last] = runsThat('x-')
  const [finding] = first?.findings ?? []
  if (!first || !last || !finding) throw new Error('there are two runs')
  const late = { ...first, findings: [{ ...finding, seen: [{ workload: 'queries', index: 7 }] }] }
  const after = (cases: number) =>
    computeTrends([late, { ...last, workloads: new Map([['queries', cases]]) }])
  expect([after(7), after(8)].map(([one]) => one?.trend)).toEqual(['old', 'gone'])
})

test('a finding that returns under the id of a duplicate is neither new nor gone', () => {
  const [run] = runsThat('x')
  const [finding] = run?.findings ?? []
  if (!run || !finding) throw new Error('the run has a finding')
  const named = (id: string, other: string) => ({
    ...run,
    findings: [{ ...finding, id, alsoAs: [other] }],
  })
  expect(formatHistorySummary([named('a', 'b'), named('b', 'a')])).toBe('findings: 2 old in 2 runs')
})

test('a finding with the same results but a different id is neither new nor gone', () => {
  const runOf = (id: string) => {
    const events = syntheticRun().map((event) =>
      event.type === 'finding-closed'
        ? { ...event, id: `${event.id}${id}`, answers: event.id }
        : event,
    )
    return toPastRun(summarizeRun(events), '')
  }
  expect(formatHistorySummary([runOf('a'), runOf('b')])).not.toMatch(/new|gone/)
  expect(runOf('a').findings[0]?.alsoAs).toEqual([past.findings[0]?.id])
})

test('the page shows run names, short versions and distinct axis labels', () => {
  const versions = ['v1.5.6', 'PostgreSQL 15.8 (Debian 15.8-0) on x86_64, compiled by gcc']
  const run = { ...past, name: 'before-upgrade', versions, reached: 1 }
  const page = renderHistoryPage([run, run])
  expect(page).toContain('before-upgrade')
  expect(page).toContain('>PostgreSQL 15.8<')
  expect(page.match(/(?<=text-anchor="end">)\d+/g)?.slice(-3)).toEqual(['0', '1', '2'])
})
