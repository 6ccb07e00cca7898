import { expect, onTestFinished, test } from 'vitest'
import { startLab } from '../../src/lab/lab.js'
import { WORKLOADS } from '../../src/runner/registry.js'
import { createProject, GENEROUS, listLeftovers, toUrl } from '../cluster/project.js'
import { keepSlice } from '../harness/slices.js'

/** These need a second login, or a suite of their own. */
const SKIPPED = ['ducklake-client', 'tenants']
const ALL = ['smoke', ...WORKLOADS.map(({ name }) => name).filter((one) => !SKIPPED.includes(one))]
const NAMES = keepSlice(ALL)
const IS_WHOLE = NAMES.length === ALL.length

test('records the default suite on the lab by URL, and then passes check', async () => {
  // Two nodes are enough for every workload that needs replicas.
  const lab = await startLab({ nodes: 2 })
  onTestFinished(() => lab.close())
  const hosts = lab.endpoints.map(({ host, port }) => `${host}:${port}`)
  const project = createProject(toUrl(hosts), { cluster: GENEROUS })
  const flags = IS_WHOLE ? '' : NAMES.map((name) => ` --workload ${name}`).join('')
  await project.run(`check --update --runs 1 --timeout 5m${flags}`, 0)
  const { cases, skipped } = JSON.parse(project.read('corpus/expected/goldeneye-suite.json'))
  expect(Object.keys(skipped).sort()).toEqual(IS_WHOLE ? SKIPPED : [])
  const folders = new Set(Object.keys(cases).map((name) => name.split('/')[0]))
  expect(folders).toEqual(new Set(NAMES))
  // A generated case may meet a bug of DuckDB, but the smoke checks are fixed, and all of them pass.
  const smoke = Object.keys(cases).filter((name) => name.startsWith('smoke/'))
  const hasFailure = (name: string) =>
    /^fail /m.test(project.read(`corpus/expected/${name}.expected`))
  expect(smoke.filter(hasFailure)).toEqual([])

  const count = Object.keys(cases).length
  const noun = count === 1 ? 'case' : 'cases'
  expect(await project.run('check', 0)).toContain(`${count} of ${count} ${noun} checked`)
  expect(await listLeftovers(hosts)).toEqual([])
}, 3_000_000)
