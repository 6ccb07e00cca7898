import { existsSync } from 'node:fs'
import { NOT_LISTENING } from '../../../core/outcome.js'
import {
  type ConnectionSettings,
  formatAddress,
  formatLogin,
  getUnixSocketPath,
} from '../settings/connection-settings.js'
import { ConnectFailure, type ConnectFailureReason } from './connect-failure.js'
import { NoAnswer } from './limits.js'
import { maskEchoes } from './redact-echoes.js'

// User-facing explanations of connection failures. None of them contains a password.

/** Nothing is reachable at the address. */
export function buildUnreachableFailure(
  settings: ConnectionSettings,
  code: string,
): ConnectFailure {
  const address = formatAddress(settings)
  const isSocket = getUnixSocketPath(settings) !== undefined
  switch (code) {
    case 'ECONNREFUSED':
      return new ConnectFailure(
        `${NOT_LISTENING.port} ${address}: the connection was refused.`,
        'Start the server, or check host and port.',
        'absent',
      )
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
      return new ConnectFailure(
        `The host of ${address} cannot be resolved.`,
        'Check the host name.',
        'absent',
      )
    case 'ENOENT':
      return new ConnectFailure(
        `${NOT_LISTENING.socket} ${address}.`,
        'Start the server, or check the folder and the port.',
        'absent',
      )
    default:
      return new ConnectFailure(
        `${address} cannot be reached (${code}).`,
        isSocket
          ? 'Check the permissions of the socket.'
          : 'Check host, port, network and firewall.',
        classifySocketErrorCode(code),
      )
  }
}

/** The server accepted a connection and then exited. */
export function buildExitedOnConnectFailure(settings: ConnectionSettings): ConnectFailure {
  return new ConnectFailure(
    `The server on ${formatAddress(settings)} exited when a client connected, and is no longer listening.`,
    'Check the server log for the reason.',
    'absent',
  )
}

function classifySocketErrorCode(code: string): ConnectFailureReason | undefined {
  if (code === 'EACCES') return undefined
  return code === 'EAGAIN' ? 'crowded' : 'absent'
}

/**
 * Closing and silence are retryable: a proxy may accept connections while the server behind it is
 * still starting.
 */
const OBSTACLE_OF = {
  http: undefined,
  garbage: undefined,
  closed: 'crowded',
  silence: 'starting',
} as const

/**
 * Something listens at the address, but it is not a PostgreSQL server. `text` is what it sent
 * before `error`, and may be empty.
 */
export function buildNotPostgresFailure(
  settings: ConnectionSettings,
  text: string,
  error?: unknown,
): ConnectFailure {
  const nothing = error instanceof NoAnswer ? 'silence' : 'closed'
  const received = text === '' ? nothing : text.startsWith('HTTP') ? 'http' : 'garbage'
  if (received === 'silence')
    return new ConnectFailure(
      `${formatAddress(settings)} accepts connections but does not respond.`,
      'Check whether the server is hung, and that this is its PostgreSQL protocol port.',
      OBSTACLE_OF[received],
    )
  if (received === 'closed')
    return new ConnectFailure(
      `${formatAddress(settings)} closes new connections without a response.`,
      'Check whether the server has reached its connection limit, and that this is its PostgreSQL protocol port.',
      OBSTACLE_OF[received],
      true,
    )
  const what = { http: 'it speaks HTTP', garbage: 'it sent an invalid response' }[received]
  return new ConnectFailure(
    `${formatAddress(settings)} is not a PostgreSQL server: ${what}.`,
    'Use the port that serves the PostgreSQL protocol.',
    OBSTACLE_OF[received],
    received === 'garbage',
  )
}

export function buildNoTlsFailure(settings: ConnectionSettings): ConnectFailure {
  return new ConnectFailure(
    `${formatAddress(settings)} does not offer TLS, and sslmode=${settings.sslMode} requires it.`,
    'Enable TLS on the server, or use sslmode=prefer or sslmode=disable.',
    'no-tls',
  )
}

type SocketError = Partial<NodeJS.ErrnoException> & {
  readonly message: string
  readonly reason?: string
}

/** Prefers OpenSSL's short reason to its message, which contains source code positions. */
function formatSocketError({ code = '', reason, message }: SocketError): string {
  return code.startsWith('ERR_SSL_') ? (reason ?? message) : message
}

/** Node.js suggests one of its own flags, which goldeneye's command does not take. */
const NODE_ADVICE = /; if the root CA is installed locally.*/

export function buildTlsHandshakeFailure(
  settings: ConnectionSettings,
  error: SocketError,
): ConnectFailure {
  const address = formatAddress(settings)
  const message = formatSocketError(error)
  if (/\balert\b/i.test(message) && /certificate|unknown ca/i.test(message))
    return buildClientCertFailure(settings, message)
  if (/certificate|self-signed|altnames/i.test(`${message} ${error.code}`))
    return new ConnectFailure(
      `The certificate of ${address} is not trusted: ${message.replace(NODE_ADVICE, '')}.`,
      'Pass the CA certificate as sslrootcert=, or use sslmode=no-verify to skip verification.',
      'encryption',
    )
  return new ConnectFailure(
    `TLS handshake with ${address} failed: ${message}.`,
    'Check that client and server have a TLS version in common, or use sslmode=disable.',
    'encryption',
  )
}

