import { DuckDBInstance } from '@duckdb/node-api'
import { expect, onTestFinished, test } from 'vitest'
import { Containment } from '../../../../src/targets/containment/containment.js'
import { getSharedStatementReader } from '../../../../src/targets/containment/reader.js'

test.each([
  ['USE store', 'own', 'created'],
  ['USE memory', 'users', 'across different schemas or catalogs'],
])(
  'if the database of a session is unconfirmed after %s, a foreign key to %s: %s',
  async (use, parent, result) => {
    const guard = new Containment(await getSharedStatementReader(), {
      isOwnServer: false,
      hasFiles: false,
    })
    const session = {
      at: { qualifier: '${db:store}.main', database: '${db:store}' },
      temporary: new Set<string>(),
    }
    const contained = guard.contain(`CREATE TABLE c (k INT REFERENCES ${parent})`, session, 'temp')
    const sql = contained.kind === 'send' ? contained.sql.replaceAll('${db:store}', 'store') : ''
    const instance = await DuckDBInstance.create()
    onTestFinished(() => instance.closeSync())
    const connection = await instance.connect()
    await connection.run(
      `ATTACH ':memory:' AS store; CREATE TABLE store.own (k INT PRIMARY KEY); CREATE TABLE users (k INT PRIMARY KEY); ${use}`,
    )
    expect(await connection.run(sql).then(() => 'created', String)).toContain(result)
  },
)
