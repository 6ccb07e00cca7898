import { listAllowedActions } from '../../core/fault-consent.js'
import {
  DAMAGES,
  type Damage,
  explainForbiddenAction,
  type Guarantees,
  type NodeAction,
  type NodeControl,
  RESTORED_NODE,
  UNDONE_BY,
  WAIT_LIMITS_MS,
} from '../../core/node-control.js'
import { quoteShellWord } from '../../core/shell-word.js'
import { runCommand } from '../processes/user-command.js'
import { type ClusterNodes, splitAddress } from './cluster-nodes.js'
import { pingEndpoint } from './connection/ping.js'
import { observeFault, type VerifiedAction } from './fault-effect.js'
import { queryNodeVersion } from './node-version.js'
import { acceptsClients } from './node-witness.js'

/** Commands from the user's config file that act on a cluster's nodes or query their state. */
export interface NodeCommands extends Readonly<Partial<Record<NodeAction, string>>> {
  /** The address of each node that may receive faults, such as `10.0.0.7:5432`, by node name. */
  readonly nodes: Readonly<Record<string, string>>
  /** Prints the name of the node that accepts writes. */
  readonly leader?: string
  /** Prints the version that a node is running. */
  readonly version?: string
  /** Succeeds once the cluster is healthy. */
  readonly healed?: string
  /** For each fault, a command that succeeds once it is in effect. It replaces goldeneye's own check. */
  readonly verify?: Readonly<Partial<Record<VerifiedAction, string>>>
  readonly damages?: readonly Damage[]
  /** The scenarios that the config file allows. */
  readonly allow?: readonly string[]
  /** The scenarios of `--faults`. */
  readonly requested?: readonly string[]
  /** The address of the separate server that `restore` creates. */
  readonly restoreAddress?: string
  readonly quorum?: boolean
  readonly compactionAfter?: number
  /** This and the following durations are in milliseconds. `Guarantees` explains them. */
  readonly resumeWithin?: number
  readonly unreadyWithin?: number
  readonly maxReadyLag?: number
  /** These are not promises, only how long goldeneye waits. */
  readonly takeoverWithin?: number
  readonly restartWithin?: number
  readonly verifyWithin?: Readonly<Partial<Record<VerifiedAction, number>>>
}

const DEFAULT_RESUME_WITHIN_MS = 60_000
const DEFAULT_UNREADY_WITHIN_MS = 10_000
const PING_TIMEOUT_MS = 5_000
/** A readiness check that takes longer counts as failed, as it does for a load balancer. */
const READY_TIMEOUT_MS = 10_000
/** The time limit for the commands that copy a whole database. */
const COPY_TIMEOUT_MS = 600_000
const COPYING_ACTIONS: readonly NodeAction[] = ['backup', 'restore', 'reseed']

const ACTIONS: ReadonlySet<string> = new Set<NodeAction>([
  ...(Object.entries(UNDONE_BY).flat() as NodeAction[]),
  'upgrade',
  'backup',
  'ready',
])

/** Fills the `{node}`, `{host}` and `{port}` placeholders of a command for one node, and `{damage}` if one is given. */
export function expandNodeCommand(
  command: string,
  node: string,
  address: string,
  damage?: Damage,
): string {
  const { host, port } = splitAddress(address)
  const words: Readonly<Record<string, string | undefined>> = { node, host, port, damage }
  return command.replaceAll(/(?<!\$)\{(node|host|port|damage)\}/g, (placeholder, name) => {
    const word = words[name]
    return word === undefined ? placeholder : quoteShellWord(word)
  })
}

function listConfiguredActions(commands: NodeCommands): ReadonlySet<NodeAction> {
  const given = Object.keys(commands).filter((key): key is NodeAction => ACTIONS.has(key))
  return new Set(given.filter((action) => commands[action] !== undefined))
}

/** Returns the address of each node by name, including the server that `restore` creates. */
export function mapNodeAddresses({
  nodes,
  restoreAddress,
}: NodeCommands): ReadonlyMap<string, string> {
  const addresses = new Map(Object.entries(nodes))
  if (restoreAddress !== undefined) addresses.set(RESTORED_NODE, restoreAddress)
  return addresses
}

/** Returns undefined if the action has the default time limit of a command. */
function getCommandTimeoutMs(action: NodeAction): number | undefined {
  if (action === 'ready') return READY_TIMEOUT_MS
  return COPYING_ACTIONS.includes(action) ? COPY_TIMEOUT_MS : undefined
}

