import { once } from 'node:events'
import { type AddressInfo, createServer } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { connectEndpoint } from '../../../src/targets/postgres-protocol/connection/connect.js'
import { buildTlsOptions } from '../../../src/targets/postgres-protocol/connection/tls-options.js'
import {
  type ConnectionSettings,
  parsePgUrl,
} from '../../../src/targets/postgres-protocol/settings/connection-settings.js'

function buildRequest(kind: number, content = ''): Buffer {
  const message = Buffer.from(`R${'-'.repeat(8)}${content}`)
  message.writeInt32BE(message.length - 1, 1)
  message.writeInt32BE(kind, 5)
  return message
}

const OK = buildRequest(0)
const PASSWORD = buildRequest(3)
const SCRAM = buildRequest(10, 'SCRAM-SHA-256-PLUS\0SCRAM-SHA-256\0\0')
const READY = Buffer.from('Z\0\0\0\x05I')

const parse = (url: string) => parsePgUrl(url, { environment: {} })[0] as ConnectionSettings

/** Logs in to a server that sends these messages, whatever the client answers. */
async function logIn(query: string, messages: readonly Buffer[]): Promise<string> {
  const server = createServer((socket) => {
    socket.on('error', () => undefined)
    socket.once('data', () => socket.write(Buffer.concat([...messages, READY])))
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  onTestFinished(() => void server.close())
  const { port } = server.address() as AddressInfo
  return connectEndpoint(
    parse(`postgres://u:s3cret@127.0.0.1:${port}/db?sslmode=disable&${query}`),
  ).then(
    ({ socket }) => {
      socket.destroy()
      return 'logged in'
    },
    (error: Error) => error.message,
  )
}

test.each([
  ['require_auth=scram-sha-256', 'before SCRAM has finished', [SCRAM, OK]],
  ['require_auth=scram-sha-256', 'before SCRAM has finished', [SCRAM]],
  ['require_auth=!none', 'before SCRAM has finished', [SCRAM, OK]],
  ['require_auth=scram-sha-256', 'requests no password', [OK]],
  ['require_auth=scram-sha-256', 'requests no password', []],
  ['require_auth=scram-sha-256', 'requests password', [SCRAM, PASSWORD, OK]],
  ['channel_binding=require', 'does not offer channel binding', []],
  ['channel_binding=require', 'does not offer channel binding', [OK]],
  ['channel_binding=require', 'does not offer channel binding', [SCRAM, OK]],
  ['channel_binding=require', 'does not offer channel binding', [PASSWORD, OK]],
  ['require_auth=password', 'logged in', [PASSWORD, OK]],
  ['require_auth=!password', 'logged in', [OK]],
])('%s: %s (%#)', async (query, expected, messages) => {
  expect(await logIn(query, messages)).toContain(expected)
})

test('verify-ca does not fall back to the public CAs', () => {
  expect(() => buildTlsOptions(parse('postgres://h/db?sslmode=verify-ca'))).toThrow(
    'needs a root certificate file',
  )
})
