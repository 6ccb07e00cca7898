import { UsageError } from '../../../core/errors.js'
import { findNearestWord } from '../../../core/nearest.js'

/** How goldeneye treats a parameter of libpq. */
interface ParameterSupport {
  /** The environment variable that sets it, too. */
  readonly variable?: string
  /**
   * The only values that goldeneye supports. Undefined if it supports all values, or if the value
   * has no effect.
   */
  readonly only?: readonly string[]
}

const NO = ['0', 'false', 'off', 'no']

/** The parameters of libpq 18. docs/guides/connecting.md lists which of them are supported. */
const KNOWN = {
  host: { variable: 'PGHOST' },
  hostaddr: { variable: 'PGHOSTADDR' },
  port: { variable: 'PGPORT' },
  dbname: { variable: 'PGDATABASE' },
  user: { variable: 'PGUSER' },
  password: { variable: 'PGPASSWORD' },
  passfile: { variable: 'PGPASSFILE' },
  service: { variable: 'PGSERVICE' },
  servicefile: { variable: 'PGSERVICEFILE' },
  options: { variable: 'PGOPTIONS' },
  application_name: { variable: 'PGAPPNAME' },
  fallback_application_name: {},
  connect_timeout: { variable: 'PGCONNECT_TIMEOUT' },
  target_session_attrs: { variable: 'PGTARGETSESSIONATTRS' },
  require_auth: { variable: 'PGREQUIREAUTH' },
  channel_binding: { variable: 'PGCHANNELBINDING' },
  sslmode: { variable: 'PGSSLMODE' },
  sslnegotiation: { variable: 'PGSSLNEGOTIATION' },
  sslcert: { variable: 'PGSSLCERT' },
  sslkey: { variable: 'PGSSLKEY' },
  sslpassword: {},
  sslcertmode: { variable: 'PGSSLCERTMODE', only: ['allow', 'disable'] },
  sslrootcert: { variable: 'PGSSLROOTCERT' },
  sslcrl: { variable: 'PGSSLCRL' },
  sslsni: { variable: 'PGSSLSNI' },
  ssl_min_protocol_version: { variable: 'PGSSLMINPROTOCOLVERSION' },
  ssl_max_protocol_version: { variable: 'PGSSLMAXPROTOCOLVERSION' },
  // These have no effect: text is always UTF-8, statements have their own timeouts, and all hosts are used.
  client_encoding: { variable: 'PGCLIENTENCODING' },
  keepalives: {},
  keepalives_idle: {},
  keepalives_interval: {},
  keepalives_count: {},
  tcp_user_timeout: {},
  load_balance_hosts: { variable: 'PGLOADBALANCEHOSTS' },
  sslcompression: { variable: 'PGSSLCOMPRESSION' },
  krbsrvname: { variable: 'PGKRBSRVNAME' },
  gsslib: { variable: 'PGGSSLIB' },
  max_protocol_version: { variable: 'PGMAXPROTOCOLVERSION' },
  // These are unsupported. Ignoring them would open a different kind of connection than the user asked for.
  gssencmode: { variable: 'PGGSSENCMODE', only: ['disable', 'prefer'] },
  gssdelegation: { variable: 'PGGSSDELEGATION', only: NO },
  min_protocol_version: { variable: 'PGMINPROTOCOLVERSION', only: ['3.0'] },
  replication: { only: NO },
  requirepeer: { variable: 'PGREQUIREPEER', only: [] },
  sslcrldir: { variable: 'PGSSLCRLDIR', only: [] },
  sslkeylogfile: { only: [] },
  scram_client_key: { only: [] },
  scram_server_key: { only: [] },
  oauth_issuer: { only: [] },
  oauth_client_id: { only: [] },
  oauth_client_secret: { only: [] },
  oauth_scope: { only: [] },
} as const satisfies Readonly<Record<string, ParameterSupport>>

export type ConnectionParameter = keyof typeof KNOWN

/** Values by parameter, from one source or from several. */
export type ConnectionParameters = ReadonlyMap<ConnectionParameter, string>

/** Where a parameter was given, as the subject of a message: `The URL`. */
type Source = string

export function isParameter(name: string): name is ConnectionParameter {
  return Object.hasOwn(KNOWN, name)
}

/** Validates a parameter name. Throws UsageError if libpq does not know it either. */
export function parseParameterName(name: string, source: Source): ConnectionParameter {
  if (isParameter(name)) return name
  // A name that is not a plain word may be part of a password, so it is not shown.
  const shown = /^\w{1,40}$/.test(name) ? `"${name}"` : '(name hidden)'
  const close = findNearestWord(name.toLowerCase(), Object.keys(KNOWN))
  throw new UsageError(
    `${source} has an unknown connection parameter: ${shown}.`,
    close === undefined
      ? 'Remove it, or see docs/guides/connecting.md for the valid parameters.'
      : `Did you mean ${close}? See docs/guides/connecting.md for the valid parameters.`,
  )
}

/** The parameters set by environment variables. An empty variable counts as unset. */
export function readEnvironmentParameters(
  environment: Readonly<Record<string, string | undefined>>,
): ConnectionParameters {
  const given = Object.entries<ParameterSupport>(KNOWN).flatMap(([name, { variable }]) => {
    const value = variable === undefined ? undefined : environment[variable]
    return value ? [[name as ConnectionParameter, value] as const] : []
  })
  // A legacy way to require TLS, which libpq still honors.
  const isOld = environment.PGREQUIRESSL?.startsWith('1')
  return new Map([...(isOld ? ([['sslmode', 'require']] as const) : []), ...given])
}

/** Throws UsageError for a parameter with a value that goldeneye does not support. */
export function rejectUnsupportedValues(given: ConnectionParameters): void {
  for (const [name, value] of given) {
    const { only }: ParameterSupport = KNOWN[name]
    if (only === undefined || value === '' || only.includes(value.toLowerCase())) continue
    throw new UsageError(
      `goldeneye does not support this ${name} setting.`,
      only.length === 0
        ? `Remove ${name}${formatEnvVariableHint(name)}.`
        : `Remove ${name}${formatEnvVariableHint(name)}, or use ${only.join(' or ')}.`,
    )
  }
}

export function getVariableName(name: ConnectionParameter): string | undefined {
  const { variable }: ParameterSupport = KNOWN[name]
  return variable
}

function formatEnvVariableHint(name: ConnectionParameter): string {
  const variable = getVariableName(name)
  return variable === undefined ? '' : ` (it may come from ${variable})`
}
