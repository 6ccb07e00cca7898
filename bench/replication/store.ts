import type { EngineSession, Login } from '../../src/lab/engine.js'
import type { Entry } from '../../src/lab/entry.js'
import { type LocalEngine, openLocalEngine } from '../../src/lab/local-engine.js'
import { Machine, type MachineSession } from '../../src/lab/machine.js'
import { ReadGate } from '../../src/lab/read-gate.js'
import type { Change, Mistake } from './mistake.js'
import { ReplicaSession } from './sessions.js'

interface StoreOptions {
  readonly mistake: Partial<Mistake>
  readonly timeZone: string | undefined
  readonly log: (entry: Entry, origin: Store) => void
}

/** A node's data: an in-memory DuckDB that survives every fault except a wipe. */
export class Store {
  readonly gate = new ReadGate()
  readonly machine: Machine
  /** How many records of the log this store has received. */
  position = 0
  private readonly shared = new Map<string, string>()
  private admin: EngineSession | undefined

  private constructor(
    private readonly engine: LocalEngine,
    private readonly options: StoreOptions,
  ) {
    const log = (entry: Entry): void => options.log(entry, this)
    this.machine = new Machine({ engine, gate: this.gate, log, index: 0, readsEarly: () => false })
  }

  static async open(options: StoreOptions): Promise<Store> {
    return new Store(await openLocalEngine({ path: ':memory:', folders: [] }), options)
  }

  async openSession(id: string, login: Login): Promise<MachineSession> {
    const session = await this.machine.session(id, login)
    const { timeZone } = this.options
    if (timeZone) await session.engine.execute(`SET TimeZone = '${timeZone}'`, [])
    return session
  }

  /** Opens a connection for a client of another node, before the next entry. */
  openReplicaSession(id: string, login: Login): void {
    const { machine, shared, options } = this
    void machine.betweenEntries(async () => {
      const opened = await this.openSession(id, login)
      const session = opened.engine
      const engine = new ReplicaSession(session, async (sql, parameters) => {
        // A real node returns to the time zone of its machine, but these share one process.
        if (options.timeZone && /^RESET TimeZone$/i.test(sql))
          return session.execute(`SET TimeZone = '${options.timeZone}'`, [])
        const wrong = await options.mistake.apply?.({ sql, parameters, session, shared })
        return wrong ?? session.execute(sql, parameters)
      })
      machine.sessions.set(id, { ...opened, engine })
    })
  }

  /** Tells the mistake about a change, after the entries received so far. */
  announce(change: Change): void {
    const { machine, shared, options } = this
    this.administer(async (admin) => {
      const sessions = [...machine.sessions.values()]
      await options.mistake.onChange?.(change, { admin, sessions, shared })
    })
  }

  /** Runs a call on a connection that belongs to no client, after the entries received so far. */
  administer(call: (admin: EngineSession) => Promise<void>): void {
    void this.machine.betweenEntries(async () => {
      this.admin ??= await this.engine.open()
      await call(this.admin)
    })
  }

  async close(): Promise<void> {
    await this.machine.done
    await this.engine.close()
  }
}
