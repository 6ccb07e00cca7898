import { expect, onTestFinished, test } from 'vitest'
import { OwnNamesOnEndpoint } from '../../../src/targets/postgres-protocol/cleanup/find-own.js'
import { openPgTarget } from '../../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import { startServer } from '../../unit/targets/lab-server.js'

const LIMITS = { timeoutMs: 30_000 }

/** Opens several addresses as one endpoint with the generic profile. */
async function openUnknown(ports: readonly number[], tables?: 'local') {
  const hosts = ports.map((port) => `127.0.0.1:${port}`)
  const endpoints = parsePgUrl(`postgres://u@${hosts.join(',')}/lab`, { environment: {} })
  const check = { unprotected: undefined }
  const common = { name: 'subject', endpoints, files: undefined }
  const target = await openPgTarget({ ...common, profile: 'generic', check, cluster: { tables } })
  onTestFinished(() => target.close())
  return { target, hosts, endpoints }
}

test('with node-local tables, each case runs on one node and its state is read there', async () => {
  const ports = [(await startServer()).port, (await startServer()).port]
  const { target, hosts, endpoints } = await openUnknown(ports, 'local')
  expect(target.profile.tables).toBe('local')
  for (const turn of [0, 1, 2]) {
    const scope = { schema: `goldeneye_${turn}`, turn }
    await target.reset(scope)
    const sessions = [await target.open('leader', scope), await target.open('follower', scope)]
    for (const [index, session] of sessions.entries()) {
      const sql = index === 0 ? 'CREATE TABLE t AS SELECT 1 AS a' : 'SELECT a FROM t'
      const { outcomes } = await session.send({ sql, params: [], delivery: 'simple' }, LIMITS)
      expect(outcomes).not.toMatchObject([{ kind: 'error' }])
    }
    expect(await target.state(scope)).toMatchObject([{ kind: 'state', node: hosts[turn % 2] }])
    if (turn > 0) await target.clean(scope)
  }
  // Simulate a killed run: the first scope was not cleaned, and this one is left on the other node.
  await target.reset({ schema: 'goldeneye_left', turn: 1 })
  const own = await OwnNamesOnEndpoint.open(endpoints)
  onTestFinished(() => own.close())
  const left = await own.find()
  expect(left.map(({ name }) => name).sort()).toEqual(['goldeneye_0', 'goldeneye_left'])
  for (const one of left) expect(await own.drop(one)).toBeUndefined()
  expect(await own.find()).toEqual([])
})

test('with shared tables, the state is read from every node', async () => {
  const ports = [(await startServer()).port, (await startServer()).port]
  const { target, hosts } = await openUnknown(ports)
  expect(target.profile.tables).toBe('shared')
  const scope = { schema: 'goldeneye_1', turn: 1 }
  await target.reset(scope)
  const states = await target.state(scope)
  expect(states).toMatchObject(hosts.toReversed().map((node) => ({ kind: 'state', node })))
})
