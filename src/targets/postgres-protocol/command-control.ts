import type { NodeAction, NodeControl } from '../../model/node-control.js'
import { quoteShellWord } from '../../model/shell-word.js'
import { runCommand } from '../processes/user-command.js'
import type { ClusterNodes } from './cluster-nodes.js'
import { observeFault, type VerifiedAction } from './fault-effect.js'
import { acceptsClients } from './node-witness.js'

/** Commands from the user's config file that act on a cluster's nodes or query their state. */
export interface NodeCommands extends Readonly<Partial<Record<NodeAction, string>>> {
  /** The address of each node that may receive faults, such as `10.0.0.7:5432`, by node name. */
  readonly nodes: Readonly<Record<string, string>>
  /** Prints the name of the node that accepts writes. */
  readonly leader?: string
  /** Succeeds once the cluster is healthy. */
  readonly healed?: string
  /** For each fault, a command that succeeds once it is in effect. It replaces goldeneye's own check. */
  readonly verify?: Readonly<Partial<Record<VerifiedAction, string>>>
}

/** Fills the `{node}`, `{host}` and `{port}` placeholders of a command for one node. */
export function expandNodeCommand(command: string, node: string, address: string): string {
  const at = address.lastIndexOf(':')
  const host = address.slice(0, at).replace(/^\[(.*)\]$/, '$1')
  const words: Readonly<Record<string, string>> = { node, host, port: address.slice(at + 1) }
  return command.replaceAll(/(?<!\$)\{(node|host|port)\}/g, (_, name) =>
    quoteShellWord(words[name] ?? ''),
  )
}

export function listConfiguredActions({
  nodes,
  leader,
  healed,
  verify,
  ...acts
}: NodeCommands): ReadonlySet<NodeAction> {
  return new Set(Object.keys(acts) as NodeAction[])
}

/**
 * Controls a cluster through the user's commands. If a status command is not configured, the nodes
 * are queried with SQL instead.
 */
export function createCommandControl(commands: NodeCommands, cluster: ClusterNodes): NodeControl {
  const nodes = new Map(Object.entries(commands.nodes))
  const { leader, healed } = commands
  const nameAt = (address: string) => [...nodes].find(([, one]) => one === address)?.[0]
  const leaderBySql = async () => {
    const node = await cluster.leaderNow()
    return node && nameAt(node.address)
  }
  const runLeaderCommand = async (command: string) => {
    const name = await runCommand(command)
    if (nodes.has(name)) return name
    throw new Error(
      `the "leader" command printed ${name}, expected one of ${[...nodes.keys()].join(', ')}`,
    )
  }
  const findEndpoint = (node: string) =>
    cluster.all.find(({ address }) => address === nodes.get(node))?.settings
  const findLeader = () =>
    leader === undefined ? leaderBySql() : runLeaderCommand(leader).catch(() => undefined)
  return {
    nodes: [...nodes.keys()],
    actions: listConfiguredActions(commands),
    nameAt,
    leader: findLeader,
    observe: (action, node) => {
      const address = nodes.get(node) ?? ''
      const verify = commands.verify?.[action as VerifiedAction]
      return observeFault(action, {
        endpoint: findEndpoint(node),
        peers: cluster.all.filter((one) => one.address !== address).map(({ settings }) => settings),
        isLeader: async () => (await findLeader()) === node,
        verifyCommand: verify && expandNodeCommand(verify, node, address),
      })
    },
    act: async (action, node) => {
      const [command, address] = [commands[action], nodes.get(node)]
      if (command !== undefined && address !== undefined)
        await runCommand(expandNodeCommand(command, node, address))
    },
    isUp: async (node) => {
      const endpoint = findEndpoint(node)
      return endpoint !== undefined && acceptsClients(endpoint)
    },
    whyUnhealthy: async () => {
      try {
        if (leader !== undefined) await runLeaderCommand(leader)
        if (healed === undefined) return await cluster.whyUnhealthy()
        await runCommand(healed)
      } catch (error) {
        return (error as Error).message
      }
    },
  }
}
