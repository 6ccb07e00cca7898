import { ConnectFailure } from '../../../targets/postgres-protocol/connection/connect-failure.js'
import { openMatchingHost } from '../../../targets/postgres-protocol/connection/session-attributes.js'
import {
  chooseEncryption,
  openTransport,
  type Transport,
} from '../../../targets/postgres-protocol/connection/transport.js'
import { PgLink } from '../../../targets/postgres-protocol/pg-link.js'
import type { ConnectionSettings } from '../../../targets/postgres-protocol/settings/connection-settings.js'

const CONNECT_TIMEOUT_MS = 10_000

/** A connection from the proxy to the server, before login. */
export interface Upstream extends Transport {
  readonly endpoint: ConnectionSettings
}

/** Lists each host of a URL separately, without its target_session_attrs. */
export function listHosts(endpoints: readonly ConnectionSettings[]): readonly ConnectionSettings[] {
  return endpoints
    .flatMap((endpoint) => [endpoint, ...(endpoint.others ?? [])])
    .map(({ sessionAttributes: _attributes, others: _others, ...host }) => host)
}

/** Logs in with the URL's credentials to find the host that matches target_session_attrs. Throws ConnectFailure. */
export async function selectHost(endpoint: ConnectionSettings): Promise<ConnectionSettings> {
  if (endpoint.sessionAttributes === undefined) return endpoint
  try {
    const selected = await openMatchingHost(endpoint, async (host) => {
      const link = await PgLink.open(host)
      return { host, query: link.query.bind(link), close: () => link.close() }
    })
    await selected.close()
    return selected.host
  } catch (error) {
    if (!(error instanceof ConnectFailure)) throw error
    const hint = `To check target_session_attrs, goldeneye logs in with the user, password and database of the URL. ${error.hint}`
    throw new ConnectFailure(error.message, hint, error.obstacle)
  }
}

/** Connects to the first reachable host with the requested role. Roles change, so nothing is cached. Throws ConnectFailure. */
export async function connectUpstream(endpoints: readonly ConnectionSettings[]): Promise<Upstream> {
  const choices = endpoints.flatMap((one) =>
    one.sessionAttributes === 'any' ? listHosts([one]) : one,
  )
  let failure: unknown
  for (const choice of choices) {
    try {
      const endpoint = await selectHost(choice)
      const timeoutMs = endpoint.connectTimeoutMs ?? CONNECT_TIMEOUT_MS
      return { ...(await openTransport(endpoint, chooseEncryption(endpoint), timeoutMs)), endpoint }
    } catch (error) {
      if (!(error instanceof ConnectFailure)) throw error
      failure ??= error
    }
  }
  throw failure
}
