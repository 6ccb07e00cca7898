import { buildGap } from '../../../core/gap.js'
import type { Outcome, TransactionStatus } from '../../../core/outcome.js'
import { runPipeline } from '../../../runner/loop/run-loop.js'
import { statementKind } from '../../../sql/statement-kind.js'
import type { TrafficEvent, TrafficSpool } from '../stream/format.js'
import { readTraffic } from '../stream/reader.js'
import { Candidate, type CandidateOptions, LOST } from './candidate.js'
import type { CandidateAnswer } from './candidate-session.js'
import { Capture, type Captured } from './capture.js'
import {
  changesNoTable,
  type Exchange,
  extractNamedParses,
  hasNamedObjects,
  isReadOnlyExchange,
} from './exchange.js'
import type { Latencies } from './latencies.js'
import { Overlaps } from './overlaps.js'
import { RACED, type Races } from './races.js'
import { readOrViolation } from './read-exchange.js'
import { ReplayScheduler } from './replay-scheduler.js'
import {
  hasConflict,
  hasFailed,
  hasForeignKeyViolation,
  isSameResponse,
  wasInterrupted,
} from './same-response.js'
import { type ShadowContext, ShadowFindings } from './shadow-findings.js'
import { ShadowedSession } from './shadowed-session.js'
import { TableTracker, type TrackerOptions } from './table-tracker.js'
import type { WriteGuard } from './write-guard.js'

export interface ShadowOptions
  extends ShadowContext,
    TrackerOptions,
    Omit<CandidateOptions, 'over'> {
  readonly traffic: TrafficSpool
  /** Aborted when the proxy stops writing traffic. */
  readonly disconnected: AbortSignal
  readonly guard: WriteGuard
  readonly speeds: Latencies
  /** Whether only reads are sent, because the candidate's data is replicated by other means. */
  readonly isReadOnly: boolean
  /** The fraction of sessions whose reads are compared, from 0 to 1. */
  readonly sample: number
  /** The clock that the traffic's timestamps use. */
  readonly nowUs: () => number
  /** Prints a sentence immediately. */
  readonly warn: (sentence: string) => void
  readonly onProgress: (statements: number) => void
}

/** What a comparison has left unverified. */
export interface ShadowResult {
  /** By reason: the number of results that differed and were excused. */
  readonly excused: ReadonlyMap<string, number>
  /** By reason: the number of statements that the write guard blocked, or that an unavailable candidate never received. */
  readonly missed: ReadonlyMap<string, number>
  /** Undefined if table contents were not compared. */
  readonly tables:
    | {
        readonly written: number
        readonly unverified: readonly string[]
        readonly hasExcusedDifference: boolean
      }
    | undefined
}

/** If the candidate lags by more than this, reads are skipped until it catches up. */
const LAG_US_MAX = 60_000_000
const CAUGHT_UP_US = 1_000_000
const TOO_FAR = 'the candidate lagged too far, so sessions were skipped'
const BROKEN_OFF = 'the production server aborted it (cancel, lock, full disk or shutdown)'
const UNANSWERED = 'a connection closed before the production server responded'
const ENDED = 'the comparison ended before the candidate reached it'
const GONE = 'it was temporary, or was dropped before a quiet point'
const UNLOCKS = /\brollback\b|_unlock/i
const TOO_LARGE = 'the request is larger than 64 MiB, and was not sent'

/** Replays production traffic on the candidate and compares the results. */
export class Shadow {
  private readonly sessions = new Map<number, ShadowedSession>()
  private readonly order: ReplayScheduler
  private readonly findings: ShadowFindings
  private readonly candidate: Candidate
  private readonly overlaps = new Overlaps()
  private readonly tables: TableTracker
  private readonly missed = new Map<string, number>()
  /** Sessions whose traffic is missing at present. They may write to any table. */
  private readonly sessionsWithGap = new Set<number>()
  /** After the stop, traffic is read only to validate the final table scan. */
  private isStopped = false
  private at = 0
  private isBehind = false

  constructor(private readonly options: ShadowOptions) {
    this.order = new ReplayScheduler(
      options.nowMs,
      () => (this.candidate.isAway || this.findings.copying > 0) && !this.isOver,
    )
    this.findings = new ShadowFindings(options)
    this.tables = new TableTracker(options, this.findings)
    this.candidate = new Candidate({ ...options, over: options.investigation.signal })
  }

