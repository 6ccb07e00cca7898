import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { readCsv } from '../../../../../src/cases/import/server-log/csv.js'
import { readCsvLog, readJsonLog } from '../../../../../src/cases/import/server-log/entries.js'
import {
  inlineLoggedParameters,
  readParameters,
} from '../../../../../src/cases/import/server-log/parameters.js'
import { SkipCount } from '../../../../../src/cases/import/skips.js'
import { UsageError } from '../../../../../src/core/errors.js'
import { statementsOfLog } from './statements-of-log.js'

const quote = (field: string) => `"${field.replaceAll('"', '""')}"`

test('CSV: arbitrary fields round-trip, with the line of each record', async () => {
  const field = fc.string({ unit: fc.constantFrom('a', '"', ',', '\n', '\r\n', ' ') })
  const record = fc.array(field, { minLength: 2, maxLength: 4 })
  await fc.assert(
    fc.property(fc.array(record), (records) => {
      const texts = records.map((fields) => `${fields.map(quote).join(',')}\n`)
      const lines = texts.map((_, at) => texts.slice(0, at).join('').split('\n').length)
      const { records: read, isTorn } = readCsv(texts.join(''))
      expect(read).toEqual(records.map((fields, at) => ({ line: lines[at], fields })))
      expect(isTorn).toBe(false)
    }),
    { numRuns: 50 },
  )
})

test('CSV: a text that ends inside a quote is marked as truncated', () => {
  expect(readCsv('a,"b"\nc,"d')).toMatchObject({
    records: [{ line: 1, fields: ['a', 'b'] }],
    isTorn: true,
  })
})

interface Entry {
  readonly ms: number
  readonly session: string
  readonly message: string
  readonly severity?: string
  readonly state?: string
  readonly detail?: string
  readonly query?: string
}

/** An entry as PostgreSQL writes it into its csvlog. */
function csvLine(entry: Entry, columns = 26): string {
  const { ms, session, message, severity = 'LOG', state = '00000', detail = '', query = '' } = entry
  const fields = Array<string>(columns).fill('')
  fields[0] = `2026-01-02 03:04:05.${String(ms).padStart(3, '0')} UTC`
  fields[5] = session
  fields[11] = severity
  fields[12] = state
  fields[13] = quote(message)
  fields[14] = quote(detail)
  fields[19] = quote(query)
  return fields.join(',')
}

function read(entries: readonly Entry[], columns?: number) {
  const skips = new SkipCount()
  const text = `${entries.map((entry) => csvLine(entry, columns)).join('\n')}\n`
  const records = statementsOfLog(readCsvLog(text, 'a.csv'), skips)
  const skipped = skips.list().map(({ reason, count }) => [reason, count])
  return { texts: records.map(({ connection, sql }) => `${connection} ${sql}`), records, skipped }
}

test.each([23, 24, 26])('reads a csvlog with %i columns', (columns) => {
  expect(read([{ ms: 0, session: 's', message: 'statement: SELECT 1' }], columns).texts).toEqual([
    's SELECT 1',
  ])
})

test('orders statements by start time, not by completion time', () => {
  const { texts } = read([
    { ms: 500, session: 's', message: 'duration: 20.000 ms  statement: SELECT 1' },
    { ms: 510, session: 't', message: 'duration: 300.5 ms  execute <unnamed>: SELECT 2' },
    { ms: 520, session: 't', message: 'duration: 9000 ms  statement: SELECT 3' },
  ])
  expect(texts).toEqual(['t SELECT 2', 't SELECT 3', 's SELECT 1'])
})

