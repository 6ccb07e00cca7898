import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { findPostgres } from '../../../../src/targets/postgres-server/binaries.js'
import { startPostgresCluster } from '../../../../src/targets/postgres-server/cluster.js'
import { startTestServer } from '../../../unit/lab/pgwire/harness.js'

const DECLARE = 'CURSOR FOR SELECT k FROM t ORDER BY k'
const HELD = 'CURSOR WITH HOLD FOR SELECT k FROM t ORDER BY k'

/** Each statement with its command and rows, or its SQLSTATE. */
const SCRIPT: readonly (readonly [sql: string, result: string, parameter?: unknown])[] = [
  ['CREATE TABLE t (k INTEGER)', 'CREATE'],
  ['INSERT INTO t VALUES (1), (2), (3), (4)', 'INSERT 4'],
  [`DECLARE c ${DECLARE}`, '25P01'],
  ['BEGIN', 'BEGIN'],
  [`DECLARE c SCROLL ${DECLARE}`, 'DECLARE'],
  [`DECLARE h ${HELD}`, 'DECLARE'],
  ['DELETE FROM t WHERE k = 4', 'DELETE 1'],
  ['FETCH 2 FROM c', 'FETCH 2: 1,2'],
  ['FETCH 0 FROM c', 'FETCH 1: 2'],
  ['MOVE c', 'MOVE 1'],
  ['FETCH ALL IN c', 'FETCH 1: 4'],
  ['FETCH NEXT FROM c', 'FETCH 0'],
  ['FETCH BACKWARD 2 FROM c', 'FETCH 2: 4,3'],
  ['FETCH RELATIVE -2 FROM c', 'FETCH 1: 1'],
  ['FETCH PRIOR FROM c', 'FETCH 0'],
  ['FETCH LAST FROM c', 'FETCH 1: 4'],
  ['MOVE BACKWARD ALL IN c', 'MOVE 3'],
  ['FETCH ABSOLUTE 3 FROM c', 'FETCH 1: 3'],
  ['DECLARE p CURSOR FOR SELECT k FROM t WHERE k = ANY($1) FOR UPDATE', 'DECLARE', [3, 9]],
  ['FETCH 5 FROM p', 'FETCH 1: 3'],
  ['COMMIT', 'COMMIT'],
  ['FETCH c', '34000'],
  [`DECLARE h ${HELD}`, '42P03'],
  ['BEGIN', 'BEGIN'],
  [`DECLARE lost ${HELD}`, 'DECLARE'],
  ['FETCH h', 'FETCH 1: 1'],
  ['ROLLBACK', 'ROLLBACK'],
  ['FETCH lost', '34000'],
  ['FETCH ALL FROM h', 'FETCH 3: 2,3,4'],
  ['CLOSE ALL', 'CLOSE'],
  ['CLOSE h', '34000'],
  [`DECLARE h ${HELD}`, 'DECLARE'],
  ['DISCARD ALL', 'DISCARD'],
  ['FETCH h', '34000'],
]

async function expectScript(url: string): Promise<void> {
  const client = new pg.Client(url)
  await client.connect()
  const results: string[] = []
  for (const [text, , parameter] of SCRIPT) {
    const values = parameter ? [parameter] : undefined
    const result = await client.query({ text, values, rowMode: 'array' }).then(
      ({ command, rowCount, rows }) =>
        `${command} ${rowCount ?? ''}`.trim() + (rows.length > 0 ? `: ${rows.join()}` : ''),
      ({ code }) => code,
    )
    results.push(`${text} -> ${result}`)
  }
  await client.end()
  expect(results).toEqual(SCRIPT.map(([sql, result]) => `${sql} -> ${result}`))
}

test("the lab's cursors", async () => {
  const server = await startTestServer()
  onTestFinished(server.close)
  await expectScript(server.url)
})

const programs = findPostgres({ path: process.env.PATH })

test.skipIf(programs.kind === 'none')("PostgreSQL's cursors behave the same", async () => {
  if (programs.kind === 'none') return
  const cluster = await startPostgresCluster({ programs, standbys: 0, replication: 'async' })
  onTestFinished(cluster.stop)
  await expectScript(`postgres://goldeneye@127.0.0.1:${cluster.endpoints[0]?.port}/postgres`)
})
