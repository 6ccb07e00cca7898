import { expect, test } from 'vitest'
import { MUTANTS } from '../../src/mutants/mutants.js'
import { createProject, listLeftovers, toUrl, useLab } from '../cluster/project.js'
import { expectExit } from '../e2e/check-project.js'
import { newPlace } from '../e2e/cli.js'
import { writeFixedWorkloads } from '../e2e/fixed-workloads.js'
import { readStoredCase } from './stored-case.js'

const SETTINGS: Record<string, object> = {
  // A stale read is a bug only if the user declares that there are none.
  'stale-own-read': { cluster: { reads: 'local' } },
}
/** The nodes of these mutants never agree, so the default lag would only add a wait. */
const SHORT_LAG = { cluster: { maxLag: '200ms' } }

test.each(MUTANTS.filter(({ area }) => area === 'replication'))(
  '$name is found by plain URL',
  async ({ name }) => {
    const { hosts } = await useLab(name)
    const project = createProject(toUrl(hosts), SETTINGS[name] ?? SHORT_LAG)
    // Without linearizable reads, all sessions share the node that `@via` selects.
    const text = readStoredCase(name)
      .text.replace('@node leader', '@node 0')
      .replace('@node ', '@via ')
    await project.replay(text, 1, '--reduce-budget 0')
    if (name !== 'stale-own-read')
      expect(project.report().findings[0].oracle).toBe('node-agreement')
    expect(await listLeftovers(hosts)).toEqual([])
  },
)

test('a cluster that replicates nothing fails check and failover', async () => {
  const { lab, hosts } = await useLab()
  const place = newPlace()
  const db = { kind: 'pg', url: toUrl(hosts), ...LINEARIZABLE }
  writeFixedWorkloads(
    place,
    { fixed: readStoredCase('nothing-replicated').text },
    { targets: { db }, subject: 'db' },
  )
  const run = (command: string, code: number) => expectExit(place, command.split(' '), code)
  await run('check --update --workload fixed --cases 1 --runs 1', 0)
  await run('check', 0)
  await lab.mutate(new Set(['nothing-replicated']))
  const output = await run('check --reduce-budget 0', 1)
  expect(output).toContain('the nodes DIFFER')
  expect(output).not.toContain('"tables": "local"')
  // Every case of this workload writes, so the seed does not matter.
  await run('run failover --cases 1 --seed 1 --confirm 1 --reduce-budget 0 --max-findings 1', 1)
})

/** The lab can select linearizable reads, so no rerun has to wait for a lag. */
const LINEARIZABLE = {
  cluster: { reads: 'linearizable' },
  hooks: { afterConnect: "SET goldeneye_lab.reads = 'linearizable'" },
}

const DEFAULTS =
  'CREATE TABLE events (n INT, id UUID DEFAULT gen_random_uuid()); INSERT INTO events (n) VALUES (1);'

test('nodes that each evaluate a volatile function fail check and replay', async () => {
  const { lab, hosts } = await useLab()
  const project = createProject(toUrl(hosts), LINEARIZABLE)
  await project.replay(DEFAULTS, 0)
  await project.run(
    'check --update --workload deliveries --cases 1 --runs 1 --corpus script.sql',
    0,
  )
  await project.run('check', 0)
  await lab.mutate(new Set(['volatile-per-node']))
  expect(await project.run('check --reduce-budget 0', 1)).toContain('differ in the rows of events')
  expect(await project.replay(DEFAULTS, 1)).toMatch(/\| [\da-f]{8}-[\da-f]{4}-/)
  await project.run(`replay ${project.report().findings[0].id} --reduce-budget 0`, 1)
})

test('a known divergence does not hide one with a different cause in the same case', async () => {
  const { hosts } = await useLab('volatile-per-node')
  const project = createProject(toUrl(hosts), LINEARIZABLE)
  const first = '-- goldeneye case 1\n-- @volatile v\nCREATE TABLE t0 AS SELECT random() AS v;\n'
  await project.replay(first, 1)
  await project.run(
    `known add ${project.report().findings[0].id} --issue https://example.com/1 --reason random`,
    0,
  )
  await project.replay(first, 0)
  expect(
    await project.replay(`${first}CREATE TABLE t1 (v UUID); INSERT INTO t1 VALUES (uuid());`, 1),
  ).toContain('uuid()')
})
