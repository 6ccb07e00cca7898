import { serialize } from 'pg-protocol/dist/serializer.js'
import { expect, test } from 'vitest'
import { Doubts } from '../../../../src/commands/shadow/comparison/doubts.js'
import {
  changesNoTable,
  type Exchange,
  extractNamedParses,
  isAboutServer,
  SessionMemory,
} from '../../../../src/commands/shadow/comparison/exchange.js'
import {
  buildStatementTemplate,
  Latencies,
} from '../../../../src/commands/shadow/comparison/latencies.js'

test.each([
  ["SELECT * FROM a1 WHERE x = 'it''s' AND y=12.5", 'SELECT * FROM a1 WHERE x = ? AND y=?'],
  ['INSERT INTO t VALUES (1, 2),\n (3, 4)', 'INSERT INTO t VALUES (?, ...), ...'],
  ['SELECT $1', 'SELECT $1'],
])('%s', (sql, form) => {
  expect(buildStatementTemplate(sql)).toBe(form)
})

test('marks only the tables that a statement writes as uncertain', () => {
  const doubts = new Doubts()
  doubts.add('lost', ['UPDATE public."Order" SET a = 1', 'SELECT * FROM item', 'COMMIT'])
  expect(doubts.about('SELECT * FROM "Order"')).toBe('lost')
  expect(doubts.about('SELECT * FROM item')).toBeUndefined()
  doubts.add('unknown', ['CALL refresh()'])
  expect(doubts.about('SELECT * FROM item')).toBe('unknown')
})

test('reports only clear latency changes', () => {
  const speeds = new Latencies()
  for (let i = 0; i < 30; i += 1) {
    speeds.add(`SELECT ${i}`, 1000, 1900)
    speeds.add(`SELECT a FROM t WHERE b = ${i}`, 5_000, 20_000)
  }
  expect(speeds.changes()).toEqual([
    {
      what: 'SELECT a FROM t WHERE b = ?',
      count: 30,
      because:
        'executed; the median latency rose from 5.0 ms to 20.0 ms, the 95th percentile from 5.0 ms to 20.0 ms',
    },
  ])
})

test.each([
  ['BEGIN', true],
  ['begin; select 1', true],
  ['SELECT a FROM t FOR UPDATE', false],
  ['EXPLAIN ANALYZE DELETE FROM t', false],
  ['BEGIN; CALL refresh()', false],
])('%s is safe for a read-only replica: %s', (sql, can) => {
  expect(changesNoTable({ texts: [sql] })).toBe(can)
})

test.each([
  ['SELECT oid FROM pg_catalog.pg_class', true],
  ["SELECT 'item'::regclass::oid", true],
  ['SHOW port', true],
  ['SELECT max(version), min(page) FROM item', false],
])('%s queries the server itself: %s', (sql, does) => {
  expect(isAboutServer(sql)).toBe(does)
})

test('a repeated setting is stored once, at its latest position', () => {
  const memory = new SessionMemory()
  const exchangeOf = (sql: string) =>
    ({ request: serialize.query(sql), texts: [sql] }) as unknown as Exchange
  const [a, b] = [exchangeOf('SET a.x = 1'), exchangeOf('SET a.x = 2')]
  for (const one of [a, b, b, a]) memory.add(one)
  expect(memory.all).toEqual([b.request, a.request])
})

test('a skipped request still prepares its named statements', () => {
  const parse = (name: string) => serialize.parse({ name, text: 'SELECT 1', types: [] })
  const rest = [serialize.bind({ statement: 'a' }), serialize.execute({}), serialize.sync()]
  const whole = Buffer.concat([parse('a'), ...rest])
  expect(extractNamedParses(whole)).toEqual(Buffer.concat([parse('a'), serialize.sync()]))
  expect(extractNamedParses(Buffer.concat([parse(''), ...rest]))).toBeUndefined()
})
