import {
  DAMAGES,
  type Damage,
  type Guarantees,
  type NodeAction,
  type NodeControl,
  RESTORED_NODE,
} from '../core/node-control.js'
import { type Lab, SNAPSHOT_EVERY } from './lab.js'

type Act = (lab: Lab, node: string, damage: Damage) => void | Promise<void>

const ACTS: Readonly<Partial<Record<NodeAction, Act>>> = {
  kill: (lab, node) => lab.kill(node),
  drain: (lab, node) => lab.stop(node),
  start: (lab, node) => lab.restart(node),
  wipe: (lab, node) => lab.wipe(node),
  pause: (lab, node) => lab.pause(node),
  continue: (lab, node) => lab.continue(node),
  isolate: (lab, node) => lab.isolate(node),
  reconnect: (lab, node) => lab.reconnect(node),
  upgrade: (lab, node) => lab.upgrade(node),
  corrupt: (lab, node, damage) => lab.corrupt(node, damage),
  reseed: (lab, node) => lab.reseed(node),
  backup: (lab) => lab.backUp(),
  restore: (lab) => lab.restore(),
  'discard-restore': (lab) => lab.discardRestored(),
}

const GUARANTEES: Guarantees = {
  hasQuorum: true,
  // An election is immediate. The limit leaves room for an overloaded machine.
  resumeWithinMs: 30_000,
  unreadyWithinMs: 1_000,
  lagMsMax: undefined,
}

export const LAB_ACTIONS: ReadonlySet<NodeAction> = new Set([
  ...Object.keys(ACTS),
  'ready',
] as NodeAction[])

/** Lets a run inject faults into the nodes of its lab. */
export function createLabNodeControl(lab: Lab): NodeControl {
  const listAddresses = () => {
    const restored = lab.restoredEndpoint && { ...lab.restoredEndpoint, name: RESTORED_NODE }
    const all = restored ? [...lab.endpoints, restored] : lab.endpoints
    return all.map(({ name, host, port }) => ({ name, address: `${host}:${port}` }))
  }
  return {
    nodes: lab.endpoints.map(({ name }) => name),
    actions: LAB_ACTIONS,
    guarantees: GUARANTEES,
    compactionAfter: SNAPSHOT_EVERY,
    damages: DAMAGES,
    ownsNodes: true,
    nameAt: (address) => listAddresses().find((one) => one.address === address)?.name,
    addressOf: (node) => listAddresses().find(({ name }) => name === node)?.address,
    leader: async () => lab.leader(),
    act: async (action, node, damage = DAMAGES[0]) => ACTS[action]?.(lab, node, damage),
    readVersion: async (node) => lab.describeVersion(node),
    isReady: async (node) => lab.isReady(node),
    // A node counts as up once it has replayed the log as of its start.
    whyUnhealthy: async () => {
      const down = (await lab.status()).find(({ state }) => state !== 'up')
      return down && `${down.name} is ${down.state}`
    },
  }
}
