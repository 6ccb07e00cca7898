import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { onTestFinished } from 'vitest'
import { buildErrorResponse, serializeMessage } from '../../src/wire/server/messages.js'

/** Makes the layer behave like a server that exits. */
export interface Crash {
  /** Closes every connection, like a server that a supervisor restarts immediately. */
  restart(): void
  exit(): void
  /** Open connections still get their responses. */
  stopListening(): void
  closeSession(): void
  refuseNextLogin(): void
}

export type Rewrite = (sql: string, crash: Crash) => string

const TOO_MANY = serializeMessage(
  buildErrorResponse({ severity: 'FATAL', sqlstate: '53300', message: 'too many clients' }),
)
const BROKEN = serializeMessage(
  buildErrorResponse({ severity: 'FATAL', sqlstate: 'XX000', message: 'no session' }),
)

const KEY_DATA = Buffer.from('K\0\0\0\x0c')
/** The length and code of a CancelRequest. As after `KEY_DATA`, the process id follows. */
const CANCEL_REQUEST = Buffer.from('0000001004d2162e', 'hex')

/**
 * Starts a compatibility layer in front of the server on `port`, and returns its URL. It rewrites
 * simple queries, and Parse messages on request.
 * Its process ids are as large as a pooler's. It stops when the test ends.
 */
export async function startRewritingServer(
  port: number,
  rewrite: Rewrite,
  clientsMax = Infinity,
  rewritesParse = false,
): Promise<string> {
  const clients = new Set<Socket>()
  let isRefusing = false
  const restart = () => {
    for (const client of clients) client.destroy()
  }
  const exit = () => {
    proxy.close()
    restart()
  }
  const proxy = createServer({ noDelay: true }, (client) => {
    const refusal = isRefusing ? BROKEN : clients.size >= clientsMax && TOO_MANY
    isRefusing = false
    if (refusal)
      return void client.on('error', () => undefined).once('data', () => client.end(refusal))
    clients.add(client.on('close', () => clients.delete(client)))
    const server = connect({ port, host: '127.0.0.1', noDelay: true })
    client.on('error', () => undefined).on('close', () => server.destroy())
    server.on('error', () => undefined).on('close', () => client.end())
    forwardRequests(client, server, rewritesParse ? 'QP' : 'Q', (sql) =>
      rewrite(sql, {
        restart,
        exit,
        stopListening: () => proxy.close(),
        closeSession: () => client.destroy(),
        refuseNextLogin: () => {
          isRefusing = true
        },
      }),
    )
    server.on('data', (bytes: Buffer) => {
      const at = bytes.indexOf(KEY_DATA)
      if (at >= 0) bytes[at + KEY_DATA.length] = 1
      client.write(bytes)
    })
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void proxy.close())
  return `postgres://u@127.0.0.1:${(proxy.address() as AddressInfo).port}/db?sslmode=disable`
}

function forwardRequests(
  client: Socket,
  server: Socket,
  types: string,
  rewrite: (sql: string) => string,
): void {
  let pending = Buffer.alloc(0)
  // The startup message has no type byte.
  let lengthAt = 0
  client.on('data', (bytes: Buffer) => {
    pending = Buffer.concat([pending, bytes])
    while (pending.length >= lengthAt + 4) {
      const end = lengthAt + pending.readInt32BE(lengthAt)
      if (pending.length < end) return
      const message = pending.subarray(0, end)
      // If cancellation failed, each command's probe would execute a slow query to its end.
      if (lengthAt === 0 && message.indexOf(CANCEL_REQUEST) === 0)
        message[CANCEL_REQUEST.length] = 0
      const hasSql = types.includes(message.toString('latin1', 0, 1))
      server.write(hasSql ? rewriteMessage(message, rewrite) : message)
      pending = pending.subarray(end)
      lengthAt = 1
    }
  })
}

function rewriteMessage(original: Buffer, rewrite: (sql: string) => string): Buffer {
  // In a Parse message, the SQL follows the statement's name.
  const start = original.toString('latin1', 0, 1) === 'P' ? original.indexOf(0, 5) + 1 : 5
  const end = original.indexOf(0, start)
  const sql = Buffer.from(rewrite(original.toString('utf8', start, end)))
  const message = Buffer.concat([original.subarray(0, start), sql, original.subarray(end)])
  message.writeInt32BE(message.length - 1, 1)
  return message
}