test('merges several entries about one statement', () => {
  const error = { severity: 'ERROR', state: '22012', message: 'division by zero' }
  const { records } = read([
    { ms: 1, session: 's', message: 'statement: SELECT 1/0' },
    { ms: 2, session: 't', message: 'statement: SELECT 1/0' },
    { ms: 3, session: 's', ...error, query: 'SELECT 1/0' },
    { ms: 4, session: 't', message: 'duration: 3.000 ms' },
    { ms: 5, session: 't', message: 'duration: 1 ms  parse <unnamed>: SELECT $1' },
    { ms: 6, session: 't', message: 'duration: 1 ms  bind <unnamed>: SELECT $1' },
    {
      ms: 7,
      session: 't',
      message: 'duration: 1 ms  execute <unnamed>: SELECT $1',
      detail: "Parameters: $1 = '7'",
    },
    { ms: 8, session: 't', ...error, state: '42601', query: 'SELEC' },
    { ms: 9, session: 't', message: 'disconnection: session time: 0:00:00.1' },
  ])
  expect(
    records.map(({ connection, sql, failed, delivery }) => [connection, sql, failed, delivery]),
  ).toEqual([
    ['s', 'SELECT 1/0', 'conversion', 'simple'],
    ['t', 'SELECT 1/0', undefined, 'simple'],
    ['t', "SELECT '7'", undefined, 'extended'],
    ['t', 'SELEC', 'parser', 'simple'],
  ])
})

test('counts the entries that cannot be replayed', () => {
  const { texts, skipped } = read([
    { ms: 1, session: 's', message: 'execute <unnamed>: SELECT $1' },
    { ms: 2, session: 's', message: 'execute fetch from p/c: SELECT 1' },
    { ms: 3, session: 's', message: 'fastpath function call: "lo_open" (OID 952)' },
    { ms: 4, session: 's', message: 'statement: SELECT $$1$$' },
    { ms: 5, session: 's', message: 'statement: PREPARE p AS SELECT $1' },
  ])
  expect(texts).toEqual(['s SELECT $$1$$', 's PREPARE p AS SELECT $1'])
  expect(skipped).toEqual([
    ['has parameters whose values are not in the log', 1],
    ['fetches more rows of an earlier query', 1],
    ['calls a function without SQL', 1],
  ])
})

test('skips a statement with a value truncated by log_parameter_max_length', () => {
  const message = 'execute <unnamed>: SELECT $1'
  const cut = { ms: 1, session: 's', message, detail: "parameters: $1 = 'abcde...'" }
  expect(read([cut]).skipped).toEqual([['has parameters whose values are not in the log', 1]])
  const whole = { ms: 2, session: 's', message, detail: "parameters: $1 = 'longer than that'" }
  expect(read([cut, whole]).texts).toEqual(["s SELECT 'abcde...'", "s SELECT 'longer than that'"])
})

test('a statement and a parameter of 8 MB are read', () => {
  const big = 'x'.repeat(8_000_000)
  const { records } = read([
    { ms: 1, session: 's', message: `statement: SELECT '${big}'` },
    { ms: 2, session: 's', message: 'execute a: SELECT $1', detail: `parameters: $1 = '${big}'` },
  ])
  expect(records.map(({ sql }) => sql.length)).toEqual([8_000_009, 8_000_009])
})

test('moves a blocked statement after the lock release, and marks it as waiting', () => {
  const { records } = read(
    [
      ...['a BEGIN', 'a UPDATE s.t SET n = 1', 'b UPDATE t SET n = 2', 'c SELECT 3'],
      ...['a COMMIT', 'b SELECT 4'],
    ].map((text, at) => ({
      ms: at,
      session: text[0] ?? '',
      message: `statement: ${text.slice(2)}`,
    })),
  )
  expect(records.map(({ sql, waits = false }) => [sql, waits])).toEqual([
    ['BEGIN', false],
    ['UPDATE s.t SET n = 1', false],
    ['SELECT 3', false],
    ['COMMIT', false],
    ['UPDATE t SET n = 2', true],
    ['SELECT 4', false],
  ])
})

test('a statement that finished before the lock release is not marked as waiting', () => {
  const { records } = read([
    { ms: 1, session: 'a', message: 'statement: BEGIN' },
    { ms: 2, session: 'a', message: 'statement: UPDATE t SET n = 1 WHERE i = 1' },
    { ms: 5, session: 'b', message: 'duration: 2 ms  statement: UPDATE t SET n = 1 WHERE i = 2' },
    { ms: 9, session: 'a', message: 'statement: COMMIT' },
  ])
  expect(records.map(({ waits }) => waits)).toEqual([undefined, undefined, undefined, undefined])
})

