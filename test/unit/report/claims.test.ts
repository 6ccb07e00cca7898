import { expect, test } from 'vitest'
import { formatFinalSummary } from '../../../src/report/console/final.js'
import { decideExitCode } from '../../../src/report/decide.js'
import type { Claim, EventBody } from '../../../src/report/events.js'
import { renderReportPage } from '../../../src/report/html/page.js'
import { summarizeRun } from '../../../src/report/summary.js'
import { formatJunitXml } from '../../../src/report/writers/junit.js'
import { renderSummaryMarkdown } from '../../../src/report/writers/markdown.js'
import { numbered, started } from './synthetic-run.js'

function claim(verified: number, more: Partial<Claim> = {}): EventBody {
  return { type: 'claim', what: 'results match', unit: 'result', asked: 10, verified, ...more }
}

function pause(isRepaired: boolean): EventBody {
  const fault = { action: 'pause', node: 'n1', isRepaired }
  return { type: 'incident', kind: 'other', target: 'n1', detail: '', fault }
}

const conclude = (events: readonly EventBody[]) =>
  decideExitCode(summarizeRun(numbered([started, ...events])), { kind: 'budget' })

test.each<readonly [string, number, readonly EventBody[]]>([
  ['no claim', 3, []],
  ['a tested claim', 0, [claim(1)]],
  ['a claim about nothing', 3, [claim(0, { asked: 0 })]],
  ['too small a share', 3, [claim(4, { shareMin: 0.5 })]],
  ['enough in total', 0, [claim(4, { shareMin: 0.5 }), claim(6, { shareMin: 0.5 })]],
  ['one untested claim of two', 3, [claim(10), claim(0, { what: 'tables match' })]],
  ['an untested optional claim', 0, [claim(10), claim(0, { what: 'x', isOptional: true })]],
  ['an unrepaired fault', 3, [claim(10), pause(false)]],
  ['a repaired fault', 0, [claim(10), pause(false), pause(true)]],
])('a log with %s exits %i', (_, exitCode, events) => {
  expect(conclude(events).exitCode).toBe(exitCode)
})

test('an untested claim reports its reason', () => {
  expect(conclude([claim(0, { because: 'all were races' })]).reason).toBe(
    'could not verify that results match (0 of 10 results): all were races',
  )
})

test('every summary names the subject and the evidence', () => {
  const facts = { name: 'staging', version: '1', profile: '', address: '', nodes: [] }
  const summary = summarizeRun(
    numbered([started, { type: 'target-described', role: 'subject', facts }, claim(7)]),
  )
  const terminal = formatFinalSummary(summary, { color: false, folder: 'r' }).join('\n')
  for (const text of [
    terminal,
    ...[renderReportPage, renderSummaryMarkdown, formatJunitXml].map((write) =>
      write(summary, 'r'),
    ),
  ]) {
    expect(text).toMatch(/subject {1,2}staging/)
    expect(text).toContain('7 of 10 results')
  }
})
