import { describe, expect, onTestFinished, test } from 'vitest'
import { formatScript } from '../../src/report/evidence/script.js'
import { buildTitle } from '../../src/report/headline/headline.js'
import { readRun } from '../../src/report/render.js'
import { findPostgres } from '../../src/targets/postgres-server/binaries.js'
import { startPostgresCluster } from '../../src/targets/postgres-server/cluster.js'
import { createProject, GENEROUS } from '../cluster/project.js'
import { PGPOOL, startPgpool } from './pgpool.js'

const programs = findPostgres({ path: process.env.PATH })

async function usePostgres(standbys: number) {
  if (programs.kind === 'none') throw new Error(programs.reason)
  const { endpoints, stop } = await startPostgresCluster({
    programs,
    standbys,
    replication: 'async',
  })
  onTestFinished(stop)
  return endpoints.map(({ port }) => port)
}

const toAddress = (port: unknown) => `127.0.0.1:${port}`
const toUrl = (ports: unknown[]) => `postgres://goldeneye@${ports.map(toAddress)}/postgres`

/** A project whose subject is Pgpool-II in front of two independent servers. */
async function usePgpoolProject(settings: object = {}) {
  const ports = [...(await usePostgres(0)), ...(await usePostgres(0))]
  const pgpool = await startPgpool(ports)
  onTestFinished(pgpool.stop)
  const cluster = { nodes: ports.map(toAddress), maxLag: '100ms' }
  return createProject(toUrl([pgpool.port]), { ...settings, cluster })
}

describe.skipIf(programs.kind === 'none' || !PGPOOL)('with PostgreSQL and Pgpool-II', () => {
  test('asynchronous standbys agree with their primary, which is last in the URL', async () => {
    const project = createProject(toUrl((await usePostgres(2)).reverse()), { cluster: GENEROUS })
    const output = await project.replay(
      `CREATE TABLE t (k INTEGER PRIMARY KEY, v TEXT);
      INSERT INTO t VALUES (1, random()), (2, now()); DELETE FROM t WHERE k = 2; SELECT k FROM t;`,
      0,
      '--verbose',
    )
    expect(output.match(/: 0 writes, 1 comparison/g)).toHaveLength(2)
  })

  test('statement replication agrees on an inserted now(), and other volatile writes are found and reduced', {
    tags: 'slow',
  }, async () => {
    // The profile skips the capability probe, in which Pgpool-II hangs on a row limit.
    const project = await usePgpoolProject({ profile: 'postgres' })
    const store = (value: string) => `CREATE TABLE t (v TEXT); INSERT INTO t VALUES (${value});`
    await project.replay(store('now()'), 0)
    for (const value of ['random()', 'gen_random_uuid()'])
      await project.replay(store(value), 1, '--reduce-budget 0')
    await project.replay(
      `CREATE TABLE other (a INTEGER); CREATE TABLE t (k INTEGER); INSERT INTO t VALUES (1);
      INSERT INTO other VALUES (2); ALTER TABLE t ADD COLUMN v TEXT DEFAULT now(); SELECT k FROM t;`,
      1,
      '--oracle node-agreement --reduce-budget 10m',
    )
    const reduced = project.read(
      `reports/latest/findings/${project.report().findings[0].id}/case.sql`,
    )
    // Pgpool-II replaces now() in an INSERT, but not in DDL.
    expect(reduced).toMatch(/ALTER TABLE .* DEFAULT .*now\(\)/)
    expect(reduced.match(/;$/gm)?.length).toBeLessThanOrEqual(4)
  })

  test('a random value and a lost write in two files give two findings, each with its write', {
    tags: 'slow',
  }, async () => {
    const project = await usePgpoolProject({ profile: 'postgres' })
    const create = 'CREATE TABLE t (v DOUBLE PRECISION);'
    project.write('random.sql', `${create}\nINSERT INTO t VALUES (random());`)
    project.write('batch.sql', `${create}\nSELECT 1 \\; INSERT INTO t VALUES (2);`)
    const output = await project.run('replay random.sql batch.sql --reduce-budget 10m', 1)
    const writes = readRun(`${project.place.folder}/reports/latest`).findings.map(
      ({ write }) => write?.effect,
    )
    expect(writes, output).toEqual(['changed', 'missing'])
  })

  test('the basics find its three replication bugs and both hangs, with any seed and no profile', {
    tags: 'slow',
  }, async () => {
    const project = await usePgpoolProject()
    await project.run(
      'run typed-mutations --cases 14 --reduce-budget 0s --confirm 1 --timeout 4s',
      1,
    )
    const titles = readRun(`${project.place.folder}/reports/latest`).findings.map((one) =>
      [buildTitle(one), one.combinations?.[0], ...formatScript(one)].join(' | '),
    )
    for (const bug of [
      /differ .* \| random\(\) \/ INSERT VALUES/,
      /differ .*insert \/ primary key \/ batch/,
      /differ .* \| now\(\) \/ (?:DEFAULT|ALTER TYPE)/,
      /^The server does not answer .* row limit/,
      /^The server does not answer (?:a )?COPY/,
    ])
      expect(titles).toContainEqual(expect.stringMatching(bug))
  })
})
