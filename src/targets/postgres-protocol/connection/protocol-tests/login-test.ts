import { setTimeout as pause } from 'node:timers/promises'
import type { LoginTestName, ProtocolTestResult } from '../../../../core/protocol-test.js'
import { QUERY, ZONE_QUERY } from '../../../../wire/client/test-messages.js'
import type { ConnectionSettings } from '../../settings/connection-settings.js'
import { ConnectFailure, RELEASE_MS, TOO_MANY_CONNECTIONS } from '../connect-failure.js'
import { hasSucceeded, isReady, RawConnection, type WaitLimits } from './raw-connection.js'

/** Another name of the zone that every session sets, so it changes no result even if the server lets it leak. */
const ZONE = 'GMT'

const VARIATIONS: Readonly<Record<LoginTestName, Partial<ConnectionSettings>>> = {
  'login-settings': {
    startup: {
      application_name: 'goldeneye',
      client_encoding: 'UTF8',
      DateStyle: 'ISO',
      TimeZone: ZONE,
    },
  },
  'newer-protocol': { minorVersion: 2 },
}

/** Logs in with a startup message that few clients send, and runs a query. A usual login must succeed first. */
export async function runLoginTest(
  name: LoginTestName,
  settings: ConnectionSettings,
  limits: WaitLimits,
): Promise<ProtocolTestResult | ConnectFailure> {
  const query = name === 'login-settings' ? ZONE_QUERY : QUERY
  const ask = async (connection: RawConnection) => {
    const { key, reported } = connection.login
    let isApplied = false
    connection.send([query])
    const response = await connection.read((type, body) => {
      isApplied ||= type === 'D' && body.includes(ZONE)
      return isReady(type, body)
    }, limits)
    const zone = {
      isReported: reported.has('TimeZone') ? reported.get('TimeZone') === ZONE : undefined,
      isApplied,
    }
    const version = reported.get('server_version')
    return { kind: 'valid', response, hasCancelKey: key !== undefined, version, zone } as const
  }
  const control = await RawConnection.with(settings, ask)
  if (control instanceof ConnectFailure) return control
  if (!hasSucceeded(control.response))
    return { kind: 'skipped', because: 'its query also fails after a usual login' }
  const vary = () => RawConnection.with({ ...settings, ...VARIATIONS[name] }, ask)
  const first = await vary()
  // A server with few connections may not have released the previous one yet.
  const result =
    first instanceof ConnectFailure && first.obstacle === 'crowded'
      ? await pause(RELEASE_MS).then(vary)
      : first
  if (!(result instanceof ConnectFailure)) return result
  if (result.sqlstate === TOO_MANY_CONNECTIONS || result.obstacle === 'banned') return result
  return {
    ...control,
    zone: undefined,
    response: { types: result.isRejection ? 'E' : '', end: 'closed' },
  }
}
