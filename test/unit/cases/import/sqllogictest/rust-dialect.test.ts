import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { convertSqlLogicTest } from '../../../../../src/cases/import/sqllogictest/convert.js'
import { statementsOf } from '../../../../../src/core/plan.js'
import { parseTestFile } from './parsed.js'

const folder = mkdtempSync(join(tmpdir(), 'goldeneye-slt-'))
afterAll(() => rmSync(folder, { recursive: true }))

const parsedSlt = (text: string) => parseTestFile(text, join(folder, 'a.slt'))

test('reads the records of sqllogictest-rs', () => {
  const text = `control sortmode rowsort

subtest counting

statement count 2
insert into t values (1), (2)

connection other
query ?IT valuesort retry 3 backoff 5s
select 1, 2, 'a'
----
1 2 a

query I
select 1

query error no such (table|view)
select * from nope

statement error
select * from nope
----
no such table

system ok
rm -r /tmp/nothing

sleep 1s

halt

statement ok
select 3
`
  const { steps, skipped } = parsedSlt(text)
  expect(steps).toEqual([
    { line: 5, session: 'a', sql: 'insert into t values (1), (2)' },
    { line: 9, session: 'other', sql: "select 1, 2, 'a'" },
    { line: 14, session: 'a', sql: 'select 1' },
    { line: 17, session: 'a', sql: 'select * from nope' },
    { line: 20, session: 'a', sql: 'select * from nope' },
  ])
  expect(skipped.map(({ reason, examples }) => [reason, ...examples])).toEqual([
    ['runs a shell command', 'rm -r /tmp/nothing'],
    ['only sleeps', 'sleep 1s'],
    ['comes after "halt"', 'select 3'],
  ])
})

test('reports included records at the include line, and rejects missing or recursive includes', () => {
  writeFileSync(join(folder, 'one.part'), '\n\nstatement ok\nSELECT 1\n')
  writeFileSync(join(folder, 'two.part'), 'statement ok\nSELECT 2\n')
  writeFileSync(join(folder, 'self.part'), 'include self.part\n')
  expect(parsedSlt('# all\ninclude ./*o*.part\n').steps).toMatchObject([
    { line: 2, sql: 'SELECT 1' },
    { line: 2, sql: 'SELECT 2' },
  ])
  expect(() => parsedSlt('include none.part')).toThrow('a.slt:1: "include none.part" names a file')
  expect(() => parsedSlt('include self.part')).toThrow('"include self.part" includes itself')
})

test('variables come from the file, or from the environment if the file requires them', () => {
  const text = `require-env PLACE here there

set variable tbl t1

statement ok
SELECT '{PLACE}', '{HOME}' FROM {tbl}
`
  const read = (environment: [string, string][], file = text) => {
    const found = convertSqlLogicTest(file, 'a.test', { environment: new Map(environment) })
    return [statementsOf(found.case.plan).map(({ sql }) => sql), found.skipped[0]?.reason]
  }
  const environment: [string, string][] = [
    ['PLACE', 'there'],
    ['HOME', 'mine'],
  ]
  expect(read(environment)).toEqual([["SELECT 'there', '{HOME}' FROM t1"], undefined])
  expect(read([])).toEqual([[], 'needs the environment variable PLACE'])
  expect(read([['DB_PASSWORD', 'x']], text.replace('PLACE here there', 'DB_PASSWORD'))).toEqual([
    [],
    'needs the secret DB_PASSWORD in its statements',
  ])
})

test('accepts a trailing space after the result separator', () => {
  const { steps } = parseTestFile('query I\nSELECT 1\n---- \n1\n', 'a.test')
  expect(steps).toMatchObject([{ sql: 'SELECT 1' }])
})
