import { setTimeout as pause } from 'node:timers/promises'
import type { Client, ClientEvent, FaultEvent, Note, Program, Request } from '../core/client.js'
import { AssertionFailure, Interrupted, UsageError, unreachable } from '../core/errors.js'
import { isSuccess, type Outcome, type Reply } from '../core/outcome.js'
import type { ClientSpec } from '../core/plan.js'
import { listReplicas } from '../core/replicas.js'
import type { Statement } from '../core/statement.js'
import type { Limits, ProcessUsage } from '../core/target.js'
import { isInUnreportedTransaction } from '../sql/unreported-transaction.js'
import { listDifferingObjects } from '../values/compare/states.js'
import { ClientGate } from './cluster/client-gate.js'
import { fillLog } from './cluster/fill-log.js'
import type { NodeChecks } from './cluster/node-checks.js'
import { isPatient } from './cluster/patient-clients.js'
import { computeWrapUpMs } from './cluster/wrap-up.js'
import type { ActionResult, NodeFaults } from './node-faults.js'
import { buildRows, DONE, EMPTY_REPLY, replyWith } from './replies.js'
import type { Silence } from './silence.js'
import { buildErrorOutcome, WriteProgress } from './write-progress.js'

export type ClientPrograms = ReadonlyMap<string, Program>

export interface ClientEnvironment {
  readonly programs: ClientPrograms
  readonly share: <T>(make: () => T) => T
  /** Returns the endpoint's errors as outcomes instead of throwing them. */
  readonly send: (
    session: string,
    statement: Statement,
    isNodePaused?: Limits['isNodePaused'],
  ) => Promise<Reply>
  readonly reopen: (session: string) => Promise<void>
  /**
   * Makes one attempt to open the session, at `address` if it is given. `onConnected` is called when
   * the endpoint is ready for it.
   */
  readonly open: (session: string, onConnected: () => void, address?: string) => Promise<Outcome>
  readonly close: (session: string) => Promise<void>
  readonly cut: (session: string) => void
  readonly nodeOf?: (session: string) => string | undefined
  readonly faults: NodeFaults
  readonly nodes?: NodeChecks
  readonly isTimeUp?: (withinMs?: number) => boolean
  readonly silence?: Silence
  readonly usage?: () => ProcessUsage | undefined
  readonly nowNs: () => bigint
  /** When this signal is aborted, every client stops at its next request, and Interrupted is thrown. */
  readonly signal?: AbortSignal
}

/**
 * Runs clients concurrently, each in its own session. If one throws, `events` still holds
 * everything recorded until then.
 */
export async function runClients(
  specs: readonly ClientSpec[],
  place: ClientEnvironment,
  events: ClientEvent[] = [],
): Promise<readonly ClientEvent[]> {
  const started = specs.map((spec) => ({
    session: spec.session,
    client: startClientProgram(spec, place),
  }))
  const around = {
    specs,
    place,
    events,
    gate: new ClientGate(),
    failed: new AbortController(),
    progress: new WriteProgress(specs.length, place),
  }
  const running = started.map(({ session, client }, number) =>
    new ClientRunner(session, number, around).run(client),
  )
  await Promise.allSettled(running) // Let every client finish before the first failure is thrown.
  await Promise.all(running)
  return events
}

function startClientProgram(
  { session, program, args }: ClientSpec,
  { programs, share }: ClientEnvironment,
) {
  const found = programs.get(program)
  if (found) return found.start({ session, args, share })
  throw new UsageError(
    `there is no program "${program}" for the client ${session}`,
    `the programs are ${[...programs.keys()].join(', ') || 'none'}`,
  )
}

/** A timer may fire slightly early, and the wait must cover the whole period. */
const TIMER_MARGIN_MS = 100
const LEADER_POLL_MS = 200

