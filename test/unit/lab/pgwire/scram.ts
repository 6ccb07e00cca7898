import { createHash, createHmac, pbkdf2Sync, randomBytes, timingSafeEqual } from 'node:crypto'
import type { Connection } from '../../../../src/lab/pgwire/connection.js'
import type { Authenticate } from '../../../../src/lab/pgwire/handshake.js'
import { decodeUtf8, MessageReader } from '../../../../src/wire/server/message-reader.js'
import { buildWireMessage } from '../../../../src/wire/server/messages.js'
import {
  buildMalformedMessageError,
  ProtocolError,
} from '../../../../src/wire/server/protocol-error.js'

/** The server's side of SCRAM-SHA-256 (RFC 5802, RFC 7677) without channel binding. */
interface ScramExchange {
  /** Takes the client's first message and returns the server's. */
  first(message: string): string
  /** Takes the client's final message and returns the server's. Throws ProtocolError for a wrong password. */
  final(message: string): string
}

const ITERATIONS = 4096
const KEY_BYTES = 32

/**
 * One authentication of `user`. An unknown user (`password` undefined) goes through the same exchange and fails at its
 * end, so that a client cannot find out which users exist.
 */
function startScram(user: string, password: string | undefined): ScramExchange {
  const salt = randomBytes(16)
  let clientFirst = ''
  let serverFirst = ''
  let gs2 = ''
  return {
    first(message) {
      const found = /^([ny],(?:a=[^,]*)?,)((?:m=[^,]*,)?n=[^,]*,r=([!-+\--~]+)(?:,.*)?)$/.exec(
        message,
      )
      if (!found) throw malformedScram()
      gs2 = found[1] ?? ''
      clientFirst = found[2] ?? ''
      const nonce = (found[3] ?? '') + randomBytes(18).toString('base64')
      serverFirst = `r=${nonce},s=${salt.toString('base64')},i=${ITERATIONS}`
      return serverFirst
    },
    final(message) {
      const found = /^(c=([^,]*),r=([^,]*)(?:,.*)?),p=([^,]*)$/.exec(message)
      if (!found) throw malformedScram()
      const [, withoutProof = '', binding = '', nonce = '', proof = ''] = found
      const rightBinding = Buffer.from(binding, 'base64').toString() === gs2
      if (!rightBinding || !serverFirst.startsWith(`r=${nonce},`)) throw malformedScram()
      const salted = saltPassword(password ?? '', salt)
      const exchange = `${clientFirst},${serverFirst},${withoutProof}`
      const right = proofFits(salted, exchange, Buffer.from(proof, 'base64'))
      if (!right || password === undefined) throw wrongPassword(user)
      return `v=${hmac(hmac(salted, 'Server Key'), exchange).toString('base64')}`
    },
  }
}

/** RFC 4013 asks for NFKC, which does not change a password in ASCII. */
function saltPassword(password: string, salt: Buffer): Buffer {
  return pbkdf2Sync(password.normalize('NFKC'), salt, ITERATIONS, KEY_BYTES, 'sha256')
}

/**
 * Checks the client's proof: ClientProof XOR HMAC(StoredKey, AuthMessage) must be the ClientKey, whose hash is
 * StoredKey.
 */
function proofFits(salted: Buffer, exchange: string, proof: Buffer): boolean {
  const storedKey = sha256(hmac(salted, 'Client Key'))
  const signature = hmac(storedKey, exchange)
  if (proof.length !== signature.length) return false
  const clientKey = Buffer.from(proof.map((byte, index) => byte ^ (signature[index] ?? 0)))
  return timingSafeEqual(sha256(clientKey), storedKey)
}

function hmac(key: Buffer, text: string): Buffer {
  return createHmac('sha256', key).update(text).digest()
}

function sha256(bytes: Buffer): Buffer {
  return createHash('sha256').update(bytes).digest()
}

function malformedScram(): ProtocolError {
  return new ProtocolError('malformed SCRAM message', '08P01', true)
}

function wrongPassword(user: string): ProtocolError {
  return new ProtocolError(`password authentication failed for user "${user}"`, '28P01', true)
}

/** The largest message before a client is authenticated. */
const AUTH_BYTES_MAX = 65_536

const SASL = 10
const SASL_CONTINUE = 11
const SASL_FINAL = 12
const MECHANISM = 'SCRAM-SHA-256'

/** Authenticates users against these passwords. */
export function passwordsOf(users: Readonly<Record<string, string>>): Authenticate {
  return (connection, user) => authenticate(connection, user, users[user])
}

async function authenticate(
  connection: Connection,
  user: string,
  password: string | undefined,
): Promise<boolean> {
  const scram = startScram(user, password)
  const ask = (kind: number, data: string) =>
    connection.send(buildWireMessage('R', (writer) => writer.int32(kind).utf8(data)))
  ask(SASL, `${MECHANISM}\0\0`)
  const initial = await passwordMessage(connection)
  if (!initial) return false
  if (initial.cstring() !== MECHANISM)
    throw buildMalformedMessageError('unsupported SASL mechanism')
  const first = scram.first(decodeUtf8(initial.nullableBytes() ?? new Uint8Array()))
  ask(SASL_CONTINUE, first)
  const answer = await passwordMessage(connection)
  if (!answer) return false
  const final = scram.final(decodeUtf8(answer.rest()))
  ask(SASL_FINAL, final)
  return true
}

async function passwordMessage(connection: Connection): Promise<MessageReader | undefined> {
  const frame = await connection.messageFrame(AUTH_BYTES_MAX)
  if (!frame) return undefined
  if (frame.type !== 'p') throw buildMalformedMessageError('expected a password response')
  return new MessageReader(frame.body)
}
