import type { Outcome, TransactionStatus } from '../../model/outcome.js'
import type { TrafficEvent, TrafficPlace } from '../../record/traffic/format.js'
import { readTraffic } from '../../record/traffic/reader.js'
import { Candidate, type CandidateOptions, LOST } from './candidate.js'
import { type CandidateAnswer, TERMINATE } from './candidate-session.js'
import {
  changesNoTable,
  type Exchange,
  KEPT_BYTES_MAX,
  namesSomething,
  onlyReads,
  preparationIn,
} from './exchange.js'
import { Order } from './order.js'
import { readOr } from './read-exchange.js'
import { hasFailed, isBrokenOff, isSameAnswer, lacksReferredRow } from './same-answer.js'
import { ShadowFindings, type ShadowPlace } from './shadow-findings.js'
import { type OpenExchange, ShadowedSession } from './shadowed-session.js'
import type { Speeds } from './speeds.js'
import { Talk } from './talk.js'

export interface ShadowOptions extends ShadowPlace, Omit<CandidateOptions, 'over'> {
  readonly traffic: TrafficPlace
  readonly speeds: Speeds
  /** Only reads are sent, because somebody else keeps the data of the candidate up to date. */
  readonly isReadOnly: boolean
  /** The part of the sessions whose reads are compared, from 0 to 1. */
  readonly sample: number
  /** The clock of the traffic. */
  readonly nowUs: () => number
  readonly tell: (statements: number) => void
}

/** From this delay on, reads are left out until the candidate has caught up. */
const BEHIND_US_MAX = 60_000_000
const BESIDE_US = 1_000_000
const TOO_FAR = 'the candidate was too far behind, and sessions were left out'
const BROKEN_OFF = "today's server broke it off: cancelled, locked, full or stopped"
const PASSED = 'the candidate has waited for something, and got changes in another order'
const ENDED = 'the comparison was ended before the candidate came to it'
const RECENT_MAX = 10_000
const TOO_LARGE = 'the request is larger than 64 MiB, and was not sent'

/** Sends to the candidate what applications send to today's server, and compares the answers. */
export class Shadow {
  private readonly sessions = new Map<number, ShadowedSession>()
  private readonly order: Order
  private readonly findings: ShadowFindings
  private readonly candidate: Candidate
  /** The last exchanges of all sessions, without their bytes. */
  private readonly recent: OpenExchange[] = []
  /** On the candidate. There, too, a statement may see a change that runs beside it, or not. */
  private readonly changes = { begun: 0, done: 0, latestAt: 0 }
  private at = 0
  private isBehind = false

  constructor(private readonly options: ShadowOptions) {
    this.order = new Order(
      options.nowMs,
      () => (this.candidate.isAway || this.findings.copying > 0) && !this.isOver,
    )
    this.findings = new ShadowFindings(options)
    this.candidate = new Candidate({ ...options, over: options.investigation.signal })
  }

  private get isOver(): boolean {
    return this.options.investigation.signal.aborted || this.candidate.isGivenUp
  }

  /** Resolves when the traffic has ended and all of it was compared. */
  async run(): Promise<void> {
    const { totals, traffic, tell } = this.options
    for await (const events of readTraffic(traffic, this.options.gone)) {
      for (const event of events) this.see(event)
      await this.order.room()
      tell(totals.statements)
    }
    await this.order.room(true)
    await this.findings.end()
    for (const session of this.sessions.values()) session.drop()
  }

  private see({ kind, session: id, us, bytes }: TrafficEvent): void {
    this.at += 1
    if (kind === 'open') this.sessions.set(id, new ShadowedSession(bytes))
    const session = this.sessions.get(id)
    if (!session) return
    if (kind === 'client' || kind === 'server')
      this.follow(session, { kind, session: id, us, bytes })
    const leftOut = kind === 'again' || kind === 'closed' ? Number(bytes.toString()) : 0
    if (leftOut > 0) this.options.totals.skip(TOO_FAR, leftOut)
    // What has no answer by now never gets one, like the Terminate of a client.
    if (session.open && (kind === 'closed' || kind === 'gap')) session.open.answeredAt = this.at
    if (kind === 'gap') this.leave(session, id)
    if (kind === 'closed') {
      this.inTurn(id, async () => session.drop())
      this.sessions.delete(id)
    }
  }

  private inTurn(session: number, act: () => Promise<void>): void {
    const place = { sentAt: this.at, answeredAt: this.at }
    this.order.push({ session, ...place, onlyReads: true, run: act })
  }

  /** Nobody knows what the session does until it is followed again. */
  private leave(session: ShadowedSession, id: number): void {
    session.open = undefined
    session.talk = new Talk()
    this.inTurn(id, async () => {
      this.options.doubts.add(TOO_FAR)
      session.drop()
      session.endTransaction()
    })
  }

