import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import type { NodeControl } from '../../src/core/node-control.js'
import { getFirstCell } from '../../src/targets/first-cell.js'
import { createCommandControl } from '../../src/targets/postgres-protocol/command-control.js'
import { openPgTarget } from '../../src/targets/postgres-protocol/open-pg-target.js'
import { PgLink } from '../../src/targets/postgres-protocol/pg-link.js'
import {
  type ConnectionSettings,
  formatAddress,
} from '../../src/targets/postgres-protocol/settings/connection-settings.js'
import { findPostgres } from '../../src/targets/postgres-server/binaries.js'
import {
  type PostgresCluster,
  startPostgresCluster,
} from '../../src/targets/postgres-server/cluster.js'
import { postgres } from '../../src/targets/profile/postgres.js'
import { OWN_SERVER } from './session.js'

const LIMITS = { timeoutMs: 30_000, cancelGraceMs: 1000, expects: [] }

/** Queries a node on a dedicated connection. */
async function ask(settings: ConnectionSettings, sql: string): Promise<string> {
  const link = await PgLink.open(settings)
  try {
    return getFirstCell(await link.query(sql, LIMITS)) ?? ''
  } finally {
    await link.close()
  }
}

const found = findPostgres({ path: process.env.PATH })

if (found.kind === 'none') {
  process.stderr.write(`SKIPPED: the tests of nodes that fail; ${found.reason}\n`)
  test.skip(`nodes that fail: ${found.reason}`)
} else {
  let cluster: PostgresCluster
  beforeAll(async () => {
    cluster = await startPostgresCluster({ programs: found, standbys: 2, replication: 'async' })
  })
  afterAll(() => cluster.stop())

  test('finds the new leader while the old one is paused', async () => {
    const [first, second] = cluster.endpoints as readonly [ConnectionSettings, ConnectionSettings]
    const pidOf = async (node: ConnectionSettings) =>
      (await ask(node, "SELECT pg_read_file('postmaster.pid')")).split('\n')[0]
    const pids = `case {node} in n1) p=${await pidOf(first)};; *) p=${await pidOf(second)};; esac`
    const signal = (name: string) => `${pids}; kill -${name} $p $(pgrep -P $p)`
    const commands = {
      nodes: { n1: formatAddress(first), n2: formatAddress(second) },
      pause: signal('STOP'),
      continue: signal('CONT'),
      requested: ['pause-leader'],
    }
    const target = await openPgTarget({
      name: 'subject',
      profile: postgres,
      files: undefined,
      containment: OWN_SERVER,
      endpoints: cluster.endpoints,
      control: (nodes) => createCommandControl(commands, nodes),
    })
    onTestFinished(() => target.close())
    const control = target.control as NodeControl
    expect(await control.leader()).toBe('n1')
    expect(await control.whyUnhealthy()).toBeUndefined()
    await control.act('pause', 'n1')
    onTestFinished(() => control.act('continue', 'n1'))
    const next = control.leader()
    await ask(second, 'SELECT pg_promote()')
    expect(await next).toBe('n2')
  })

  test('a standby that follows a different primary is unhealthy, even if it is ahead', async () => {
    const [first, ...others] = cluster.endpoints
    const target = await openPgTarget({
      name: 'subject',
      profile: postgres,
      files: undefined,
      containment: OWN_SERVER,
      endpoints: others,
      control: (nodes) => createCommandControl({ nodes: { n2: formatAddress(first) } }, nodes),
    })
    onTestFinished(() => target.close())
    await ask(first, 'CREATE TABLE ahead AS SELECT 1')
    await ask(first, 'SELECT pg_switch_wal()')
    await ask(first, 'CREATE TABLE further AS SELECT 1')
    await expect.poll(() => target.control?.whyUnhealthy()).toContain('ahead of its primary')
  })
}
