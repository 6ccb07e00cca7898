import { describe, expect, test } from 'vitest'
import { determinedBy } from '../../../src/compare/determined/determine.js'
import {
  findViolations,
  getClockRules,
  INVARIANTS,
} from '../../../src/compare/varying/invariants.js'
import { followVolatileValues } from '../../../src/compare/varying/sources.js'
import type { Cell, Rows } from '../../../src/core/outcome.js'
import { statement } from '../../../src/core/statement.js'

const NOW = '2027-03-04 12:34:56.789+00'
const [R1, R2, R3, R4] = ['0.1234567890123456', '0.9876543210987654', '0.55511122233344', '0.5']
const [U1, U2] = ['2abd7da0-604d-4e3a-988d-b687311314ff', '0cc175b9-c0f1-b6a8-31c3-99e269772661']
const HOUR_MS = 3_600_000

/** Compares one column. With `hasKey`, the position of a value identifies its row. */
function compare(
  expected: Cell[],
  actual: Cell[],
  { hasKey = true, elapsedMs = 0, isUtc = false } = {},
): string {
  const toRows = (cells: Cell[]) => cells.map((cell, at) => [`${at}`, cell])
  const varying = [{ index: 1, invariants: INVARIANTS }]
  const rules = { varying, stable: hasKey ? [0] : [], elapsedMs, hasEpochs: true, isUtc }
  const all = findViolations([toRows(expected), toRows(actual)], rules)
  return [...new Set(all.map(({ invariant }) => invariant))].join()
}

describe('a varying value', () => {
  test.each<[string, Cell[], Cell[], string]>([
    ['a clock that is minutes off', [NOW], ['2027-03-04 12:27:01.5+00'], ''],
    ['the same instant in another zone', [NOW], ['2027-03-04T21:34:56.1+09:00'], ''],
    ['a local time in another zone', ['2027-03-04 12:34:56.7'], ['2027-03-05 02:36:00.1'], ''],
    ['a date across midnight', ['2027-03-04'], ['2027-03-05'], ''],
    ['a truncated month at its end', ['2027-03-01 00:00:00'], ['2027-02-01 00:00:00'], ''],
    ['a time of day in another zone', ['12:34:56.7+00'], ['03:00:01.2-09:30'], ''],
    ['microseconds since 1970', ['1804163696789000'], ['1804163999000000'], ''],
    ['other random values', [R1, R2, null], [R3, R4, null], ''],
    ['a random value that the reference repeats too', [R1, R1], [R2, R2], ''],
    ['small numbers that are equal by chance', ['1', '2'], ['3', '3'], ''],
    ['a NULL clock', [NOW], [null], 'null'],
    ['a value for a NULL', [null], [R1], 'null'],
    ['a NULL in another row', [R1, null], [null, R2], 'null'],
    ['1970', [NOW], ['1970-01-01 00:00:00+00'], 'clock'],
    ['a local time that claims to be UTC', [NOW], ['2027-03-04 21:34:56.7+00'], 'clock'],
    ['a local time a day late', ['2027-03-04 12:34:56.7'], ['2027-03-05 12:34:56.7'], 'clock'],
    ['the text of the call', [NOW], ['now()'], 'clock'],
    ['0 microseconds since 1970', ['1804163696789000'], ['0'], 'clock'],
    ['a repeated double', [R1, R2], [R3, R3], 'distinct'],
    ['a repeated UUID', [U1, U2], [U1, U1], 'distinct'],
  ])('%s', (_, expected, actual, broken) => {
    expect(compare(expected, actual)).toBe(broken)
  })

  test.each<[Cell[], Cell[], string]>([
    [['2027-03-04 12:34:56.7'], ['2027-03-04 12:27:01.5'], ''],
    [['2027-03-04 12:34:56.7'], ['2027-03-04 04:34:56.7'], 'clock'],
    [['1804163696789000'], ['1804134896789000'], 'clock'],
    [['12:34:56.7'], ['04:34:56.7'], 'clock'],
    [['12:34:56.7+00'], ['21:35:00.1+09'], ''],
    [['12:00:00', '23:59:58.1'], ['12:00:00', '00:00:01.2'], ''],
    [['2027-03-04'], ['2027-03-05'], ''],
  ])('%j and %j in UTC break: %s', (expected, actual, broken) => {
    expect(compare(expected, actual, { isUtc: true, hasKey: false })).toBe(broken)
    expect(compare(expected, actual, { hasKey: false })).toBe('')
  })

  test.each([
    ['CREATE TABLE t (made TIMESTAMP WITH TIME ZONE DEFAULT now())', true],
    ["SET TimeZone = 'Asia/Tokyo'", true],
    ['RESET TimeZone', false],
    ['SET TIME ZONE LOCAL', false],
    ['SET SESSION timezone TO DEFAULT', false],
  ])('is in the same zone on both sides after %s: %s', (sql, isSame) => {
    const steps = [{ kind: 'statement', session: 'a', statement: statement(sql) } as const]
    const reference = { target: { isUtc: true }, records: [] } as never
    const { isUtc } = getClockRules({ plan: { sessions: [], steps, features: [] }, reference })
    expect(isUtc).toBe(isSame)
  })

  test('may be as late as the case was slow', () => {
    const late = ['2027-03-04 17:34:56.7+00']
    expect(compare([NOW], late, { elapsedMs: 5 * HOUR_MS })).toBe('')
    expect(compare([NOW], late, { elapsedMs: HOUR_MS })).toBe('clock')
  })

  test('may be in any of the rows that are otherwise equal', () => {
    const expected = [NOW, R1, null, 'plain', R2, '2020-05-06 07:08:09']
    const actual = ['2020-05-06 07:08:09', R3, 'plain', '2027-03-04 12:35:00.1+00', R4, null]
    const replace = (from: Cell, to: Cell) => actual.map((one) => (one === from ? to : one))
    const judge = (cells: Cell[]) => compare(expected, cells, { hasKey: false })
    expect(judge(actual)).toBe('')
    expect(judge(replace(R4, null))).toBe('null')
    expect(judge(replace(actual[3] ?? '', '1970-01-01 00:00:00+00'))).toBe('clock')
    expect(compare([R1, NOW, R2], [R3, R3, NOW], { hasKey: false })).toBe('distinct')
  })

  test('is not one small number in many rows', () => {
    const numbers = Array.from({ length: 20 }, (_, at) => `${at}`)
    expect(compare(numbers, Array(20).fill('7'))).toBe('distinct')
  })
})

