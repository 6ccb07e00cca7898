import type { Socket } from 'node:net'
import { TLSSocket } from 'node:tls'
import type { ConnectionSettings } from '../settings/connection-settings.js'
import { connectEndpoint } from './connect.js'
import type { LoggedInConnection } from './log-in.js'
import { WireConnection } from './wire-connection.js'

export interface StartedConnection
  extends Pick<LoggedInConnection, 'key' | 'reported' | 'violations'> {
  readonly connection: WireConnection
  readonly isTls: boolean
}

/** Connects and logs in. Throws ConnectFailure. */
export async function startUp(settings: ConnectionSettings): Promise<StartedConnection> {
  const { socket, reader, ...greeting } = await connectEndpoint(settings)
  const connection = new WireConnection(socket, reader)
  abandonAtDeadline(connection, socket, settings)
  return { connection, ...greeting, isTls: socket instanceof TLSSocket }
}

function abandonAtDeadline(
  wire: WireConnection,
  socket: Socket,
  { over }: ConnectionSettings,
): void {
  if (!over) return
  const detail = 'the time of the run is over'
  const cut = () => wire.abandon({ reason: 'timeout', detail })
  if (over.aborted) cut()
  over.addEventListener('abort', cut, { once: true })
  socket.once('close', () => over.removeEventListener('abort', cut))
}
