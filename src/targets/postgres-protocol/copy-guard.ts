import { clipLine, firstLine } from '../../core/clip.js'
import type { Failure, Outcome } from '../../core/outcome.js'
import { classifyForwardedError } from '../../sql/duckdb-error.js'
import { splitStatements } from '../../sql/split.js'
import { type ClientCopy, listClientCopies } from '../containment/client-copy.js'
import type { ProbeRetries } from '../profile/probe-retries.js'
import { ConnectFailure } from './connection/connect-failure.js'
import { printSentText, type SentForm } from './connection/message-batch.js'
import type { PgLink } from './pg-link.js'
import type { PgNode } from './pg-node.js'

/** A server responds to a rehearsal either immediately or never. */
const TIMEOUT_MS = 10_000

/** The types of CopyOutResponse and CopyInResponse. */
const COPY_RESPONSES = { TO: 'H', FROM: 'G' } as const

const HARM = {
  TO: "COPY ... TO STDOUT in this spelling and protocol mode, and DuckDB could overwrite the server's output",
  FROM: "COPY ... FROM STDIN in this spelling and protocol mode, and DuckDB could read the server's input",
} as const

const ERROR_LENGTH_MAX = 100
const OWN_NAME = /goldeneye_\w+/g

interface Rehearsal {
  readonly isImplemented: boolean
  /** The server's last response, which tells the user why a statement was withheld. */
  readonly last: Outcome | undefined
}

type Mode = Omit<SentForm, 'text'>

/** Where a statement is about to be sent. */
export interface CopyRoute {
  readonly node: PgNode
  /** The session's own connection, if the server cannot serve a second one beside it. */
  readonly link?: PgLink
}

/**
 * Lets a COPY to or from the client through only after the server has shown that it implements this
 * spelling in this protocol mode itself, and does not pass it on to DuckDB.
 */
export class CopyGuard {
  /** By rehearsal and mode, and then by node. An undefined result means that the node could not be asked. */
  private readonly results = new Map<string, Map<string, Promise<Rehearsal | undefined>>>()
  private tableCount = 0

  /** `name` is the prefix of the schemas that the rehearsals of COPY FROM create and drop. */
  constructor(
    private readonly name: string,
    private readonly retries: ProbeRetries,
  ) {}

  /** Returns why a statement must not be sent, or undefined if it is safe. */
  async check(form: SentForm, route: CopyRoute): Promise<string | undefined> {
    const text = printSentText(form)
    const texts =
      form.delivery === 'pipeline' ? splitStatements(text).map((one) => one.text) : [text]
    for (const copy of texts.flatMap(listClientCopies)) {
      const { isImplemented, last } =
        (await this.findRehearsal(copy, chooseMode(form), route)) ?? {}
      if (isImplemented) continue
      const error =
        last?.kind === 'error' ? clipLine(firstLine(last.message), ERROR_LENGTH_MAX) : ''
      const detail =
        error && ` (a harmless COPY failed with: ${error.replaceAll(OWN_NAME, 'goldeneye_...')})`
      return `the server has not shown that it implements ${HARM[copy.direction]}${detail}`
    }
    return undefined
  }

  private async findRehearsal(
    copy: ClientCopy,
    mode: Mode,
    route: CopyRoute,
  ): Promise<Rehearsal | undefined> {
    if (!copy.buildRehearsals) return undefined
    const key = JSON.stringify([copy.buildRehearsals(''), mode])
    const byNode = this.results.getOrInsertComputed(
      key,
      () => new Map<string, Promise<Rehearsal | undefined>>(),
    )
    const { address, mayFail } = route.node
    // A rehearsal of COPY FROM writes, so one node stands for all. So it does while a fault may hit this node.
    const other = copy.direction === 'FROM' || mayFail ? [...byNode.values()][0] : undefined
    const result = byNode.get(address) ?? other ?? this.rehearse(copy, mode, route)
    if (result !== other) byNode.set(address, result)
    const rehearsal = await result
    if (!rehearsal) byNode.delete(address)
    return rehearsal
  }

