import type { WireMessage } from '../wire/server/frame-reader.js'
import { readFrontendMessage } from '../wire/server/frontend-message.js'
import { bindWith, removeErrorFields, sqlstateOf } from '../wire/server/messages.js'
import { defineErrorMutant } from './messages.js'
import { defineResponseMutant, type Interceptor, type ProxyMutant, pass } from './proxy/fault.js'

const hasProtocolError = (answer: readonly WireMessage[]) =>
  answer.some((one) => sqlstateOf(one) === '08P01')

/** Mutants that only protocol tests detect. */
export const ROBUSTNESS = {
  'unknown-format-as-text': {
    summary: 'an unknown format code in Bind is read as text',
    fault: () => () => (request, connection) =>
      connection.exchange(request.frames.map(replaceUnknownFormats)),
  },
  'protocol-error-unanswered': defineResponseMutant(
    'a request that violates the protocol gets no response',
    (answer) => (hasProtocolError(answer) ? [] : answer),
  ),
  'protocol-error-ends-sessions': {
    summary: 'a request that violates the protocol ends all other open sessions',
    fault: endSessionsAfterProtocolError,
  },
  'close-unconfirmed': defineResponseMutant('Close gets no CloseComplete', (answer) =>
    answer.filter(({ type }) => type !== '3'),
  ),
  'severity-missing': defineErrorMutant('errors have no severity fields', (error) =>
    removeErrorFields(error, ['S', 'V']),
  ),
  'backend-key-missing': defineLoginOmission(
    'the login ends without BackendKeyData',
    ({ type }) => type === 'K',
  ),
  'login-unconfirmed': defineLoginOmission(
    'the login goes on without AuthenticationOk',
    ({ type, body }) => type === 'R' && body.readInt32BE() === 0,
  ),
  'newer-protocol-closes': defineLoginMutant('a request for protocol 3.2 closes the connection', {
    accepts: (startup) => startup.readInt16BE(2) === 0,
  }),
  'login-setting-closes': defineLoginMutant(
    'a TimeZone other than UTC in the startup message closes the connection',
    {
      accepts: (startup) => !/\0TimeZone\0(?!UTC\0)/.test(startup.toString()),
    },
  ),
} satisfies Readonly<Record<string, ProxyMutant>>

function defineLoginOmission(summary: string, omits: (one: WireMessage) => boolean): ProxyMutant {
  return defineLoginMutant(summary, { forwards: (one) => !omits(one) })
}

function defineLoginMutant(
  summary: string,
  hooks: Pick<Interceptor, 'forwards' | 'accepts'>,
): ProxyMutant {
  const intercept = Object.assign<Interceptor, typeof hooks>(
    (request, connection) => pass(request, connection),
    hooks,
  )
  return { summary, fault: () => () => intercept }
}

function replaceUnknownFormats(frame: WireMessage): WireMessage {
  const message = readFrontendMessage(frame)
  if (message.kind !== 'bind') return frame
  const replace = (formats: readonly number[]) => formats.map((code) => (code === 1 ? 1 : 0))
  return bindWith({
    ...message,
    parameterFormats: replace(message.parameterFormats),
    resultFormats: replace(message.resultFormats),
  })
}

/** A session notices the end at its next request. */
function endSessionsAfterProtocolError(): () => Interceptor {
  let errorCount = 0
  return () => {
    const countAtLogin = errorCount
    return async (request, connection) => {
      if (errorCount > countAtLogin) connection.hangUp()
      const answer = await connection.exchange(request.frames)
      if (hasProtocolError(answer)) errorCount += 1
      return answer
    }
  }
}
