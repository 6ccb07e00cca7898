import { DuckDBInstance } from '@duckdb/node-api'
import { expect, onTestFinished, test } from 'vitest'
import type { Row } from '../../../src/core/outcome.js'
import type { RunQuery } from '../../../src/targets/state/table-contents.js'
import { readState } from '../../../src/targets/state-queries.js'

test('reads the state of a server that rewrites the name of its default database', async () => {
  const instance = await DuckDBInstance.create(':memory:')
  onTestFinished(() => instance.closeSync())
  const connection = await instance.connect()
  await connection.run(`CREATE SCHEMA goldeneye_s; CREATE TABLE goldeneye_s.t AS SELECT 1 AS a;
    ATTACH ':memory:' AS goldeneye_s_db; CREATE TABLE goldeneye_s_db.t AS SELECT 2 AS a`)
  const run: RunQuery = (sql) =>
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
  const scope = { schema: 'goldeneye_s', mayHaveMacros: false }
  const expected = await readState('n', scope, run)
  expect(expected.kind).toBe('state')
  const rewriting: RunQuery = (sql) => run(sql.replaceAll('"memory".', '"missing".'))
  expect(await readState('n', scope, rewriting)).toEqual(expected)
})
