import { setTimeout as pause } from 'node:timers/promises'
import { isSuccess, type Outcome } from '../../../../core/outcome.js'
import {
  describeProtocolResponse,
  type InvalidTest,
  type InvalidTestResult,
  type OtherSessions,
  type ProtocolResponse,
  type ProtocolTest,
  type ProtocolTestResult,
  type ValidTestName,
} from '../../../../core/protocol-test.js'
import type { Limits } from '../../../../core/target.js'
import {
  buildVariation,
  MARKER,
  MARKER_QUERY,
  QUERY,
  TEST_SQL,
  VALID_MESSAGES,
  type Variation,
  WITHOUT_CLOSE,
} from '../../../../wire/client/test-messages.js'
import type { ConnectionSettings } from '../../settings/connection-settings.js'
import { ConnectFailure, RELEASE_MS, TOO_MANY_CONNECTIONS } from '../connect-failure.js'
import { runGssTest } from './gss-request.js'
import { runLoginTest } from './login-test.js'
import {
  hasSucceeded,
  type IsLast,
  isReady,
  RawConnection,
  type WaitLimits,
} from './raw-connection.js'

/**
 * A response is awaited this many times as long as the valid request took with its login, but at
 * least WAIT_MS_MIN. A server may leave many variations unanswered, and a full timeout for each
 * would use up the run.
 */
const WAIT_FACTOR = 20
const WAIT_MS_MIN = 2000

export interface TestedServer {
  readonly settings: ConnectionSettings
  /** Runs a query in a session that is already open. */
  readonly query: (sql: string) => Promise<Outcome>
}

/** Runs a protocol test on connections of its own. Nothing that the server does makes it throw. */
export async function runProtocolTest(
  test: ProtocolTest,
  server: TestedServer,
  limits: Limits,
): Promise<ProtocolTestResult> {
  const result = await (test.kind === 'valid'
    ? runValidTest(test.name, server.settings, limits)
    : runInvalidTest(test, server, limits))
  // A wait that was cut short is not evidence against the server.
  if (limits.signal?.aborted || server.settings.over?.aborted) return skip('the run has ended')
  return result instanceof ConnectFailure
    ? skip(`a second connection cannot be opened: ${result.message}`)
    : result
}

function skip(because: string): ProtocolTestResult {
  return { kind: 'skipped', because }
}

function shortenWait(limits: Limits, startedMs: number): WaitLimits {
  if (limits.isTimeoutFixed) return limits
  const waitMs = Math.max(WAIT_MS_MIN, WAIT_FACTOR * (performance.now() - startedMs))
  return { ...limits, timeoutMs: Math.min(limits.timeoutMs, waitMs) }
}

function exchange(connection: RawConnection, messages: readonly Buffer[], limits: WaitLimits) {
  connection.send(messages)
  return connection.read(isReady, limits)
}

function exchangeAlone(settings: ConnectionSettings, messages: readonly Buffer[], limits: Limits) {
  return RawConnection.with(settings, (connection) => exchange(connection, messages, limits))
}

const UNCLOSED = { messages: WITHOUT_CLOSE, otherwise: 'the request also fails without the Close' }

/** The requests that must succeed before a server is blamed for a test. */
const CONTROLS: Partial<Record<ValidTestName, typeof UNCLOSED>> = {
  'close-statement': UNCLOSED,
  'close-portal': UNCLOSED,
  'function-call': { messages: [QUERY], otherwise: 'a plain query also fails' },
}

async function runValidTest(name: ValidTestName, settings: ConnectionSettings, limits: Limits) {
  if (name === 'gss-request') return runGssTest(settings, limits)
  if (name === 'login-settings' || name === 'newer-protocol')
    return runLoginTest(name, settings, limits)
  let wait: WaitLimits = limits
  const plain = CONTROLS[name]
  if (plain) {
    const startedMs = performance.now()
    const control = await exchangeAlone(settings, plain.messages, limits)
    if (control instanceof ConnectFailure) return control
    if (!hasSucceeded(control)) return skip(plain.otherwise)
    wait = shortenWait(limits, startedMs)
  }
  return RawConnection.with(settings, async (connection): Promise<ProtocolTestResult> => {
    const { key, reported } = connection.login
    const response = await exchange(connection, VALID_MESSAGES[name], wait)
    const version = reported.get('server_version')
    return { kind: 'valid', response, hasCancelKey: key !== undefined, version }
  })
}

