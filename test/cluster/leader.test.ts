import { expect, onTestFinished, test } from 'vitest'
import { openPgTarget } from '../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../src/targets/postgres-protocol/settings/connection-settings.js'
import { buildFaultCase } from './client-cases.js'
import { nameNodes, useLabCommands } from './fault-commands.js'
import { createProject, GENEROUS, toUrl, useAsyncCluster, useLab } from './project.js'

test('writers follow the leader of a lab that is given by URL', async () => {
  const { lab, hosts } = await useLab()
  const command = await useLabCommands(lab)
  const project = createProject(toUrl(hosts))
  const faults = { nodes: nameNodes(hosts), kill: command('kill'), start: command('restart') }
  for (const leader of [undefined, `${command('status')} | grep -o 'n. leads' | cut -c1-2`]) {
    project.configure({ cluster: GENEROUS, faults: { ...faults, quorum: true, leader } })
    const config = project.addFixedWorkload(buildFaultCase({ series: 'kill-leader kill-leader' }))
    expect(await project.run(`run ${config} --cases 1`, 0)).toContain('(leader) killed')
    expect(
      project.report().cluster.nodes.filter(({ writes }: { writes: number }) => writes > 0).length,
    ).toBeGreaterThan(1)
  }
})

test('the next case finds a leader that has moved without a fault', async () => {
  const { hosts, options } = await useAsyncCluster({ leader: 1, isReadOnly: true })
  const endpoints = parsePgUrl(toUrl(hosts), { environment: {} })
  const target = await openPgTarget({
    name: 'db',
    endpoints,
    files: undefined,
    profile: 'generic',
    check: { unprotected: undefined },
    skipsCancelProbe: true,
  })
  onTestFinished(() => target.close())
  for (const leader of [1, 2, 0]) {
    options.leader = leader
    const scope = { schema: `goldeneye_${leader}`, turn: 0 }
    await target.reset(scope)
    expect((await target.open('any', scope)).node).toBe(hosts[leader])
    await target.clean(scope)
  }
})
