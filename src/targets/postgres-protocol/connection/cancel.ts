import { setTimeout as pause } from 'node:timers/promises'
import { serialize } from 'pg-protocol/dist/serializer.js'
import { type ConnectionSettings, formatAddress } from '../settings/connection-settings.js'
import { ConnectFailure } from './connect-failure.js'
import type { CancelKey } from './log-in.js'
import { openTransport } from './transport.js'

/** How long the caller waits for the server to process a request. */
const TIMEOUT_MS = 2000
/** How long the socket stays open in the background if the server does not close it. */
const LINGER_MS = 30_000
/** A request waits for the previous one to the same server, but no longer than this. */
const SPACING_MS = 100

/** By address: resolves when the next request may start. */
const turns = new Map<string, Promise<unknown>>()

/**
 * Sends a cancel request as libpq's PQcancel does: unencrypted, on a new connection that the server
 * closes. duckgres counts a request over TLS as a failed login, and PgBouncer 1.18 crashes if the
 * client closes first. Failures are not reported, because only the session can show whether the
 * statement was canceled.
 */
export async function requestCancel(
  settings: ConnectionSettings,
  key: CancelKey,
  isTls: boolean,
): Promise<void> {
  const address = formatAddress(settings)
  const turn = waitAtMost(turns.get(address), TIMEOUT_MS)
  const sent = turn.then(() =>
    sendCancelPacket(settings, key, isTls && settings.sslNegotiation === 'direct'),
  )
  turns.set(
    address,
    turn.then(() => waitAtMost(Promise.allSettled([sent]), SPACING_MS)),
  )
  await sent
}

/** A server that expects TLS from the first byte accepts nothing else. */
async function sendCancelPacket(
  settings: ConnectionSettings,
  key: CancelKey,
  isDirectTls: boolean,
): Promise<void> {
  try {
    // Ignore the run's deadline signal: statements must be canceled even after it.
    const reached = { ...settings, over: undefined }
    const { socket } = await openTransport(reached, isDirectTls ? 'tls' : 'plain', TIMEOUT_MS)
    const closed = new Promise((resolve) => socket.once('close', resolve))
    socket.setTimeout(LINGER_MS, () => socket.destroy())
    socket.resume().unref().write(serialize.cancel(key.processId, key.secretKey))
    await waitAtMost(closed, TIMEOUT_MS)
  } catch (error) {
    if (!(error instanceof ConnectFailure)) throw error
  }
}

async function waitAtMost(event: Promise<unknown> | undefined, timeoutMs: number): Promise<void> {
  const timer = new AbortController()
  await Promise.race([event, pause(timeoutMs, undefined, { signal: timer.signal })])
  timer.abort()
}
