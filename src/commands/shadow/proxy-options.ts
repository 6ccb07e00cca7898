import { readFileSync } from 'node:fs'
import { createSecureContext } from 'node:tls'
import { parseTargetSpec } from '../../config/target-spec.js'
import { UsageError } from '../../core/errors.js'
import { LAUNCHER } from '../../core/launcher.js'
import { resolveEndpoints } from '../../runner/open-targets/pg-side.js'
import { ConnectFailure } from '../../targets/postgres-protocol/connection/connect-failure.js'
import { closeSocketGracefully } from '../../targets/postgres-protocol/connection/limits.js'
import type { ConnectionSettings } from '../../targets/postgres-protocol/settings/connection-settings.js'
import { stripUrlSecrets } from '../../targets/postgres-protocol/settings/url-secrets.js'
import type { ProxyOptions } from '../record/proxy/session-proxy.js'
import { connectUpstream } from '../record/proxy/upstream.js'

export function resolveUpstreamEndpoints(to: string): readonly ConnectionSettings[] {
  const spec = /^postgres(?:ql)?:\/\//i.test(to) ? parseTargetSpec(to, '--to') : undefined
  if (spec?.kind !== 'pg')
    throw new UsageError(
      `--to ${stripUrlSecrets(to)} is not a server URL`,
      `write it like --to postgres://host:5432; ${LAUNCHER} lab up prints the URL of a lab`,
    )
  return resolveEndpoints(spec, { passwords: new Map(), onSecret: () => undefined })
}

export async function requireReachableServer(
  endpoints: readonly ConnectionSettings[],
): Promise<void> {
  try {
    const { socket } = await connectUpstream(endpoints)
    await closeSocketGracefully(socket)
  } catch (error) {
    throw error instanceof ConnectFailure ? error.asUsageError() : error
  }
}

export function loadTlsCertificate({
  cert,
  key,
}: {
  readonly cert?: string
  readonly key?: string
}): ProxyOptions['certificate'] {
  if (cert === undefined && key === undefined) return undefined
  const next = 'pass both --cert and --key, as PEM files'
  if (cert === undefined || key === undefined)
    throw new UsageError('--cert and --key must be used together', next)
  try {
    const certificate = { cert: readFileSync(cert), key: readFileSync(key) }
    createSecureContext(certificate)
    return certificate
  } catch (error) {
    throw new UsageError(`${cert} and ${key} cannot be used: ${(error as Error).message}`, next)
  }
}

export type ListenAddress = ReturnType<typeof parseListenAddress>

const PORT_MAX = 65_535

/**
 * Parses `127.0.0.1:6543`, `[::1]:6543`, `:6543` or `6543`. The host defaults to loopback. Throws
 * UsageError.
 */
export function parseListenAddress(text: string) {
  const [, bracketed, plain, digits] = /^(?:(?:\[(.+)\]|([^:]*)):)?(\d+)$/.exec(text) ?? []
  const port = Number(digits)
  if (digits === undefined || port > PORT_MAX)
    throw new UsageError(
      `--listen ${text} is not a valid address`,
      'write it like --listen 127.0.0.1:6543; port 0 picks a free port',
    )
  return { host: bracketed || plain || '127.0.0.1', port }
}

export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || /^127\.\d+\.\d+\.\d+$/.test(host)
}

export function buildListenError({ host, port }: ListenAddress, error: unknown): UsageError {
  const { code = String(error) } = error as NodeJS.ErrnoException
  const place = `${host}:${port}`
  const next = 'choose a different address with --listen, such as 127.0.0.1:0 for a free port'
  const known: Readonly<Record<string, string>> = {
    EADDRINUSE: `${place} is already in use`,
    EACCES: `no permission to listen on ${place}`,
    EADDRNOTAVAIL: `${host} is not an address of this machine`,
    ENOTFOUND: `cannot resolve the host name ${host}`,
  }
  return new UsageError(known[code] ?? `cannot listen on ${place} (${code})`, next)
}
