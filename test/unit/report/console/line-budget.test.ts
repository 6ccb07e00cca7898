import { afterEach, expect, test, vi } from 'vitest'
import { LAUNCHER } from '../../../../src/core/launcher.js'
import { formatFinalSummary } from '../../../../src/report/console/final.js'
import { LiveConsole } from '../../../../src/report/console/live-console.js'
import type { EventBody, RunEvent } from '../../../../src/report/events.js'
import { summarizeRun } from '../../../../src/report/summary.js'
import { printStderrLine, takeStderrLineCount } from '../../../../src/report/terminal/lines.js'
import { findingEvents, finishedCase, numbered, started, targets } from '../synthetic-run.js'

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllEnvs()
  vi.restoreAllMocks()
})

/** Returns what a pipe receives during and after a run that logs one event each second. */
function printRun(events: readonly RunEvent[], seconds: number, warningLines = 0): string[] {
  vi.useFakeTimers()
  const lines: string[] = []
  const live = new LiveConsole({
    stream: { write: (text) => lines.push(text.trimEnd()) },
    terminal: () => ({ live: false, color: false, columns: 100 }),
    elapsedMs: () => 0,
  })
  live.start()
  for (const event of events) live.onEvent(event)
  vi.advanceTimersByTime(seconds * 1000)
  live.stop()
  const options = { color: false, folder: 'r', warningLines }
  return [...lines, ...formatFinalSummary(summarizeRun(events), options)]
}

const LONG = 'a long text '.repeat(40)
const SERVER = targets.map((one): EventBody => {
  if (one.type !== 'target-described' || one.role !== 'subject') return one
  return { ...one, facts: { ...one.facts, server: { dialect: 'duckdb', configured: [] } } }
})

test.each([
  [1, 0],
  [5, 0],
  [5, 20],
  [60, 0],
  [60, 20],
])('%i long findings, outages and %i lines of warnings leave room for cleanup', (count, warned) => {
  const kinds = ['lost-commit', 'crash', 'value', 'outcome', 'protocol', 'type']
  const rows = (name: string) => `${name} ${LONG}\n`.repeat(9)
  const step = { session: 'a', text: `SELECT ${LONG}`, reference: '1 row', subject: '1 row' }
  const findings = Array.from({ length: count }, (_, index) =>
    findingEvents({
      id: `GE-${`${index}`.padStart(8, '0')}`,
      index,
      kind: kinds[index] ?? `own-${index}`,
      summary: LONG,
      reference: rows('a'),
      subject: rows('b'),
      steps: Array.from({ length: 30 }, () => step),
    }),
  )
  const outages = Array.from({ length: 50 }, (_, at): EventBody[] => [
    { type: 'target-lost', target: `n${at}`, reason: LONG },
    { type: 'incident', kind: 'node-restarted', target: `n${at}`, detail: LONG },
  ])
  const events = numbered([started, ...SERVER, ...outages.flat(), ...findings.flat()])
  const lines = printRun(events, 290, warned)
  // Seven lines may warn about the cleanup.
  expect(warned + lines.length + 7).toBeLessThanOrEqual(150)
  expect(lines.filter((line) => line.length > 100 && !line.includes(LAUNCHER))).toEqual([])
  expect(lines.join('\n')).toMatch(/^LOST OR CORRUPTED DATA .*\n✗ /m)
})

test.each([0, 1, 9])('a slow healthy run with %i more claims fits npm start into 25 lines', (n) => {
  const workloads = ['ducklake-metadata', 'attach-storm', 'typed-mutations', 'types', 'drivers']
  const claims = Array.from(
    { length: n },
    (_, at): EventBody => ({
      type: 'claim',
      what: `${at} holds`,
      unit: 'case',
      asked: 1,
      verified: 1,
    }),
  )
  const skipped = claims.map((_, at) => ({ what: `kind ${at} of step`, because: 'no', count: 9 }))
  const because = '124 of 158 smoke checks did not fit into --duration'
  const events = numbered([
    { ...started, workloads: [...workloads, 'failover'] },
    ...targets,
    ...['questions', ...workloads].map((workload) => finishedCase(1, { workload })),
    { type: 'case-not-run', workload: 'questions', index: 0, because, isLeftOut: true },
    ...claims,
    finishedCase(2, { workload: 'types', skipped }),
    { type: 'run-finished', exitCode: 0, reason: 'r' },
  ])
  const lines = printRun(events, 290)
  expect(4 + lines.length).toBeLessThanOrEqual(25)
  expect(lines.join('\n')).toMatch(/did not fit.*checked whether/s)
})

test('a long run keeps printing its progress', () => {
  const count = (durationMs: number, seconds: number) =>
    printRun(numbered([{ ...started, budget: { durationMs } }]), seconds).filter((line) =>
      line.startsWith('['),
    ).length
  expect([count(60_000, 290), count(60_000, 610), count(600_000, 590)]).toEqual([2, 4, 29])
})

test('a warning is wrapped and counted, but a command is not wrapped', () => {
  vi.stubEnv('COLUMNS', '')
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  const commands = [`  ${LAUNCHER} clean ${LONG}x`, `  to repair it: ${LONG}`]
  printStderrLine(`warning: ${LONG}${commands[0]?.trim()}\n${commands[1]}`)
  const lines = String(write.mock.calls[0]?.[0]).split('\n').slice(0, -1)
  expect(lines.filter(({ length }) => length > 100)).toEqual(commands)
  expect([takeStderrLineCount(), takeStderrLineCount()]).toEqual([lines.length, 0])
})

test('each of the first five of many findings prints its whole case', () => {
  const findings = Array.from({ length: 40 }, (_, index) =>
    findingEvents({
      id: `GE-${`${index}`.padStart(8, '0')}`,
      index,
      kind: `own-${index}`,
      summary: 'wrong result',
      reference: '1',
      subject: '2',
      steps: ['CREATE TYPE', 'CREATE TABLE', 'INSERT INTO', 'FROM'].map((start) => ({
        session: 'a',
        text: `${start} t`,
        reference: '',
        subject: '',
      })),
    }).map((event) =>
      event.type === 'finding-closed'
        ? { ...event, mismatch: { ...event.mismatch, stepIndex: 3 } }
        : event,
    ),
  )
  const text = printRun(numbered([started, ...SERVER, ...findings.flat()]), 60).join('\n')
  const whole =
    /^✗ Wrong .*\n {4}CREATE TYPE t;\n {4}CREATE TABLE t;\n {4}INSERT INTO t;\n {4}FROM t;\n/gm
  expect(text.match(whole)?.length).toBeGreaterThanOrEqual(5)
  expect(text.match(/^✗ Wrong /gm)).toHaveLength(40)
})