const ALL = 'clock,distinct,null'

test.each([
  ['INSERT INTO t VALUES (1)', undefined],
  ['INSERT INTO t VALUES (CAST(1 AS INTEGER), now(), random() * 100, md5(uuid()::TEXT))', ''],
  ['UPDATE t SET n = floor(n), r = random(), made = now() WHERE k < 3', ''],
  ['CREATE TABLE t (k INT DEFAULT 1, r UUID DEFAULT uuid(), d DATE DEFAULT today())', ''],
  [
    'MERGE INTO t USING (SELECT 1 AS a, random() AS b) ON k = a WHEN MATCHED THEN UPDATE SET r = b',
    '',
  ],
  ['INSERT INTO t SELECT (SELECT i FROM range(9) AS s(i) ORDER BY random() LIMIT 1)', ''],
  ['INSERT INTO t VALUES (md5(floor(random() * 3)::TEXT))', 'distinct'],
  ['INSERT INTO t SELECT round(x) / 3 FROM (SELECT random() AS x)', 'distinct'],
  ['INSERT INTO t VALUES (now() - random() * INTERVAL 9 DAY)', 'clock'],
  ['INSERT INTO t VALUES (CASE WHEN random() < 0.5 THEN now() END)', ALL],
  ['INSERT INTO t VALUES (nullif((SELECT round(random())), 0))', ALL],
  ['INSERT INTO t SELECT (SELECT x FROM other ORDER BY random() LIMIT 1)', ALL],
  ['UPDATE t SET made = now() WHERE random() < 0.5', ALL],
  ['UPDATE t SET made = now() WHERE k = (SELECT k FROM t LIMIT 1)', ALL],
  ['INSERT INTO s VALUES (random()); INSERT INTO t SELECT if(r < 0.5, now(), NULL) FROM s', ALL],
  ['CREATE MACRO coin() AS random(); INSERT INTO t VALUES (if(coin() < 0.5, 1, NULL))', ALL],
  ["SET VARIABLE x = now(); INSERT INTO t VALUES (getvariable('x'))", ''],
  ['PREPARE p AS INSERT INTO t VALUES (now()); EXECUTE p', ''],
  ['INSERT INTO s VALUES (now()); ALTER TABLE s RENAME TO t', ''],
  ['INSERT INTO other VALUES (nullif(round(random()), 0)); INSERT INTO t VALUES (now())', ''],
])('after %s, chance may break these invariants of t: %s', (sql, waived) => {
  const steps = [{ kind: 'statement', session: 'a', statement: statement(sql) } as const]
  const found = followVolatileValues({ sessions: [], steps, features: [] }, ['r']).objects.get('t')
  expect(found && [...found].sort().join()).toBe(waived)
})

test.each([
  ["SELECT current_database() = '${db:d}' AS x", 'false', true],
  ['SELECT current_database() AS x', '${db:d}', true],
  ['SELECT current_database() AS x', 'memory', false],
  ["SELECT current_database() = 'memory' AS x", 'true', false],
])('%s with the result %s is compared: %s', (sql, cell, isCompared) => {
  const columns = [{ name: 'x', type: { kind: 'duckdb', name: 'VARCHAR' } } as const]
  const rows: Rows = { kind: 'rows', columns, rows: [[cell]] }
  expect(determinedBy({ sql }, rows).columns?.length === 0).toBe(isCompared)
})
