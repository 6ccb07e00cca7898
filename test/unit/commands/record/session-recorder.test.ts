import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { TraceLine } from '../../../../src/cases/import/trace/trace-lines.js'
import { SessionRecorder } from '../../../../src/commands/record/proxy/session-recorder.js'
import { TraceLog } from '../../../../src/commands/record/proxy/trace-log.js'
import { statementsOf } from '../../../../src/core/plan.js'
import { convertTrace } from '../../cases/import/trace/convert-trace.js'
import { done, earlyRows, exchanges, keptStatements, pack, query, ready } from './exchanges.js'

const ALL = { ...exchanges, ...earlyRows, ...keptStatements }

/** Returns the trace of these exchanges when their bytes arrive in packets of these sizes. */
function recorded(names: readonly string[], sizes: readonly number[]): readonly TraceLine[] {
  const lines: TraceLine[] = []
  const log = new TraceLog(
    (line) => lines.push(line),
    () => 0,
  )
  const recorder = new SessionRecorder(log, log.open({}))
  let turn = 0
  const inPackets = (bytes: Buffer, push: (packet: Buffer) => void) => {
    for (let at = 0; at < bytes.length;) {
      const size = sizes[turn++ % sizes.length] ?? 1
      push(bytes.subarray(at, at + size))
      at += size
    }
  }
  for (const [client, server] of names.flatMap((name) => ALL[name] ?? [])) {
    inPackets(client, (packet) => recorder.client(packet))
    inPackets(server, (packet) => recorder.server(packet))
  }
  recorder.closed('the client closed the connection')
  return lines
}

const replayed = (lines: readonly TraceLine[]) =>
  convertTrace(lines.map((line) => JSON.stringify(line)).join('\n'), 'recorded.jsonl')

test('the trace does not depend on packet boundaries', async () => {
  const sizes = fc.array(fc.integer({ min: 1, max: 40 }), { minLength: 1, maxLength: 20 })
  const names = fc.array(fc.constantFrom(...Object.keys(ALL)), { maxLength: 12 })
  await fc.assert(
    fc.property(names, sizes, (chosen, cuts) => {
      expect(recorded(chosen, cuts)).toEqual(recorded(chosen, [1 << 20]))
    }),
  )
})

test('a recording is replayed as it was sent', () => {
  const { plan, statements, skipped, failures } = replayed(
    recorded(Object.keys(exchanges), [1 << 20]),
  )
  const integer = [{ type: 'INTEGER', text: '5' }]
  const binary = { parameters: 'binary' }
  expect(statementsOf(plan)).toEqual([
    { sql: 'SELECT 1', params: [], delivery: 'simple' },
    { sql: 'SELEC 1', params: [], delivery: 'simple', expect: 'parser' },
    {
      sql: 'SELECT $1',
      params: integer,
      delivery: 'extended',
      wire: { ...binary, results: 'binary' },
    },
    { sql: 'SELECT $1', params: integer, delivery: 'prepared', wire: binary },
    {
      sql: 'SELECT 2',
      params: [],
      delivery: 'extended',
      wire: { fetchRows: 1, abandon: true },
    },
    { sql: 'INSERT INTO t VALUES (1)', params: [], delivery: 'extended' },
    { sql: 'SELECT nosuch', params: [], delivery: 'extended', expect: 'catalog' },
    {
      sql: 'COPY t FROM STDIN',
      params: [],
      delivery: 'extended',
      copyData: { text: '1\tü\n2\tb\n' },
    },
  ])
  expect(failures.size).toBe(2)
  expect(statements).toBe(10)
  expect(skipped.map(({ reason, count }) => [reason, count])).toEqual([
    ['was not executed, because a statement before it had failed', 1],
    ['is a COPY that the client broke off', 1],
  ])
})

test.each(Object.keys(earlyRows))('early COPY data is assigned to its COPY: %s', (name) => {
  const { plan } = replayed(recorded([name, 'simple'], [1 << 20]))
  expect(statementsOf(plan).slice(-3)).toMatchObject([
    { sql: 'COPY a FROM STDIN', copyData: { text: 'a\n' } },
    { sql: 'COPY b FROM STDIN', copyData: { text: 'b\n' } },
    { sql: 'SELECT 1' },
  ])
})

test.each(Object.keys(keptStatements))('a prepared statement survives %s', (name) => {
  expect(statementsOf(replayed(recorded([name], [1 << 20])).plan).at(-1)?.sql).toBe('SELECT 1')
})

test('statements are replayed in response order, so that none waits for a lock', () => {
  const lines: TraceLine[] = []
  const log = new TraceLog(
    (line) => lines.push(line),
    () => 0,
  )
  const [holder, waiter] = [log.open({}), log.open({})].map(
    (name) => new SessionRecorder(log, name),
  )
  holder?.client(query('UPDATE t SET a = 1'))
  holder?.server(pack(done, ready))
  waiter?.client(query('UPDATE t SET a = 2'))
  holder?.client(query('COMMIT'))
  holder?.server(pack(done, ready))
  waiter?.server(pack(done, ready))
  expect(statementsOf(replayed(lines).plan).map(({ sql }) => sql)).toEqual([
    'UPDATE t SET a = 1',
    'COMMIT',
    'UPDATE t SET a = 2',
  ])
})

test.each([
  [-1024, true],
  [1024, false],
])('a statement of 64 MiB and %i bytes is recorded: %s', { tags: 'slow' }, (more, isRecorded) => {
  const lines: TraceLine[] = []
  const log = new TraceLog(
    (line) => lines.push(line),
    () => 0,
  )
  const recorder = new SessionRecorder(log, log.open({}))
  const sql = `SELECT '${'a'.repeat(64 * 1024 * 1024 + more)}'`
  recorder.client(query(sql))
  recorder.server(pack(done, ready))
  recorder.closed('the client closed the connection')
  const trace = JSON.stringify(lines)
  expect([trace.includes(sql), trace.includes('is longer than 64 MiB')]).toEqual([
    isRecorded,
    !isRecorded,
  ])
})
