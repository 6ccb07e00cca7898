import type { ConnectionSettings } from '../settings/connection-settings.js'
import { ConnectFailure } from './connect-failure.js'
import { closeSocketGracefully } from './limits.js'
import { openTransport } from './transport.js'

/**
 * `absent`: nothing is listening. `busy`: something is listening, but does not currently speak the
 * protocol.
 */
export type EndpointPresence = 'there' | 'busy' | 'absent'

/**
 * Checks whether an endpoint is up, without logging in. Completes the TLS handshake, because
 * PostgreSQL logs an error if a client disconnects earlier.
 */
export async function pingEndpoint(
  address: Pick<ConnectionSettings, 'host' | 'port' | 'hostAddress' | 'over' | 'sslNegotiation'>,
  timeoutMs: number,
): Promise<EndpointPresence> {
  const anonymous = { ...address, user: '', database: '', sslMode: 'no-verify' } as const
  try {
    const { socket } = await openTransport(anonymous, 'offered', timeoutMs)
    await closeSocketGracefully(socket)
    return 'there'
  } catch (error) {
    if (!(error instanceof ConnectFailure)) throw error
    if (error.obstacle === 'encryption') return 'there'
    return error.obstacle === 'absent' ? 'absent' : 'busy'
  }
}
