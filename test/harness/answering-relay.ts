import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { onTestFinished } from 'vitest'
import { startSabotagingServer } from '../../bench/sensitivity/server.js'
import type { TransactionStatus } from '../../src/core/outcome.js'
import {
  buildErrorResponse,
  buildReadyForQuery,
  serializeMessage,
} from '../../src/wire/server/messages.js'

/** What the relay does with a statement. With undefined, it passes the statement on. */
export type Reaction =
  | { readonly sqlstate: string; readonly message: string }
  | { readonly sql: string }
  | 'close'
  | 'close after executing'
  | undefined

/** The failures that each class of request gets in turn, and with which no command may pass. */
export const FAILURES: readonly (readonly [string, Reaction])[] = [
  ['an internal error', { sqlstate: 'XX000', message: 'INTERNAL Error: index out of bounds' }],
  ['an I/O error', { sqlstate: '58030', message: 'IO Error: could not read block' }],
  ['a closed connection', 'close'],
]

/** Passed to `React` for a startup message. */
export const LOGIN = '<login>'

export type React = (
  sql: string,
  isSimple: boolean,
  isNamed: boolean,
) => Reaction | Promise<Reaction>

/** Starts a healthy server behind a relay that answers some statements itself. Both stop when the test ends. */
export async function useAnsweringRelay(react: React, { answersLogins = false, nodes = 1 } = {}) {
  const server = await startSabotagingServer({ nodes, intercept: ({ execute }) => execute() })
  const direct = server.url.match(/127\.0\.0\.1:\d+/g) ?? []
  const relays = direct.map((host) =>
    createServer({ noDelay: true }, (client) =>
      serve(client, Number(host.split(':')[1]), react, answersLogins),
    ),
  )
  await Promise.all(relays.map((relay) => once(relay.listen(0, '127.0.0.1'), 'listening')))
  onTestFinished(async () => {
    for (const relay of relays) relay.close()
    await server.close()
  })
  const hosts = relays.map((relay) => `127.0.0.1:${(relay.address() as AddressInfo).port}`)
  return { url: server.url.replace(direct.join(), hosts.join()), directHost: direct.join() }
}

function serve(client: Socket, port: number, react: React, answersLogins: boolean): void {
  const server = connect({ port, host: '127.0.0.1', noDelay: true })
  let status: TransactionStatus = 'I'
  let [skipsToSync, closesAtResponse] = [false, false]
  client.on('error', () => undefined).on('close', () => server.destroy())
  server.on('error', () => undefined).on('close', () => client.end())
  server.on('data', (bytes: Buffer) => {
    const isReady = bytes.subarray(-6, -1).equals(Buffer.from('Z\0\0\0\x05'))
    if (isReady) status = bytes.toString('latin1', bytes.length - 1) as TransactionStatus
    if (closesAtResponse) client.destroy()
    else client.write(bytes)
  })
  const ready = () => client.write(serializeMessage(buildReadyForQuery(status)))
  readMessages(client, async (message) => {
    const type = message.toString('latin1', 0, 1)
    const login = answersLogins && type === '\0' && (await react(LOGIN, true, false))
    if (login === 'close') return client.destroy()
    if (typeof login === 'object' && 'sqlstate' in login)
      return client.end(serializeMessage(buildErrorResponse({ severity: 'FATAL', ...login })))
    if (skipsToSync) {
      skipsToSync = type !== 'S'
      return type === 'S' && ready()
    }
    if (type !== 'Q' && type !== 'P') return server.write(message)
    const start = type === 'P' ? message.indexOf(0, 5) + 1 : 5
    const end = message.indexOf(0, start)
    const reaction = await react(message.toString('utf8', start, end), type === 'Q', start > 6)
    closesAtResponse = reaction === 'close after executing'
    if (reaction === 'close') return client.destroy()
    if (typeof reaction !== 'object') return server.write(message)
    if ('sql' in reaction) {
      const parts = [message.subarray(0, start), Buffer.from(reaction.sql), message.subarray(end)]
      const changed = Buffer.concat(parts)
      changed.writeInt32BE(changed.length - 1, 1)
      return server.write(changed)
    }
    client.write(serializeMessage(buildErrorResponse({ severity: 'ERROR', ...reaction })))
    skipsToSync = type === 'P'
    return type === 'Q' && ready()
  })
}

function readMessages(client: Socket, handle: (message: Buffer) => Promise<unknown>): void {
  let pending = Buffer.alloc(0)
  let queue: Promise<unknown> = Promise.resolve()
  // The startup message has no type byte.
  let lengthAt = 0
  client.on('data', (bytes: Buffer) => {
    pending = Buffer.concat([pending, bytes])
    while (pending.length >= lengthAt + 4) {
      const end = lengthAt + pending.readInt32BE(lengthAt)
      if (pending.length < end) return
      const message = pending.subarray(0, end)
      queue = queue.then(() => handle(message))
      pending = pending.subarray(end)
      lengthAt = 1
    }
  })
}
