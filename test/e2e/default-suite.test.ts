import { expect, onTestFinished, test } from 'vitest'
import { startLab } from '../../src/lab/lab.js'
import { WORKLOADS } from '../../src/runner/registry.js'
import { createProject, GENEROUS, listLeftovers, toUrl } from '../cluster/project.js'

/** These need a second login, or a suite of their own. */
const SKIPPED = ['ducklake-client', 'tenants']
const ALL = ['smoke', ...WORKLOADS.map(({ name }) => name).filter((one) => !SKIPPED.includes(one))]

test('records the default suite on the lab by URL, and then passes check', async () => {
  // Two nodes are enough for every workload that needs replicas.
  const lab = await startLab({ nodes: 2 })
  onTestFinished(() => lab.close())
  const hosts = lab.endpoints.map(({ host, port }) => `${host}:${port}`)
  const project = createProject(toUrl(hosts), { cluster: GENEROUS })
  await project.run('check --update --runs 1 --timeout 5m', 0)
  const { cases, skipped } = JSON.parse(project.read('corpus/expected/goldeneye-suite.json'))
  expect(Object.keys(skipped).sort()).toEqual(SKIPPED)
  const folders = new Set(Object.keys(cases).map((name) => name.split('/')[0]))
  expect(folders).toEqual(new Set(ALL))
  // A generated case may meet a bug of DuckDB, but the smoke checks are fixed, and all of them pass.
  const smoke = Object.keys(cases).filter((name) => name.startsWith('smoke/'))
  const hasFailure = (name: string) =>
    /^fail /m.test(project.read(`corpus/expected/${name}.expected`)) ||
    project.read('corpus/expected/shared-failures.txt').includes(`  ${name}.expected:`)
  expect(smoke.filter(hasFailure)).toEqual([])

  const count = Object.keys(cases).length
  expect(await project.run('check', 0)).toContain(`${count} of ${count} cases checked`)
  expect(await listLeftovers(hosts)).toEqual([])
}, 3_000_000)
