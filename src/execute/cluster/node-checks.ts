import { setTimeout as pause } from 'node:timers/promises'
import type { Note } from '../../core/client.js'
import { isSuccess } from '../../core/outcome.js'
import type { ClientSpec } from '../../core/plan.js'
import type { NodeState, StateOptions } from '../../core/state.js'
import type { Limits } from '../../core/target.js'
import { rotatesCases } from '../../core/topology.js'
import type { OpenSessions } from '../open-sessions.js'
import { describeNewConnections, listWriteAddresses, ProbeConnection } from './probe-connection.js'

const RETRY_MS = 200

/** Places one group of concurrent clients on a cluster, and inspects its nodes for them. The caller must close it. */
export class NodeChecks {
  /** One for each node that accepted a write before the first fault. */
  private standing: ProbeConnection[] | undefined

  constructor(
    private readonly sessions: OpenSessions,
    private readonly options: { readonly limits: Limits; readonly stateOptions?: StateOptions },
  ) {}

  /** If the case's sessions share one node, moves its writers to all writable ones. Returns whether it did. */
  async spreadWriters(clients: readonly ClientSpec[]): Promise<boolean> {
    const { sessions } = this
    const writers = clients.filter(({ session }) => sessions.isWriter(session))
    const sharesNode = this.isReplicated && rotatesCases(sessions.target.facts.topology)
    if (writers.length < 2 || !sharesNode || sessions.scope.clientsWait) return false
    await this.readAll()
    sessions.spreadsWriters = true
    for (const { session } of writers) await this.moveWriter(session)
    return true
  }

  /** Reconnects a session to the next node, if it is a connected writer. */
  async moveWriter(name: string): Promise<void> {
    const { sessions, options } = this
    if (sessions.isWriter(name) && sessions.get(name)) await sessions.reopen(name, options.limits)
  }

  /** Does nothing unless the writers are spread, because they are on the leader otherwise. */
  async moveWriterToLeader(name: string, leader: string | undefined): Promise<void> {
    const { sessions } = this
    const address = leader && sessions.target.control?.addressOf(leader)
    const isWritable = listWriteAddresses(sessions.target).includes(address ?? '')
    const isMovable = sessions.spreadsWriters && sessions.isWriter(name) && sessions.get(name)
    if (!isWritable || !isMovable || sessions.nodeOf(name) === leader) return
    await sessions.close(name)
    if (!isSuccess(await sessions.attempt(name, () => undefined, address)))
      await sessions.open(name)
  }

  get isReplicated(): boolean {
    return this.sessions.target.facts.topology?.tables === 'replicated'
  }

  /** Reads the case's state on every node, once they agree or their time for that is over. */
  readAll(): Promise<readonly NodeState[]> {
    const { target, scope } = this.sessions
    return target.state(scope, { ...this.options.stateOptions, expected: [] })
  }

  /** Writes through each writable node, on connections that stay open from one call to the next. */
  async findStalledConnection(withinMs: number): Promise<Note | undefined> {
    const {
      sessions,
      options: { limits },
    } = this
    if (!this.standing) return void (await this.openStanding())
    for (const probe of this.standing) {
      // The first write may only show that the connection is gone.
      let failure = (await probe.write()) && (await probe.write())
      const untilMs = performance.now() + withinMs
      while (failure && performance.now() < untilMs && !limits.signal?.aborted)
        failure = await pause(RETRY_MS).then(() => probe.write())
      if (!failure) continue
      const fresh = await describeNewConnections(sessions, limits, [probe.address])
      const old = `for ${withinMs / 1000} s, the connection to ${probe.node} ${failure}`
      return { kind: 'stall', node: probe.node, detail: [old, ...fresh].join('\n') }
    }
    return undefined
  }

  async describeStall(): Promise<Note> {
    const lines = await describeNewConnections(this.sessions, this.options.limits)
    return { kind: 'stall', detail: lines.join('\n') }
  }

  async close(): Promise<void> {
    await Promise.all(this.standing?.map((probe) => probe.close()) ?? [])
  }

  private async openStanding(): Promise<void> {
    const { sessions, options } = this
    this.standing = []
    // A former leader is right to reject writes.
    if (sessions.target.facts.topology?.writes === 'leader') return
    for (const address of listWriteAddresses(sessions.target)) {
      const probe = new ProbeConnection(address, sessions, options.limits)
      if (await probe.write()) await probe.close()
      else this.standing.push(probe)
    }
  }
}
