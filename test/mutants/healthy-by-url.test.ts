import { expect, onTestFinished, test } from 'vitest'
import { runBenchCampaign } from '../../bench/mutant-runs/one-campaign.js'
import { openBoth } from '../../bench/sides.js'
import { transactions } from '../../workloads/transactions/transactions.js'
import { typedMutations } from '../../workloads/typed-mutations/typed-mutations.js'
import { createProject, GENEROUS, listLeftovers, toUrl, useLab } from '../cluster/project.js'
import { onPostgres, subjectByUrl } from './server-by-url.js'

test('on the healthy lab, the main workloads write through every node and compare all of them', async () => {
  const { hosts } = await useLab()
  const project = createProject(toUrl(hosts), { cluster: GENEROUS })
  const output = await project.run(
    'run ducklake-metadata attach-storm typed-mutations replication replication-concurrent --cases 16 --seed 1 --verbose',
    0,
  )
  // One case detaches its only database, which leaves nothing to compare.
  for (const host of hosts)
    expect(output).toMatch(new RegExp(`${host}: [1-9][\\d,]* writes, 15 comparisons`))
  const { states } = project.report().cluster
  expect(states).toHaveLength(15)
  for (const { hashes } of states) {
    expect(Object.keys(hashes)).toEqual(hosts)
    expect(new Set(Object.values(hashes)).size).toBe(1)
  }
  expect(await listLeftovers(hosts)).toEqual([])
})

onPostgres('generated cases find no bug in PostgreSQL', (start) => {
  test.each([
    [typedMutations.name, 40, typedMutations],
    [transactions.name, 3, transactions],
  ])('%s, %i cases', async (_, cases, workload) => {
    const server = await start()
    onTestFinished(() => server.stop())
    const opened = await openBoth(subjectByUrl(server, { profile: 'postgres', mutant: undefined }))
    onTestFinished(() => opened.close())
    const request = { seed: 2n, cases, workloads: [workload], reduceBudgetMs: 0 }
    const result = await runBenchCampaign(opened, request)
    const findings = result.events.filter((event) => event.type === 'finding-closed')
    expect(findings.filter(({ blame }) => blame !== 'upstream')).toEqual([])
    expect(result.cases).toBe(cases)
  })
})
