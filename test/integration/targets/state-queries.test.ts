import { DuckDBInstance } from '@duckdb/node-api'
import { expect, onTestFinished, test } from 'vitest'
import { compareColumns } from '../../../src/compare/table-columns.js'
import type { Row } from '../../../src/core/outcome.js'
import { ROWS_KEY, type StateReport } from '../../../src/core/state.js'
import type { RunQuery } from '../../../src/targets/state/table-contents.js'
import { readState } from '../../../src/targets/state-queries.js'

async function openDatabase(): Promise<RunQuery> {
  const instance = await DuckDBInstance.create(':memory:')
  onTestFinished(() => instance.closeSync())
  const connection = await instance.connect()
  return (sql) =>
    connection.runAndReadAll(sql).then(
      (result) => ({
        kind: 'rows',
        columns: result
          .columnNames()
          .map((name) => ({ name, type: { kind: 'duckdb', name: 'VARCHAR' } })),
        rows: result.getRows() as Row[],
      }),
      ({ message }: Error) => ({ kind: 'error', errorClass: 'binder', message }),
    )
}

const scope = { schema: 'goldeneye_s', mayHaveMacros: false }

test('reads the state of a server that rewrites the name of its default database', async () => {
  const run = await openDatabase()
  await run(`CREATE SCHEMA goldeneye_s; CREATE TABLE goldeneye_s.t AS SELECT 1 AS a;
    ATTACH ':memory:' AS goldeneye_s_db; CREATE TABLE goldeneye_s_db.t AS SELECT 2 AS a`)
  const expected = await readState('n', scope, run)
  expect(expected.kind).toBe('state')
  const rewriting: RunQuery = (sql) => run(sql.replaceAll('"memory".', '"missing".'))
  expect(await readState('n', scope, rewriting)).toEqual(expected)
})

test('a wrong cell among two million shows beside a varying column', { tags: 'slow' }, async () => {
  const run = await openDatabase()
  const read = async (varying: number, wrongRow: number) => {
    await run(`CREATE SCHEMA IF NOT EXISTS goldeneye_s; CREATE OR REPLACE TABLE goldeneye_s.t AS
      SELECT ${varying} AS made, i = ${wrongRow} AS a, ${'1, '.repeat(18)} FROM range(100001) AS r(i)`)
    return (await readState('n', scope, run)) as StateReport
  }
  const states = [await read(1, -1), await read(2, 7)] as const
  const [key = ''] = states[0].objects.keys().filter((one) => one.startsWith(ROWS_KEY))
  const listWrongParts = (excused: readonly string[]) => [
    ...(compareColumns(key, states, excused)?.parts.keys() ?? []),
  ]
  expect(listWrongParts(['made'])).toEqual(['2'])
  expect(listWrongParts(['made', 'a'])).toEqual([])
})

test('values that are swapped between the rows of a large table show beside varying columns', async () => {
  const run = await openDatabase()
  const read = async (varying: number, swapped: string) => {
    await run(`CREATE SCHEMA IF NOT EXISTS goldeneye_s; CREATE OR REPLACE TABLE goldeneye_s.t AS
      SELECT i + ${varying} AS made, 0 AS fixed, i, i * ${varying} AS token, ${swapped} AS a FROM range(1001) AS r(i)`)
    return (await readState('n', scope, run)) as StateReport
  }
  const expected = await read(1, 'i')
  const [key = ''] = expected.objects.keys().filter((one) => one.startsWith(ROWS_KEY))
  const listWrongParts = (actual: StateReport) => [
    ...(compareColumns(key, [expected, actual], ['made', 'token'])?.parts.keys() ?? []),
  ]
  expect(listWrongParts(await read(2, 'i'))).toEqual([])
  expect(listWrongParts(await read(2, 'if(i IN (7, 8), 15 - i, i)'))).toEqual(['pairing'])
})
