import type { Socket } from 'node:net'
import type { Violation } from '../../../core/outcome.js'
import { readMessage } from '../../../wire/client/backend-message.js'
import { type BufferedMessage, FrameReader } from '../../../wire/client/frame-reader.js'
import { WireViolation } from '../../../wire/client/wire-violation.js'
import type { ConnectionSettings } from '../settings/connection-settings.js'
import { Authentication } from './authentication.js'
import { ConnectFailure } from './connect-failure.js'
import { buildLoginDeadlineFailure, buildLoginFailure, buildNotPostgresFailure } from './explain.js'
import { awaitWithDeadline } from './limits.js'
import type { Transport } from './transport.js'

/** The key for cancel requests, which the server sends at startup. */
export interface CancelKey {
  readonly processId: number
  readonly secretKey: number
}

/** A connection on which the endpoint has sent its first ReadyForQuery. */
export interface LoggedInConnection {
  readonly socket: Socket
  /** Holds any bytes that arrived after ReadyForQuery. */
  readonly reader: FrameReader
  /** Undefined if the server sent no BackendKeyData. */
  readonly key: CancelKey | undefined
  /** The settings that the server has reported. */
  readonly reported: ReadonlyMap<string, string>
  /** The faults of the login, at which libpq gives up. */
  readonly violations: readonly Violation[]
}

/** The most bytes that an endpoint may send before it is ready. */
const START_UP_BYTES_MAX = 1 << 20

/** Logs in on a connection that is already open and, if required, encrypted. Throws ConnectFailure. */
export async function logIn(
  settings: ConnectionSettings,
  { socket, isTls, isKnown }: Transport,
  untilMs: number,
): Promise<LoggedInConnection> {
  const { over } = settings
  const messages = new LoginMessages(socket)
  const authentication = new Authentication(settings, isTls ? socket : undefined)
  try {
    return await awaitWithDeadline(socket, { untilMs, over }, messages.untilReady(authentication))
  } catch (error) {
    if (error instanceof ConnectFailure) throw error
    if (over?.aborted) throw buildLoginDeadlineFailure(settings)
    if (isKnown || messages.hasOne)
      throw Object.assign(buildLoginFailure(settings, error as NodeJS.ErrnoException), {
        isRejection: error instanceof LoginError,
      })
    // Without an SSLRequest exchange, nothing has shown that this is a PostgreSQL server.
    throw buildNotPostgresFailure(
      settings,
      messages.reader.pendingBytes().toString('latin1'),
      error,
    )
  }
}

/** Reads an endpoint's messages up to the first ReadyForQuery. */
class LoginMessages {
  readonly reader = new FrameReader()
  hasOne = false
  private bytes = 0
  private failure: Error | undefined
  private wake = () => {}

  constructor(private readonly socket: Socket) {
    socket.on('data', this.receive).on('error', this.fail).on('close', this.fail)
  }

  async untilReady(authentication: Authentication): Promise<LoggedInConnection> {
    const { socket, reader } = this
    let key: CancelKey | undefined
    let isAccepted = false
    const reported = new Map<string, string>()
    const violations: Violation[] = []
    socket.write(authentication.startup())
    for (;;) {
      const message = await this.next()
      const { type, buffer, body, end } = message
      const content = buffer.subarray(body, end)
      const letter = String.fromCharCode(type)
      if (letter === 'E') throw toLoginError(message)
      const breach = findBreach(letter, content, isAccepted)
      // The bytes are left out, because they may hold the cancel key.
      if (breach && violations.every(({ what }) => what !== breach))
        violations.push(new WireViolation(breach, new Uint8Array()).asOutcome())
      if (letter === 'K' && content.length === 8)
        key = { processId: content.readInt32BE(), secretKey: content.readInt32BE(4) }
      if (letter === 'S') {
        const [name = '', value = ''] = content.toString().split('\0')
        reported.set(name, value)
      }
      if (letter === 'R') {
        const answer = await authentication.answer(content)
        if (answer) socket.write(answer)
        isAccepted ||= content.readInt32BE() === AUTHENTICATION_OK
      }
      if (letter !== 'Z') continue
      authentication.requireFinished()
      socket.off('data', this.receive).off('error', this.fail).off('close', this.fail)
      return { socket, reader, key, reported, violations }
    }
  }

  private async next(): Promise<BufferedMessage> {
    for (;;) {
      const message = this.reader.next()
      this.hasOne ||= message !== undefined
      if (message) return message
      if (this.failure) throw this.failure
      await new Promise<void>((resolve) => {
        this.wake = resolve
      })
    }
  }

  private readonly receive = (chunk: Buffer) => {
    this.bytes += chunk.length
    if (this.bytes <= START_UP_BYTES_MAX) this.reader.push(chunk)
    else this.fail(new Error(`it says more than ${START_UP_BYTES_MAX} bytes`))
    this.wake()
  }

  private readonly fail = (error: Error | boolean) => {
    this.failure ??=
      error instanceof Error ? error : new Error('Connection terminated unexpectedly')
    this.wake()
  }
}

const AUTHENTICATION_OK = 0

/** Checks a message of a login with protocol 3.0. The sentences are part of finding ids. */
function findBreach(letter: string, content: Buffer, isAccepted: boolean): string | undefined {
  if (letter === 'N' || letter === 'v') return undefined
  if (!'RKSZ'.includes(letter) || (letter === 'R' && isAccepted))
    return 'the login has a message that is not allowed there'
  if (letter !== 'R' && !isAccepted) return 'the login goes on without AuthenticationOk'
  if (letter === 'K' && content.length !== 8)
    return 'the key in BackendKeyData does not have the 4 bytes of protocol 3.0'
  if (letter === 'S' && !/^[^\0]*\0[^\0]*\0$/.test(content.toString('latin1')))
    return 'a ParameterStatus of the login is not a name and a value'
  if (letter === 'Z' && !/^[ITE]$/.test(content.toString('latin1')))
    return 'the ReadyForQuery of the login has no valid transaction status'
  return undefined
}

class LoginError extends Error {}

function toLoginError(frame: BufferedMessage): Error {
  const message = readMessage(frame)
  const { message: text, sqlstate } = 'report' in message ? message.report : { message: '' }
  return Object.assign(new LoginError(text), { code: sqlstate })
}
