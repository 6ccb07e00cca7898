import { expect, test } from 'vitest'
import { SMOKE_CHECK_WORKLOAD } from '../../../src/report/case-tables.js'
import { findMissingEvidence } from '../../../src/report/claims.js'
import { formatFinalSummary } from '../../../src/report/console/final.js'
import type { EventBody } from '../../../src/report/events.js'
import { formatLostWrites } from '../../../src/report/faults.js'
import { renderReportPage } from '../../../src/report/html/page.js'
import { buildSkipNote, RESTRICTED_WALK } from '../../../src/report/note.js'
import { summarizeRun } from '../../../src/report/summary.js'
import { renderSummaryMarkdown } from '../../../src/report/writers/markdown.js'
import { finishedCase, HOSTILE, numbered, started } from './synthetic-run.js'

type Caused = Extract<EventBody, { type: 'faults-caused' }>
type Finished = Extract<EventBody, { type: 'case-finished' }>

const CAUSED: Caused = {
  type: 'faults-caused',
  workload: 'failover',
  index: 0,
  at: 1,
  elapsedMs: 9_000,
  leaders: [
    { node: 'n1', atMs: 0 },
    { node: 'n2', atMs: 2_400 },
  ],
  faults: [
    ...[
      { action: 'kill', node: 'n1', atMs: 2_000, silence: { atMs: 1_990, ms: 400 } },
      { action: 'cut', atMs: 2_300, silence: { atMs: 1_990, ms: 400 } },
      { action: 'repair', atMs: 5_000, silence: { atMs: 5_100, ms: 20 } },
    ].map((fault) => ({ ms: 10, acknowledged: 203, ...fault })),
  ],
  sessions: ['s10', 's9', HOSTILE].map((session) => ({
    session,
    writes: [
      { node: 'n1', end: 'acknowledged', count: 400, atMs: 5, ms: 1_985 },
      { node: 'n1', end: 'unknown', count: 1, atMs: 2_300, ms: 0 },
      { node: 'n2', end: 'acknowledged', count: 1, atMs: 2_390, ms: 6_000 },
    ],
  })),
}

function summaryOf(
  caused: Partial<Caused> = {},
  lostWrites: Finished['lostWrites'] = { count: 0 },
) {
  const finished = finishedCase(0, { workload: 'failover', lostWrites })
  return summarizeRun(numbered([started, { ...CAUSED, ...caused }, finished]))
}

function describeFaults(...given: Parameters<typeof summaryOf>): string | undefined {
  const lines = formatFinalSummary(summaryOf(...given), {
    color: false,
    folder: 'reports/a-run',
    columns: 1000,
  })
  return lines.find((line) => line.startsWith('failover #0: '))?.slice('failover #0: '.length)
}

const fault = (action: string, more: Partial<Caused['faults'][number]> = {}) => ({
  action,
  atMs: 10,
  ms: 1,
  acknowledged: 7,
  silence: { atMs: 9, ms: 30 },
  ...more,
})

test('a terminal gets one line for each case with faults', () => {
  expect(describeFaults()).toBe(
    'n1 (leader) killed after 203 writes, writes unavailable for 400 ms, 1,203 writes acknowledged, none lost',
  )
  const lost = { session: 's9', what: 'row 7', atMs: 1_900 }
  expect(describeFaults({}, { count: 12, first: lost, last: lost })).toMatch(
    /acknowledged, 12 lost$/,
  )
})

test('a passing run of all workloads shows the faults that were asked for, and what --scratch adds', () => {
  const print = (config: object) => {
    const summary = summarizeRun(
      numbered([
        { ...started, config: { ...started.config, ...config } },
        finishedCase(0, { workload: SMOKE_CHECK_WORKLOAD }),
        CAUSED,
        finishedCase(0, { workload: 'failover', lostWrites: { count: 0 } }),
        buildSkipNote('subject', RESTRICTED_WALK),
      ]),
    )
    const passed = { ...summary, verdict: 'agree' } as const
    return formatFinalSummary(passed, { color: false, folder: 'a', columns: 1000 }).join('\n')
  }
  expect(print({ faults: ['kill-leader'] })).toContain('failover #0: n1 (leader) killed')
  expect(print({})).not.toContain('killed')
  expect(print({})).toMatch(/^hint: the walk skips .*--scratch/m)
})

test('draws no conclusion about faults if no write was ever acknowledged', () => {
  expect(describeFaults({ sessions: [] })).toBe(
    'n1 (leader) killed, which proves nothing: no write was ever acknowledged',
  )
})

test.each([
  [
    'one node several times',
    [fault('pause', { node: 'n2' }), fault('repair'), fault('pause', { node: 'n2' })],
    'n2 paused 2 times after 7 writes, writes unavailable for 30 ms',
  ],
  [
    'several nodes',
    [fault('pause', { node: 'n2' }), fault('pause', { node: 'n3' }), fault('repair')],
    'n2, n3 paused after 7 writes, writes unavailable for 30 ms',
  ],
  [
    'connections only',
    [fault('cut'), fault('cut', { silence: { atMs: 9 } })],
    'connections cut 2 times after 7 writes, no write was acknowledged later than 9 ms into the case',
  ],
  [
    'a fault that could not be caused',
    [fault('kill', { node: 'leader', because: 'no node leads' })],
    'kill of leader failed after 7 writes, writes unavailable for 30 ms',
  ],
])('names the faults: %s', (_what, faults, text) => {
  expect(describeFaults({ faults })).toContain(text)
})

