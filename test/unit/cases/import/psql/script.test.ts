import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { afterAll, describe, expect, test } from 'vitest'
import { parseCaseWithLines } from '../../../../../src/cases/case-file.js'
import { convertScript } from '../../../../../src/cases/import/stream/script-steps.js'
import { UsageError } from '../../../../../src/core/errors.js'
import { statementsOf } from '../../../../../src/core/plan.js'

const folder = mkdtempSync(join(tmpdir(), 'goldeneye-psql-'))
afterAll(() => rmSync(folder, { recursive: true }))

const read = (text: string) => convertScript(text, join(folder, 'main.sql'))
const textsOf = (text: string) => statementsOf(read(text).plan).map(({ sql }) => sql)
const reasonsOf = (text: string) =>
  read(text).skipped.map(
    ({ reason, places }) => `${reason} (line ${places.map(({ line }) => line).join(', ')})`,
  )

test('commands that send a statement end it', () => {
  const text =
    'SELECT 1 \\g\nSELECT 2 AS two \\gset\nSELECT 3\n\\gx (format=wrapped) out.txt\nSELECT 4'
  expect(textsOf(text)).toEqual(
    ['SELECT 1', 'SELECT 2 AS two', 'SELECT 3', 'SELECT 4'].map((sql) =>
      expect.stringMatching(new RegExp(`^${sql}\\s*$`)),
    ),
  )
  expect(textsOf('SELECT 1; \\g\n')).toEqual(['SELECT 1', 'SELECT 1'])
  expect(textsOf("SELECT 1\\; SELECT ';' ;")).toEqual(["SELECT 1; SELECT ';' "])
  expect(textsOf('SELECT \\r\nSELECT 2;')).toEqual(['SELECT 2'])
})

test('skips a statement that needs a run-time value, and reports its line', () => {
  const text = 'SELECT max(i) AS top FROM t \\gset\nSELECT :top;\nSELECT 2;\nSELECT :DBNAME;\n'
  expect(textsOf(text)).toHaveLength(2)
  expect(reasonsOf(text)).toEqual([
    'uses :top, which \\gset sets while the script runs (line 2)',
    'uses :DBNAME, which psql sets while the script runs (line 4)',
  ])
  expect(reasonsOf("SELECT 'SELECT 1' \\gexec\n")).toEqual([
    'generates statements with \\gexec at run time (line 1)',
  ])
})

test('substitutes variables as psql does, and leaves other colons alone', () => {
  const set = "\\set n 2\n\\set who 'it''s' \\\\ "
  expect(textsOf(`${set}SELECT :n, :'who', :"who", :{?n}, :{?m};`)).toEqual([
    `SELECT 2, 'it''s', "it's", TRUE, FALSE`,
  ])
  const others = "SELECT a::n, ':n', a[1:m], TIME '12:30:00', {'k':v}, $$:n$$"
  expect(textsOf(`${set}${others};`)).toEqual([others])
  expect(textsOf("\\set a :b\n\\set b 1\n\\set c ':b + ' :b\nSELECT :a, :c;")).toEqual([
    'SELECT 1, 1 + 1',
  ])
  expect(textsOf('\\set n 1\n\\unset n\nSELECT :n;')).toEqual(['SELECT :n'])
})

test('follows conditions, and skips the branches of unknown ones', () => {
  const branches = 'SELECT 1;\n\\elif yes\nSELECT 2;\n\\else\nSELECT 3;\n\\endif\nSELECT 4;'
  expect(textsOf(`\\if off\n${branches}`)).toEqual(['SELECT 2', 'SELECT 4'])
  expect(textsOf(`\\if t\n${branches}`)).toEqual(['SELECT 1', 'SELECT 4'])
  expect(textsOf(`\\if 0\n\\if 1\n${branches}\n\\endif`)).toEqual([])
  const unknown = `SELECT true AS x \\gset\n\\if :x\n${branches}`
  expect(textsOf(unknown)).toHaveLength(2)
  expect(reasonsOf(unknown)).toEqual([
    'is inside an \\if whose condition is known only at run time (line 3, 5, 7)',
  ])
})

test('includes files from the folder, with their data and line numbers', () => {
  mkdirSync(join(folder, 'parts'), { recursive: true })
  writeFileSync(join(folder, 'parts/a.sql'), 'SELECT 2;\n\\ir b.sql\n')
  writeFileSync(join(folder, 'parts/b.sql'), 'SELECT 3')
  writeFileSync(join(folder, 'rows.csv'), "1,it's\n")
  const text = "SELECT 1;\n\\i parts/a.sql\n\\copy t (a, b) from 'rows.csv' csv\nSELECT 4;\n"
  const { plan, lines, skipped } = read(text)
  expect(statementsOf(plan)).toMatchObject([
    { sql: 'SELECT 1' },
    { sql: 'SELECT 2' },
    { sql: 'SELECT 3' },
    { sql: 'COPY t (a, b) FROM STDIN csv', copyData: { text: "1,it's\n" } },
    { sql: 'SELECT 4' },
  ])
  expect([lines, skipped]).toEqual([[1, 2, 2, 3, 4], []])
  writeFileSync(join(folder, 'parts/open.sql'), "\nSELECT 'open")
  expect(() => read('\\i parts/open.sql')).toThrow('open.sql:2: a quote or comment opens here')
  expect(reasonsOf('\\copy t to out.csv\nSELECT 1;')).toEqual([
    'writes a file on the client (line 1)',
  ])
  expect(() => read('SELECT 1;\n\\i none.sql\n')).toThrow('main.sql:2: \\i none.sql names a file')
  expect(textsOf(".read 'parts/b.sql'\nSELECT 4;")).toEqual(['SELECT 3', 'SELECT 4'])
})

