import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { startLab } from '../../../src/lab/lab.js'

const SNAPSHOT_EVERY = 10

/** Starts a lab with an attached file that holds both zeros. A checkpoint stores them as one value. */
async function startWithFile() {
  const lab = await startLab({ nodes: 1, snapshotEvery: SNAPSHOT_EVERY })
  onTestFinished(() => lab.close())
  const client = new pg.Client({ ...lab.endpoints[0], user: 'u', database: 'd' })
  await client.connect()
  onTestFinished(() => client.end())
  await client.query("ATTACH 'a.duckdb' AS a")
  await client.query("CREATE TABLE a.t AS SELECT unnest(['0.0', '-0.0'])::FLOAT AS f")
  const write = async (count: number) => {
    for (let left = count; left > 0; left -= 1)
      await client.query('CREATE OR REPLACE TABLE n (i INTEGER)')
  }
  return { client, write, readSnapshotIndex: async () => (await lab.status())[0]?.snapshotIndex }
}

test('a snapshot waits for a file to be detached, so that it does not change its values', async () => {
  const { client, write, readSnapshotIndex } = await startWithFile()
  await write(2 * SNAPSHOT_EVERY)
  const { rows } = await client.query('SELECT f::VARCHAR AS f FROM a.t')
  expect(rows).toEqual([{ f: '0.0' }, { f: '-0.0' }])
  await client.query('DETACH a')
  await write(1)
  expect(await readSnapshotIndex()).toBeGreaterThan(0)
})

test('a file that stays attached does not prevent snapshots', async () => {
  const { write, readSnapshotIndex } = await startWithFile()
  await write(12 * SNAPSHOT_EVERY)
  expect(await readSnapshotIndex()).toBeGreaterThan(0)
})