/** Every fault is injected here, and only with the user's consent. Configuring a command is not consent. */
export function createCommandRunner(
  commands: NodeCommands,
): Required<Pick<NodeControl, 'actions' | 'allowed' | 'act'>> {
  const allowed = listAllowedActions([...(commands.allow ?? []), ...(commands.requested ?? [])])
  const act = async (action: NodeAction, node: string, damage?: Damage): Promise<void> => {
    const forbidden = explainForbiddenAction(action, { allowed })
    if (forbidden !== undefined) throw new Error(forbidden)
    const [command, address] = [commands[action], mapNodeAddresses(commands).get(node)]
    if (command === undefined || address === undefined) return
    await runCommand(expandNodeCommand(command, node, address, damage), getCommandTimeoutMs(action))
  }
  return { actions: listConfiguredActions(commands), allowed, act }
}

export function readGuarantees({
  quorum = false,
  resumeWithin,
  unreadyWithin,
  maxReadyLag,
}: NodeCommands): Guarantees {
  return {
    hasQuorum: quorum,
    resumeWithinMs: resumeWithin ?? (quorum ? DEFAULT_RESUME_WITHIN_MS : undefined),
    unreadyWithinMs: unreadyWithin ?? DEFAULT_UNREADY_WITHIN_MS,
    lagMsMax: maxReadyLag,
  }
}

/** A server that is already listening may hold the user's data, and would be mistaken for the restored one. */
async function explainUnsafeRestore(
  address: string,
  cluster: ClusterNodes,
): Promise<string | undefined> {
  if (cluster.all.some((node) => node.address === address))
    return `"restoreAddress" is in the subject's URL; restore into a separate server`
  const presence = await pingEndpoint(cluster.findNodeAt(address).settings, PING_TIMEOUT_MS)
  if (presence !== 'there') return undefined
  return `a server is already running at ${address}; stop it, or change "restoreAddress"`
}

/**
 * Controls a cluster through the user's commands. If a status command is not configured, the nodes
 * are queried with SQL instead.
 */
export function createCommandControl(commands: NodeCommands, cluster: ClusterNodes): NodeControl {
  const nodes = new Map(Object.entries(commands.nodes))
  const addresses = mapNodeAddresses(commands)
  const { leader, healed, restoreAddress } = commands
  const nameAt = (address: string) => [...addresses].find(([, one]) => one === address)?.[0]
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
    node === RESTORED_NODE && restoreAddress !== undefined
      ? cluster.findNodeAt(restoreAddress).settings
      : cluster.all.find(({ address }) => address === nodes.get(node))?.settings
  const runner = createCommandRunner(commands)
  const findLeader = () =>
    leader === undefined ? leaderBySql() : runLeaderCommand(leader).catch(() => undefined)
  if (leader !== undefined)
    cluster.leaders.useCommand(async () => nodes.get((await findLeader()) ?? ''))
  return {
    nodes: [...nodes.keys()],
    ...runner,
    guarantees: readGuarantees(commands),
    waitLimitsMs: {
      takeover:
        commands.takeoverWithin ?? Math.max(WAIT_LIMITS_MS.takeover, commands.resumeWithin ?? 0),
      restart: commands.restartWithin,
    },
    compactionAfter: commands.compactionAfter,
    damages: commands.damages ?? DAMAGES,
    nameAt,
    addressOf: (node) => addresses.get(node),
    leader: findLeader,
    whyUnsafe: async (action) =>
      action === 'restore' && restoreAddress !== undefined
        ? explainUnsafeRestore(restoreAddress, cluster)
        : undefined,
    observe: (action, node, damage) => {
      const address = addresses.get(node) ?? ''
      const verify = commands.verify?.[action as VerifiedAction]
      return observeFault(action, {
        endpoint: findEndpoint(node),
        peers: cluster.all.filter((one) => one.address !== address).map(({ settings }) => settings),
        isLeader: async () => (await findLeader()) === node,
        verifyCommand: verify && expandNodeCommand(verify, node, address, damage),
        withinMs: commands.verifyWithin?.[action as VerifiedAction],
      })
    },
    readVersion: async (node) => {
      const address = addresses.get(node) ?? ''
      if (commands.version === undefined)
        return queryNodeVersion(cluster.findNodeAt(address).settings)
      const printed = await runCommand(expandNodeCommand(commands.version, node, address))
      if (printed === '') throw new Error('the "version" command printed nothing')
      return printed
    },
    isReady: (node) =>
      runner.act('ready', node).then(
        () => commands.ready !== undefined,
        () => false,
      ),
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
