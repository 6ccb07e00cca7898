import { expect, test } from 'vitest'
import { suggestMoreWorkers } from '../../../src/report/more-workers.js'

const endpoint = { kind: 'pg', name: 'postgres://db.example/lake' }

type Run = Parameters<typeof suggestMoreWorkers>[0]

function textOf(busy: number | undefined, config: object = { subject: endpoint }, more = {}) {
  const started = { config } as Run['started']
  const { workers = 1 } = config as { workers?: number }
  const run = { elapsedMs: 6e4, shareableMs: 6e4 * workers, idle: undefined, ...more }
  return suggestMoreWorkers({ busy, started, ...run })
}

test('suggests a worker count for a run that mostly waited for the server', () => {
  expect(textOf(0.09)).toBe(
    'goldeneye spent 91% of the time waiting for the server: --workers 4 runs up to 4 cases concurrently, with the same verdicts',
  )
  expect(textOf(0)).toContain('--workers 8')
  expect(textOf(0.16, { subject: endpoint, workers: 2 })).toContain('--workers 4')
})

test('suggests no more workers than the idle cores can run', () => {
  expect(textOf(0.09, undefined, { idle: 0.6 })).toContain('--workers 2 ')
  expect(textOf(0.09, undefined, { idle: 0.97 })).toContain('--workers 4 ')
})

test.each([
  ['goldeneye itself was busy', textOf(0.3)],
  ['the cores were busy with something else', textOf(0.05, undefined, { idle: 0.1 })],
  ['most of the time went into findings', textOf(0.05, undefined, { shareableMs: 1e4 })],
  ['enough workers ran', textOf(0.4, { subject: endpoint, workers: 4 })],
  ['the most workers ran', textOf(0.05, { subject: endpoint, workers: 8 })],
  ['both sides were on this machine', textOf(0.05, { subject: { kind: 'duckdb' } })],
  ['most of the time went into the start', textOf(0.05, undefined, { elapsedMs: 3000 })],
  ['the log is an older one', textOf(undefined)],
])('suggests nothing if %s', (_, text) => expect(text).toBeUndefined())
