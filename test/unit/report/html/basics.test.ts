import { expect, test } from 'vitest'
import type { Basic } from '../../../../src/report/basics/basics-summary.js'
import type { EventBody } from '../../../../src/report/events.js'
import { renderReportPage } from '../../../../src/report/html/page.js'
import { summarizeRun } from '../../../../src/report/summary.js'
import { Redactor } from '../../../../src/runner/events/redact-events.js'
import { buildFinding, buildRun, formatId } from './runs.js'

const MISMATCH = {
  kind: 'mismatch',
  mismatch: 'row-count',
  code: 'wrong-row-count',
  facts: { expected: '1', actual: '7' },
  stepIndex: 0,
  summary: '',
  reference: '',
  subject: '',
  ignored: [],
} as const
const DIFFERENCE = { mismatch: MISMATCH, statement: "SELECT '<i>'" }

function buildBasics(...names: readonly string[]): EventBody {
  const failed = { family: 'f', steps: 1, result: 'failed', difference: DIFFERENCE } as const
  return { type: 'basics-updated', basics: names.map((name): Basic => ({ name, ...failed })) }
}

function render(...events: readonly EventBody[]): string {
  return renderReportPage(summarizeRun(buildRun(events)), 'reports/x')
}

function readCell(page: string, index: number): string | undefined {
  return new RegExp(`<div popover id="basic-0-${index}">.*?</div>`, 's').exec(page)?.[0]
}

test('a failed cell shows its result, and links to its finding or to one with its symptom', () => {
  const finding = buildFinding(1, 'row-count', 'queries').map((event) =>
    event.type === 'finding-closed'
      ? {
          ...event,
          combinations: ['a / x'],
          mismatch: MISMATCH,
          steps: [{ session: 'a', text: 'FROM t', reference: '', subject: '' }],
        }
      : event,
  )
  const page = render(buildBasics('a / x', 'b / x'), ...finding)
  expect(readCell(page, 0)).toContain('expected  1 row\ngot       7 rows')
  expect(readCell(page, 0)).toContain(`Finding <a href="#${formatId(1)}">`)
  expect(readCell(page, 1)).toContain(`Same symptom as <a href="#${formatId(1)}">`)
  expect(page).toContain(`id="${formatId(1)}"`)
  expect(page).not.toContain('<i>')
})

test('a failed cell does not link to an unrelated finding', () => {
  const cell = readCell(render(buildBasics('a / x'), ...buildFinding(1, 'crash', 'queries')), 0)
  expect(cell).toContain('No finding names this combination')
  expect(cell).not.toContain('href')
})

test('a log without values has no result of a basic', () => {
  const redacted = new Redactor(new Uint8Array(32)).event(buildBasics('a / x'))
  expect(JSON.stringify(redacted)).not.toMatch(/SELECT|"7"/)
})

test('the banner has the cluster and the basics', () => {
  const topology = { tables: 'replicated', writes: 'all', reads: 'eventual', maxLagMs: 0 } as const
  const facts = { name: 'db', version: '', profile: '', address: '', nodes: ['n1', 'n2'], topology }
  const page = render({ type: 'target-described', role: 'subject', facts }, buildBasics('a / x'))
  const [banner] = page.split('<h2')
  expect(banner).toContain('<b>Cluster:</b> 2 nodes; replicated, writes through all nodes')
  expect(banner).toContain(
    'href="#basics">Basics</a>:</b> 1 of 1 combination tested, 1 of them failed',
  )
  expect(page).toContain('<h2 id="basics">')
})