export function buildDirectTlsFailure(settings: ConnectionSettings): ConnectFailure {
  return new ConnectFailure(
    `${formatAddress(settings)} requires direct TLS negotiation.`,
    'Add sslnegotiation=direct to the URL, and sslmode=require if it has no sslmode.',
    'encryption',
  )
}

export function buildTlsRequiredFailure(settings: ConnectionSettings): ConnectFailure {
  return new ConnectFailure(
    `${formatAddress(settings)} requires TLS.`,
    'Use sslmode=require.',
    'encryption',
  )
}

function buildClientCertFailure(settings: ConnectionSettings, message: string): ConnectFailure {
  const { sslCert } = settings
  const address = formatAddress(settings)
  if (sslCert === undefined || !existsSync(sslCert))
    return new ConnectFailure(
      `${address} requires a client certificate, but none was provided.`,
      'Pass the certificate as sslcert= and its key as sslkey=, or use the default paths: ~/.postgresql/postgresql.crt and postgresql.key.',
      'encryption',
    )
  return new ConnectFailure(
    `${address} does not accept the client's certificate in ${sslCert}: ${message}.`,
    'Use a certificate from a CA that the server trusts (ssl_ca_file in PostgreSQL).',
    'encryption',
  )
}

/** Authentication methods that goldeneye does not support, by protocol code. */
const METHODS: Readonly<Record<number, string>> = {
  2: 'Kerberos',
  6: 'SCM credentials',
  7: 'GSSAPI',
  8: 'GSSAPI',
  9: 'SSPI',
}

export function buildUnsupportedAuthFailure(
  settings: ConnectionSettings,
  method: number,
): ConnectFailure {
  return new ConnectFailure(
    `${formatAddress(settings)} asks for ${METHODS[method] ?? 'an unknown authentication method'}, which goldeneye does not support.`,
    `Let user "${formatLogin(settings).user}" log in with a password (in PostgreSQL: scram-sha-256 in pg_hba.conf).`,
  )
}

/** The run's deadline passed before the endpoint responded to the login. */
export function buildLoginDeadlineFailure(settings: ConnectionSettings): ConnectFailure {
  return new ConnectFailure(
    `Login to ${formatAddress(settings)} did not finish within the time limit of the run.`,
    'Increase --duration.',
  )
}

const BAN =
  /too many (?:failed|(?:authentication|login) (?:failures|attempts))|\b(?:is|been|temporarily) (?:banned|blocked|locked out)\b/i

/**
 * Recognizes a server that locks a client out. This matches the message, because there is no
 * SQLSTATE for a ban.
 */
export function findBan(settings: ConnectionSettings, message: string): ConnectFailure | undefined {
  if (!BAN.test(message)) return undefined
  return new ConnectFailure(
    `${formatAddress(settings)} has banned this client: ${message}.`,
    'Wait until the ban ends, or lift it on the server. Its log shows which attempts it counted.',
    'banned',
  )
}

export function buildLoginFailure(
  settings: ConnectionSettings,
  error: SocketError,
): ConnectFailure {
  const { user, database } = formatLogin(settings)
  const address = formatAddress(settings)
  const message = maskEchoes(formatSocketError(error), settings)
  const ban = findBan(settings, message)
  if (ban) return ban
  if (error.code === '28P01' || /password authentication failed/i.test(message))
    return new ConnectFailure(
      `${address} rejected the password for user "${user}".`,
      'Provide the password in PGPASSWORD, ~/.pgpass or the URL.',
    )
  if (/password must be|no password/i.test(message))
    return new ConnectFailure(
      `${address} requires a password for user "${user}", and none was given.`,
      'Provide the password in PGPASSWORD, ~/.pgpass or the URL.',
    )
  if (/no pg_hba.conf entry/i.test(message)) return buildNoHbaEntryFailure(settings, message)
  if (/SSL required|requires? (?:SSL|TLS)|insecure/i.test(message))
    return buildTlsRequiredFailure(settings)
  if (error.code === '3D000')
    return new ConnectFailure(
      `${address} has no database "${database}".`,
      'Check the database at the end of the URL.',
    )
  if (/client certificate|\balert\b.*(?:certificate|unknown ca)/i.test(message))
    return buildClientCertFailure(settings, message)
  return new ConnectFailure(
    `${address} does not accept the connection: ${message}.`,
    'Check the user name, the database name and the server log.',
    /terminated unexpectedly|ECONNRESET/.test(message)
      ? 'crowded'
      : classifyLoginSqlstate(error.code),
    false,
    /^[0-9A-Z]{5}$/.test(error.code ?? '') ? error.code : undefined,
  )
}

/**
 * PostgreSQL always mentions whether the connection was encrypted, even if that is not why it was
 * rejected.
 */
function buildNoHbaEntryFailure(settings: ConnectionSettings, message: string): ConnectFailure {
  const { user, database } = formatLogin(settings)
  const how = /no encryption|SSL off/i.test(message) ? 'without TLS' : 'with TLS'
  return new ConnectFailure(
    `The pg_hba.conf of ${formatAddress(settings)} has no entry for user "${user}" and database "${database}" from this host ${how}.`,
    'Add an entry to pg_hba.conf, or check the user and database names.',
    'encryption',
  )
}

function classifyLoginSqlstate(sqlstate: string | undefined): ConnectFailureReason | undefined {
  switch (sqlstate) {
    case '57P03':
      return 'starting'
    case '53300':
      return 'crowded'
    case '28000':
    case '08P01':
      return 'encryption'
    default:
      return undefined
  }
}
