import { once } from 'node:events'
import { createServer, type Server } from 'node:net'
import type { EngineSession, Login } from '../../src/lab/engine.js'
import { type PgServer, startPgServer } from '../../src/lab/pgwire/server.js'
import type { Store } from './store.js'

export const HOST = '127.0.0.1'
/** A node that misses more records than this counts as behind the compacted log. */
export const COMPACTION_AFTER = 500

/** A record of the replicated log, as what it does to a store. */
export type LogRecord = (store: Store) => void

interface NodeHost {
  readonly log: readonly LogRecord[]
  readonly openStore: () => Promise<Store>
  /** Called before a node that was wiped or is behind the compacted log catches up. */
  readonly restore: (store: Store) => void
  readonly connect: (store: Store, login: Login) => Promise<EngineSession>
}

/** A store and its port. Every action does nothing if it does not apply to the current state. */
export class Node {
  port = 0
  /** Undefined after a wipe. */
  store: Store | undefined
  private server: PgServer | undefined
  /** Resets connections while the node is stopped, so that no other program can take its port. */
  private placeholder: Server | undefined
  private isReceiving = false
  private awake: Promise<void> = Promise.resolve()
  private wake: (() => void) | undefined

  constructor(
    readonly name: string,
    private readonly host: NodeHost,
  ) {}

  get isServing(): boolean {
    return this.server !== undefined && this.wake === undefined
  }

  waitUntilAwake(): Promise<void> {
    return this.awake
  }

  /** Queues the records that the store lacks before `end`, unless the node is stopped or paused. */
  receive(end = this.host.log.length): void {
    const { store } = this
    if (!store || !this.isReceiving) return
    for (const record of this.host.log.slice(store.position, end)) record(store)
    store.position = Math.max(store.position, end)
  }

  /** Catches up, from the first record after a wipe, and then accepts clients. */
  async start(): Promise<void> {
    if (this.server) return
    const isWiped = this.store === undefined
    const store = this.store ?? (await this.host.openStore())
    this.store = store
    this.catchUp(store, isWiped)
    await store.machine.done
    this.releasePort()
    const open = (login: Login) => this.awake.then(() => this.host.connect(store, login))
    const options = { host: HOST, port: this.port, engine: { open } }
    this.server = await startPgServer({ ...options, mutations: new Set() })
    this.port = this.server.port
  }

  /** Drops all connections. A statement that has started may still commit. */
  async stop(): Promise<void> {
    if (!this.server) return
    const closed = this.server.close()
    this.server = undefined
    this.placeholder = createServer((socket) => socket.resetAndDestroy())
    await once(this.placeholder.listen(this.port, HOST), 'listening')
    this.resume()
    await closed
    this.isReceiving = false
    this.store?.announce('stopped')
  }

  async wipe(): Promise<void> {
    await this.stop()
    const { store } = this
    this.store = undefined
    await store?.close()
  }

  pause(): void {
    if (!this.isServing) return
    this.isReceiving = false
    this.awake = new Promise((resolve) => {
      this.wake = resolve
    })
  }

  resume(): void {
    if (!this.wake || !this.store) return
    this.catchUp(this.store, false)
    this.wake()
    this.wake = undefined
  }

  async close(): Promise<void> {
    await this.wipe()
    this.releasePort()
  }

  private catchUp(store: Store, isWiped: boolean): void {
    this.isReceiving = true
    if (isWiped || this.host.log.length - store.position > COMPACTION_AFTER) {
      store.announce(isWiped ? 'rebuilding' : 'resyncing')
      this.host.restore(store)
    }
    this.receive()
    store.announce('caught-up')
  }

  private releasePort(): void {
    this.placeholder?.close()
    this.placeholder = undefined
  }
}