test('names the first and the last lost write', () => {
  const [first, last] = [1_900, 2_000].map((atMs) => ({ session: 's9', what: `row ${atMs}`, atMs }))
  const [one] = summaryOf({}, { count: 12, first, last }).faults
  expect(one && formatLostWrites(one)).toBe(
    '12 acknowledged writes are lost: the first is row 1900 of s9 at 1.9 s, the last row 2000 of s9 at 2.0 s',
  )
})

test('the page has a lane for each node and each session, and a mark for each fault', () => {
  const page = renderReportPage(summaryOf(), 'reports/a-run')
  expect(page.match(/class="lane"/g)).toHaveLength(2 + 3)
  expect(page.match(/class="mark"/g)).toHaveLength(3)
  expect(page).toContain('<title>n1, leader, down</title>')
  expect(page).toContain(
    '<title>s9: 400 acknowledged (n1), 1 without a response (n1), 1 acknowledged (n2)</title>',
  )
  expect(page.indexOf('<title>s9: ')).toBeLessThan(page.indexOf('<title>s10: '))
  expect(page).not.toContain('<img')
  expect(page).not.toMatch(/NaN|undefined/)
})

test('the Markdown summary has a table of the faults', () => {
  const page = renderSummaryMarkdown(summaryOf(), 'reports/a-run')
  expect(page).toContain('| 2.0 s | n1 killed | 400 ms | 203 | 10 ms |')
})

test('many sessions share the chart height, while node lanes keep theirs', () => {
  const [session] = CAUSED.sessions
  const sessions = Array.from({ length: 500 }, (_, at) => ({ ...session, session: `s${at}` }))
  const page = renderReportPage(summaryOf({ sessions } as Partial<Caused>), 'reports/a-run')
  expect(page.match(/class="lane"/g)).toHaveLength(2 + 500)
  expect(page).toContain('>leader</text>')
  expect(Number(/viewBox="0 -8 1000 (\d+)"/.exec(page)?.[1])).toBeLessThan(800)
})

test('a fault that works does not hide one that does nothing', () => {
  const faults = [
    fault('pause', { node: 'n2' }),
    fault('kill', { node: 'n1', because: 'it still answers' }),
  ]
  expect(describeFaults({ faults })).toMatch(/^n2 paused, kill of n1 failed /)
  expect(findMissingEvidence(summaryOf({ faults }).claims)?.reason).toBe(
    'could not verify that acknowledged writes survive "kill" (0 of 1 fault): it still answers',
  )
  expect(findMissingEvidence(summaryOf().claims)).toBeUndefined()
})

test('a case without a count of lost writes reports that, and does not count as evidence', () => {
  const summary = summarizeRun(
    numbered([started, CAUSED, finishedCase(0, { workload: 'failover' })]),
  )
  expect(renderReportPage(summary, 'r')).toContain('losses unknown')
  expect(findMissingEvidence(summary.claims)?.reason).toContain('could not be read afterwards')
})

test('the page opens with the timeline', () => {
  expect(renderReportPage(summaryOf(), 'r')).toMatch(
    /<h2>Failover timeline<.* 400 ms.*<svg class="chart".*class="facts".*>Oracles</s,
  )
})

test('an upgrade names both versions, and is no evidence without the new one', () => {
  const upgrade = (after?: string) => ({
    faults: [fault('upgrade', { node: 'n2', versions: { before: '1.0', after } })],
  })
  expect(describeFaults(upgrade('2.0'))).toMatch(/^n2 upgraded from 1.0 to 2.0 after/)
  expect(findMissingEvidence(summaryOf(upgrade('2.0')).claims)).toBeUndefined()
  expect(findMissingEvidence(summaryOf(upgrade()).claims)?.reason).toContain('its new version')
  expect(renderReportPage(summaryOf(upgrade(HOSTILE)), 'r')).not.toContain('<img')
})

test('does not say "none lost" if an oracle found wrong data', () => {
  const end = finishedCase(0, {
    workload: 'failover',
    lostWrites: { count: 0 },
    hasWrongData: true,
  })
  const page = renderSummaryMarkdown(summarizeRun(numbered([started, CAUSED, end])), 'r')
  expect(page).toContain('1,203 writes acknowledged, but a data check failed')
  expect(page).not.toContain('none lost')
})

test('long versions are clipped around their difference', () => {
  const prefix = 'PostgreSQL 15.0 on x86_64-pc-linux-gnu, compiled by gcc, 64-bit, DuckDB'
  const versions = { before: `${prefix} 1.4.4`, after: `${prefix} 1.5.2` }
  expect(describeFaults({ faults: [fault('upgrade', { node: 'n2', versions })] })).toMatch(
    /1\.4\.4 to .*1\.5\.2/,
  )
})
