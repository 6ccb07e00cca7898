import { expect, test } from 'vitest'
import { UsageError } from '../../../../../src/core/errors.js'
import { parseTestFile } from './parsed.js'

const steps = (text: string) => parseTestFile(text, 'a.test').steps

test('reads statements and queries, and ignores their expected results', () => {
  const text = `# name: a.test

statement ok con1
CREATE TABLE t (
  
  i INTEGER)

statement error
SELECT
# a comment ends a statement

statement error
SELECT nothing
----
Binder Error
# part of the message

query IT rowsort label
SELECT 1, 'a'
----
1\ta
# a value

query I con2
SELECT 1
`
  expect(steps(text)).toEqual([
    { line: 3, session: 'con1', sql: 'CREATE TABLE t (\n  \n  i INTEGER)' },
    { line: 8, session: 'a', sql: 'SELECT' },
    { line: 12, session: 'a', sql: 'SELECT nothing' },
    { line: 18, session: 'a', sql: "SELECT 1, 'a'" },
    { line: 24, session: 'con2', sql: 'SELECT 1' },
  ])
})

test('supports nested loops, and lists and exclusions in foreach', () => {
  const text = `foreach type <signed> !hugeint text

loop i 0 3

skipif i=1
statement ok
SELECT \${i}::{type}

endloop

endloop
`
  const types = ['tinyint', 'smallint', 'integer', 'bigint', 'text']
  expect(steps(text).map(({ sql }) => sql)).toEqual(
    types.flatMap((type) => [`SELECT 0::${type}`, `SELECT 2::${type}`]),
  )
})

test('skips and counts records for other engines, and those after "mode skip" or "halt"', () => {
  const text = `skipif duckdb
statement ok
SELECT 1

onlyif mssql
query I
SELECT 2
----
# no comment

mode skip

loop without end

statement ok
SELECT 3

mode unskip

statement ok
SELECT 4

halt

this is not read

statement ok
SELECT 5
`
  const { steps: read, skipped } = parseTestFile(text, 'a.test')
  expect(read.map(({ sql }) => sql)).toEqual(['SET integer_division = true', 'SELECT 4'])
  expect(skipped.map(({ reason, examples }) => [reason, ...examples])).toEqual([
    ['is for other engines (skipif duckdb)', 'SELECT 1'],
    ['is for other engines (onlyif mssql)', 'SELECT 2'],
    ['comes after "mode skip"', 'SELECT 3'],
    ['comes after "halt"', 'SELECT 5'],
  ])
})

test('in the SQLite dialect, postgresql also means DuckDB', () => {
  const text = 'onlyif postgresql\nstatement ok\nSELECT 1\n\nskipif mysql\nstatement ok\nSELECT 2\n'
  expect(steps(text).slice(1)).toMatchObject([{ sql: 'SELECT 1' }, { sql: 'SELECT 2' }])
})

test.each([
  ['statement ok\n\nSELECT 1\n', 'a.test:1: there is no SQL below this line'],
  ['\nstatement perhaps\nSELECT 1\n', 'a.test:2: "statement perhaps" is not recognized'],
  ['query X\nSELECT 1\n', 'a.test:1: "query X" is not recognized'],
  ['loop i 0\n', 'a.test:1: a loop needs a name and two whole numbers'],
  ['loop i 0 2\n\nstatement ok\nSELECT 1\n', 'a.test:1: this loop has no "endloop"'],
  ['endloop\n', 'a.test:1: "endloop" without a loop'],
  ['foreach x\n\nendloop\n', 'a.test:1: "foreach" needs a name and some words'],
  ['\n\nselect 1\n', 'a.test:3: "select" is not a sqllogictest directive'],
  ['require\n', 'a.test:1: "require" is missing an argument'],
  ['skipif\nstatement ok\nSELECT 1\n', 'a.test:1: this condition does not name an engine'],
  ['skipif i=\nstatement ok\nSELECT 1\n', 'a.test:1: "i=" is not a valid comparison'],
])('%j is rejected with its line', (text, message) => {
  expect(() => steps(text)).toThrow(UsageError)
  expect(() => steps(text)).toThrow(message)
})
