import { expect, test } from 'vitest'
import { ClusterNodes } from '../../../src/targets/postgres-protocol/cluster-nodes.js'
import {
  createCommandControl,
  expandNodeCommand,
} from '../../../src/targets/postgres-protocol/command-control.js'
import { postgres } from '../../../src/targets/profile/postgres.js'

const NODES = { n1: 'a:5432', "it's": '[::1]:5433' }
const NOBODY = new ClusterNodes([], postgres)

test('substitutes the node name and address as quoted shell words', () => {
  const command = 'ssh {host} stop --port {port} {node} ${node}'
  expect(expandNodeCommand(command, 'n1', NODES.n1)).toBe('ssh a stop --port 5432 n1 ${node}')
  expect(expandNodeCommand(command, "it's", NODES["it's"])).toBe(
    "ssh ::1 stop --port 5433 'it'\\''s' ${node}",
  )
})

test("runs an action's command and reports why it failed", async () => {
  const control = createCommandControl(
    {
      nodes: NODES,
      requested: ['kill-leader'],
      kill: 'test {node} = n1 || echo {node} stays >&2; test {node} = n1',
    },
    NOBODY,
  )
  expect([...control.actions]).toEqual(['kill'])
  await control.act('kill', 'n1')
  await expect(control.act('kill', "it's")).rejects.toThrow("it's stays")
})

test('uses commands to find the leader and check cluster health', async () => {
  const control = createCommandControl(
    { nodes: NODES, leader: 'echo n1', healed: 'echo n2 is away >&2; exit 1' },
    NOBODY,
  )
  expect(await control.leader()).toBe('n1')
  expect(await control.whyUnhealthy()).toContain('n2 is away')
})

test.each([
  ['echo pod/n1', 'the "leader" command printed pod/n1, expected one of n1, it\'s'],
  ['echo no leader yet >&2; exit 1', 'no leader yet'],
])('reports the cluster as unhealthy without a leader: %s', async (leader, says) => {
  const control = createCommandControl({ nodes: NODES, leader, healed: 'true' }, NOBODY)
  expect(await control.leader()).toBeUndefined()
  expect(await control.whyUnhealthy()).toContain(says)
})

test.each(['kill', 'start', 'wipe', 'reseed'] as const)(
  'a configured %s command does not run without a request for its kind of fault',
  async (action) => {
    const commands = { nodes: NODES, [action]: 'true', requested: ['pause-leader'] }
    await expect(createCommandControl(commands, NOBODY).act(action, 'n1')).rejects.toThrow(
      '--faults',
    )
  },
)
