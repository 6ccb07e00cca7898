import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { refuse } from '../../../core/errors.js'
import type { ConnectionParameter, ConnectionParameters } from './parameters.js'

const SSL_MODES = [
  'disable',
  'allow',
  'prefer',
  'require',
  'no-verify',
  'verify-ca',
  'verify-full',
] as const

/**
 * libpq's modes plus `no-verify`, which is `require` without any certificate check, even if a root
 * certificate exists.
 */
export type SslMode = (typeof SSL_MODES)[number]

const TLS_VERSIONS = ['TLSv1', 'TLSv1.1', 'TLSv1.2', 'TLSv1.3'] as const
const CHANNEL_BINDINGS = ['disable', 'prefer', 'require'] as const
const NEGOTIATIONS = ['postgres', 'direct'] as const

/** How a connection is encrypted. Certificates and keys are file paths. */
export interface TlsSettings {
  readonly sslMode: SslMode
  /** CA certificates. */
  readonly sslRootCert?: string
  /** The client certificate and its key. */
  readonly sslCert?: string
  readonly sslKey?: string
  readonly sslPassword?: string
  /** Revoked certificates. */
  readonly sslCrl?: string
  /** `direct`: the TLS handshake starts immediately, without an SSLRequest. */
  readonly sslNegotiation?: (typeof NEGOTIATIONS)[number]
  /** False if the host name must not be sent unencrypted (SNI). */
  readonly sslSni?: boolean
  readonly tlsMin?: (typeof TLS_VERSIONS)[number]
  readonly tlsMax?: (typeof TLS_VERSIONS)[number]
  readonly channelBinding?: (typeof CHANNEL_BINDINGS)[number]
}

/** Inputs other than the connection parameters. */
interface TlsContext {
  readonly environment: Readonly<Record<string, string | undefined>>
  readonly home?: string
}

const ENCRYPTED: readonly SslMode[] = ['require', 'no-verify', 'verify-ca', 'verify-full']

/** Throws UsageError for a value that libpq does not accept, and for values that contradict each other. */
export function parseTlsSettings(given: ConnectionParameters, context: TlsContext): TlsSettings {
  const isSystem = given.get('sslrootcert') === 'system'
  const sslMode =
    readEnumParameter(given, 'sslmode', SSL_MODES) ??
    (isSystem ? ('verify-full' as const) : 'prefer')
  if (isSystem && sslMode !== 'verify-full')
    return refuse(
      `sslmode=${sslMode} is too weak for sslrootcert=system, which trusts many authorities.`,
      'Use sslmode=verify-full, or remove sslmode.',
    )
  const sslNegotiation = readEnumParameter(given, 'sslnegotiation', NEGOTIATIONS)
  if (sslNegotiation === 'direct' && !ENCRYPTED.includes(sslMode))
    return refuse(
      `sslmode=${sslMode} is too weak for sslnegotiation=direct, which begins with TLS.`,
      'Use sslmode=require or verify-full, or remove sslnegotiation (it may come from PGSSLNEGOTIATION).',
    )
  const isAnonymous = given.get('sslcertmode') === 'disable'
  return {
    sslMode,
    sslNegotiation,
    ...(sslMode === 'disable' ? {} : resolveTlsFiles(given, { ...context, isAnonymous, isSystem })),
    sslPassword: given.get('sslpassword') || undefined,
    sslSni: given.get('sslsni') === '0' ? false : undefined,
    tlsMin: readEnumParameter(given, 'ssl_min_protocol_version', TLS_VERSIONS),
    tlsMax: readEnumParameter(given, 'ssl_max_protocol_version', TLS_VERSIONS),
    channelBinding: readEnumParameter(given, 'channel_binding', CHANNEL_BINDINGS),
  }
}

/**
 * Reads a parameter that must be one of `known`, or throws UsageError. As in libpq, an empty value
 * counts as unset, except for sslmode.
 */
export function readEnumParameter<T extends string>(
  given: ConnectionParameters,
  name: ConnectionParameter,
  known: readonly T[],
): T | undefined {
  const text = given.get(name)
  if (text === undefined || (text === '' && name !== 'sslmode')) return undefined
  const found = known.find((one) => one === text)
  return found ?? refuse(`"${text}" is not a valid ${name}.`, `Use one of ${known.join(', ')}.`)
}

type Files = Pick<TlsSettings, 'sslRootCert' | 'sslCert' | 'sslKey' | 'sslCrl'>

/** Resolves certificate and key files: the given ones, or else libpq's default locations. */
function resolveTlsFiles(
  given: ConnectionParameters,
  context: TlsContext & { readonly isAnonymous: boolean; readonly isSystem: boolean },
): Files {
  const { home, environment } = context
  const usual = (name: string) => {
    const path = home === undefined ? undefined : join(home, '.postgresql', name)
    return path !== undefined && existsSync(path) ? path : undefined
  }
  const sslCert = context.isAnonymous ? undefined : given.get('sslcert') || usual('postgresql.crt')
  const isUnchecked = given.get('sslmode') === 'no-verify'
  const sslRootCert = context.isSystem
    ? findSystemCaBundle(environment)
    : given.get('sslrootcert') || usual('root.crt')
  return {
    sslRootCert: isUnchecked ? undefined : sslRootCert,
    sslCert,
    sslKey: sslCert && (given.get('sslkey') || usual('postgresql.key')),
    sslCrl: given.get('sslcrl') || usual('root.crl'),
  }
}

/** Where operating systems keep the certificates that they trust. */
const SYSTEM_CERTIFICATES = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/ssl/cert.pem',
]

function findSystemCaBundle({ SSL_CERT_FILE }: TlsContext['environment']): string {
  const found = SSL_CERT_FILE || SYSTEM_CERTIFICATES.find(existsSync)
  return (
    found ??
    refuse(
      'Cannot find the system CA certificates.',
      'Pass the CA bundle in SSL_CERT_FILE or as sslrootcert=.',
    )
  )
}
