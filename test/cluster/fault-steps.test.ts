import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { eventsOf } from '../e2e/cli.js'
import { nameNodes, useLabCommands } from './fault-commands.js'
import { createProject, GENEROUS, listLeftovers, toUrl, useLab } from './project.js'

const MIGRATION = `CREATE TABLE t (a INT); CREATE VIEW v AS FROM t; BEGIN; INSERT INTO t VALUES (1); COMMIT;
ALTER TABLE t RENAME a TO b; INSERT INTO t VALUES (2); FROM t;`

test('a workload and a migration pass through faults by plain URL, and leave nothing behind', async () => {
  const { lab, hosts, directory } = await useLab()
  const command = await useLabCommands(lab)
  const faults = {
    nodes: nameNodes(hosts),
    kill: command('kill'),
    wipe: command('wipe'),
    isolate: command('isolate'),
    reconnect: command('reconnect'),
    start: command('restart'),
    compactionAfter: 20,
    verify: {
      wipe: `test ! -e '${directory}'/{node}`,
      isolate: `${command('status')} | grep -q isolated`,
    },
  }
  const project = createProject(toUrl(hosts), { cluster: GENEROUS, faults })
  const config = project.addFixedWorkload(
    'CREATE TABLE t (a INT); INSERT INTO t VALUES (1); FROM t;',
  )
  expect(await project.run(`run ${config} --faults rebuild-follower --cases 1`, 0)).toMatch(
    /rows and objects survive "rebuild": (\d+) of \1 fault/,
  )
  const replayed = await project.replay(MIGRATION, 0, '--faults kill-leader,isolate-follower')
  expect(replayed).toContain('"kill": 2 of 2 faults')
  expect(replayed).toContain('"isolate": 1 of 1 fault')
  expect(
    await project.replay(
      'CREATE VIEW v AS SELECT 1;\n-- @fault kill n3\n',
      3,
      '--oracle differential --faults kill-follower',
    ),
  ).toContain('did not compare the nodes')
  expect(await listLeftovers(hosts)).toEqual([])
})

test('a kill without an effect proves nothing, and the running node is not wiped', async () => {
  const { hosts } = await useLab()
  const commands = { kill: 'true {node}', wipe: 'touch wiped-{node}', verify: { wipe: 'true' } }
  const project = createProject(toUrl(hosts), { faults: { nodes: nameNodes(hosts), ...commands } })
  expect(await project.replay(MIGRATION, 3, '--faults rebuild-follower')).toContain(
    'could not verify that rows and objects survive "rebuild"',
  )
  expect(await project.replay('-- @fault rebuild all\nSELECT 1;', 3)).toContain('would delete data')
  expect(await project.replay('-- @fault kill n9\nSELECT 1;', 3)).toContain('names no node')
  expect(await project.replay(MIGRATION, 2, '--faults pause-leader')).toContain('needs "pause"')
  expect(await project.replay(MIGRATION, 2, '--faults kill-leadr')).toContain('choose from')
  for (const node of ['n1', 'n2', 'n3'])
    expect(existsSync(join(project.place.folder, `wiped-${node}`))).toBe(false)
})

const OVERLAPPING = `CREATE TABLE t (a INT);
-- @fault rebuild n3
-- @fault start-recovery
INSERT INTO t VALUES (1);
-- @fault rebuild n3
-- @fault start-recovery
INSERT INTO t VALUES (2);
UPDATE t SET a = a + 1;
`

test('writes overlap the recovery of a node that has returned quietly before', async () => {
  const { lab, hosts, directory } = await useLab()
  const command = await useLabCommands(lab)
  const faults = {
    nodes: nameNodes(hosts),
    kill: command('kill'),
    wipe: command('wipe'),
    start: command('restart'),
    verify: { wipe: `test ! -e '${directory}'/{node}` },
  }
  const project = createProject(toUrl(hosts), { cluster: GENEROUS, faults })
  expect(await project.replay(OVERLAPPING, 0, '--faults rebuild-follower')).toContain(
    '"rebuild": 2 of 2 faults',
  )
  const records = eventsOf(project.place).flatMap(({ faultSteps = [] }) => faultSteps as object[])
  expect(records).toEqual([
    { action: 'rebuild', nodes: ['n3'], usedAfter: ['table'] },
    {
      action: 'rebuild',
      nodes: ['n3'],
      writesInRecovery: expect.any(Number),
      usedAfter: ['table'],
    },
  ])
})
