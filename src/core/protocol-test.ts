/** The valid exchanges of everyday clients, each of which checks a message that ordinary statements do not depend on. */
export const ROUTINE_TESTS = [
  'close-statement',
  'close-portal',
  'error-severity',
  'backend-key',
] as const

/** Logins with settings in the startup message, and with a request for protocol 3.2. */
export const LOGIN_TESTS = ['login-settings', 'newer-protocol'] as const

export type LoginTestName = (typeof LOGIN_TESTS)[number]

/** Valid requests that few clients send. A server may crash or ban the client, so a run sends each once, after the basics. */
export const RARE_TESTS = ['gss-request', 'function-call'] as const

export const VALID_TESTS = [...ROUTINE_TESTS, ...RARE_TESTS, ...LOGIN_TESTS] as const

export type ValidTestName = (typeof VALID_TESTS)[number]

export interface InvalidMessage {
  /** A noun phrase in which `#` stands for the amount. */
  readonly what: string
  /** The smallest and the largest amount. PostgreSQL rejects the message with every amount in between. */
  readonly range?: readonly [min: number, max: number]
}

const SURPLUS = [1, 16] as const
const COUNT = [100, 1000] as const
const FORMAT = [2, 1000] as const
/** The letters a to z. Only S and P are valid targets. */
const TARGET = [97, 122] as const

/**
 * The invalid messages. Case files and finding ids contain the names, so a name is never changed.
 * Messages that PostgreSQL ignores are not invalid: CopyData outside a COPY, Close of an unknown
 * name, and a negative row limit.
 */
const INVALID_MESSAGES = {
  'query-length-too-small': { what: 'a Query with the impossible length #', range: [0, 3] },
  'query-length-too-large': { what: 'a Query that declares # bytes too many', range: [1, 1000] },
  'query-empty': { what: 'a Query without a body' },
  'query-unterminated': { what: 'a Query without its terminating zero byte' },
  'query-trailing-bytes': { what: 'a Query with # trailing bytes', range: SURPLUS },
  'parse-length-too-large': { what: 'a Parse that declares # bytes too many', range: [1, 1000] },
  'parse-truncated': { what: 'a Parse without its last # bytes', range: [1, 20] },
  'parse-trailing-bytes': { what: 'a Parse with # trailing bytes', range: SURPLUS },
  'parse-type-count-too-large': { what: 'a Parse that declares # types but has 1', range: COUNT },
  'parse-type-count-negative': { what: 'a Parse with the type count -#', range: [1, 100] },
  'bind-truncated': { what: 'a Bind without its last # bytes', range: [1, 14] },
  'bind-trailing-bytes': { what: 'a Bind with # trailing bytes', range: SURPLUS },
  'bind-format-count-too-large': {
    what: 'a Bind that declares # parameter formats but has none',
    range: COUNT,
  },
  'bind-format-count-mismatch': { what: 'a Bind with # formats for 1 parameter', range: [2, 9] },
  'bind-format-unknown': { what: 'a Bind with the unknown parameter format #', range: FORMAT },
  'bind-parameter-count-too-large': {
    what: 'a Bind that declares # parameters but has 1',
    range: COUNT,
  },
  'bind-parameter-count-negative': { what: 'a Bind with the parameter count -#', range: [1, 100] },
  'bind-too-few-parameters': { what: 'a Bind without parameters for a statement that has 1' },
  'bind-too-many-parameters': {
    what: 'a Bind with # parameters for a statement that has 1',
    range: [2, 9],
  },
  'bind-parameter-truncated': {
    what: 'a Bind whose parameter declares # bytes but has 2',
    range: [5, 1000],
  },
  'bind-parameter-length-negative': {
    what: 'a Bind with the parameter length -#',
    range: [2, 100],
  },
  'bind-binary-parameter-short': { what: 'a Bind with a binary int4 of # bytes', range: [1, 3] },
  'bind-binary-parameter-long': { what: 'a Bind with a binary int4 of # bytes', range: [5, 7] },
  'bind-result-count-too-large': {
    what: 'a Bind that declares # result formats but has none',
    range: COUNT,
  },
  'bind-result-count-mismatch': {
    what: 'a Bind with # result formats for 1 column',
    range: [2, 9],
  },
  'bind-result-format-unknown': { what: 'a Bind with the unknown result format #', range: FORMAT },
  'describe-truncated': { what: 'a Describe without its last # bytes', range: [1, 2] },
  'describe-target-unknown': { what: 'a Describe with the unknown target byte #', range: TARGET },
  'execute-truncated': { what: 'an Execute without its last # bytes', range: [1, 5] },
  'execute-trailing-bytes': { what: 'an Execute with # trailing bytes', range: SURPLUS },
  'close-truncated': { what: 'a Close without its last # bytes', range: [1, 2] },
  'close-target-unknown': { what: 'a Close with the unknown target byte #', range: TARGET },
  'sync-trailing-bytes': { what: 'a Sync with # trailing bytes', range: SURPLUS },
  'type-unknown': { what: 'a message with the unknown type byte #', range: [113, 122] },
  'password-after-login': { what: 'a PasswordMessage after the login' },
  'bind-before-parse': { what: 'a Bind of a statement that was never parsed' },
  'describe-before-parse': { what: 'a Describe of a statement that was never parsed' },
  'describe-before-bind': { what: 'a Describe of a portal that was never bound' },
  'execute-before-bind': { what: 'an Execute of a portal that was never bound' },
  'bind-after-close': { what: 'a Bind of a closed statement' },
  'execute-after-close': { what: 'an Execute of a closed portal' },
} as const satisfies Readonly<Record<string, InvalidMessage>>

