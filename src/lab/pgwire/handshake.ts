import { randomInt } from 'node:crypto'
import type { WireMessage } from '../../wire/server/frame-reader.js'
import { MessageReader } from '../../wire/server/message-reader.js'
import { buildWireMessage } from '../../wire/server/messages.js'
import { ProtocolError } from '../../wire/server/protocol-error.js'
import type { Login } from '../engine.js'
import type { Connection } from './connection.js'
import { PARAMETER_STATUS } from './settings.js'

/**
 * Asks a client for its password. Returns false if the client disconnects. Throws ProtocolError for
 * a wrong password.
 */
export type Authenticate = (connection: Connection, user: string) => Promise<boolean>

export interface HandshakeOptions {
  /** If undefined, every client is accepted. */
  readonly authenticate: Authenticate | undefined
  /** Interrupts the running statement of the connection with this key. A wrong key has no effect. */
  readonly cancel: (key: BackendKey) => void
}

/** What a client needs to cancel a statement from another connection. */
export interface BackendKey {
  readonly processId: number
  readonly secret: number
}

const SSL_REQUEST = 80_877_103
const GSSENC_REQUEST = 80_877_104
const CANCEL_REQUEST = 80_877_102
const PROTOCOL_MAJOR = 3
/** The code of AuthenticationOk. */
const ACCEPTED = 0

/**
 * Handles startup and authentication. Returns undefined if no statements will follow, as after a
 * cancel request.
 */
export async function performHandshake(
  connection: Connection,
  options: HandshakeOptions,
): Promise<Login | undefined> {
  for (;;) {
    const frame = await connection.startupFrame()
    if (!frame) return undefined
    const reader = new MessageReader(frame.body)
    const code = reader.int32()
    switch (code) {
      case SSL_REQUEST:
      case GSSENC_REQUEST:
        connection.writeRaw('N')
        break
      case CANCEL_REQUEST:
        options.cancel({ processId: reader.int32(), secret: reader.int32() })
        return undefined
      default:
        return handleStartupMessage(connection, code, reader, options)
    }
  }
}

async function handleStartupMessage(
  connection: Connection,
  version: number,
  reader: MessageReader,
  { authenticate }: HandshakeOptions,
): Promise<Login | undefined> {
  if (version >> 16 !== PROTOCOL_MAJOR) {
    const asked = `${version >> 16}.${version & 0xffff}`
    const message = `unsupported frontend protocol ${asked}: server supports 3.0 to 3.0`
    throw new ProtocolError(message, '0A000', true)
  }
  const parameters = readParameters(reader)
  const unknown = [...parameters.keys()].filter((name) => name.startsWith('_pq_.'))
  if ((version & 0xffff) > 0 || unknown.length > 0)
    connection.send(buildVersionNegotiation(unknown))
  const user = parameters.get('user')
  if (!user) throw new ProtocolError('no PostgreSQL user name specified', '28000', true)
  if (authenticate && !(await authenticate(connection, user))) return undefined
  connection.send(buildWireMessage('R', (writer) => writer.int32(ACCEPTED)))
  return { user, database: parameters.get('database') || user }
}

/**
 * Builds a NegotiateProtocolVersion. It has the full version, as PostgreSQL sends and clients
 * expect, although the specification says only the minor version.
 */
function buildVersionNegotiation(unknownOptions: readonly string[]): WireMessage {
  return buildWireMessage('v', (writer) => {
    writer.int32(PROTOCOL_MAJOR << 16).int32(unknownOptions.length)
    for (const option of unknownOptions) writer.cstring(option)
  })
}

function readParameters(reader: MessageReader): ReadonlyMap<string, string> {
  const parameters = new Map<string, string>()
  for (let name = reader.cstring(); name !== ''; name = reader.cstring()) {
    parameters.set(name, reader.cstring())
  }
  reader.end()
  return parameters
}

const SECRET_MAX = 2 ** 31

/** The secret is random, so that nobody can guess it and cancel the statements of others. */
export function newBackendKey(processId: number): BackendKey {
  return { processId, secret: randomInt(SECRET_MAX) }
}

/** Sends what a client gets after its authentication: the server's settings, and the key for cancel requests. */
export function sendWelcome(connection: Connection, key: BackendKey): void {
  for (const [name, value] of PARAMETER_STATUS)
    connection.send(buildWireMessage('S', (writer) => writer.cstring(name).cstring(value)))
  connection.send(buildWireMessage('K', (writer) => writer.int32(key.processId).int32(key.secret)))
}
