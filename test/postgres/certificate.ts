import { spawnSync } from 'node:child_process'
import { join } from 'node:path'

/** The only name in the certificate. Connecting by IP address does not match it. */
export const CERTIFIED_HOST = 'localhost'

/** A self-signed certificate, which is also the CA that a client must trust. */
export interface Certificate {
  readonly certificatePath: string
  readonly keyPath: string
}

/** Creates a certificate that is valid for two days. Returns undefined if openssl is missing or too old. */
export function makeCertificate(directory: string, name = 'server'): Certificate | undefined {
  const certificatePath = join(directory, `${name}.crt`)
  const keyPath = join(directory, `${name}.key`)
  const { status } = spawnSync('openssl', [
    ...['req', '-x509', '-nodes', '-days', '2', '-out', certificatePath, '-keyout', keyPath],
    ...['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1'],
    ...['-subj', `/CN=${CERTIFIED_HOST}`, '-addext', `subjectAltName=DNS:${CERTIFIED_HOST}`],
  ])
  return status === 0 ? { certificatePath, keyPath } : undefined
}