  private get isOver(): boolean {
    return this.options.investigation.signal.aborted || this.candidate.isGivenUp
  }

  /** Resolves when the traffic has ended and all of it was compared. */
  async run(): Promise<ShadowResult> {
    const { traffic, disconnected } = this.options
    const { quietPoints } = this.tables
    // The loop gets no signal: after one, the remaining traffic is still read to count what was missed.
    await runPipeline({
      source: readTraffic(traffic, disconnected),
      start: () => this.tables.loadCatalog(),
      run: (events) => this.replay(events),
      findLimit: () => (this.isDone ? 'the comparison was stopped' : undefined),
    })
    await this.order.room(true)
    await this.findings.end()
    for (const session of this.sessions.values()) session.drop()
    this.options.totals.addGaps(
      [...(quietPoints?.gone ?? [])].map((name) =>
        buildGap('unobservable', 'statement', `table ${name}`, GONE),
      ),
    )
    const tables = quietPoints && {
      written: quietPoints.verified.size,
      unverified: quietPoints.unverified,
      hasExcusedDifference: this.tables.excused.size > 0,
    }
    return { excused: this.findings.excused, missed: this.missed, tables }
  }

  private get isDone(): boolean {
    return this.isStopped && !this.tables.quietPoints?.isPending
  }

  /** Queues a batch of traffic for the candidate, and waits until the queue has room for the next. */
  private async replay(events: readonly TrafficEvent[]): Promise<void> {
    if (this.order.isIdle && this.tables.quietPoints?.isDue) await this.scanTables()
    for (const event of events) {
      if (event.kind === 'stop') await this.stop()
      else if (event.kind === 'open' && !this.isStopped) await this.admit(this.open(event))
      else this.see(event)
    }
    if (this.isDone) return
    await this.order.room()
    this.options.onProgress(this.options.totals.statements)
  }

  private async stop(): Promise<void> {
    for (const [id, session] of this.sessions) this.enqueueAction(id, async () => session.drop())
    this.isStopped = true
    await this.order.room(true)
    await this.scanTables()
  }

  private async scanTables(): Promise<void> {
    if (this.isOver || this.sessionsWithGap.size > 0) return
    await this.tables.quietPoints?.start(this.overlaps.unanswered, this.isStopped)
  }

  private open({ session: id, bytes }: TrafficEvent): ShadowedSession {
    const session = new ShadowedSession(bytes, new Capture(this.overlaps))
    this.sessions.set(id, session)
    return session
  }

  /** Only the first session of a database waits for a proof. */
  private async admit(session: ShadowedSession): Promise<void> {
    session.objection ??= await this.options.guard.findObjection(session)
  }

  private see(event: TrafficEvent): void {
    const { kind, session: id, bytes } = event
    this.at += 1
    if (kind === 'tick') this.tables.confirmScan(BigInt(bytes.toString()))
    const session = kind === 'open' ? this.open(event) : this.sessions.get(id)
    if (!session) return
    const begun = kind === 'client' && session.capture.client(event, this.at)
    if (begun) this.tables.quietPoints?.observe(begun)
    const captured = kind === 'server' && session.capture.server(event, this.at)
    if (captured && !this.isStopped) this.enqueue(session, captured)
    if (kind === 'again' || kind === 'closed') {
      const leftOut = Number(bytes.toString())
      if (leftOut > 0) this.options.totals.skip(TOO_FAR, leftOut)
      this.sessionsWithGap.delete(id)
    }
    if (kind === 'gap') {
      this.sessionsWithGap.add(id)
      this.tables.quietPoints?.discard()
    }
    if (kind === 'gap' || kind === 'closed') this.leave(session, event)
  }

  private enqueueAction(session: number, act: () => Promise<void>): void {
    const place = { sentAt: this.at, answeredAt: this.at }
    if (!this.isStopped) this.order.push({ session, ...place, onlyReads: true, run: act })
  }

  private leave(session: ShadowedSession, { kind, session: id }: TrafficEvent): void {
    const unanswered = session.capture.abandon()
    if (kind === 'closed') this.sessions.delete(id)
    this.enqueueAction(id, async () => {
      if (kind === 'gap') this.options.doubts.add(TOO_FAR)
      this.tables.noteMissed(unanswered, UNANSWERED)
      session.drop()
      session.endTransaction()
    })
  }

