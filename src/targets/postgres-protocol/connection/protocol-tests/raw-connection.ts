import type { ProtocolResponse } from '../../../../core/protocol-test.js'
import { readReportFields } from '../../../../wire/client/backend-message.js'
import type { BufferedMessage } from '../../../../wire/client/frame-reader.js'
import { MessageReader } from '../../../../wire/client/message-reader.js'
import { TERMINATE } from '../../../../wire/client/test-messages.js'
import { TooLarge, WireViolation } from '../../../../wire/client/wire-violation.js'
import type { ConnectionSettings } from '../../settings/connection-settings.js'
import { connectEndpoint } from '../connect.js'
import { ConnectFailure } from '../connect-failure.js'
import { closeSocketGracefully } from '../limits.js'
import type { LoggedInConnection } from '../log-in.js'

/** The responses to a protocol test have a few hundred bytes. A longer one counts as endless. */
const RESPONSE_BYTES_MAX = 1 << 20

/** Notices, parameter changes and notifications, which may come at any time. */
const ASYNC_TYPES = 'NSA'

export interface WaitLimits {
  readonly timeoutMs: number
  readonly signal?: AbortSignal
}

/** Whether a message is the last one to read. */
export type IsLast = (type: string, body: Buffer) => boolean

/** A logged-in connection that sends any bytes, and expects no particular order of responses. */
export class RawConnection {
  private types = ''
  private severity: ProtocolResponse['severity']
  private bytes = 0
  private isClosed = false
  private isUnreadable = false
  private wake = () => {}

  private constructor(readonly login: LoggedInConnection) {
    const onClosed = () => {
      this.isClosed = true
      this.wake()
    }
    login.socket.on('error', onClosed).on('end', onClosed).on('close', onClosed)
    login.socket.on('data', (chunk: Buffer) => {
      this.bytes += chunk.length
      if (this.bytes > RESPONSE_BYTES_MAX) this.isUnreadable = true
      else login.reader.push(chunk)
      this.wake()
    })
    this.isClosed = login.socket.destroyed
  }

  /** Logs in, calls `use` and closes the connection. Returns the failure if the login fails. */
  static async with<T>(
    settings: ConnectionSettings,
    use: (connection: RawConnection) => Promise<T>,
  ): Promise<T | ConnectFailure> {
    const login = await connectEndpoint(settings).catch((error: unknown) => {
      if (error instanceof ConnectFailure) return error
      throw error
    })
    if (login instanceof ConnectFailure) return login
    try {
      return await use(new RawConnection(login))
    } finally {
      await closeSocketGracefully(login.socket, login.socket.writableEnded ? undefined : TERMINATE)
    }
  }

  send(messages: readonly Buffer[]): void {
    if (!this.isClosed) this.login.socket.write(Buffer.concat(messages))
  }

  /** Closes the client's side of the connection. Responses can still be read. */
  finishSending(): void {
    this.login.socket.end()
  }

  /** Reads until `isLast` accepts a message, and returns everything that was read since the login. */
  async read(isLast: IsLast, { timeoutMs, signal }: WaitLimits): Promise<ProtocolResponse> {
    let isLate = signal?.aborted === true
    const giveUp = () => {
      isLate = true
      this.wake()
    }
    const timer = setTimeout(giveUp, timeoutMs)
    signal?.addEventListener('abort', giveUp, { once: true })
    try {
      for (;;) {
        const end = this.readBuffered(isLast) ?? (isLate ? 'silent' : undefined)
        if (end) return { types: this.types, end, severity: this.severity }
        await new Promise<void>((resolve) => {
          this.wake = resolve
        })
      }
    } finally {
      clearTimeout(timer)
      signal?.removeEventListener('abort', giveUp)
    }
  }

  private readBuffered(isLast: IsLast): ProtocolResponse['end'] | undefined {
    for (let frame = this.nextFrame(); frame; frame = this.nextFrame()) {
      const type = String.fromCharCode(frame.type)
      if (ASYNC_TYPES.includes(type)) continue
      this.types += type
      if (type === 'E') this.severity ??= readSeverity(frame)
      if (isLast(type, frame.buffer.subarray(frame.body, frame.end))) return 'complete'
    }
    if (this.isClosed) return 'closed'
    return this.isUnreadable ? 'unreadable' : undefined
  }

  private nextFrame(): BufferedMessage | undefined {
    try {
      return this.login.reader.next()
    } catch (error) {
      if (!(error instanceof WireViolation || error instanceof TooLarge)) throw error
      this.isUnreadable = true
      return undefined
    }
  }
}

function readSeverity(frame: BufferedMessage): ProtocolResponse['severity'] {
  try {
    const fields = readReportFields(new MessageReader(frame))
    return { localized: fields.get('S'), fixed: fields.get('V') }
  } catch (error) {
    if (error instanceof WireViolation) return undefined
    throw error
  }
}

export const isReady: IsLast = (type) => type === 'Z'

/** Whether a valid request was answered completely and without an error. */
export function hasSucceeded({ types, end }: ProtocolResponse): boolean {
  return end === 'complete' && !types.includes('E')
}
