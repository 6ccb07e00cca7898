import { expect, test } from 'vitest'
import { buildFaultCase } from './client-cases.js'
import { nameNodes, useLabCommands } from './fault-commands.js'
import { createProject, GENEROUS, toUrl, useLab } from './project.js'

test('writers follow the leader of a lab that is given by URL', async () => {
  const { lab, hosts } = await useLab()
  const command = await useLabCommands(lab)
  const project = createProject(toUrl(hosts))
  const faults = { nodes: nameNodes(hosts), kill: command('kill'), start: command('restart') }
  for (const leader of [undefined, `${command('status')} | grep -o 'n. leads' | cut -c1-2`]) {
    project.configure({
      cluster: GENEROUS,
      faults: { ...faults, quorum: true, leader, allow: ['kill-leader'] },
    })
    const config = project.addFixedWorkload(buildFaultCase({ series: 'kill-leader kill-leader' }))
    expect(await project.run(`run ${config} --cases 1`, 0)).toContain('(leader) killed')
    expect(
      project.report().cluster.nodes.filter(({ writes }: { writes: number }) => writes > 0).length,
    ).toBeGreaterThan(1)
  }
})
