import { createServer as createHttpServer, type Server as HttpServer } from 'node:http'
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { UsageError } from '../../../src/core/errors.js'
import { statement } from '../../../src/core/statement.js'
import { openPgTarget } from '../../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import { resolveProfile } from '../../../src/targets/profile/named.js'
import { passwordsOf } from '../../unit/lab/pgwire/scram.js'
import { startServer } from '../../unit/targets/lab-server.js'

const open = (url: string) =>
  openPgTarget({
    name: 'subject',
    endpoints: parsePgUrl(url, { environment: {} }),
    profile: resolveProfile('postgres'),
    files: undefined,
  })

async function listening<S extends Server | HttpServer>(server: S): Promise<number> {
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', () => resolve())
  })
  onTestFinished(() => new Promise<void>((resolve) => void server.close(() => resolve())))
  return (server.address() as AddressInfo).port
}

/** Returns the user-facing message and hint. */
async function refusal(url: string): Promise<string> {
  const error = await open(url).then(
    () => undefined,
    (thrown: unknown) => thrown,
  )
  expect(error).toBeInstanceOf(UsageError)
  const { message, hint } = error as UsageError
  return `${message} ${hint}`
}

test('explains that nothing listens on the port', async () => {
  const server = createServer()
  const port = await listening(server)
  await new Promise<void>((resolve) => void server.close(() => resolve()))
  expect(await refusal(`postgres://u@127.0.0.1:${port}/db`)).toContain('Nothing listens')
})

test('explains a server that exits as soon as a client connects', async () => {
  const server = createServer((socket) => {
    socket.on('error', () => undefined)
    server.close()
    socket.destroy()
  })
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  expect(await refusal(`postgres://u@127.0.0.1:${port}/db`)).toMatch(
    /exited when a client connected, .* Check the server log/,
  )
})

test('recognizes an HTTP server', async () => {
  const port = await listening(createHttpServer((_, response) => response.end('hello')))
  expect(await refusal(`postgres://u@127.0.0.1:${port}/db`)).toContain(
    'not a PostgreSQL server: it speaks HTTP',
  )
})

test.each([
  [
    'speaks SSH, whose first letter also means that TLS is accepted',
    (socket: Socket) =>
      void socket
        .on('error', () => undefined)
        .resume()
        .write('SSH-2.0-OpenSSH_9.2\r\n'),
    'sent an invalid response',
  ],
  ['closes the connection', (socket: Socket) => void socket.destroy(), 'closes new connections'],
  [
    'sends garbage',
    (socket: Socket) => void socket.resume().end('hello'),
    'sent an invalid response',
  ],
])('explains a server that %s', async (_, behave, expected) => {
  const port = await listening(createServer(behave))
  expect(await refusal(`postgres://u@127.0.0.1:${port}/db`)).toContain(expected)
})

test('explains that the server does not offer TLS', async () => {
  const { port } = await startServer()
  expect(await refusal(`postgres://u@127.0.0.1:${port}/db?sslmode=require`)).toContain(
    'does not offer TLS',
  )
})

test('explains a wrong or missing password without revealing it', async () => {
  const { port } = await startServer(passwordsOf({ u: 'right' }))
  const wrong = await refusal(`postgres://u:hunter2@127.0.0.1:${port}/db`)
  expect(wrong).toContain('rejected the password for user "u"')
  expect(wrong).not.toContain('hunter2')
  expect(await refusal(`postgres://u@127.0.0.1:${port}/db`)).toContain('password')
  const target = await open(`postgres://u:right@127.0.0.1:${port}/db`)
  expect(JSON.stringify(target.facts)).not.toContain('right')
  await target.close()
})

test('redacts the password if the server echoes it after the login', async () => {
  const { port } = await startServer(passwordsOf({ u: 'staple' }))
  const target = await open(`postgres://u:staple@127.0.0.1:${port}/db`)
  onTestFinished(() => target.close())
  const scope = { schema: 'goldeneye_x' }
  await target.reset(scope)
  const session = await target.open('any', scope)
  const getErrorMessage = async (sql: string) =>
    JSON.stringify((await session.send(statement(sql), { timeoutMs: 20_000 })).outcomes)
  expect(await getErrorMessage("SELECT error('no entry with sta' || 'ple')")).toContain(
    'no entry with ***',
  )
  expect(await getErrorMessage('SELECT staple')).toContain('staple')
})

test('rejects an unknown profile name', () => {
  expect(() => resolveProfile('oracle')).toThrow(UsageError)
  expect(resolveProfile('lab').name).toBe('lab')
})

test('explains that GSSAPI is unsupported', async () => {
  const port = await listening(
    createServer((socket) => {
      socket.on('error', () => undefined)
      // Decline the SSLRequest, then respond to the startup message with AuthenticationGSS.
      socket.on('data', ({ length }) => {
        socket.write(length === 8 ? 'N' : Buffer.from([0x52, 0, 0, 0, 8, 0, 0, 0, 7]))
      })
    }),
  )
  const message = await refusal(`postgres://u@127.0.0.1:${port}/db`)
  expect(message).toContain('asks for GSSAPI, which goldeneye does not support')
  expect(message).toContain('scram-sha-256')
})
