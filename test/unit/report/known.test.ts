import { expect, test } from 'vitest'
import { formatFinalSummary } from '../../../src/report/console/final.js'
import type { EventBody } from '../../../src/report/events.js'
import { renderReportPage } from '../../../src/report/html/page.js'
import { countKnownUse } from '../../../src/report/known.js'
import { reportJson } from '../../../src/report/render.js'
import { summarizeRun } from '../../../src/report/summary.js'
import { formatJunitXml } from '../../../src/report/writers/junit.js'
import { renderSummaryMarkdown } from '../../../src/report/writers/markdown.js'
import { finishedCase, HOSTILE, numbered, started } from './synthetic-run.js'

const listed = (name: string, more: object = {}) => ({
  name,
  issue: `https://example.org/${name}`,
  reason: `because of ${HOSTILE}`,
  isExpired: false,
  ...more,
})

const LISTED = {
  type: 'known-listed',
  folder: 'corpus/known',
  known: [
    listed('seen-twice', { owner: 'me', expires: '2020-01-01', isExpired: true }),
    listed('not-seen'),
    listed('elsewhere', { notHere: 'it is for profile=duckgres' }),
  ],
} satisfies EventBody

const matched = (index: number, shows: string): EventBody => ({
  type: 'known-matched',
  name: 'seen-twice',
  issue: 'https://example.org/seen-twice',
  workload: 'typed-mutations',
  index,
  oracle: 'differential',
  mismatch: 'value',
  shows,
  isReduced: false,
})

const events = numbered([
  started,
  LISTED,
  matched(0, 'value: DOUBLE: rounded'),
  finishedCase(0),
  matched(1, 'value: DOUBLE: rounded'),
  matched(1, 'value: FLOAT: rounded'),
  finishedCase(1),
])
const summary = summarizeRun(events)

test('a known difference is counted, but is not a finding', () => {
  expect([summary.exitCode, summary.findings.length]).toEqual([3, 0]) // The log has no end.
  expect(summary.conclusion).toContain('1 known difference')
  expect(summary.known.map(({ name, cases, shows }) => [name, cases, shows.length])).toEqual([
    ['seen-twice', 2, 2],
    ['not-seen', 0, 0],
    ['elsewhere', 0, 0],
  ])
  expect(reportJson(summary, 'reports/x').known).toBe(summary.known)
})

test('if only known differences were executed, the next step suggests --no-known', () => {
  const nothing = finishedCase(0, { executedOnBoth: 0 })
  const { next } = summarizeRun(numbered([started, LISTED, matched(0, 'crash'), nothing]))
  expect(next).toContain('--no-known')
})

test('reports list seen known differences with their issue, and unseen and expired ones', () => {
  const texts = [
    formatFinalSummary(summary, { color: false, folder: 'reports/x' }).join('\n'),
    renderSummaryMarkdown(summary, 'reports/x').replaceAll('\\', ''),
    renderReportPage(summary, 'reports/x'),
  ]
  for (const text of texts) {
    expect(text).toContain('https://example.org/seen-twice')
    expect(text).toContain('1 known difference expired: seen-twice (2020-01-01)')
    expect(text).not.toContain('elsewhere')
    expect(text).not.toContain('\u001b')
  }
  for (const page of texts.slice(1)) expect(page).toContain('1 known difference not seen: not-seen')
  expect(texts[2]).not.toContain('<img')
  const xml = formatJunitXml(summary, 'reports/x')
  expect(xml).toMatch(/<testcase classname="known differences" name="seen-twice">\s*<skipped\/>/)
  expect(xml).toContain('https://example.org/seen-twice')
  expect(xml).not.toContain('not-seen')
})

test('counts occurrences over the latest runs to which a known difference applied', () => {
  const seen = events
  const unseen = numbered([started, LISTED, finishedCase(0)])
  const without = numbered([started, finishedCase(0)])
  const use = (runsMax: number) => countKnownUse([unseen, without, unseen, seen], runsMax)
  expect(use(2).get('seen-twice')).toMatchObject({ counted: 2, seen: 0 })
  expect(use(3).get('seen-twice')).toMatchObject({ counted: 3, seen: 1 })
  expect(use(9).get('seen-twice')?.shows).toHaveLength(2)
  expect(use(9).get('not-seen')).toMatchObject({ counted: 3, seen: 0, shows: [] })
  expect(use(9).has('elsewhere')).toBe(false)
})
