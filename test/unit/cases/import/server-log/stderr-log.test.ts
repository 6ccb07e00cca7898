import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { readStderrLog } from '../../../../../src/cases/import/server-log/stderr-log.js'
import { SkipCount } from '../../../../../src/cases/import/skips.js'
import { UsageError } from '../../../../../src/core/errors.js'
import { statementsOfLog } from './statements-of-log.js'

function read(text: string, prefix?: string) {
  const skips = new SkipCount()
  const entries = readStderrLog(text, 'a.log', prefix)
  const records = statementsOfLog(entries, skips)
  const texts = records.map(({ connection, sql }) => `${connection}|${sql}`)
  const skipped = skips.list().map(({ reason, count }) => `${count} ${reason}`)
  return { texts, records, skipped, hasOneSession: entries.hasOneSession }
}

const TIME = '2026-03-04 05:06:07'

test.each([
  ['Debian', `${TIME}.123 CET [41] ann@shop `, '41'],
  ['PostgreSQL', `${TIME}.123 CET [41] `, '41'],
  ['pgBadger', `${TIME} CET [41]: [7-1] user=ann,db=shop,app=a b,client=10.0.0.1 `, '41'],
  ['Amazon RDS', `${TIME} UTC:10.0.0.1(5000):ann@shop:[41]:`, '41'],
  ['Azure', `${TIME} UTC-65f0a1b2.29-`, '65f0a1b2.29'],
  ['none', '', ''],
])('detects the line prefix of %s', (_, prefix, session) => {
  const log = `${prefix}LOG:  statement: SELECT 1,\n\t  2\n${prefix}LOG:  duration: 1.2 ms\n`
  const { texts, hasOneSession } = read(log)
  expect(texts).toEqual([`${session}|SELECT 1,\n  2`])
  expect(hasOneSession).toBe(session === '')
})

test('assembles entries whose lines are interleaved between sessions', () => {
  const [a, b] = ['2026-03-04 05:06:07.001 UTC [1] ', '2026-03-04 05:06:07.002 UTC [2] ']
  const { records, skipped } = read(
    [
      `${a}LOG:  execute <unnamed>: SELECT $1, $2`,
      `${b}LOG:  statement: SELEC`,
      `${a}DETAIL:  Parameters: $1 = 'x`,
      "\ty', $2 = NULL",
      `${b}ERROR:  syntax error at or near "SELEC" at character 1`,
      'cp: cannot stat the archive',
      `${b}STATEMENT:  SELEC`,
      '',
    ].join('\n'),
  )
  expect(records.map(({ sql, failed }) => [sql, failed])).toEqual([
    ["SELECT 'x\ny', NULL", undefined],
    ['SELEC', 'parser'],
  ])
  expect(skipped).toEqual(['1 is a line that PostgreSQL did not write'])
})

test('an unusual prefix must be given explicitly', () => {
  const line = 'app#41#2026-03-04 05:06:07.001 UTC>LOG:  statement: SELECT 1\n'
  expect(() => read(line)).toThrow('cannot detect the line prefix of this log')
  expect(read(line, '%a#%p#%m>').texts).toEqual(['41|SELECT 1'])
  expect(() => read(line, '%p ')).toThrow('no line of this log begins with "%p "')
  expect(() => read(line, '%z ')).toThrow('%z is not a PostgreSQL log_line_prefix escape')
})

test('any text is read or rejected with a message', async () => {
  const piece = fc.constantFrom(
    'LOG:  ',
    'statement: ',
    '\n',
    '\t',
    '%',
    '[4] ',
    TIME,
    ' UTC ',
    'x',
  )
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 12 }), (pieces) => {
      try {
        expect(read(pieces.join('')).texts.length).toBeGreaterThanOrEqual(0)
      } catch (error) {
        expect(error).toBeInstanceOf(UsageError)
      }
    }),
    { numRuns: 100 },
  )
})

test.each([
  [
    'its lines are counted from 1 again',
    '%t [%p]: [%l-1] ',
    ['[5]: [1-1] LOG:  statement: SELECT 1', '[5]: [2-1] LOG:  statement: SELECT 2'],
    '[5]: [1-1] LOG:  statement: SELECT 3',
  ],
  [
    'the log says that a connection was received',
    '%t [%p] ',
    ['[5] LOG:  statement: SELECT 1', '[5] LOG:  statement: SELECT 2'],
    '[5] LOG:  Verbindung empfangen: Host=::1 Port=4\n2026-01-02 03:04:05 UTC [5] LOG:  statement: SELECT 3',
  ],
])('a reused process id is a new session if %s', (_, prefix, first, again) => {
  const lines = [...first, again].map((line) => `2026-01-02 03:04:05 UTC ${line}`)
  const { records } = read(lines.join('\n'), prefix)
  const [one, same, other] = records.map(({ connection }) => connection)
  expect(same).toBe(one)
  expect(other).not.toBe(one)
})
