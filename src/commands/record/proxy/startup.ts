import type { Socket } from 'node:net'
import { MessageReader } from '../../../wire/server/message-reader.js'
import { ProtocolError } from '../../../wire/server/protocol-error.js'

const STARTUP_BYTES_MAX = 10_000
const HEADER_BYTES = 8
/** A TLS handshake begins with this byte, and no startup packet does. */
const TLS_HANDSHAKE = 0x16

const KINDS: Readonly<Record<number, 'tls' | 'gss' | 'cancel'>> = {
  80877103: 'tls',
  80877104: 'gss',
  80877102: 'cancel',
}

/**
 * A client's first packet. `handshake`: direct TLS without SSLRequest. `foreign`: a different
 * protocol. `gone`: it disconnected.
 */
export interface ClientOpening {
  readonly kind: 'tls' | 'gss' | 'cancel' | 'session' | 'handshake' | 'foreign' | 'gone'
  readonly packet: Buffer
  /** Whether more bytes follow the packet. They are pushed back for the next reader. */
  readonly hasMore: boolean
}

/** Reads one startup-phase packet, which has no type byte. Leaves the socket paused. */
export function readOpening(socket: Socket): Promise<ClientOpening> {
  return new Promise((resolve) => {
    let bytes = Buffer.alloc(0)
    const finish = (kind: ClientOpening['kind'], length: number) => {
      socket.off('data', onData).off('end', onEnd).off('close', onEnd)
      socket.pause()
      const rest = bytes.subarray(length)
      if (rest.length > 0) socket.unshift(rest)
      resolve({ kind, packet: bytes.subarray(0, length), hasMore: rest.length > 0 })
    }
    const onEnd = () => finish('gone', bytes.length)
    const onData = (more: Buffer) => {
      bytes = Buffer.concat([bytes, more])
      if (bytes[0] === TLS_HANDSHAKE) return finish('handshake', 0)
      if (bytes.length < HEADER_BYTES) return undefined
      const length = bytes.readInt32BE(0)
      if (length < HEADER_BYTES || length > STARTUP_BYTES_MAX) return finish('foreign', 0)
      if (bytes.length < length) return undefined
      return finish(KINDS[bytes.readInt32BE(4)] ?? 'session', length)
    }
    socket.on('data', onData).on('end', onEnd).on('close', onEnd)
    socket.resume()
  })
}

/** The parameters of a startup message: user, database, options, and settings such as search_path. */
export function parseStartupParameters(packet: Buffer): Readonly<Record<string, string>> {
  const reader = new MessageReader(packet.subarray(HEADER_BYTES))
  const parameters: Record<string, string> = {}
  try {
    for (let name = reader.cstring(); name !== ''; name = reader.cstring())
      parameters[name] = reader.cstring()
  } catch (error) {
    // Leave it to the server to reject a malformed packet.
    if (!(error instanceof ProtocolError)) throw error
  }
  return parameters
}

export function isReplication({ replication = '' }: Readonly<Record<string, string>>): boolean {
  return !/^(?:|0|off|false|no)$/i.test(replication)
}
