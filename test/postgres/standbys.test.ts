import { expect, onTestFinished, test } from 'vitest'
import { findPostgres } from '../../src/targets/postgres-server/binaries.js'
import { startPostgresCluster } from '../../src/targets/postgres-server/cluster.js'
import { createProject, GENEROUS } from '../cluster/project.js'

const programs = findPostgres({ path: process.env.PATH })

test('generated cases find nothing on healthy asynchronous standbys', async ({ skip }) => {
  if (programs.kind === 'none') return skip(programs.reason)
  const { endpoints, stop } = await startPostgresCluster({
    programs,
    standbys: 2,
    replication: 'async',
  })
  onTestFinished(stop)
  const hosts = endpoints.map(({ port }) => `127.0.0.1:${port}`).reverse()
  const project = createProject(`postgres://goldeneye@${hosts}/postgres`, { cluster: GENEROUS })
  const output = await project.run(
    'run replication replication-concurrent ducklake-metadata large-writes --cases 8 --seed 1 --verbose',
    0,
  )
  expect(output.match(/: 0 writes, [1-9] comparison/g)).toHaveLength(2)
})