test(String.raw`a row \. of a CSV file is a value, as to PostgreSQL 18, and not the end of the data`, () => {
  writeFileSync(join(folder, 'dots.csv'), '"a\n\\.\n"\n\\.\nb\n')
  expect(statementsOf(read("\\copy t from 'dots.csv' csv").plan)).toMatchObject([
    { copyData: { text: '"a\n\\.\n"\n"\\."\nb\n' } },
  ])
})

test('handles \\bind values, inline COPY data, and semicolons inside a statement', () => {
  expect(textsOf("SELECT $1, $2 \\bind 1 'it''s' \\g")).toEqual(["SELECT '1', 'it''s'"])
  const copy = "COPY t FROM stdin;\n:n isn't \\x\n\\.\nSELECT 1;"
  expect(statementsOf(read(`\\set n 1\n${copy}`).plan)).toMatchObject([
    { copyData: { text: ":n isn't \\x\n" } },
    { sql: 'SELECT 1' },
  ])
  const body = 'CREATE FUNCTION f() RETURNS int BEGIN ATOMIC SELECT CASE WHEN true THEN 1 END; END'
  expect(textsOf(`${body}; SELECT 1;`)).toEqual(['SELECT 1'])
  expect(reasonsOf(`${body}; SELECT 1;`)).toEqual(['only PostgreSQL has CREATE FUNCTION (line 1)'])
})

const PLAIN = ['SELECT 1', ';', '\n', ' ', '-- x\n', "'a;b'", '::int', '[1:2]', '(', ')']

test('a script without psql commands reads like a case file, with the same line numbers', () =>
  fc.assert(
    fc.property(fc.array(fc.constantFrom(...PLAIN)), (parts) => {
      const text = parts.join('')
      const { plan, lines } = read(text)
      const plain = parseCaseWithLines(text, 'x.sql')
      expect(textsOf(text)).toEqual(statementsOf(plain.case.plan).map(({ sql }) => sql))
      expect([plan.steps.length, lines]).toEqual([plain.lines.length, plain.lines])
    }),
    { numRuns: 100 },
  ))

const COMMANDS = [
  '\\g',
  '\\gset ',
  '\\;',
  '\\if 1\n',
  '\\else\n',
  '\\endif\n',
  '\\set a :a',
  ':a',
  '\\',
]

test('any script is read or rejected with a line number', () =>
  fc.assert(
    fc.property(
      fc.array(fc.constantFrom(...PLAIN, ...COMMANDS, "'", '$$', '\\copy t')),
      (parts) => {
        try {
          read(parts.join(''))
        } catch (error) {
          expect(error).toBeInstanceOf(UsageError)
          expect((error as UsageError).message).toMatch(/main\.sql:\d+: /)
        }
      },
    ),
    { numRuns: 100 },
  ))

describe('COPY data without the end marker `\\.`', () => {
  test.each([
    ['COPY t FROM stdin;', 'main.sql:2'],
    ['\\copy t from stdin', 'main.sql:2'],
  ])('is rejected with the line of %s', (copy, place) => {
    expect(() => read(`SELECT 1;\n${copy}\n1\n2\n`)).toThrow(
      `${place}: the COPY data is not terminated`,
    )
  })

  test('is accepted if a directive supplies the data, or if nothing follows', () => {
    expect(textsOf('-- @data "1"\nCOPY t FROM stdin;\nSELECT 1;\n')).toHaveLength(2)
    expect(textsOf('COPY t FROM stdin;\n\n')).toHaveLength(1)
  })
})

test('rejects a \\copy without data, as the file may be truncated', () => {
  expect(() => read('\\copy t from stdin\n')).toThrow('main.sql:1: the COPY data is not terminated')
})

test('a comment on the line of a statement is sent with it', () => {
  expect(textsOf('/* a title */\n/* app:shop */ BEGIN;\n-- x\nSTART TRANSACTION;')).toEqual([
    '/* app:shop */ BEGIN',
    'START TRANSACTION',
  ])
})

test('of several databases, the one with the most statements is read', () => {
  const { plan, remarks } = read(
    'SELECT 1;\n\\connect shop\nSELECT 2;\nSELECT 3;\n\\c -\nSELECT 4;',
  )
  expect(statementsOf(plan).map(({ sql }) => sql)).toEqual(['SELECT 2', 'SELECT 3', 'SELECT 4'])
  expect(remarks).toEqual([
    expect.stringContaining('those for shop (3) are replayed, postgres (1)'),
  ])
})
