import { join } from 'node:path'
import {
  isSecretParameter,
  listParameterSecrets,
  maskParameter,
} from '../../../core/connection-secrets.js'
import { UsageError } from '../../../core/errors.js'
import { MASK } from '../../../core/secret.js'
import type { EndpointHooks } from '../endpoint-hooks.js'
import type { Overrides } from '../overrides.js'
import { type HostPort, parseHostList } from './host-list.js'
import {
  type ConnectionParameters,
  getVariableName,
  readEnvironmentParameters,
  rejectUnsupportedValues,
} from './parameters.js'
import { findPgpassPassword, type PgpassKey, readPgpass } from './pgpass.js'
import { readServiceParameters } from './service-file.js'
import { parseTlsSettings, readEnumParameter, type TlsSettings } from './tls-settings.js'
import { parseUrlParameters } from './url-parameters.js'

export interface ConnectionSettings
  extends HostPort,
    TlsSettings,
    Partial<EndpointHooks<ConnectionSettings>> {
  readonly user: string
  readonly database: string
  readonly password?: string
  /** Command line options for the server's process: `-c geqo=off`. */
  readonly options?: string
  readonly applicationName?: string
  /** The minor version of protocol 3 that the login asks for. Default: 0. */
  readonly minorVersion?: number
  /** The startup parameters of an imitated driver. They replace `applicationName`. */
  readonly startup?: Readonly<Record<string, string>>
  readonly connectTimeoutMs?: number
  /** The authentication methods that are allowed: `scram-sha-256`, or `!password,!md5` for all others. */
  readonly requireAuth?: string
  /** The role that the server must have, or undefined for any role. */
  readonly sessionAttributes?: SessionAttributes
  /** The servers to try next when this one does not have that role. */
  readonly others?: readonly ConnectionSettings[]
  readonly overrides?: Overrides
}

const SESSION_ATTRIBUTES = [
  'any',
  'read-write',
  'read-only',
  'primary',
  'standby',
  'prefer-standby',
] as const

/** libpq's `target_session_attrs`. */
export type SessionAttributes = (typeof SESSION_ATTRIBUTES)[number]

/** Sources of settings other than the URL. */
export interface ConnectionDefaults {
  readonly environment: Readonly<Record<string, string | undefined>>
  /** The contents of a pgpass file. If undefined, the file is read from its usual location. */
  readonly pgpass?: string
  /**
   * The folder with `.pgpass`, `.pg_service.conf` and `.postgresql/`. If undefined, no files or
   * sockets are searched for.
   */
  readonly home?: string
  /** The default user name. */
  readonly systemUser?: string
  /** Called with a warning about a file that exists but is ignored. */
  readonly onWarning?: (sentence: string) => void
}

/** Formats host and port, or the Unix socket path, for display. Never includes a password. */
export function formatAddress({
  others = [],
  ...first
}: HostPort & { readonly others?: readonly HostPort[] }): string {
  return [first, ...others].map(formatHostPort).join(',')
}

/** The texts that no output may contain, longest first. */
export function listEndpointSecrets(settings: ConnectionSettings): readonly string[] {
  const { password, sslPassword, user, database, options, applicationName } = settings
  return Object.entries({ password, sslPassword, user, database, options, applicationName })
    .flatMap(([name, value]) => listParameterSecrets(name, value))
    .sort((a, b) => b.length - a.length)
}

/** The user and the database, for display. */
export function formatLogin({
  user,
  database,
}: ConnectionSettings): Pick<ConnectionSettings, 'user' | 'database'> {
  return { user: maskParameter('user', user), database: maskParameter('dbname', database) }
}

