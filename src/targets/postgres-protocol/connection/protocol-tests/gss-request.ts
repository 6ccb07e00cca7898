import type { Socket } from 'node:net'
import type { ProtocolResponse, ProtocolTestResult } from '../../../../core/protocol-test.js'
import { GSS_REQUEST, TERMINATE } from '../../../../wire/client/test-messages.js'
import { type ConnectionSettings, getUnixSocketPath } from '../../settings/connection-settings.js'
import { CONNECT_TIMEOUT_MS } from '../connect.js'
import { ConnectFailure, TOO_MANY_CONNECTIONS } from '../connect-failure.js'
import { closeSocketGracefully } from '../limits.js'
import { type LoggedInConnection, logIn } from '../log-in.js'
import { chooseEncryption, negotiateTls, openSocket } from '../transport.js'
import type { WaitLimits } from './raw-connection.js'

/**
 * Asks for GSSAPI encryption, as libpq does, and logs in on the same connection if the server declines.
 * That login is as encrypted as any other, and one without the request must succeed first.
 */
export async function runGssTest(
  settings: ConnectionSettings,
  limits: WaitLimits,
): Promise<ProtocolTestResult | ConnectFailure> {
  if (getUnixSocketPath(settings) !== undefined || settings.sslNegotiation === 'direct')
    return { kind: 'skipped', because: 'no client asks for GSSAPI on this kind of connection' }
  try {
    const { key, reported } = await logInAndLeave(await open(settings), settings)
    const response = await requestAndLogIn(await open(settings), settings, limits)
    const version = reported.get('server_version')
    return { kind: 'valid', response, hasCancelKey: key !== undefined, version }
  } catch (error) {
    if (error instanceof ConnectFailure) return error
    throw error
  }
}

function getDeadline({ connectTimeoutMs = CONNECT_TIMEOUT_MS }: ConnectionSettings): number {
  return performance.now() + connectTimeoutMs
}

function open(settings: ConnectionSettings): Promise<Socket> {
  return openSocket(settings, getDeadline(settings))
}

async function logInAndLeave(
  socket: Socket,
  settings: ConnectionSettings,
): Promise<LoggedInConnection> {
  const [encryption, untilMs] = [chooseEncryption(settings), getDeadline(settings)]
  try {
    const transport = await negotiateTls(socket, settings, { encryption, untilMs })
    const login = await logIn(settings, transport, untilMs)
    await closeSocketGracefully(login.socket, TERMINATE)
    return login
  } finally {
    socket.destroy()
  }
}

/** Throws ConnectFailure if the server rejects the login for a reason that the request cannot have caused. */
async function requestAndLogIn(
  socket: Socket,
  settings: ConnectionSettings,
  limits: WaitLimits,
): Promise<ProtocolResponse> {
  socket.write(GSS_REQUEST)
  const response = await readAnswer(socket, limits)
  if (response.types !== 'N') {
    socket.destroy()
    return response
  }
  return logInAndLeave(socket, settings).then(
    () => response,
    (error: unknown) => {
      if (!(error instanceof ConnectFailure)) throw error
      if (error.sqlstate === TOO_MANY_CONNECTIONS || error.obstacle === 'banned') throw error
      return { ...response, end: 'closed' }
    },
  )
}

/** The answer is the byte G or N, or an ErrorResponse. */
function readAnswer(socket: Socket, { timeoutMs, signal }: WaitLimits): Promise<ProtocolResponse> {
  return new Promise((resolve) => {
    const finish = (types: string, end: ProtocolResponse['end']): void => {
      clearTimeout(timer)
      signal?.removeEventListener('abort', giveUp)
      socket.off('data', receive).off('close', onClosed)
      resolve({ types, end })
    }
    const receive = (bytes: Buffer): void => {
      const type = /^(?:[GN]$|E)/.exec(bytes.toString('latin1'))?.[0]
      finish(type ?? '', type ? 'complete' : 'unreadable')
    }
    const giveUp = (): void => finish('', 'silent')
    const onClosed = (): void => finish('', 'closed')
    const timer = setTimeout(giveUp, timeoutMs)
    signal?.addEventListener('abort', giveUp, { once: true })
    socket.on('data', receive).on('close', onClosed)
  })
}
