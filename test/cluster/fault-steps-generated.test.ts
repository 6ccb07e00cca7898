import { expect, onTestFinished, test } from 'vitest'
import { MAIN } from '../e2e/built.js'
import { eventsOf, start } from '../e2e/cli.js'
import { nameNodes } from './fault-commands.js'
import { createProject, GENEROUS, listLeftovers, toUrl } from './project.js'

const LAB = `'${process.execPath}' '${MAIN}' lab`

test('the main workloads pass through rebuilds by plain URL, and leave nothing behind', async () => {
  const project = createProject('')
  const output = await project.run('lab up', 0)
  onTestFinished(async () => void (await start(project.place, ['lab', 'down']).ended))
  const hosts = [...new Set(output.match(/127\.0\.0\.1:\d+/g))]
  const faults = {
    nodes: nameNodes(hosts),
    kill: `${LAB} kill {node}`,
    wipe: `${LAB} wipe {node}`,
    start: `${LAB} restart {node}`,
    compactionAfter: 20,
    verify: { wipe: 'test ! -e .goldeneye/lab/{node}' },
  }
  project.configure({ url: toUrl(hosts), cluster: GENEROUS, faults })
  const workloads = 'ducklake-metadata attach-storm typed-mutations'
  expect(
    await project.run(`run ${workloads} --faults rebuild-follower --cases 3 --seed 1`, 0),
  ).toContain('rows and objects survive "rebuild"')
  const unverified = eventsOf(project.place)
    .flatMap(({ faultSteps = [] }) => faultSteps as { because?: string }[])
    .filter(({ because }) => because && because !== 'the case hits an upstream bug')
  expect(unverified).toEqual([])
  expect(await listLeftovers(hosts)).toEqual([])
})