  private async rehearse(
    { direction, buildRehearsals }: ClientCopy,
    mode: Mode,
    route: CopyRoute,
  ): Promise<Rehearsal | undefined> {
    if (!buildRehearsals || route.link?.transaction.isOpen) return undefined
    this.tableCount += 1
    const schema = `${this.name}_copy${this.tableCount}`
    const { asText, withOwnFormat } = buildRehearsals(`${schema}.probe`)
    const stage = new Stage(route, this.retries)
    try {
      if (direction === 'FROM') {
        await stage.query(`CREATE SCHEMA ${schema}`)
        await stage.query(`CREATE TABLE ${schema}.probe (a INTEGER)`)
      }
      const first = await stage.copy({ ...mode, text: asText }, direction)
      if (!first.hasStarted)
        return route.node.mayFail ? undefined : { isImplemented: false, last: first.last }
      // A server may handle only the formats that DuckDB lacks. One that rejects FREEZE in its own words reads all options.
      const { hasStarted, last } = await stage.copy({ ...mode, text: withOwnFormat }, direction)
      const isImplemented = hasStarted || (last?.kind === 'error' && !isFromDuckDB(last.message))
      return { isImplemented, last }
    } catch (error) {
      if (error instanceof ConnectFailure) return undefined
      throw error
    } finally {
      await stage.close(direction === 'FROM' ? schema : undefined)
    }
  }
}

function isFromDuckDB(message: string): boolean {
  return classifyForwardedError(message) !== 'other' || /unrecognized option/i.test(message)
}

/** Servers have one path for simple queries and one for Parse. A Describe before Bind may take a third. */
function chooseMode({ delivery, wire }: SentForm): Mode {
  if (delivery === 'simple' || delivery === 'copy') return { delivery: 'simple' }
  const describesFirst = wire?.describeOnly || /^[^B]*D/.test(wire?.messages ?? '')
  return { delivery: 'extended', ...(describesFirst && { wire: { messages: 'PDBE' } }) }
}

interface CopyResult {
  /** Whether the server began to transfer data with the client. What happened afterward does not matter. */
  readonly hasStarted: boolean
  readonly last: Outcome | undefined
}

const namesStandardStream = ({ message }: Failure): boolean => /std(?:in|out)/i.test(message)

/** The connection for one rehearsal. It is opened again if a statement closes it. */
class Stage {
  private link: PgLink | undefined

  constructor(
    private readonly route: CopyRoute,
    private readonly retries: ProbeRetries,
  ) {
    this.link = route.link
  }

  query(sql: string): Promise<Outcome> {
    const { node } = this.route
    const send = async (): Promise<Outcome> => (await this.connect()).query(sql, node.limits)
    return this.retries.send(sql, send, { isDown: () => node.hasCrashed() })
  }

  async copy(form: SentForm, direction: ClientCopy['direction']): Promise<CopyResult> {
    const { node } = this.route
    const type = COPY_RESPONSES[direction].charCodeAt(0)
    const attempt = async (): Promise<CopyResult> => {
      let hasStarted = false
      const onMessage = (message: Buffer): void => {
        hasStarted ||= message[0] === type
      }
      const sent = { ...form, parameters: [], copyData: new Uint8Array(), onMessage }
      // A server that passes COPY on to DuckDB waits for its own standard input, or fails to open it.
      const expects = [...node.limits.expects, 'timeout', namesStandardStream] as const
      const limits = { ...node.limits, timeoutMs: TIMEOUT_MS, expects }
      const { outcomes } = await (await this.connect()).run(sent, limits)
      return { hasStarted, last: outcomes.at(-1) }
    }
    const { result } = await this.retries.repeat(attempt, {
      findFailure: ({ hasStarted, last }) =>
        hasStarted || !last ? undefined : { sql: form.text, outcome: last },
      isDown: () => node.hasCrashed(),
    })
    return result
  }

  async close(schema: string | undefined): Promise<void> {
    try {
      if (schema) await this.query(`DROP SCHEMA ${schema} CASCADE`)
    } catch (error) {
      if (!(error instanceof ConnectFailure)) throw error
    }
    if (this.link !== this.route.link) await this.link?.close()
  }

  private async connect(): Promise<PgLink> {
    if (!this.link || this.link.death !== undefined) this.link = await this.route.node.connect()
    return this.link
  }
}
