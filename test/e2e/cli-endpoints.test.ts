import { createServer as createHttpServer, type Server as HttpServer } from 'node:http'
import { type AddressInfo, connect, createServer, type Server } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { findFreePorts } from '../../src/targets/processes/free-ports.js'
import { passwordsOf } from '../unit/lab/pgwire/scram.js'
import { startServer } from '../unit/targets/lab-server.js'
import { expectUsageError, goldeneye, newPlace, start } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'

const PASSWORD = 'wr0ng-horse-staple'

async function listening<S extends Server | HttpServer>(server: S): Promise<number> {
  await new Promise<void>((resolve) => {
    server.listen(0, '127.0.0.1', () => resolve())
  })
  onTestFinished(() => new Promise<void>((resolve) => void server.close(() => resolve())))
  return (server.address() as AddressInfo).port
}

const runAgainst = (port: number) => {
  const place = newPlace()
  const url = `postgres://u:${PASSWORD}@127.0.0.1:${port}/db`
  return { place, ended: goldeneye(place, ['run', '--subject', url, '--cases', '1']) }
}

async function expectRefused(port: number, says: string, next: string): Promise<void> {
  const { place, ended } = runAgainst(port)
  const { stderr } = await ended
  expectUsageError(place, await ended, { says, next })
  expect(stderr).not.toContain(PASSWORD)
}

test('reports a port on which nothing listens', async () => {
  const [port = 0] = await findFreePorts(1)
  await expectRefused(port, `Nothing listens on 127.0.0.1:${port}`, 'Start the server')
})

test('--wait waits for a server that is not up yet', async () => {
  const { port: upstream } = await startServer()
  const server = createServer((socket) => {
    const behind = connect(upstream, '127.0.0.1')
    for (const one of [socket, behind]) one.on('error', () => undefined)
    socket.pipe(behind).pipe(socket)
  })
  const [port = 0] = await findFreePorts(1)
  const args = ['--subject', `postgres://u@127.0.0.1:${port}/db`, '--wait', '10m']
  const place = newPlace()
  writeFixedWorkloads(place, { query: 'SELECT 1;' })
  const running = start(place, ['run', '--cases', '1', ...args])
  await expect.poll(running.printed, { timeout: 600_000 }).toContain('Waiting up to')
  server.listen(port, '127.0.0.1')
  onTestFinished(() => void server.close())
  expect(await running.ended).toMatchObject({ code: 0 })
})

test('reports a usage error if the server is not up when --wait expires', async () => {
  const [port = 0] = await findFreePorts(1)
  const place = newPlace()
  const args = ['run', '--subject', `postgres://u@127.0.0.1:${port}/db`, '--wait', '1s']
  const says = `Nothing listens on 127.0.0.1:${port}`
  expectUsageError(place, await goldeneye(place, args), { says, next: 'Start the server' })
})

test('reports a wrong password', async () => {
  const { port } = await startServer(passwordsOf({ u: 'right' }))
  await expectRefused(port, 'rejected the password for user "u"', 'PGPASSWORD')
})

test('reports a server that speaks HTTP', async () => {
  const port = await listening(createHttpServer((_, response) => response.end('hello')))
  await expectRefused(port, 'not a PostgreSQL server: it speaks HTTP', 'PostgreSQL protocol')
})

test('reports a server that closes the connection immediately', async () => {
  const port = await listening(createServer((socket) => void socket.destroy()))
  await expectRefused(port, 'closes new connections without a response', 'PostgreSQL protocol')
})

/** AuthenticationOk, and ReadyForQuery. */
const WELCOME = Buffer.from([0x52, 0, 0, 0, 8, 0, 0, 0, 0, 0x5a, 0, 0, 0, 5, 0x49])
const SSL_REQUEST_LENGTH = 8

test('reports a server that closes the connection at the first query', async () => {
  const port = await listening(
    createServer((socket) => {
      let isWelcome = false
      socket.on('error', () => undefined)
      socket.on('data', (bytes) => {
        if (bytes.length === SSL_REQUEST_LENGTH) return void socket.write('N')
        if (isWelcome) return void socket.destroy()
        isWelcome = true
        socket.write(WELCOME)
      })
    }),
  )
  await expectRefused(
    port,
    'accepted the login, but the first query failed',
    'Check the server log',
  )
})

test('reports a server that never responds, and one that stops after its first response', async () => {
  const deaf = await listening(
    createServer((socket) => void socket.resume().on('error', () => undefined)),
  )
  const mute = await listening(
    createServer((socket) => {
      socket.on('error', () => undefined)
      socket.once('data', () => socket.write('N'))
    }),
  )
  await Promise.all([
    expectRefused(deaf, 'accepts connections but does not respond', 'PostgreSQL protocol'),
    expectRefused(mute, 'does not accept the connection', 'the database name and the server log'),
  ])
})

test('the wire oracle finds a bug without a reference', async () => {
  const place = newPlace()
  writeFixedWorkloads(place, { query: 'SELECT * FROM range(3);' })
  const run = ['run', '--reference', 'none', '--cases', '1', '--reduce-budget', '0']
  const subject = ['--subject', 'lab:mutant=tag-count-off,nodes=1']
  const { code, stdout } = await goldeneye(place, [...run, ...subject])
  expect(stdout).toContain('the oracle differential is skipped: there is no reference')
  expect(stdout).toMatch(/GE-[0-9a-f]{8}/)
  expect(code).toBe(1)
})

test('rejects --subject none', async () => {
  const place = newPlace()
  const ended = await goldeneye(place, ['run', '--subject', 'none'])
  expectUsageError(place, ended, {
    says: '--subject "none" is not a target',
    next: 'none is valid only as --reference none',
  })
})