/** The valid request and the open session are tried first, so that only the invalid message can be blamed. */
async function runInvalidTest(test: InvalidTest, server: TestedServer, limits: Limits) {
  const { settings } = server
  const variation = buildVariation(test)
  const startedMs = performance.now()
  const control = await exchangeAlone(settings, variation.valid, limits)
  if (control instanceof ConnectFailure) return control
  const wait = shortenWait(limits, startedMs)
  // A full pool accepts the login and then makes every request wait.
  const others = hasSucceeded(control) ? undefined : await checkNewSession(settings, limits)
  const before = others?.newFailure ?? (await checkOpenSession(server))
  if (before !== undefined) return skip(`a valid query fails before the invalid message: ${before}`)
  const sent = await RawConnection.with(settings, (connection) =>
    sendInvalid(connection, variation, { server, wait }),
  )
  if (sent instanceof ConnectFailure) return sent
  const { response, openFailure } = sent
  return {
    kind: 'invalid',
    hex: variation.invalid.map((one) => one.toString('hex')).join(' '),
    handling: hasSucceeded(control) ? classifyResponse(response, variation) : 'unsupported',
    response,
    others: {
      ...(await checkNewSession(settings, limits)),
      openFailure: openFailure ?? (await checkOpenSession(server)),
    },
  } satisfies InvalidTestResult
}

const isErrorOrReady: IsLast = (type) => type === 'E' || type === 'Z'
const isErrorOrMarker: IsLast = (type, body) =>
  type === 'E' || (type === 'D' && body.includes(MARKER))

/** Also queries the open session while the server may be waiting for the rest of the message. */
async function sendInvalid(
  connection: RawConnection,
  { invalid, isIncomplete }: Variation,
  { server, wait }: { readonly server: TestedServer; readonly wait: WaitLimits },
) {
  connection.send(invalid)
  const openFailure = await checkOpenSession(server)
  if (isIncomplete) connection.finishSending()
  const response = await connection.read(isErrorOrReady, wait)
  if (isIncomplete || response.end !== 'complete' || response.types.endsWith('E'))
    return { response, openFailure }
  // Some servers send ReadyForQuery early, so only a further query shows that no error follows.
  connection.send([MARKER_QUERY])
  const further = await connection.read(isErrorOrMarker, wait)
  const isAccepted = further.end === 'complete' && !further.types.endsWith('E')
  return { response: isAccepted ? response : further, openFailure }
}

function classifyResponse(
  { types, end }: ProtocolResponse,
  { isIncomplete }: Variation,
): InvalidTestResult['handling'] {
  if (types.includes('E')) return 'rejected'
  // After an incomplete message the client closes first, so closing is no sign of a rejection.
  const isExecuted = isIncomplete ? /[1C]/.test(types) : types.includes('C') && end !== 'closed'
  if (isExecuted || end === 'complete') return 'accepted'
  return end === 'closed' ? 'rejected' : 'unanswered'
}

/** Returns why the open session cannot run a query, or undefined if it can. */
async function checkOpenSession({ query }: TestedServer): Promise<string | undefined> {
  const outcome = await query(TEST_SQL.plain)
  if (isSuccess(outcome)) return undefined
  if (outcome.kind === 'error') return outcome.message
  return outcome.kind === 'unknown' ? outcome.detail : outcome.what
}

async function checkNewSession(
  settings: ConnectionSettings,
  limits: Limits,
): Promise<OtherSessions> {
  const first = await exchangeAlone(settings, [QUERY], limits)
  // A server with few connections may not have released the previous one yet.
  const isCrowded = first instanceof ConnectFailure && first.obstacle === 'crowded'
  if (isCrowded) await pause(RELEASE_MS)
  const result = isCrowded ? await exchangeAlone(settings, [QUERY], limits) : first
  if (!(result instanceof ConnectFailure))
    return {
      isDown: false,
      newFailure: hasSucceeded(result) ? undefined : describeProtocolResponse(result),
    }
  // Other clients may have taken the last connection, and banning a faulty client is a defense.
  if (result.sqlstate === TOO_MANY_CONNECTIONS || result.obstacle === 'banned')
    return { isDown: false }
  return { isDown: result.mayPass, newFailure: result.message }
}
