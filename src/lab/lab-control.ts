import type { NodeAction, NodeControl } from '../model/node-control.js'
import type { Lab } from './lab.js'
import { canPause } from './node-process.js'

type Act = (lab: Lab, node: string) => Promise<void>

const ACTS: Readonly<Partial<Record<NodeAction, Act>>> = {
  kill: (lab, node) => lab.kill(node),
  drain: (lab, node) => lab.stop(node),
  start: (lab, node) => lab.restart(node),
  wipe: (lab, node) => lab.wipe(node),
  pause: (lab, node) => lab.pause(node),
  continue: (lab, node) => lab.continue(node),
}

export const LAB_ACTIONS: ReadonlySet<NodeAction> = new Set(
  (Object.keys(ACTS) as NodeAction[]).filter((action) => canPause() || action !== 'pause'),
)

/** Lets a run inject faults into the nodes of its lab. */
export function createLabNodeControl(lab: Lab): NodeControl {
  return {
    nodes: lab.endpoints.map(({ name }) => name),
    actions: LAB_ACTIONS,
    nameAt: (address) =>
      lab.endpoints.find(({ host, port }) => address === `${host}:${port}`)?.name,
    leader: async () => lab.leader(),
    act: async (action, node) => ACTS[action]?.(lab, node),
    // A node counts as up once it has replayed the log as of its start.
    whyUnhealthy: async () => {
      const down = (await lab.status()).find(({ state }) => state !== 'up')
      return down && `${down.name} is ${down.state}`
    },
  }
}
