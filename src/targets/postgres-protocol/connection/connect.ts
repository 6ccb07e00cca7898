import { serialize } from 'pg-protocol/dist/serializer.js'
import {
  type ConnectionSettings,
  formatAddress,
  getUnixSocketPath,
} from '../settings/connection-settings.js'
import { ConnectFailure } from './connect-failure.js'
import {
  buildDirectTlsFailure,
  buildExitedOnConnectFailure,
  buildTlsRequiredFailure,
} from './explain.js'
import { closeSocketGracefully } from './limits.js'
import { type LoggedInConnection, logIn } from './log-in.js'
import { type Encryption, openTransport } from './transport.js'

export const CONNECT_TIMEOUT_MS = 10_000
/** Timeout for checking whether an endpoint that rejected the connection expects direct TLS. */
const DIRECT_TIMEOUT_MS = 2_000

interface ConnectAttempt {
  readonly failure: ConnectFailure
  readonly encryption: Encryption
}

/**
 * Connects and logs in, using TLS if the settings ask for it and the endpoint supports it. Throws
 * ConnectFailure.
 */
export async function connectEndpoint(settings: ConnectionSettings): Promise<LoggedInConnection> {
  const attempts: ConnectAttempt[] = []
  for (const encryption of listEncryptionsToTry(settings)) {
    try {
      return await connectOnce(settings, encryption)
    } catch (failure) {
      if (!(failure instanceof ConnectFailure)) throw failure
      attempts.push({ failure, encryption })
      if (!mayBeEncryptionFailure(encryption, failure)) break
    }
  }
  if (attempts.length > 1 && attempts.at(-1)?.failure.obstacle === 'absent')
    throw buildExitedOnConnectFailure(settings)
  const { failure, encryption } = pickFailureToReport(attempts)
  const mayDemandTls = encryption === 'plain' && failure.obstacle === 'encryption'
  if (mayDemandTls && settings.sslMode === 'disable' && (await acceptsTls(settings)))
    throw buildTlsRequiredFailure(settings)
  const mayBeDirect = encryption !== 'plain' && settings.sslNegotiation !== 'direct'
  if (mayBeDirect && failure.isQuestionUnknown && (await acceptsDirectTls(settings)))
    throw buildDirectTlsFailure(settings)
  throw failure
}

/** Whether the endpoint accepts direct TLS, without an SSLRequest. */
async function acceptsDirectTls(settings: ConnectionSettings): Promise<boolean> {
  const direct = { ...settings, sslMode: 'no-verify', sslNegotiation: 'direct' } as const
  try {
    const { socket } = await openTransport(direct, 'tls', DIRECT_TIMEOUT_MS)
    socket.destroy()
    return true
  } catch (error) {
    if (error instanceof ConnectFailure) return false
    throw error
  }
}

/** Picks the failure to report. A failed TLS attempt explains more than a rejected plaintext attempt. */
function pickFailureToReport(attempts: readonly ConnectAttempt[]): ConnectAttempt {
  const known = attempts.filter(({ failure }) => failure.obstacle !== 'no-tls')
  const encrypted = known.find(
    ({ failure, encryption }) => encryption !== 'plain' && failure.obstacle !== 'crowded',
  )
  return encrypted ?? known.at(-1) ?? (attempts.at(-1) as ConnectAttempt)
}

/**
 * Whether the same user might be accepted over TLS. PostgreSQL's message says "no encryption"
 * whatever its reason for rejecting a client.
 */
async function acceptsTls(settings: ConnectionSettings): Promise<boolean> {
  const asked: ConnectionSettings = { ...settings, sslMode: 'no-verify', password: undefined }
  if (getUnixSocketPath(asked) !== undefined) return false
  try {
    const { socket } = await connectOnce(asked, 'tls')
    await closeSocketGracefully(socket, serialize.end())
    return true
  } catch (error) {
    return error instanceof ConnectFailure && error.obstacle === undefined
  }
}

/**
 * The encryption modes to try in order, for as long as the endpoint rejects the connection because
 * of encryption.
 */
function listEncryptionsToTry(settings: ConnectionSettings): readonly Encryption[] {
  // As in libpq, a Unix socket is never encrypted.
  if (getUnixSocketPath(settings) !== undefined) return ['plain']
  switch (settings.sslMode) {
    case 'disable':
      return ['plain']
    case 'allow':
      return ['plain', 'tls']
    case 'prefer':
      return ['offered', 'plain']
    default:
      return ['tls']
  }
}

/**
 * Whether a different encryption mode may succeed. Some servers respond to an SSLRequest with an
 * error or by disconnecting.
 */
function mayBeEncryptionFailure(encryption: Encryption, { obstacle }: ConnectFailure): boolean {
  const isNoAnswer = obstacle === 'crowded' || obstacle === 'no-tls'
  return obstacle === 'encryption' || (encryption === 'offered' && isNoAnswer)
}

async function connectOnce(
  settings: ConnectionSettings,
  encryption: Encryption,
): Promise<LoggedInConnection> {
  const { over, connectTimeoutMs: timeoutMs = CONNECT_TIMEOUT_MS } = settings
  if (over?.aborted) throw buildDeadlineFailure(settings)
  const untilMs = performance.now() + timeoutMs
  const transport = await openTransport(settings, encryption, timeoutMs)
  return logIn(settings, transport, untilMs)
}

function buildDeadlineFailure(settings: ConnectionSettings): ConnectFailure {
  return new ConnectFailure(
    `Did not connect to ${formatAddress(settings)}, because the run reached its time limit.`,
    'Increase --duration.',
  )
}
