import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { connect as connectTls } from 'node:tls'
import { serialize } from 'pg-protocol/dist/serializer.js'
import { type ConnectionSettings, getUnixSocketPath } from '../settings/connection-settings.js'
import { ConnectFailure } from './connect-failure.js'
import {
  buildNoTlsFailure,
  buildNotPostgresFailure,
  buildTlsHandshakeFailure,
  buildUnreachableFailure,
  findBan,
} from './explain.js'
import { awaitWithDeadline, NoAnswer } from './limits.js'
import { ALPN, buildTlsOptions } from './tls-options.js'

/** Whether a connection is encrypted: never, always, or if the endpoint offers it. */
export type Encryption = 'plain' | 'tls' | 'offered'

/** The encryption for a single connection attempt that has no fallback if the login fails. */
export function chooseEncryption(settings: ConnectionSettings): Encryption {
  const { sslMode } = settings
  if (getUnixSocketPath(settings) !== undefined || sslMode === 'disable') return 'plain'
  return sslMode === 'allow' || sslMode === 'prefer' ? 'offered' : 'tls'
}

/** A connection on which the client can log in. */
export interface Transport {
  readonly socket: Socket
  readonly isTls: boolean
  /** Whether the endpoint has shown that it speaks the protocol. */
  readonly isKnown: boolean
}

/** Opens a socket and negotiates TLS on it. Throws ConnectFailure on failure or after `timeoutMs`. */
export async function openTransport(
  settings: ConnectionSettings,
  encryption: Encryption,
  timeoutMs: number,
): Promise<Transport> {
  const untilMs = performance.now() + timeoutMs
  return negotiateTls(await openSocket(settings, untilMs), settings, { encryption, untilMs })
}

/** Throws ConnectFailure. */
export async function negotiateTls(
  socket: Socket,
  settings: ConnectionSettings,
  { encryption, untilMs }: { readonly encryption: Encryption; readonly untilMs: number },
): Promise<Transport> {
  if (encryption === 'plain') return { socket, isTls: false, isKnown: false }
  const isDirect = settings.sslNegotiation === 'direct'
  const answer = isDirect ? 'S' : await sendSslRequest(socket, settings, untilMs)
  // A server sends only `S` and then waits. More bytes indicate a different protocol, such as SSH.
  if (answer === 'S')
    return { socket: await upgradeToTls(socket, settings, untilMs), isTls: true, isKnown: true }
  if (answer === 'N' && encryption === 'offered') return { socket, isTls: false, isKnown: true }
  socket.destroy()
  // `E` is an error: the endpoint is not accepting clients, or does not support SSLRequest.
  if (answer === 'N' || answer.startsWith('E'))
    throw findBan(settings, readErrorText(answer)) ?? buildNoTlsFailure(settings)
  throw buildNotPostgresFailure(settings, answer)
}

/** The message field of an ErrorResponse. The server is not authenticated yet, so only short, printable text is kept. */
function readErrorText(answer: string): string {
  const field =
    answer
      .slice(5)
      .split('\0')
      .find((one) => one.startsWith('M')) ?? ''
  return field.slice(1, 200).replaceAll(/[^ -~]/g, '?')
}

/** Throws ConnectFailure. */
export async function openSocket(settings: ConnectionSettings, untilMs: number): Promise<Socket> {
  const path = getUnixSocketPath(settings)
  const { host, port, hostAddress = host, over } = settings
  // A leading @ denotes a Linux abstract socket, whose real name starts with NUL.
  const place =
    path === undefined ? { host: hostAddress, port } : { path: path.replace(/^@/, '\0') }
  const socket = connect({ ...place, noDelay: true })
  try {
    await awaitWithDeadline(socket, { untilMs, over }, once(socket, 'connect'))
  } catch (error) {
    const { code = 'unknown' } = error as NodeJS.ErrnoException
    if (code === 'ECONNRESET' || code === 'EPIPE') throw buildNotPostgresFailure(settings, '')
    throw buildUnreachableFailure(settings, error instanceof NoAnswer ? 'ETIMEDOUT' : code)
  }
  socket.on('error', () => undefined) // The socket's user notices when it closes.
  return socket
}

/**
 * Sends an SSLRequest. The response distinguishes a PostgreSQL server from other programs before
 * any credentials are sent.
 */
async function sendSslRequest(
  socket: Socket,
  settings: ConnectionSettings,
  untilMs: number,
): Promise<string> {
  let text = ''
  const received = new Promise<string>((resolve) => {
    const receive = (bytes: Buffer) => {
      text += bytes.toString('latin1')
      if (isIncompleteError(text)) return
      socket.off('data', receive)
      resolve(text)
    }
    socket.on('data', receive)
  })
  const ended = once(socket, 'end').then(() => Promise.reject(new Error('it ended')))
  socket.write(serialize.requestSsl())
  const limit = { untilMs, over: settings.over }
  return awaitWithDeadline(socket, limit, Promise.race([received, ended])).catch((error) => {
    if (text !== '') return text
    throw buildNotPostgresFailure(settings, '', error)
  })
}

const ERROR_BYTES_MAX = 4096

/** A server may write the type, the length and the fields of an ErrorResponse separately. */
function isIncompleteError(text: string): boolean {
  if (!text.startsWith('E')) return false
  if (text.length < 5) return true
  const length = Buffer.from(text, 'latin1').readUInt32BE(1)
  return length < ERROR_BYTES_MAX && text.length <= length
}

async function upgradeToTls(
  socket: Socket,
  settings: ConnectionSettings,
  untilMs: number,
): Promise<Socket> {
  try {
    const secure = connectTls({ ...buildTlsOptions(settings), socket })
    await awaitWithDeadline(secure, { untilMs, over: settings.over }, once(secure, 'secureConnect'))
    secure.on('error', () => undefined) // The socket's user notices when it closes.
    // Without this check, a server for a different protocol could receive the password.
    if (settings.sslNegotiation === 'direct' && secure.alpnProtocol !== ALPN)
      throw new Error('it does not say that it speaks the PostgreSQL protocol (ALPN)')
    return secure
  } catch (error) {
    socket.destroy()
    if (error instanceof ConnectFailure) throw error
    throw buildTlsHandshakeFailure(settings, error as NodeJS.ErrnoException)
  }
}
