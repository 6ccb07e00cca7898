import type { EngineSession, Login } from '../../src/lab/engine.js'
import type { Entry } from '../../src/lab/entry.js'
import { ClusterSession } from '../../src/lab/session.js'
import { markEntrySkipped } from '../../src/lab/wrong-entries.js'
import type { Fault, Mistake } from './mistake.js'
import { HOST, type LogRecord, Node } from './node.js'
import type { ClusterState, Protocol } from './protocol.js'
import { ClientSession } from './sessions.js'
import { Store } from './store.js'

const NODE_NAMES = ['n1', 'n2', 'n3']

const ACTIONS: Readonly<Record<Fault, (node: Node) => Promise<void> | void>> = {
  kill: (node) => node.stop(),
  drain: (node) => node.stop(),
  wipe: (node) => node.wipe(),
  start: (node) => node.start(),
  pause: (node) => node.pause(),
  continue: (node) => node.resume(),
}

interface ClusterOptions {
  /** Undefined for a correct cluster. */
  readonly mistake: Mistake | undefined
  readonly hasFaults: boolean
  /** Observes the clients of a correct cluster. */
  readonly wrapClient?: Protocol['wrapClient']
}

export async function withCluster<T>(
  options: ClusterOptions,
  use: (cluster: Cluster) => Promise<T>,
): Promise<T> {
  const cluster = new Cluster(options)
  try {
    for (const name of NODE_NAMES) await cluster.inject('start', name)
    return await use(cluster)
  } finally {
    await cluster.close()
  }
}

/**
 * In-memory DuckDBs in this process. Each accepts writes, and all execute them in the same order.
 * The log is outside the nodes and is never lost, so a write needs no quorum.
 */
export class Cluster implements ClusterState {
  readonly nodes: readonly Node[]
  /** When the leader fails, the first serving node takes over. Only mistakes treat it differently. */
  leader: Node | undefined
  term = 0
  /** How often a node was killed, drained or paused. */
  faultCount = 0
  readonly log: LogRecord[] = []
  private readonly protocol: Protocol
  private readonly clients = new Map<string, ClientSession>()
  private readonly lastActions = new Map<Node, Promise<unknown>>()
  private clientCount = 0

  constructor(private readonly options: ClusterOptions) {
    this.nodes = NODE_NAMES.map((name, index) => this.createNode(name, index))
    this.protocol = options.mistake?.createProtocol?.(this) ?? { wrapClient: options.wrapClient }
  }

  get url(): string {
    return `postgres://bench@${this.nodes.map(({ port }) => `${HOST}:${port}`).join(',')}/memory`
  }

  getNode(name: string): Node {
    const node = this.nodes.find((one) => one.name === name)
    if (!node) throw new Error(`there is no node ${name}`)
    return node
  }

  /** Injects or repairs a fault, after the node's earlier ones. */
  async inject(fault: Fault, name: string): Promise<void> {
    const node = this.getNode(name)
    const done = Promise.allSettled([this.lastActions.get(node)]).then(async () => {
      const wasServing = node.isServing
      this.protocol.beforeFault?.(fault, node)
      await ACTIONS[fault](node)
      if (wasServing && !node.isServing) this.faultCount += 1
      this.elect()
    })
    this.lastActions.set(node, done)
    await done
  }

  async close(): Promise<void> {
    await Promise.allSettled(this.lastActions.values())
    for (const node of this.nodes) await node.close()
  }

  private createNode(name: string, index: number): Node {
    const mistake: Partial<Mistake> = this.options.mistake ?? {}
    const log = (entry: Entry, origin: Store): void => this.replicate(entry, origin)
    const node: Node = new Node(name, {
      log: this.log,
      openStore: () => Store.open({ mistake, log, timeZone: mistake.timeZones?.[index] }),
      restore: (store) => this.protocol.restore?.(node, store),
      connect: (store, login) => this.connect(node, store, login),
    })
    return node
  }

  private elect(): void {
    if (this.leader?.isServing) return
    this.leader?.store?.announce('deposed')
    this.leader = this.nodes.find(({ isServing }) => isServing)
    this.term += 1
    this.leader?.store?.announce('elected')
  }

  private append(record: LogRecord): void {
    this.log.push(record)
    for (const node of this.nodes) node.receive()
  }

  private replicate(entry: Entry, origin: Store): void {
    const isInBatch = entry.kind === 'execute' && this.clients.get(entry.session)?.isInBatch
    const sent = this.options.mistake?.keepsBatches && isInBatch ? markEntrySkipped(entry) : entry
    const record: LogRecord = (store) => store.machine.push([store === origin ? entry : sent])
    this.append(this.protocol.buildRecord?.(entry, origin) ?? record)
  }

  private async connect(node: Node, origin: Store, login: Login): Promise<EngineSession> {
    this.clientCount += 1
    const id = `${this.clientCount}.`
    this.append((store) => {
      if (store !== origin) store.openReplicaSession(id, login)
    })
    const { machine, gate } = origin
    const end = () => {
      this.clients.delete(id)
      this.replicate({ kind: 'close', sessions: id }, origin)
    }
    const inner = new ClusterSession(id, await origin.openSession(id, login), {
      machine,
      gate,
      end,
      catchUp: () => machine.done,
      logsVolatile: () => this.options.mistake?.logsVolatile?.(client.sql) ?? false,
    })
    const client: ClientSession = new ClientSession(inner, {
      machine,
      waitUntilAwake: () => node.waitUntilAwake(),
      // A node that catches up would skip an interrupted statement that the others have executed.
      interruptsTransactions: !this.options.hasFaults,
    })
    // Every node has a connection for this client, even if it never wrote.
    client.close = async () => end()
    this.clients.set(id, client)
    return this.protocol.wrapClient?.(client, node) ?? client
  }
}
