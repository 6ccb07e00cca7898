import type { ClientEvent, ClientGroup, OwnLoad } from '../core/client.js'
import type { Reply } from '../core/outcome.js'
import { aloneIn, type Plan } from '../core/plan.js'
import type { StateOptions } from '../core/state.js'
import type { Limits } from '../core/target.js'
import { type ClientEnvironment, type ClientPrograms, runClients } from './clients.js'
import { NodeChecks } from './cluster/node-checks.js'
import type { Losses } from './losses.js'
import { NodeFaults } from './node-faults.js'
import { CLOSED, type OpenSessions } from './open-sessions.js'
import { OwnLoadMeter } from './own-load.js'
import { Silence } from './silence.js'
import { sendInWorkingMode } from './working-mode.js'

export interface ClientOptions {
  readonly limits: Limits
  readonly nowNs: () => bigint
  readonly stateOptions?: StateOptions
  readonly programs?: ClientPrograms
  readonly watch?: { readonly sends?: () => void }
  /** Called whenever a group of concurrent clients ends, for any reason. */
  readonly onClients?: (group: ClientGroup) => void
  readonly isTimeUp?: (withinMs?: number) => boolean
}

export function listSelfConnectingSessions(
  { clients = [] }: Plan,
  programs?: ClientPrograms,
): ReadonlySet<string> {
  const connecting = clients.filter(({ program }) => programs?.get(program)?.connects)
  return new Set(connecting.map(({ session }) => session))
}

/** Runs the groups of concurrent clients that lie between a plan's steps. */
export class ClientGroups {
  readonly events: (readonly ClientEvent[])[] = []
  readonly loads: OwnLoad[] = []
  private readonly silence: Silence
  private readonly shared = new Map<() => unknown, unknown>()

  constructor(
    private readonly plan: Plan,
    private readonly around: { readonly sessions: OpenSessions; readonly losses: Losses },
    private readonly execution: ClientOptions,
  ) {
    this.silence = new Silence(execution.nowNs)
  }

  async run(at: number): Promise<void> {
    const specs = this.plan.clients?.filter((client) => client.at === at) ?? []
    if (specs.length === 0) return
    const { execution } = this
    const { sessions, losses } = this.around
    const { programs = new Map(), nowNs, limits, watch } = execution
    const connecting = listSelfConnectingSessions(this.plan, programs)
    const faults = new NodeFaults(sessions.target.control)
    const nodes = new NodeChecks(sessions, execution)
    const areSpread = await nodes.spreadWriters(specs)
    const statuses = new Map<string, Reply['status']>()
    const environment: ClientEnvironment = {
      nodes,
      isTimeUp: execution.isTimeUp,
      programs,
      nowNs,
      signal: limits.signal,
      share: this.share,
      send: async (name, statement, isNodePaused) => {
        watch?.sends?.()
        const ofClient = { ...limits, isConcurrent: true, isNodePaused }
        const invokedNs = nowNs()
        const session = sessions.get(name)?.session
        const reply = await sendInWorkingMode(statement, {
          send: async (one) => (await session?.send(one, ofClient)) ?? CLOSED,
          before: statuses.get(name) ?? 'I',
        })
        statuses.set(name, reply.status)
        sessions.recordWrites(name, statement, reply)
        if (connecting.has(name) || faults.hasAny) return reply
        const record = { stepIndex: 0, session: name, invokedNs, completedNs: nowNs(), ...reply }
        // Report the statement alone, because the client's earlier statements are not part of any plan.
        losses.look({ plan: aloneIn(this.plan, name, statement), records: [record] })
        return reply
      },
      reopen: async (name) => void (await sessions.reopen(name, limits)),
      open: (...call) => sessions.attempt(...call),
      close: (name) => sessions.close(name),
      nodeOf: (name) => sessions.nodeOf(name),
      cut: (name) => {
        faults.hasAny = true
        sessions.get(name)?.session.cut?.()
      },
      faults,
      silence: this.silence,
      usage: () => sessions.target.usage?.(),
    }
    const meter = new OwnLoadMeter(nowNs)
    const events: ClientEvent[] = []
    try {
      await runClients(specs, environment, events)
    } finally {
      await faults.repair(limits.signal)
      await nodes.close()
      // Sessions on a failed node have lost their connections.
      if (faults.hasAny) await sessions.reopenAll(limits)
      const ownLoad = meter.stop()
      this.events.push(events)
      this.loads.push(ownLoad)
      execution.onClients?.({ at, events, ownLoad })
    }
    if (areSpread) await nodes.readAll()
  }

  private readonly share = <T>(make: () => T): T => {
    if (!this.shared.has(make)) this.shared.set(make, make())
    return this.shared.get(make) as T
  }
}