  private enqueue(session: ShadowedSession, captured: Captured): void {
    const { exchange, operation } = captured
    const { sentAt, answeredAt, request, answer, before, after, texts } = exchange
    this.order.push({
      session: exchange.session,
      sentAt,
      answeredAt,
      onlyReads: isReadOnlyExchange(exchange),
      unlocks: (before !== 'I' && after !== 'T') || texts.some((sql) => UNLOCKS.test(sql)),
      bytes: request.length + (answer?.length ?? 0),
      run: async () => {
        this.overlaps.startReplay(operation)
        await this.admit(session)
        if (session.objection === undefined) await this.execute(session, captured)
        else this.block(session, captured, session.objection)
        this.overlaps.finish(operation)
      },
    })
  }

  private miss(because: string, { texts }: Exchange): void {
    this.missed.set(because, (this.missed.get(because) ?? 0) + texts.length)
    this.options.totals.skip(because, texts.length)
  }

  private block(
    session: ShadowedSession,
    { exchange, operation }: Captured,
    objection: string,
  ): void {
    if (!this.missed.has(objection)) this.options.warn(objection)
    this.miss(objection, exchange)
    this.tables.noteMissed(operation.activity.commits, 'a session that wrote it was not replayed')
    session.drop()
  }

  private async execute(
    session: ShadowedSession,
    { exchange, operation, isTruncated }: Captured,
  ): Promise<void> {
    const { executions } = operation.activity
    const left = isTruncated ? TOO_LARGE : this.explainSkip(exchange)
    if (left === undefined) {
      const response = await this.candidate.ask(session, exchange)
      this.overlaps.finish(operation)
      const races = this.tables.findRaces(operation, session.snapshots)
      const findExcuse = () =>
        this.findExcuse(session, exchange, { response, races }) ?? this.tables.findDoubt(executions)
      await this.compare(session, exchange, { response, findExcuse })
      await this.tables.noteReplayed(operation, races)
      session.noteSnapshot(operation)
      session.remember(exchange)
      session.memory.add(exchange)
    } else {
      if (left === ENDED) this.miss(left, exchange)
      else this.options.totals.skip(left, exchange.texts.length)
      if (isTruncated || isReadOnlyExchange(exchange)) this.tables.noteMissed(executions, left)
      if (!isTruncated) await this.prepare(session, exchange)
    }
    if (this.isOver) session.drop()
    else await this.syncTransaction(session, exchange)
  }

  /** Replays the Parse messages of a skipped request, because a later request may use those statements. */
  private async prepare(session: ShadowedSession, { request, answer }: Exchange): Promise<void> {
    const preparation = extractNamedParses(request)
    if (!preparation || !answer) return
    session.memory.keep(preparation)
    for (const reader of [session.today, session.candidate]) reader.prepares(request, answer)
    await session.connection?.ask(preparation, this.options.timeoutMs)
  }

  /** Keeps the candidate's transaction state in line with production's. */
  private async syncTransaction(session: ShadowedSession, exchange: Exchange): Promise<void> {
    const { after } = exchange
    if (after === 'I') {
      session.endTransaction()
      session.apart = undefined
      // A transaction that has ended on production must not stay open on the candidate.
      if (session.connection && session.connection.status !== 'I') session.drop()
      return
    }
    if (after === 'E' && session.connection?.status === 'T')
      await this.candidate.fail(session, exchange)
    const status = session.connection?.status
    if (status !== after) this.markDiverged(session, status)
  }

  private explainSkip(exchange: Exchange): string | undefined {
    const { isReadOnly, sample, doubts } = this.options
    if (this.isOver) return ENDED
    if (wasInterrupted(exchange.answer ?? NOTHING)) {
      // Earlier statements of the request may have been autocommitted.
      if (exchange.texts.length > 1) doubts.add(BROKEN_OFF, exchange.texts)
      return BROKEN_OFF
    }
    if (!isReadOnlyExchange(exchange)) {
      if (!isReadOnly || changesNoTable(exchange)) return undefined
      doubts.add('it was changed after the candidate was copied', exchange.texts)
      return 'it is not a read'
    }
    if (exchange.before !== 'I') return undefined
    const behindUs = this.options.nowUs() - exchange.answeredUs
    this.isBehind = behindUs > (this.isBehind ? CAUGHT_UP_US : LAG_US_MAX)
    if (this.isBehind)
      return 'the candidate lagged by a minute, and received only writes until it caught up'
    return isSampled(exchange.session, sample) ? undefined : 'its session is not in the sample'
  }