interface ClientGroupContext {
  readonly specs: readonly ClientSpec[]
  readonly place: ClientEnvironment
  readonly events: ClientEvent[]
  readonly progress: WriteProgress
  readonly gate: ClientGate
  /** Aborted when a client throws, to stop the others. */
  readonly failed: AbortController
}

class ClientRunner {
  private isUntold = false
  private hasNotedCluster = false
  private limitEndsMs = 0
  private holdsSeen = 0
  private readonly startedMs = performance.now()

  constructor(
    private readonly session: string,
    private readonly number: number,
    private readonly around: ClientGroupContext,
  ) {}

  async run(client: Client): Promise<void> {
    const { place, failed } = this.around
    try {
      for (let next = client.next(EMPTY_REPLY); !next.done;) {
        if (place.signal?.aborted) throw new Interrupted()
        if (failed.signal.aborted || place.silence?.isTooLong) return
        next = client.next(await this.handleRequest(next.value))
      }
    } catch (error) {
      failed.abort()
      throw error
    } finally {
      client.return()
      this.around.gate.busy.delete(this.session)
      this.around.progress.clientEnded()
    }
  }

  private async handleRequest(request: Request): Promise<Reply> {
    const { place, gate } = this.around
    const { session } = this
    if (request.kind === 'reopen' || request.kind === 'close') {
      this.isUntold = false
      gate.busy.delete(session)
    }
    switch (request.kind) {
      case 'send':
        return this.send(request)
      case 'wait':
        await this.wait(request.ms)
        return EMPTY_REPLY
      case 'reopen':
        await place.reopen(session)
        return EMPTY_REPLY
      case 'open':
        return this.open(request.node)
      case 'close':
        await place.close(session)
        return EMPTY_REPLY
      case 'usage': {
        const rows = Object.entries(place.usage?.() ?? {}).map((row) => row.map(String))
        return replyWith(buildRows({ resource: 'VARCHAR', used: 'BIGINT' }, rows))
      }
      case 'nodes':
        return this.nodes()
      case 'act':
        return this.act(request)
      case 'actions':
        return replyWith(place.faults.listActions())
      case 'ready':
        return this.checkReadiness(request.node)
      case 'await-unready':
        await this.wait(place.faults.unreadyAfterMs + TIMER_MARGIN_MS)
        return EMPTY_REPLY
      case 'start-limit':
        this.limitEndsMs = performance.now() + place.faults.getWaitLimitMs(request.limit)
        return EMPTY_REPLY
      case 'retry':
        return this.retry(request.ms)
      case 'repair':
        return this.repair()
      case 'cut':
        return this.fault({ action: 'cut' }, async () => this.cut(request.node))
      case 'until':
        return replyWith(await this.awaitWrites(request))
      case 'fill-log':
        return this.fillLog()
      case 'check-nodes':
        return this.checkNodes()
      case 'has-time':
        return replyUnless(this.isTimeUp(), 'the duration is over')
      case 'note':
        this.note(request.note)
        return EMPTY_REPLY
      default:
        return unreachable(request)
    }
  }

  /** Behind a load balancer, any session may be on the node. */
  private cut(node: string | undefined): ActionResult {
    const { place, progress } = this.around
    const isElsewhere = (own = ''): boolean =>
      own !== node && place.faults.addressOf(own) !== undefined
    const isSpared = (one: string): boolean =>
      node !== undefined && (isElsewhere(place.nodeOf?.(one)) || this.waitsOutPause(one))
    const sessions = [...progress.asking].filter((one) => !isSpared(one))
    for (const one of sessions) place.cut(one)
    return { outcome: { kind: 'done', affected: sessions.length } }
  }

  private waitsOutPause(session: string): boolean {
    const { place, specs, gate } = this.around
    return (
      place.faults.mayBePaused(place.nodeOf?.(session)) && isPatient(specs, session, gate.holds)
    )
  }