export type InvalidMessageName = keyof typeof INVALID_MESSAGES

export const INVALID_MESSAGE_NAMES = Object.keys(INVALID_MESSAGES) as readonly InvalidMessageName[]

export interface InvalidTest {
  readonly kind: 'invalid'
  readonly name: InvalidMessageName
  /** Set if the message has a range. */
  readonly amount?: number
}

/**
 * An exchange of messages on a separate connection to a session's server. The messages contain only
 * fixed read-only SQL, and nothing from the case.
 */
export type ProtocolTest = { readonly kind: 'valid'; readonly name: ValidTestName } | InvalidTest

export function getAmountRange(name: InvalidMessageName): InvalidMessage['range'] {
  const { range }: InvalidMessage = INVALID_MESSAGES[name]
  return range
}

/** Example: `a Bind without its last 3 bytes`. */
export function describeInvalidMessage({ name, amount }: InvalidTest): string {
  return INVALID_MESSAGES[name].what
    .replace('#', String(amount))
    .replace(/last 1 bytes/, 'last byte')
    .replace(/\b1 (trailing )?bytes/, '1 $1byte')
}

/** What a server sent in response to some messages. It contains no text of the server except severities. */
export interface ProtocolResponse {
  /** The type bytes of the messages, in order, without notices and parameter changes. */
  readonly types: string
  /**
   * Why reading stopped. `complete`: the awaited message arrived. `unreadable`: the bytes are not
   * messages, or never end.
   */
  readonly end: 'complete' | 'closed' | 'silent' | 'unreadable'
  /** The fields S and V of the first error. Absent if there was no readable error. */
  readonly severity?: { readonly localized?: string; readonly fixed?: string }
}

/** The effect of an invalid message on the server's other clients. */
export interface OtherSessions {
  /** Why a session that was open at the time can no longer run a query. */
  readonly openFailure?: string
  /** Why a new session cannot log in and run a query. */
  readonly newFailure?: string
  /** Whether the server stopped accepting connections. */
  readonly isDown: boolean
}

export interface ValidTestResult {
  readonly kind: 'valid'
  readonly response: ProtocolResponse
  readonly hasCancelKey: boolean
  /** The `server_version` that the server reported at login. */
  readonly version: string | undefined
  /** For `login-settings`: whether the server reports the time zone of the startup message, and whether it uses it. The first is undefined if it reports no zone. */
  readonly zone?: { readonly isReported: boolean | undefined; readonly isApplied: boolean }
}

export interface InvalidTestResult {
  readonly kind: 'invalid'
  /** The bytes that were sent, in hexadecimal, with a space between messages. */
  readonly hex: string
  /** `unsupported`: the server does not handle the valid form either, so its response means nothing. */
  readonly handling: 'rejected' | 'accepted' | 'unanswered' | 'unsupported'
  readonly response: ProtocolResponse
  readonly others: OtherSessions
}

export type ProtocolTestResult =
  ValidTestResult | InvalidTestResult | { readonly kind: 'skipped'; readonly because: string }

/** The anomalies that protocol tests find. They concern the test, not the statement that follows it. */
export const PROTOCOL_TEST_CODES = [
  'invalid-message-accepted',
  'invalid-message-unanswered',
  'invalid-message-breaks-sessions',
  'invalid-message-crashes-server',
  'close-unconfirmed',
  'wrong-error-severity',
  'backend-key-missing',
  'gss-request-mishandled',
  'function-call-mishandled',
  'login-settings-mishandled',
  'newer-protocol-mishandled',
] as const

export function isProtocolTestCode(code: string | undefined): boolean {
  return PROTOCOL_TEST_CODES.some((known) => known === code)
}

export const ROBUSTNESS_WORKLOAD = 'protocol-robustness'
export const ROBUSTNESS_ORACLE = 'robustness'

const MESSAGE_NAMES: Readonly<Record<string, string>> = {
  1: 'ParseComplete',
  2: 'BindComplete',
  3: 'CloseComplete',
  C: 'CommandComplete',
  D: 'DataRow',
  E: 'ErrorResponse',
  I: 'EmptyQueryResponse',
  T: 'RowDescription',
  V: 'FunctionCallResponse',
  Z: 'ReadyForQuery',
  n: 'NoData',
  t: 'ParameterDescription',
}

const ENDS = {
  complete: [],
  closed: ['the connection closes'],
  silent: ['no response'],
  unreadable: ['unreadable bytes'],
} as const

const MESSAGES_SHOWN_MAX = 12

/** Example: `ParseComplete, then no response`. */
export function describeProtocolResponse({ types, end }: ProtocolResponse): string {
  const names = [...types.slice(0, MESSAGES_SHOWN_MAX)].map((type) => MESSAGE_NAMES[type] ?? type)
  return [names.join(', '), ...ENDS[end]].filter(Boolean).join(', then ')
}