test.each([
  ['known zones', 'CEST', 'CET'],
  ['unknown zones, by the order of the log', 'XDT', 'XST'],
])('keeps the order when daylight saving time ends: %s', (_, summer, winter) => {
  const line = (time: string, zone: string, sql: string) =>
    csvLine({ ms: 0, session: sql, message: `statement: ${sql}` }).replace(
      /^[^,]+/,
      `2026-10-25 ${time}.000 ${zone}`,
    )
  const text = [line('02:50:00', summer, 'first'), line('02:10:00', winter, 'second')].join('\n')
  const records = statementsOfLog(readCsvLog(text, 'a.csv'), new SkipCount())
  expect(records.map(({ sql }) => sql)).toEqual(['first', 'second'])
  expect(Number((records[1]?.timeUs ?? 0n) - (records[0]?.timeUs ?? 0n))).toBeGreaterThanOrEqual(0)
})

test('reads a csvlog that a spreadsheet has saved', () => {
  const plain = csvLine({ ms: 1, session: 's', message: 'statement: SELECT 1, 2' })
  const saved = plain
    .replace('"statement: SELECT 1, 2"', 'statement: SELECT 1+2')
    .replace('00000', '0')
    .replaceAll(',', ';')
  const texts = (text: string) =>
    statementsOfLog(readCsvLog(text, 'a.csv'), new SkipCount()).map(({ sql }) => sql)
  expect(texts(`${saved}\r\n;;;;\r\n`)).toEqual(['SELECT 1+2'])
  expect(texts(`sep=;\r\n${saved}`)).toEqual(['SELECT 1+2'])
  expect(texts(saved.replaceAll(';', '\t'))).toEqual(['SELECT 1+2'])
  expect(() => texts(saved.replace(';s;', ';6,62E+07;'))).toThrow('has rounded the session id')
  expect(() => texts(saved.replace('1+2', 'x'.repeat(32_749)))).toThrow('has truncated a field')
})

test('skips the incomplete last entry of a log that is still being written', () => {
  const whole = csvLine({ ms: 1, session: 's', message: 'statement: SELECT 1' })
  const skips = new SkipCount()
  const records = statementsOfLog(readCsvLog(`${whole}\n2026,"sta`, 'a.csv'), skips)
  expect(records).toHaveLength(1)
  expect(skips.list()).toMatchObject([{ reason: 'is cut off at the end of the log', count: 1 }])
  const line =
    '{"timestamp":"","session_id":"s","error_severity":"LOG","message":"statement: SELECT 1"}'
  expect(readJsonLog(`${line}\n{"timest`, 'a.json')).toMatchObject({ isTorn: true })
})

test('inlines parameters, except inside strings, quoted names and comments', () => {
  const parameters = readParameters("parameters: $1 = 'it''s, $2 = ''x''', $2 = NULL, $10 = ''")
  const sql = `SELECT $1, $2, $10, '$1', "$2", $$ $1 $$ -- $1`
  expect(inlineLoggedParameters(sql, parameters)).toBe(
    `SELECT 'it''s, $2 = ''x''', NULL, '', '$1', "$2", $$ $1 $$ -- $1`,
  )
  expect(inlineLoggedParameters('SELECT $3', parameters)).toBeUndefined()
  const numbers = readParameters("parameters: $1 = '-5', $2 = '2.5', $3 = '2026-01-02'")
  expect(
    inlineLoggedParameters('SET n = n + $1, m = $2 * m, d = d - $3 WHERE n = $1', numbers),
  ).toBe("SET n = n + (-5), m = 2.5 * m, d = d - '2026-01-02' WHERE n = '-5'")
})

test.each([
  [
    'a.csv:2: this record has 2 columns',
    () => readCsvLog(`${csvLine({ ms: 1, session: 's', message: 'x' })}\na,b\n`, 'a.csv'),
  ],
  ['a.csv:1: an unquoted field contains a quote', () => readCsvLog('a,b"c",d\n', 'a.csv')],
  [
    'a.json:1: this line is not a PostgreSQL jsonlog entry',
    () => readJsonLog('{"a":1}\n', 'a.json'),
  ],
  [
    'a.json:2: this line is not a PostgreSQL jsonlog entry',
    () => readJsonLog('\nnull\n\n', 'a.json'),
  ],
])('%s', (message, reading) => {
  expect(reading).toThrow(UsageError)
  expect(reading).toThrow(message)
})