  private async awaitWrites(request: Parameters<WriteProgress['until']>[0]): Promise<Outcome> {
    const { place, progress } = this.around
    const outcome = await progress.until(request)
    if (!isSuccess(outcome) && place.faults.hasAny) await this.noteStall()
    return outcome
  }

  private isTimeUp(): boolean | undefined {
    return this.around.place.isTimeUp?.(computeWrapUpMs(performance.now() - this.startedMs))
  }

  private async fillLog(): Promise<Reply> {
    const { faults } = this.around.place
    const write = async () =>
      !this.isTimeUp() && isSuccess(await this.awaitWrites({ writes: 'acknowledged', count: 1 }))
    return replyUnless(!(await fillLog(faults.compactionAfter, write)), 'the writes have ended')
  }

  private async noteStall(): Promise<void> {
    const { nodes } = this.around.place
    if (nodes) this.note(await nodes.describeStall())
  }

  private async checkNodes(): Promise<Reply> {
    const {
      place: { nodes, faults, signal },
      gate,
    } = this.around
    if (!nodes?.isReplicated) return EMPTY_REPLY
    const stall = await nodes.findStalledConnection(faults.getWaitLimitMs('takeover'))
    if (stall) this.note(stall)
    const states = (await gate.hold(() => nodes.readAll(), signal)) ?? []
    this.note({ kind: 'states', states })
    const hasFailed = stall !== undefined || listDifferingObjects(listReplicas(states)).length > 0
    return replyUnless(hasFailed, 'a node has not recovered')
  }

  private async retry(ms: number): Promise<Reply> {
    const isOver = performance.now() > this.limitEndsMs
    if (!isOver) await this.wait(ms)
    return replyUnless(isOver, 'the time limit has expired')
  }

  private async act({ action, node, damage }: Extract<Request, { kind: 'act' }>): Promise<Reply> {
    const { faults, signal } = this.around.place
    const ended = new AbortController()
    const acting = this.fault({ action, node }, () =>
      faults.perform(action, node, { signal, damage }),
    ).finally(() => ended.abort())
    const watching = this.watchLeader(ended.signal)
    await Promise.allSettled([acting, watching])
    await watching
    return acting
  }

  /** Verifying a fault can take longer than `resumeWithin`. This records whether there is a leader from then on. */
  private async watchLeader(signal: AbortSignal): Promise<void> {
    const { resumeWithinMs } = this.around.place.faults
    if (resumeWithinMs === undefined) return
    const sleep = (ms: number) => pause(ms, true, { signal }).catch(() => false)
    for (let ms = resumeWithinMs; await sleep(ms); ms = LEADER_POLL_MS) await this.nodes()
  }

  private async nodes(): Promise<Reply> {
    const { faults } = this.around.place
    const { leader, reply } = await faults.nodes()
    const cluster = this.hasNotedCluster ? undefined : faults.describeCluster()
    this.hasNotedCluster = true
    if (cluster) this.note(cluster)
    this.note({ kind: 'leader', node: leader })
    return reply
  }

  private async checkReadiness(node: string): Promise<Reply> {
    const isReady = await this.around.place.faults.isReady(node)
    this.note({ kind: 'ready', node, isReady })
    return replyUnless(!isReady, `${node} is not ready`)
  }

  private note(note: Note): void {
    const { place, events } = this.around
    events.push({ kind: 'note', session: this.session, atNs: place.nowNs(), note })
  }

  /** Also looks up the leader again, because it may have changed. */
  private async repair(): Promise<Reply> {
    const { faults, signal } = this.around.place
    const reply = await this.fault({ action: 'repair' }, async () => ({
      outcome: await faults.repair(signal),
    }))
    await (reply.outcomes.every(isSuccess) ? this.nodes() : this.noteStall())
    return reply
  }

  private async fault(
    { action, node }: Pick<FaultEvent, 'action'> & { readonly node?: string },
    act: () => Promise<ActionResult>,
  ): Promise<Reply> {
    const { place, events } = this.around
    const invokedNs = place.nowNs()
    const result = await act()
    const times = { invokedNs, completedNs: place.nowNs() }
    events.push({ kind: 'fault', session: this.session, action, node, ...times, ...result })
    return replyWith(result.outcome)
  }

