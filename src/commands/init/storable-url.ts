import { isIPv6 } from 'node:net'
import { isSecretParameter } from '../../core/connection-secrets.js'
import type { ConnectionParameter } from '../../targets/postgres-protocol/settings/parameters.js'
import { parseUrlParameters } from '../../targets/postgres-protocol/settings/url-parameters.js'

export interface StorableUrl {
  readonly url: string
  /** The parameters that were removed because they may contain a secret. */
  readonly omitted: readonly ConnectionParameter[]
}

/**
 * Rebuilds a URL without its secrets. It works on the parsed parameters instead of the text, so it
 * finds a password however the URL spells it. Throws UsageError for an invalid URL.
 */
export function toStorableUrl(text: string): StorableUrl {
  const parameters = new Map(parseUrlParameters(text))
  const omitted = [...parameters]
    .filter(([name, value]) => isSecretParameter(name, value))
    .map(([name]) => name)
  for (const name of omitted) parameters.delete(name)
  const user = takeEncoded(parameters, 'user')
  const database = takeEncoded(parameters, 'dbname')
  const hosts = takeHosts(parameters)
  const query = [...parameters]
    .map(([name, value]) => `${name}=${encodeURIComponent(value)}`)
    .join('&')
  const url = `postgres://${user && `${user}@`}${hosts}/${database}${query && `?${query}`}`
  return { url, omitted }
}

/** Removes a parameter and returns its encoded value. An empty one stays, because it overrides the environment. */
function takeEncoded(
  parameters: Map<ConnectionParameter, string>,
  name: ConnectionParameter,
): string {
  const value = parameters.get(name) ?? ''
  if (value !== '') parameters.delete(name)
  return encodeURIComponent(value)
}

/** Removes the hosts and ports and formats them as `h1:1,h2:2`. If they do not pair up, they stay query parameters. */
function takeHosts(parameters: Map<ConnectionParameter, string>): string {
  const hosts = parameters.get('host')?.split(',') ?? []
  const ports = parameters.get('port')?.split(',') ?? hosts.map(() => '')
  if (ports.length !== hosts.length || !ports.every((port) => /^\d*$/.test(port))) return ''
  for (const name of ['host', 'port'] as const) takeEncoded(parameters, name)
  return hosts
    .map((host, at) => {
      const name = isIPv6(host) && !host.includes('%') ? `[${host}]` : encodeURIComponent(host)
      return ports[at] ? `${name}:${ports[at]}` : name
    })
    .join(',')
}
