import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { nameNodes } from './fault-commands.js'
import { createProject, toUrl, useLab } from './project.js'

const REBUILD = 'CREATE VIEW v AS SELECT 1;\n-- @fault rebuild n3\n'

test('no command runs a fault command that was only configured', async () => {
  const { hosts } = await useLab()
  const touch = 'touch ran #{node}'
  const faults = { nodes: nameNodes(hosts), kill: touch, start: touch, wipe: touch }
  const project = createProject(toUrl(hosts), { faults })
  const hasRun = () => existsSync(join(project.place.folder, 'ran'))
  await project.record('SELECT 1;')
  mkdirSync(join(project.place.folder, 'corpus'), { recursive: true })
  project.write('corpus/saved.sql', REBUILD)
  for (const command of [
    'replay corpus/saved.sql',
    'replay corpus/saved.sql --faults kill-follower',
    'reduce corpus/saved.sql',
    'known add corpus/saved.sql --issue https://example.org/1 --reason r',
    'corpus check',
    'check corpus/saved.sql',
    'check corpus/saved.sql --faults kill-follower',
    `run ${project.addFixedWorkload(REBUILD)} --cases 1`,
  ])
    expect.soft(await project.run(command, 3), command).toContain('--faults rebuild-follower')
  expect(await project.run('run failover --dry-run --cases 20', 0)).not.toMatch(/kill-|rebuild-/)
  expect(hasRun()).toBe(false)
})

test.each(['constructor', 'toString', '__proto__', 'lab:constructor'])(
  '--subject %s is a usage error',
  async (name) => {
    await createProject('postgres://me@127.0.0.1:1/db').run(`run --subject ${name}`, 2)
  },
)

test('a suite skips and keeps a generated case whose fault is no longer allowed', async () => {
  const { hosts } = await useLab()
  const touch = 'touch ran #{node}'
  const faults = { nodes: nameNodes(hosts), kill: touch, start: touch, verify: { kill: 'true' } }
  const project = createProject(toUrl(hosts), { faults: { ...faults, allow: ['kill-follower'] } })
  const text = 'CREATE VIEW v AS SELECT 1;\n-- @fault kill n3\n'
  mkdirSync(join(project.place.folder, 'corpus'))
  project.write('corpus/plain.sql', 'SELECT 1;')
  const record = 'check --update --runs 1'
  await project.run(`${record} --workload fixed --cases 1 ${project.addFixedWorkload(text)}`, 0)
  rmSync(join(project.place.folder, 'ran'))
  project.configure({ faults })
  const config = project.addFixedWorkload(text)
  for (const command of [record, 'check'])
    expect(await project.run(`${command} ${config}`, 0)).toContain('--faults kill-follower')
  expect(existsSync(join(project.place.folder, 'ran'))).toBe(false)
})