  private async send({ statement, ...own }: Extract<Request, { kind: 'send' }>): Promise<Reply> {
    const { place, events, progress, gate, specs } = this.around
    const program = place.programs.get(specs[this.number]?.program ?? '')
    const expects = own.expects ? [...own.expects, ...(program?.expects ?? [])] : program?.expects
    const { session } = this
    await this.passGate()
    const wasInUpgrade = place.faults.isInRollingUpgrade
    const node = place.nodeOf?.(session)
    const invokedNs = place.nowNs()
    progress.sends(session, statement)
    const answer = await place.send(session, statement, () => this.waitsOutPause(session))
    const isDeclared =
      answer.rejection === 'upgrade' && (wasInUpgrade || place.faults.isInRollingUpgrade)
    const reply: Reply = isDeclared ? { ...answer, rejection: 'declared' } : answer
    progress.answered(session, statement, reply)
    this.trackResponsiveness(reply.outcomes.at(-1))
    const completedNs = place.nowNs()
    const times = { invokedNs, completedNs }
    events.push({ kind: 'statement', session, node, statement, expects, ...times, ...reply })
    this.isUntold = isInUnreportedTransaction(this.isUntold, statement.sql, reply)
    if (!this.isUntold && (reply.status ?? 'I') === 'I') gate.busy.delete(session)
    return this.isUntold ? { ...reply, status: 'T' } : reply
  }

  /** Faults drive the writers to the surviving nodes, so they move after each recovery. Half go to the leader, so that it fails in the middle of a commit. */
  private async passGate(): Promise<void> {
    const { gate, place } = this.around
    const wasIdle = !gate.busy.has(this.session)
    await gate.enter(this.session)
    if (!wasIdle || gate.holds === this.holdsSeen) return
    this.holdsSeen = gate.holds
    await ((gate.holds + this.number) % 2 === 0
      ? place.nodes?.moveWriter(this.session)
      : place.nodes?.moveWriterToLeader(this.session, place.faults.lastLeader))
  }

  private async open(node: string | undefined): Promise<Reply> {
    const { place, events } = this.around
    const { session } = this
    const invokedNs = place.nowNs()
    let connectedNs: bigint | undefined
    const onConnected = () => {
      connectedNs = place.nowNs()
    }
    const address = node && place.faults.addressOf(node)
    const outcome =
      node !== undefined && address === undefined
        ? buildErrorOutcome(`the address of ${node} is unknown`)
        : await place.open(session, onConnected, address)
    this.trackResponsiveness(outcome, true)
    const completedNs = connectedNs ?? place.nowNs()
    events.push({
      kind: 'connection',
      session,
      ...(node && { node }),
      invokedNs,
      completedNs,
      outcome,
    })
    return { outcomes: [outcome], status: outcome.kind === 'done' ? 'I' : undefined }
  }

  /**
   * Feeds the unresponsiveness detector. After a node fault it is bypassed, because the fault
   * schedule decides how long to wait.
   */
  private trackResponsiveness(outcome: Outcome | undefined, isLogin = false): void {
    const { silence, faults } = this.around.place
    silence?.see(faults.hasAnyOfNode ? undefined : outcome, isLogin)
  }

  private async wait(ms: number): Promise<void> {
    if (!Number.isFinite(ms)) throw new AssertionFailure(`a client waits ${ms} ms`)
    const { signal } = this.around.place
    await pause(ms, undefined, signal && { signal }).catch((error: Error) => {
      if (error.name === 'AbortError') throw new Interrupted()
      throw error
    })
  }
}

function replyUnless(hasFailed: boolean | undefined, error: string): Reply {
  return replyWith(hasFailed ? buildErrorOutcome(error) : DONE)
}