function formatHostPort(place: HostPort): string {
  const { host, port, standsFor } = place
  return (
    standsFor ??
    getUnixSocketPath(place) ??
    (host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`)
  )
}

/**
 * The Unix socket path if the host is a folder, otherwise undefined. A leading `@` denotes a Linux
 * abstract socket.
 */
export function getUnixSocketPath({ host, port }: HostPort): string | undefined {
  return /^[/@]/.test(host) ? `${host}/.s.PGSQL.${port}` : undefined
}

/**
 * Parses a URL such as `postgres://user:pw@h1:5432,h2:5433/db?sslmode=require`. Missing values come
 * from a service file, then PG* variables, then pgpass. With `target_session_attrs`, all hosts form
 * one endpoint. A UsageError never includes the URL.
 */
export function parsePgUrl(url: string, defaults: ConnectionDefaults): ConnectionSettings[] {
  const given = mergeParameters(parseUrlParameters(url), defaults)
  rejectUnsupportedValues(given)
  const hosts = parseHostList(given, { looksForSocket: defaults.home !== undefined })
  const user = given.get('user') || defaults.systemUser || 'postgres'
  const database = given.get('dbname') || user
  const common = {
    user,
    database,
    ...parseTlsSettings(given, defaults),
    ...parseSessionSettings(given),
  }
  const passwordOf = createPasswordLookup(given, defaults)
  const endpoints = hosts.map((place) => ({
    ...place,
    ...common,
    password: passwordOf({ ...place, user, database }),
  }))
  const [first, ...others] = endpoints
  if (first?.sessionAttributes === undefined) return endpoints
  return [{ ...first, ...(others.length > 0 && { others }) }]
}

/**
 * Debian's folder for the system-wide service file, used unless PGSYSCONFDIR is set. Other systems
 * use different folders.
 */
const SYSTEM_FOLDER = '/etc/postgresql-common'

/** Merges all sources. The URL overrides the service, and the service overrides the environment. */
function mergeParameters(
  urlParameters: ConnectionParameters,
  { environment, home }: ConnectionDefaults,
): ConnectionParameters {
  const envParameters = readEnvironmentParameters(environment)
  const [service, named] = (['service', 'servicefile'] as const).map(
    (name) => urlParameters.get(name) || envParameters.get(name),
  )
  if (!service) return overrideParameters(envParameters, urlParameters)
  const { PGSYSCONFDIR } = environment
  const files = [
    named || (home && join(home, '.pg_service.conf')),
    join(PGSYSCONFDIR || SYSTEM_FOLDER, 'pg_service.conf'),
  ].flatMap((file) => file || [])
  const defaults = new Map([...envParameters, ...readServiceParameters(service, files)])
  return overrideParameters(defaults, urlParameters)
}

/** A URL that goldeneye printed has `***` for a secret. The defaults must supply that value. */
function overrideParameters(
  defaults: ConnectionParameters,
  urlParameters: ConnectionParameters,
): ConnectionParameters {
  const given = [...urlParameters].filter(([name, value]) => {
    const isMasked =
      !name.endsWith('password') && value.endsWith(MASK) && isSecretParameter(name, value)
    if (!isMasked) return true
    const other = defaults.get(name)
    if (other !== undefined && maskParameter(name, other) === value) return false
    throw new UsageError(
      `The URL has ${MASK} in place of the secret in ${name}.`,
      `Pass the whole URL, or set ${name} in ${getVariableName(name) ?? 'a service file'}.`,
    )
  })
  return new Map([...defaults, ...given])
}

function createPasswordLookup(
  given: ConnectionParameters,
  { pgpass, home, onWarning }: ConnectionDefaults,
): (key: PgpassKey) => string | undefined {
  const password = given.get('password')
  if (password) return () => password
  const file = given.get('passfile') || (home && join(home, '.pgpass'))
  const text = pgpass ?? (file ? readPgpass(file, onWarning) : undefined)
  return (key) => (text === undefined ? undefined : findPgpassPassword(text, key))
}

function parseSessionSettings(
  given: ConnectionParameters,
): Pick<
  ConnectionSettings,
  'options' | 'applicationName' | 'connectTimeoutMs' | 'requireAuth' | 'sessionAttributes'
> {
  const attributes = readEnumParameter(given, 'target_session_attrs', SESSION_ATTRIBUTES)
  return {
    options: given.get('options') || undefined,
    applicationName:
      given.get('application_name') || given.get('fallback_application_name') || undefined,
    connectTimeoutMs: parseConnectTimeoutMs(given.get('connect_timeout')),
    requireAuth: checkRequireAuth(given.get('require_auth') || undefined),
    sessionAttributes: attributes === 'any' ? undefined : attributes,
  }
}

const AUTH_METHOD = /^!?(?:none|password|md5|scram-sha-256|gss|sspi|oauth)$/

/** Rejects what libpq rejects: a misspelled `!method` would allow that method. */
function checkRequireAuth(text: string | undefined): string | undefined {
  const methods = text?.split(',').map((one) => one.trim()) ?? []
  const isMixed = new Set(methods.map((one) => one.startsWith('!'))).size > 1
  const isRepeated = new Set(methods).size < methods.length
  if (!isMixed && !isRepeated && methods.every((one) => AUTH_METHOD.test(one))) return text
  throw new UsageError(
    `"${text}" is not a valid require_auth.`,
    'List none, password, md5 or scram-sha-256 once each, with ! before all of them or before none.',
  )
}

/** In libpq, 0 means no timeout. goldeneye then uses its default timeout. */
function parseConnectTimeoutMs(seconds: string | undefined): number | undefined {
  if (!seconds) return undefined
  if (!/^\s*-?\d+\s*$/.test(seconds))
    throw new UsageError(
      'connect_timeout must be a whole number of seconds.',
      'For example: connect_timeout=10.',
    )
  return Number(seconds) > 0 ? Number(seconds) * 1000 : undefined
}