  private follow(session: ShadowedSession, { kind, session: id, us, bytes }: TrafficEvent): void {
    const { talk } = session
    if (kind === 'client') {
      // Nothing answers a Terminate, and it changes nothing.
      if (!session.open && bytes.equals(TERMINATE)) return
      session.open ??= this.begin(us)
      session.open.requestBytes += bytes.length
      if (session.open.requestBytes <= KEPT_BYTES_MAX) session.open.request.push(bytes)
      session.open.lastSentUs = us
      talk.client(bytes)
      return
    }
    const before = talk.status
    talk.server(bytes)
    const { open } = session
    if (!open) return
    open.answerBytes += bytes.length
    if (open.answerBytes <= KEPT_BYTES_MAX) open.answer.push(bytes)
    if (!talk.isAtRest) return
    session.open = undefined
    const request = Buffer.concat(open.request)
    const exchange: Exchange = {
      session: id,
      request,
      answer: open.answerBytes > KEPT_BYTES_MAX ? undefined : Buffer.concat(open.answer),
      texts: session.prepared.read(request),
      sentAt: open.sentAt,
      answeredAt: this.at,
      answeredUs: us,
      tookUs: us - open.lastSentUs,
      before,
      after: talk.status,
    }
    const { sentAt, answeredAt } = exchange
    const isRead = onlyReads(exchange)
    Object.assign(open, { request: [], answer: [], answeredAt, mayChange: !isRead })
    this.order.push({
      ...{ session: id, sentAt, answeredAt, onlyReads: isRead },
      bytes: request.length + (exchange.answer?.length ?? 0),
      run: async (isAhead) => {
        if (open.requestBytes <= KEPT_BYTES_MAX) return this.execute(session, exchange, isAhead)
        this.options.doubts.add(TOO_LARGE, exchange.texts)
        this.options.totals.skip(TOO_LARGE)
        await this.keepUp(session, exchange)
      },
    })
  }

  private begin(us: number): OpenExchange {
    const times = { sentAt: this.at, answeredAt: Number.POSITIVE_INFINITY, lastSentUs: us }
    const open = {
      request: [],
      answer: [],
      requestBytes: 0,
      answerBytes: 0,
      mayChange: true,
      ...times,
    }
    this.recent.push(open)
    if (this.recent.length > RECENT_MAX) this.recent.splice(0, RECENT_MAX / 2)
    return open
  }

  /** Today's server may have read before or after what another session has changed at the same moment. */
  private isBesideChange({ sentAt, answeredAt }: Exchange): boolean {
    return this.recent.some(
      (other) =>
        other.mayChange &&
        other.sentAt !== sentAt &&
        other.sentAt < answeredAt &&
        other.answeredAt > sentAt,
    )
  }

  private async execute(
    session: ShadowedSession,
    exchange: Exchange,
    isAhead: boolean,
  ): Promise<void> {
    const left = this.whyLeftOut(exchange)
    if (left === undefined) {
      const { changes } = this
      const own = onlyReads(exchange) ? 0 : 1
      const doneBefore = changes.done
      changes.begun += own
      const isLate = changes.latestAt > exchange.answeredAt
      if (own) changes.latestAt = Math.max(changes.latestAt, exchange.sentAt)
      if (own && (isAhead || isLate)) this.options.doubts.add(PASSED, exchange.texts)
      const said = await this.candidate.ask(session, exchange)
      const isBeside = isAhead || isLate || changes.begun - own > doneBefore
      if (session.transaction.length < 2) session.beganBeside ||= isBeside
      changes.done += own
      await this.compare(session, exchange, { said, isBeside })
      session.remember(exchange)
      session.memory.add(exchange)
    } else {
      this.options.totals.skip(left, exchange.texts.length)
      await this.prepare(session, exchange)
    }
    if (this.isOver) session.drop()
    else await this.keepUp(session, exchange)
  }

  /** What is left out may have prepared a statement that a later request uses. */
  private async prepare(session: ShadowedSession, { request, answer }: Exchange): Promise<void> {
    const preparation = preparationIn(request)
    if (!preparation || !answer) return
    session.memory.keep(preparation)
    for (const reader of [session.today, session.candidate]) reader.prepares(request, answer)
    await session.connection?.ask(preparation, this.options.timeoutMs)
  }

  /** The transaction on the candidate has to end as that of today's server. */
  private async keepUp(session: ShadowedSession, exchange: Exchange): Promise<void> {
    const { after } = exchange
    if (after === 'I') {
      session.endTransaction()
      session.apart = undefined
      // What today's server has ended must not stay open.
      if (session.connection && session.connection.status !== 'I') session.drop()
      return
    }
    if (after === 'E' && session.connection?.status === 'T')
      await this.candidate.fail(session, exchange)
    const status = session.connection?.status
    if (status !== after) this.setApart(session, status)
  }

