import { expect, onTestFinished, test } from 'vitest'
import { NodeFaults } from '../../../src/execute/node-faults.js'
import { startLab } from '../../../src/lab/lab.js'
import { createLabNodeControl } from '../../../src/lab/lab-control.js'
import { chooseStorageVersion } from '../../../src/lab/snapshot.js'
import { readBundledDuckDBVersion } from '../../../src/targets/duckdb/installed.js'
import { queryNodeVersion } from '../../../src/targets/postgres-protocol/node-version.js'
import { parsePgUrl } from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import { queryNode, toUrl, useLab } from '../../cluster/project.js'
import { OTHER_LIBRARY } from '../../other-library.js'

test('upgrades alternate between two real DuckDB releases, and keep the data', async () => {
  const lab = await startLab({ nodes: 1, library: OTHER_LIBRARY, snapshotEvery: 1 })
  onTestFinished(() => lab.close())
  const control = createLabNodeControl(lab)
  const host = control.addressOf('n1') ?? ''
  const [endpoint] = parsePgUrl(toUrl([host]), { environment: {} })
  const [bundled] = readBundledDuckDBVersion().split('-')
  await queryNode(host, 'CREATE TABLE t AS SELECT 7 AS a')
  for (const [before, after] of [
    ['1.5.5', bundled],
    [bundled, '1.5.5'],
  ]) {
    expect(await new NodeFaults(control).perform('upgrade', 'n1', {})).toMatchObject({
      outcome: { kind: 'done' },
      versions: { before: `DuckDB ${before}`, after: `DuckDB ${after}` },
    })
    expect(endpoint && (await queryNodeVersion(endpoint))).toContain(after)
    expect(await queryNode(host, 'FROM t')).toEqual([7])
  }
})

test('snapshots use a format that both releases read', () => {
  expect(chooseStorageVersion('1.10.0', ['1.4.4'])).toBe('v1.4.0')
  expect(chooseStorageVersion('1.4.4', ['1.5.6-r.1'])).toBe('latest')
})

test('a node refuses or discards a damaged snapshot, which the mutant serves', async () => {
  const { lab, hosts } = await useLab()
  await queryNode(hosts[0], 'CREATE TABLE t AS SELECT 7 AS a')
  const restartAndRead = () =>
    lab
      .restart('n3')
      .then(() => queryNode(hosts[2], 'FROM t'))
      .then(String, String)
  for (const [damage, healthy] of [
    ['corrupt-snapshot', /wrong checksum/],
    ['truncated-snapshot', /wrong checksum/],
    ['foreign-snapshot', /another cluster/],
    ['stale-snapshot', /^7$/],
  ] as const) {
    await lab.kill('n3')
    await lab.corrupt('n3', damage)
    await lab.mutate(new Set(['damaged-snapshot-served']))
    expect(await restartAndRead(), damage).toContain('t does not exist')
    await lab.mutate(new Set())
    expect(await restartAndRead(), damage).toMatch(healthy)
  }
})
