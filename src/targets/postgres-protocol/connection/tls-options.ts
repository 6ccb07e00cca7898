import { existsSync, readFileSync, statSync } from 'node:fs'
import { isIP } from 'node:net'
import type { ConnectionOptions } from 'node:tls'
import type { ConnectionSettings } from '../settings/connection-settings.js'
import { ConnectFailure } from './connect-failure.js'

/** The ALPN protocol name for direct TLS. */
export const ALPN = 'postgresql'

/**
 * Builds the TLS options for an endpoint. Throws ConnectFailure if a certificate or key file cannot
 * be used.
 */
export function buildTlsOptions(settings: ConnectionSettings): ConnectionOptions {
  const { host, sslSni = true, sslNegotiation, tlsMin, tlsMax } = settings
  return {
    // The name to check in the certificate. It is also sent unencrypted (SNI), unless it is an IP address.
    host,
    ...(sslSni && isIP(host) === 0 && { servername: host }),
    ...(sslNegotiation === 'direct' && { ALPNProtocols: [ALPN] }),
    ...(tlsMin && { minVersion: tlsMin }),
    ...(tlsMax && { maxVersion: tlsMax }),
    ...buildVerificationOptions(settings),
    ...buildClientCertOptions(settings),
  }
}

/** As in libpq, modes weaker than verify-ca check the certificate only if a root certificate file exists. */
function buildVerificationOptions({
  sslMode,
  sslRootCert,
  sslCrl,
}: ConnectionSettings): ConnectionOptions {
  if (sslMode === 'verify-ca' && sslRootCert === undefined)
    throw new ConnectFailure(
      'sslmode=verify-ca needs a root certificate file, and ~/.postgresql/root.crt does not exist.',
      'Set sslrootcert to the certificate of your CA, or use sslmode=verify-full with sslrootcert=system.',
    )
  const mustCheck = sslMode === 'verify-ca' || sslMode === 'verify-full'
  const canCheck = sslRootCert !== undefined && existsSync(sslRootCert)
  if (sslMode === 'no-verify' || !(mustCheck || canCheck)) return { rejectUnauthorized: false }
  return {
    rejectUnauthorized: true,
    // Without a root certificate file, verify-full trusts Node.js's bundled CAs.
    ...(sslRootCert !== undefined && { ca: readTlsFile(sslRootCert, 'sslrootcert') }),
    ...(sslCrl !== undefined && existsSync(sslCrl) && { crl: readTlsFile(sslCrl, 'sslcrl') }),
    // Only verify-full checks the host name.
    ...(sslMode !== 'verify-full' && { checkServerIdentity: () => undefined }),
  }
}

function buildClientCertOptions({
  sslCert,
  sslKey,
  sslPassword,
}: ConnectionSettings): ConnectionOptions {
  if (sslCert === undefined || !existsSync(sslCert)) return {}
  if (sslKey === undefined)
    throw new ConnectFailure(
      `The client certificate ${sslCert} has no private key.`,
      'Set sslkey to the path of the key file.',
    )
  checkKeyPermissions(sslKey)
  return {
    cert: readTlsFile(sslCert, 'sslcert'),
    key: readTlsFile(sslKey, 'sslkey'),
    ...(sslPassword !== undefined && { passphrase: sslPassword }),
  }
}

/**
 * Enforces libpq's rule: a key owned by root may be group-readable, and any other key only
 * owner-readable.
 */
function checkKeyPermissions(path: string): void {
  if (!existsSync(path)) return
  const { mode, uid } = statSync(path)
  if ((mode & (uid === 0 ? 0o037 : 0o077)) === 0) return
  throw new ConnectFailure(
    `The private key ${path} is readable by other users.`,
    `Restrict its permissions: chmod 600 ${path}`,
  )
}

function readTlsFile(path: string, parameter: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    throw new ConnectFailure(`${path} cannot be read.`, `Check the path in ${parameter}.`)
  }
}