  private whyLeftOut(exchange: Exchange): string | undefined {
    const { isReadOnly, sample, doubts } = this.options
    if (this.isOver) return ENDED
    if (isBrokenOff(exchange.answer ?? NOTHING)) {
      // Several may have been committed one by one.
      if (exchange.texts.length > 1) doubts.add(BROKEN_OFF, exchange.texts)
      return BROKEN_OFF
    }
    if (!onlyReads(exchange)) {
      if (!isReadOnly || changesNoTable(exchange)) return undefined
      doubts.add('it was changed after the candidate was copied', exchange.texts)
      return 'it is no read'
    }
    if (exchange.before !== 'I') return undefined
    const behindUs = this.options.nowUs() - exchange.answeredUs
    this.isBehind = behindUs > (this.isBehind ? BESIDE_US : BEHIND_US_MAX)
    if (this.isBehind)
      return 'the candidate was a minute behind, and only changes were sent until it had caught up'
    return isSampled(exchange.session, sample) ? undefined : 'its session is not in the sample'
  }

  private setApart(session: ShadowedSession, status: TransactionStatus | undefined): void {
    const because = `a transaction went another way there${status ? '' : ', where the connection was lost'}`
    if (session.apart !== undefined) return
    session.apart = because
    // What was done there before is lost with it.
    const texts = session.transaction.flatMap((one) => one.texts)
    this.options.doubts.add(because, texts)
  }

  private async compare(
    session: ShadowedSession,
    exchange: Exchange,
    { said, isBeside }: { said: CandidateAnswer; isBeside: boolean },
  ): Promise<void> {
    const { totals, speeds } = this.options
    const { request, answer, texts } = exchange
    if (this.isOver) {
      totals.skip(ENDED, texts.length)
      return
    }
    if (answer === undefined || (said.kind === 'answered' && said.bytes.length === 0)) {
      totals.skip('its answer is larger than 64 MiB')
      return
    }
    if (session.apart !== undefined) {
      this.options.doubts.add(session.apart, texts)
      totals.skip(session.apart, texts.length)
      return
    }
    if (said.kind === 'answered') {
      if (namesSomething(request)) {
        session.today.prepares(request, answer)
        session.candidate.prepares(request, said.bytes)
      }
      if (isSameAnswer(answer, said.bytes) && !hasFailed(answer)) {
        const [sql] = texts
        // A change may have waited for a lock.
        if (texts.length === 1 && sql !== undefined && onlyReads(exchange))
          speeds.add(sql, exchange.tookUs, said.tookUs)
        totals.agreed(texts.length)
        return
      }
    }
    // A transaction may read the data of the moment at which it began.
    const moments = [exchange, ...session.transaction.slice(0, 2)]
    const doubts = [
      (isBeside || session.beganBeside || moments.some((one) => this.isBesideChange(one))) &&
        'another session has changed something at the same moment',
      said.kind === 'lost' && !onlyReads(exchange) && LOST,
      // The row that it refers to may be one that the candidate has missed.
      said.kind === 'answered' && lacksReferredRow(said.bytes) && this.options.doubts.any,
      // The end of a transaction names no table.
      ...(texts.some((sql) => /^\s*(?:commit|end)\b/i.test(sql)) ? session.transaction : [])
        .flatMap((one) => one.texts)
        .map((sql) => this.options.doubts.about(sql)),
    ]
    await this.read(session, exchange, said, doubts.find((one) => one) || undefined)
    // One server has kept the transaction, and the other has not.
    if (
      exchange.after === 'I' &&
      said.kind === 'answered' &&
      hasFailed(said.bytes) !== hasFailed(answer)
    )
      this.setApart(session, 'I')
  }

  private async read(
    session: ShadowedSession,
    { request, answer = NOTHING, after }: Exchange,
    said: CandidateAnswer,
    doubt: string | undefined,
  ): Promise<void> {
    const today = readOr(session.today, request, answer)
    if (!('asked' in today)) {
      this.options.totals.skip(
        "its statement was prepared while its session was left out, or today's answer cannot be read",
      )
      return
    }
    const other =
      said.kind === 'answered' ? readOr(session.candidate, request, said.bytes) : lost(said)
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

function lost({ kind, detail }: Extract<CandidateAnswer, { detail: string }>): Outcome {
  return { kind: 'unknown', reason: kind === 'late' ? 'timeout' : 'connection-lost', detail }
}

/** Sessions are spread evenly, whatever their number. */
function isSampled(session: number, sample: number): boolean {
  return (session * 0.618_033_988_75) % 1 < sample
}
