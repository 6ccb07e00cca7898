import { type AddressInfo, createServer, type Socket } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { ConnectFailure } from '../../../src/targets/postgres-protocol/connection/connect-failure.js'
import { startUp } from '../../../src/targets/postgres-protocol/connection/start-up.js'
import type { SslMode } from '../../../src/targets/postgres-protocol/settings/tls-settings.js'

const LET_IN = Buffer.from('R\0\0\0\x08\0\0\0\0Z\0\0\0\x05I', 'latin1')
const NO_LINE = errorWith('28000', 'no pg_hba.conf entry for host "127.0.0.1", no encryption')

type Answer = 'N' | 'error' | 'end' | 'nothing'

/** Starts a server that accepts every client and records each connection's requests. */
async function startListener({ toSsl, toLogin = LET_IN }: { toSsl: Answer; toLogin?: Buffer }) {
  const asked: string[][] = []
  const server = createServer((socket: Socket) => {
    const own: string[] = []
    asked.push(own)
    socket.on('error', () => undefined)
    socket.on('data', (bytes) => {
      const isSsl = bytes.length === 8
      own.push(isSsl ? 'TLS?' : bytes[0] === 0 ? 'login' : 'bye')
      if (!isSsl) socket.write(toLogin)
      else if (toSsl === 'N') socket.write('N')
      else if (toSsl === 'error') socket.end(errorWith('08P01', 'unsupported frontend protocol'))
      else if (toSsl === 'end') socket.destroy()
    })
  })
  await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => new Promise<void>((resolve) => void server.close(() => resolve())))
  return { port: (server.address() as AddressInfo).port, asked }
}

function errorWith(code: string, message: string): Buffer {
  const fields = Buffer.from(`SFATAL\0C${code}\0M${message}\0\0`, 'latin1')
  const head = Buffer.alloc(5, 'E')
  head.writeInt32BE(fields.length + 4, 1)
  return Buffer.concat([head, fields])
}

async function connect(port: number, sslMode: SslMode): Promise<string> {
  try {
    const settings = { host: '127.0.0.1', port, user: 'u', database: 'd', sslMode }
    const { connection } = await startUp(settings)
    await connection.close()
    return 'in'
  } catch (error) {
    expect(error).toBeInstanceOf(ConnectFailure)
    return (error as ConnectFailure).message.replace(/127\.0\.0\.1:\d+/, 'it')
  }
}

test.each<[SslMode, Answer, readonly string[], string]>([
  ['disable', 'N', ['login'], 'in'],
  ['disable', 'end', ['login'], 'in'],
  ['allow', 'N', ['login'], 'in'],
  ['prefer', 'N', ['TLS? login'], 'in'],
  ['prefer', 'error', ['TLS?', 'login'], 'in'],
  ['prefer', 'end', ['TLS?', 'login'], 'in'],
  ['require', 'N', ['TLS?'], 'it does not offer TLS, and sslmode=require requires it.'],
  ['require', 'error', ['TLS?'], 'it does not offer TLS, and sslmode=require requires it.'],
  // The second connection checks for direct TLS.
  ['require', 'end', ['TLS?', ''], 'it closes new connections without a response.'],
])(
  'sslmode=%s when the response to SSLRequest is %s',
  async (sslMode, toSsl, expected, outcome) => {
    const { port, asked } = await startListener({ toSsl })
    expect(await connect(port, sslMode)).toBe(outcome)
    expect(asked.map((words) => words.filter((word) => word !== 'bye').join(' '))).toEqual(expected)
  },
)

test('does not report a missing pg_hba.conf entry as a TLS requirement', async () => {
  const { port } = await startListener({ toSsl: 'N', toLogin: NO_LINE })
  const expected =
    'The pg_hba.conf of it has no entry for user "u" and database "d" from this host without TLS.'
  expect(await connect(port, 'disable')).toBe(expected)
  expect(await connect(port, 'allow')).toBe(expected)
  expect(await connect(port, 'prefer')).toBe(expected)
})