  private markDiverged(session: ShadowedSession, status: TransactionStatus | undefined): void {
    const because = `a transaction ended differently on the candidate${status ? '' : ', where the connection was lost'}`
    if (session.apart !== undefined) return
    session.apart = because
    // The transaction's earlier writes on the candidate are lost too.
    const texts = session.transaction.flatMap((one) => one.texts)
    this.options.doubts.add(because, texts)
  }

  private async compare(
    session: ShadowedSession,
    exchange: Exchange,
    { response, findExcuse }: { response: CandidateAnswer; findExcuse: () => string | undefined },
  ): Promise<void> {
    const { totals, speeds } = this.options
    const { request, answer, texts } = exchange
    if (this.isOver) {
      this.miss(ENDED, exchange)
      return
    }
    if (answer === undefined || (response.kind === 'answered' && response.bytes.length === 0)) {
      totals.skip('its result is larger than 64 MiB')
      return
    }
    if (session.apart !== undefined) {
      this.options.doubts.add(session.apart, texts)
      totals.skip(session.apart, texts.length)
      return
    }
    if (response.kind === 'answered') {
      if (hasNamedObjects(request)) {
        session.today.prepares(request, answer)
        session.candidate.prepares(request, response.bytes)
      }
      if (isSameResponse(answer, response.bytes) && !hasFailed(answer)) {
        const [sql] = texts
        // Time only reads, because a write may have waited for a lock.
        if (texts.length === 1 && sql !== undefined && isReadOnlyExchange(exchange))
          speeds.add(sql, exchange.tookUs, response.tookUs)
        totals.agreed(texts.length)
        return
      }
    }
    await this.read(session, exchange, response, findExcuse())
    // One server committed the transaction and the other did not.
    if (
      exchange.after === 'I' &&
      response.kind === 'answered' &&
      hasFailed(response.bytes) !== hasFailed(answer)
    )
      this.markDiverged(session, 'I')
  }

  private findExcuse(
    session: ShadowedSession,
    exchange: Exchange,
    { response, races }: { response: CandidateAnswer; races: Races },
  ): string | undefined {
    const { doubts } = this.options
    const answers = [
      exchange.answer ?? NOTHING,
      response.kind === 'answered' ? response.bytes : NOTHING,
    ]
    const isConflict = response.kind === 'late' || answers.some(hasConflict)
    if (races.explainsResult() || (isConflict && races.isContended)) return RACED
    if (response.kind === 'lost' && !isReadOnlyExchange(exchange)) return LOST
    // The referenced row may be one that the candidate has missed.
    if (answers.some(hasForeignKeyViolation)) return doubts.any
    // A COMMIT names no table, so check the statements of its transaction.
    if (!exchange.texts.some((sql) => statementKind(sql) === 'COMMIT')) return undefined
    return session.transaction
      .flatMap(({ texts }) => texts.map((sql) => doubts.about(sql)))
      .find(Boolean)
  }

  private async read(
    session: ShadowedSession,
    { request, answer = NOTHING, after }: Exchange,
    response: CandidateAnswer,
    doubt: string | undefined,
  ): Promise<void> {
    const today = readOrViolation(session.today, request, answer)
    if (!('asked' in today)) {
      this.options.totals.skip(
        'it was prepared while its session was skipped, or the production result is unreadable',
      )
      return
    }
    const other =
      response.kind === 'answered'
        ? readOrViolation(session.candidate, request, response.bytes)
        : buildNoResponseOutcome(response)
    for (const [at, { statement, outcomes }] of today.asked.entries()) {
      const theirs = 'asked' in other ? (other.asked[at]?.outcomes ?? []) : [other]
      if (outcomes.length + theirs.length === 0) continue
      await this.findings.judge(
        {
          statement,
          today: { outcomes, status: after },
          candidate: { outcomes: theirs, status: 'asked' in other ? other.status : undefined },
        },
        doubt,
      )
      if (!('asked' in other)) return
    }
  }
}

const NOTHING = Buffer.alloc(0)

function buildNoResponseOutcome({
  kind,
  detail,
}: Extract<CandidateAnswer, { detail: string }>): Outcome {
  return { kind: 'unknown', reason: kind === 'late' ? 'timeout' : 'connection-lost', detail }
}

/** Uses the golden ratio to spread the sample evenly for any number of sessions. */
function isSampled(session: number, sample: number): boolean {
  return (session * 0.618_033_988_75) % 1 < sample
}
