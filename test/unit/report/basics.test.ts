import { expect, test } from 'vitest'
import {
  type Basic,
  describeCombinations,
  formatBasics,
  summarizeBasics,
} from '../../../src/report/basics/basics-summary.js'
import type { RunEvent } from '../../../src/report/events.js'
import { renderBasics } from '../../../src/report/html/basics.js'
import { html } from '../../../src/report/html/template.js'

const basic = (name: string, result: Basic['result']): Basic => ({
  name,
  result,
  family: 'f',
  steps: 10,
})

function summarize(endMs: number, ...updates: Basic[][]) {
  const events = [
    { type: 'run-started', t: 0, budget: { durationMs: 60_000 } },
    ...updates.map((basics) => ({ type: 'basics-updated', t: endMs, basics, elapsedMs: 20_000 })),
  ]
  return summarizeBasics(events as unknown as RunEvent[]) ?? expect.unreachable()
}

test('a later pass does not hide a failure, but decides what was inconclusive', () => {
  const summary = summarize(
    60_000,
    [basic('a', 'failed'), basic('b', 'inconclusive'), basic('c', 'unsupported')],
    [basic('a', 'passed'), basic('b', 'passed'), basic('c', 'not run')],
  )
  expect(formatBasics(summary)).toBe('2 of 3 combinations tested, 1 of them failed; 1 unsupported')
})

test('names a longer duration only if the time ran out', () => {
  const basics = [basic('a', 'passed'), basic('b', 'not run'), basic('c', 'not run')]
  expect(formatBasics(summarize(60_000, basics))).toBe(
    '1 of 3 combinations tested; 2 not run (use --duration 3m)',
  )
  expect(formatBasics(summarize(120_000, basics))).toContain('(use --duration 4m)')
  expect(formatBasics(summarize(20_000, basics))).toBe('1 of 3 combinations tested; 2 not run')
})

test.each([
  [
    ['delete / no key / batch', 'insert / then delete / no key / rollback'],
    'seen in 2 combinations, all with delete and no key',
  ],
  [['delete / no key', 'insert / text key'], 'seen in 2 combinations'],
])('says what %j have in common', (names, common) => {
  expect(describeCombinations(names)).toEqual([`combination: ${names[0]}`, common])
})

test('omits a common part without which nothing was tested', () => {
  const names = ['update / key / batch', 'update / key / commit']
  const all = [
    ...names.map((name) => basic(name, 'failed')),
    basic('delete / key / batch', 'passed'),
    basic('update / no key / batch', 'not run'),
  ]
  expect(describeCombinations(names, { all })[1]).toBe('seen in 2 combinations, all with update')
})

test('a combination that a finding names has not passed', () => {
  const events = [{ type: 'basics-updated', basics: [basic('a', 'passed'), basic('b', 'passed')] }]
  const finding = {
    id: 'GE-1',
    status: 'flaky',
    combinations: ['a'],
    mismatch: { mismatch: 'nodes' },
  }
  const summary = summarizeBasics(events as never, [finding as never])
  expect(summary?.all.map(({ result }) => result)).toEqual(['failed', 'passed'])
})

test('each entry of the matrix opens its SQL, which stays text', () => {
  const all = [
    { ...basic('"><i> / x', 'failed'), sql: "SELECT '<script>'" },
    basic('b / y', 'unsupported'),
  ]
  const { text } = html`${renderBasics({ all, neededMinutes: undefined })}`
  expect(text).toMatch(/popovertarget="basic-0-0".*✗.*<div popover id="basic-0-0">.*&lt;script&gt;/)
  expect(text).toContain('popovertarget="basic-0-1"')
  expect(text).not.toMatch(/<script>|<i>/)
})
