import { createHash } from 'node:crypto'
import { createRequire } from 'node:module'
import type { Socket } from 'node:net'
import { serialize } from 'pg-protocol/dist/serializer.js'
import { type ConnectionSettings, formatAddress } from '../settings/connection-settings.js'
import { ConnectFailure } from './connect-failure.js'
import { buildUnsupportedAuthFailure } from './explain.js'

interface ScramSession {
  readonly mechanism: string
  readonly response: string
}

/** The SCRAM-SHA-256 client from node-postgres. `socket` is used for channel binding. */
interface Scram {
  startSession(mechanisms: readonly string[], socket?: Socket, iterationsMax?: number): ScramSession
  /** Overwrites `session.response`. */
  continueSession(
    session: ScramSession,
    password: string,
    challenge: string,
    socket?: Socket,
  ): Promise<void>
  /** Throws if the server fails to prove that it knows the password. */
  finalizeSession(session: ScramSession, proof: string): void
}

const loadScram = () => createRequire(import.meta.url)('pg/lib/crypto/sasl.js') as Scram
const NO_LIMIT = 0

/** It follows the message's length and the major version. */
const MINOR_VERSION_OFFSET = 6

/**
 * Builds the responses to an endpoint's authentication requests, subject to `require_auth` and
 * `channel_binding`. Does no I/O.
 */
export class Authentication {
  /** Whether the client has sent its password, or the server has proven that it knows it. */
  private isFinished = false
  private scram: ScramSession | undefined
  private readonly channelSocket: Socket | undefined

  constructor(
    private readonly settings: ConnectionSettings,
    encrypted: Socket | undefined,
  ) {
    const { channelBinding = 'prefer' } = settings
    this.channelSocket = channelBinding === 'disable' ? undefined : encrypted
  }

  startup(): Buffer {
    const { user, database, applicationName = 'goldeneye', options, startup } = this.settings
    const startupParameters = startup ?? { application_name: applicationName }
    const message = serialize.startup({
      user,
      database,
      ...startupParameters,
      ...(options && { options }),
    })
    message.writeInt16BE(this.settings.minorVersion ?? 0, MINOR_VERSION_OFFSET)
    return message
  }

  /** Returns undefined if the request needs no response. */
  async answer(request: Buffer): Promise<Buffer | undefined> {
    const { settings, channelSocket: bound } = this
    const { user, password = '' } = settings
    const kind = request.readInt32BE()
    const content = request.toString('utf8', 4)
    switch (kind) {
      case 0:
        this.requireFinished()
        return undefined
      case 3:
        this.allow('password')
        this.isFinished = true
        return serialize.password(password)
      case 5: {
        this.allow('md5')
        this.isFinished = true
        const inner = Buffer.from(md5(Buffer.from(password + user)))
        return serialize.password(`md5${md5(Buffer.concat([inner, request.subarray(4, 8)]))}`)
      }
      case 10: {
        const mechanisms = content.split('\0').filter(Boolean)
        if (this.scram) break
        this.allow('scram-sha-256', mechanisms)
        this.scram = loadScram().startSession(mechanisms, bound, NO_LIMIT)
        const { mechanism, response } = this.scram
        return serialize.sendSASLInitialResponseMessage(mechanism, response)
      }
      case 11:
        if (!this.scram) break
        await loadScram().continueSession(this.scram, password, content, bound)
        return serialize.sendSCRAMClientFinalMessage(this.scram.response)
      case 12:
        if (!this.scram) break
        loadScram().finalizeSession(this.scram, content)
        this.isFinished = true
        return undefined
    }
    throw buildUnsupportedAuthFailure(settings, kind)
  }

  /** Call it when the server accepts the login. As in libpq, an unfinished exchange counts as no authentication. */
  requireFinished(): void {
    if (!this.isFinished) this.allow('none')
  }

  /** Throws ConnectFailure if the user's settings forbid the method. */
  private allow(method: string, mechanisms: readonly string[] = []): void {
    const { settings } = this
    const { requireAuth, channelBinding } = settings
    const skips = this.scram
      ? 'accepts the login before SCRAM has finished'
      : 'requests no password'
    const action = method === 'none' ? skips : `requests ${method}`
    if (!isAllowed(method, requireAuth))
      throw new ConnectFailure(
        `${formatAddress(settings)} ${action}, which require_auth=${requireAuth} does not allow.`,
        'Change the authentication method for this user on the server, or remove require_auth.',
      )
    const canBind = this.channelSocket !== undefined && mechanisms.includes('SCRAM-SHA-256-PLUS')
    if (channelBinding === 'require' && !canBind)
      throw new ConnectFailure(
        `${formatAddress(settings)} ${this.scram ? action : 'does not offer channel binding'}, but channel_binding=require is set.`,
        'Use TLS and a user with a scram-sha-256 password, or remove channel_binding.',
      )
  }
}

function md5(bytes: Buffer): string {
  return createHash('md5').update(bytes).digest('hex')
}

/** `password,md5` allows only these methods. `!password,!md5` allows all others. */
function isAllowed(method: string, requireAuth: string | undefined): boolean {
  if (requireAuth === undefined) return true
  const listed = requireAuth.split(',').map((one) => one.trim())
  const isExclusion = listed.every((one) => one.startsWith('!'))
  return isExclusion ? !listed.includes(`!${method}`) : listed.includes(method)
}
