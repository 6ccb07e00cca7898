import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { startLab } from '../../../src/lab/lab.js'

const SNAPSHOT_EVERY = 10

async function startWithClient(snapshotEvery: number) {
  const lab = await startLab({ nodes: 1, snapshotEvery })
  onTestFinished(() => lab.close())
  const connect = async () => {
    const opened = new pg.Client({ ...lab.endpoints[0], user: 'u', database: 'd' })
    await opened.connect()
    onTestFinished(() => opened.end())
    return opened
  }
  const client = await connect()
  const write = async (count: number) => {
    for (let left = count; left > 0; left -= 1)
      await client.query('CREATE OR REPLACE TABLE n (i INTEGER)')
  }
  const readSnapshotIndex = async () => (await lab.status())[0]?.snapshotIndex
  return { client, connect, write, readSnapshotIndex }
}

/** Starts a lab with an attached file that holds both zeros. A checkpoint stores them as one value. */
async function startWithFile() {
  const started = await startWithClient(SNAPSHOT_EVERY)
  await started.client.query("ATTACH 'a.duckdb' AS a")
  await started.client.query("CREATE TABLE a.t AS SELECT unnest(['0.0', '-0.0'])::FLOAT AS f")
  return started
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

const DATABASES = Array.from({ length: 30 }, (_, at) => `d${at}`)

/** As in an attach storm, a temporary table prevents snapshots until all databases are attached. */
async function startAfterStorm(snapshotEvery: number) {
  const started = await startWithClient(snapshotEvery)
  const storm = await started.connect()
  await storm.query('CREATE TEMPORARY TABLE mine (i INTEGER)')
  for (const name of DATABASES) await storm.query(`ATTACH ':memory:' AS ${name}`)
  await storm.end()
  return started
}

test('a snapshot waits for many databases to be detached, so that it does not stall clients', async () => {
  const { client, write, readSnapshotIndex } = await startAfterStorm(SNAPSHOT_EVERY)
  await write(20 * SNAPSHOT_EVERY)
  expect(await readSnapshotIndex()).toBe(0)
  for (const name of DATABASES) await client.query(`DETACH ${name}`)
  expect(await readSnapshotIndex()).toBeGreaterThan(0)
})

test('many databases that stay attached do not prevent snapshots', async () => {
  const { write, readSnapshotIndex } = await startAfterStorm(2)
  await write(220)
  expect(await readSnapshotIndex()).toBeGreaterThan(0)
})

test('the writes that are lost with the leader do not return through its snapshot', async () => {
  const mutations = new Set(['writes-lost-with-leader'] as const)
  const lab = await startLab({ snapshotEvery: 2, mutations })
  onTestFinished(() => lab.close())
  const connect = async (node: number) => {
    const client = new pg.Client({ ...lab.endpoints[node], user: 'u', database: 'd' })
    client.on('error', () => undefined) // The leader is killed.
    await client.connect()
    onTestFinished(() => client.end())
    return client
  }
  const countRows = async (node: number) => {
    const client = await connect(node)
    // A read in a transaction goes through the log, so it follows all earlier entries.
    await client.query('BEGIN')
    return (await client.query('SELECT count(*) FROM t')).rows
  }
  const leader = await connect(0)
  await leader.query('CREATE TABLE t (i INTEGER)')

  const killed = lab.kill('n1')
  await expect(async () => {
    for (;;) await leader.query('INSERT INTO t VALUES (1)')
  }).rejects.toThrow()
  await killed
  await lab.restart('n1')

  expect(await countRows(0)).toEqual(await countRows(1))
})
