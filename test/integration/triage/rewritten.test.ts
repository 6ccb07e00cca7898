import { expect, test } from 'vitest'
import type { Outcome } from '../../../src/core/outcome.js'
import { type Lie, mistakenTarget, wrongCells } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { createTriage } from '../../unit/triage/create-triage.js'

const two = twoDuckDBs('rewritten', 1)
const triageText = createTriage(two)
const HONEST: Lie = () => undefined

const rewriting = (from: RegExp, to: string) =>
  mistakenTarget(two.honest, (sql) => sql.replace(from, to))

test('the rewritten text of a query is requested from the server', async () => {
  const text = 'SELECT i FROM (VALUES (NULL), (0)) x(i) ORDER BY i DESC;'
  const { cases, rewritten } = await triageText(text, HONEST, rewriting(/DESC/, '$& NULLS FIRST'))
  expect(rewritten).toEqual([`${cases[0]} NULLS FIRST`])
})

test("the rewritten text of a write is read from DuckDB's error, and does not merge findings", async () => {
  const text = `
CREATE TABLE t (c INTEGER);
UPDATE t SET c = DEFAULT;
DELETE FROM t WHERE true;`
  const { rewritten, causes } = await triageText(text, HONEST, rewriting(/DEFAULT|true/, '"$&"'))
  expect(rewritten).toEqual([
    expect.stringMatching(/^UPDATE .*t"? SET c = "DEFAULT"$/),
    expect.stringMatching(/^DELETE FROM .*t"? WHERE "true"$/),
  ])
  expect(causes).toBe(2)
})

test('a rewritten write is reported even if errors have no SQLSTATE', async () => {
  const text = 'CREATE TABLE t (c INTEGER);\nUPDATE t SET c = DEFAULT;'
  const lie: Lie = (_sql, one) =>
    one.kind === 'error' ? { ...one, lacksSqlstate: true } : undefined
  const { rewritten } = await triageText(text, lie, rewriting(/DEFAULT/, '"$&"'))
  expect(rewritten).toEqual(['UPDATE t SET c = "DEFAULT"'])
})

test('the first line of a failing statement is not mistaken for the whole statement', async () => {
  const text = `CREATE TABLE t AS SELECT 1 AS i;\nINSERT INTO t SELECT 'y'::INTEGER -- its line\nFROM t WHERE i = 0;`
  const { cases, rewritten } = await triageText(
    text,
    HONEST,
    rewriting(/-- its line\n.*/, '$& OR true'),
  )
  expect(cases).toEqual([expect.stringContaining('\n')])
  expect(rewritten).toEqual([undefined])
})

test('a rewrite that changes no result is not blamed for a wrong value', async () => {
  const lie = wrongCells('DOUBLE', () => '7')
  const { rewritten } = await triageText('SELECT pi();', lie, rewriting(/pi\(/, 'PI('))
  expect(rewritten).toEqual([undefined])
})

test.each([
  ['SELECT nothing', ['SELECT nothing']],
  ['SELECT nothing; SELECT 0', [undefined]],
  ['CREATE TABLE u AS SELECT nothing', [undefined]],
  ["SELECT nothing, '${secret:key}'", [undefined]],
])(
  'rewritten text from the subject runs on the reference only if it is of the same kind: %s',
  async (line, expected) => {
    const message = `Binder Error: Referenced column "nothing" was not found because the FROM clause is missing\n\nLINE 1: ${line}`
    const failure: Outcome = { kind: 'error', errorClass: 'binder', message }
    const { rewritten } = await triageText('SELECT pi();', (sql) =>
      sql.includes('pi(') ? failure : undefined,
    )
    expect(rewritten).toEqual(expected)
  },
)

test('a wrong translation is not mistaken for a wrong value of the same type', async () => {
  const text = "SELECT '9'::UHUGEINT;\nSELECT xor('3'::UHUGEINT, '1'::UHUGEINT);"
  const lie = wrongCells('UHUGEINT', (cell) => (cell === '9' ? '-9' : cell))
  const { rewritten, cases } = await triageText(text, lie, rewriting(/xor\(/, 'greatest('))
  expect(rewritten).toEqual([undefined, expect.stringContaining('greatest(')])
  expect(cases).toHaveLength(2)
})
