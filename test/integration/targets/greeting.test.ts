import { type AddressInfo, createServer, type Socket } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { ConnectFailure } from '../../../src/targets/postgres-protocol/connection/connect-failure.js'
import { startUp } from '../../../src/targets/postgres-protocol/connection/start-up.js'

const message = (type: string, ...content: (number | string)[]) => {
  const body = Buffer.concat(
    content.map((part) => (typeof part === 'string' ? Buffer.from(part, 'latin1') : int32(part))),
  )
  return Buffer.concat([Buffer.from(type, 'latin1'), int32(body.length + 4), body])
}
const int32 = (value: number) => {
  const bytes = Buffer.alloc(4)
  bytes.writeInt32BE(value)
  return bytes
}

const LET_IN = message('R', 0)
const READY = [message('S', 'a\0b\0'), message('K', 7, 8), message('Z', 'I')]
const ASKS = message('R', 3)
const FULL = message('E', 'SFATAL\0C53300\0Msorry, too many clients already\0\0')

/**
 * Connects to a server that sends one of these responses per client message, and returns the
 * client's messages.
 */
async function connected(answers: readonly (readonly Buffer[])[]) {
  const heard: string[] = []
  const server = createServer((socket: Socket) => {
    socket.on('error', () => undefined)
    socket.on('data', async (bytes) => {
      const answer = answers[heard.length] ?? []
      heard.push(bytes.toString('latin1'))
      for (const part of answer) {
        socket.write(part)
        await new Promise((later) => setTimeout(later, 5))
      }
    })
  })
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => new Promise<void>((resolve) => void server.close(() => resolve())))
  const { port } = server.address() as AddressInfo
  const place = { host: '127.0.0.1', port, user: 'ü', database: 'd', password: 'secret' }
  const started = await startUp({ ...place, options: '-c a=b', sslMode: 'disable' })
  await started.connection.close()
  return { heard: heard.slice(0, answers.length), key: started.key }
}

const FIRST = Buffer.from(
  'user\0ü\0database\0d\0application_name\0goldeneye\0options\0-c a=b\0client_encoding\0UTF8\0\0',
).toString('latin1')

test.each<[string, readonly Buffer[]]>([
  ['in one packet', [Buffer.concat([LET_IN, ...READY])]],
  ['message by message', [LET_IN, ...READY]],
  ['byte by byte', [...Buffer.concat([LET_IN, ...READY])].map((byte) => Buffer.of(byte))],
])('logs in without a password when the response arrives %s', async (_, answer) => {
  const { heard, key } = await connected([answer])
  expect(heard.map((bytes) => bytes.slice(8))).toEqual([FIRST])
  expect(key).toEqual({ processId: 7, secretKey: 8 })
})

test('sends the startup message only once when a password is requested', async () => {
  const { heard, key } = await connected([[ASKS], [LET_IN, ...READY]])
  expect(heard.map((bytes) => bytes.slice(-7))).toEqual([FIRST.slice(-7), 'secret\0'])
  expect(key).toEqual({ processId: 7, secretKey: 8 })
})

test.each([
  ['before', [FULL]],
  ['after', [LET_IN, FULL]],
])('reports too many clients when the error arrives %s authentication', async (_, answer) => {
  const failure = await connected([answer]).catch((error: unknown) => error)
  expect(failure).toBeInstanceOf(ConnectFailure)
  expect(failure).toMatchObject({ sqlstate: '53300', obstacle: 'crowded' })
})
