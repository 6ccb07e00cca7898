import { type ConnectionSettings, getUnixSocketPath } from './connection-settings.js'

/**
 * The libpq parameters for reaching the same endpoints. Omits the password, and files that libpq
 * finds by default.
 */
export function toLibpqParameters(
  endpoints: readonly ConnectionSettings[],
): Readonly<Record<string, string | undefined>> {
  const all = endpoints.flatMap((endpoint) => [endpoint, ...(endpoint.others ?? [])])
  const [first] = all as [ConnectionSettings]
  const hasAddress = all.some(({ hostAddress }) => hostAddress !== undefined)
  const isEncrypted = first.sslMode !== 'disable' && getUnixSocketPath(first) === undefined
  return {
    host: all.map(({ host }) => host).join(','),
    hostaddr: hasAddress ? all.map(({ hostAddress = '' }) => hostAddress).join(',') : undefined,
    port: all.map(({ port }) => port).join(','),
    dbname: first.database,
    user: first.user,
    // Only goldeneye has `no-verify`.
    sslmode: first.sslMode === 'no-verify' ? 'require' : first.sslMode,
    ...(isEncrypted && toTlsParameters(first)),
    options: first.options,
    // With several servers, libpq should use the one that accepts writes.
    target_session_attrs: first.sessionAttributes ?? (all.length > 1 ? 'read-write' : undefined),
  }
}

function toTlsParameters(
  settings: ConnectionSettings,
): Readonly<Record<string, string | undefined>> {
  const { sslMode, sslNegotiation, channelBinding } = settings
  return {
    sslrootcert: sslMode === 'no-verify' ? undefined : omitDefaultPath(settings.sslRootCert),
    sslcert: omitDefaultPath(settings.sslCert),
    sslkey: omitDefaultPath(settings.sslKey),
    sslcrl: omitDefaultPath(settings.sslCrl),
    sslnegotiation: sslNegotiation === 'direct' ? 'direct' : undefined,
    channel_binding: channelBinding,
  }
}

/** Returns the path, unless it is a default location that libpq searches anyway. */
function omitDefaultPath(path: string | undefined): string | undefined {
  return path !== undefined && /[\\/]\.postgresql[\\/][\w.]+$/.test(path) ? undefined : path
}
