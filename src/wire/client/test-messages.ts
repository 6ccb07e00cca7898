/** The bytes of protocol tests: valid messages, and invalid variations of them. */
import type {
  InvalidMessageName,
  InvalidTest,
  LoginTestName,
  ValidTestName,
} from '../../core/protocol-test.js'

/**
 * All SQL that protocol tests send. Each text is a query without a table, and so is every part of
 * it that is SQL at all. A server that misreads a length therefore cannot execute a write.
 */
export const TEST_SQL = {
  plain: 'SELECT 1 AS v',
  parameterized: 'SELECT CAST($1 AS INTEGER) AS v',
  failing: "SELECT CAST('duck' AS INTEGER) AS v",
  marker: "SELECT 'goldeneye' AS v",
} as const

/** The value that the marker query returns. */
export const MARKER = 'goldeneye'

const HEADER_BYTES = 5
const INT4_OID = 23
/** The function `int4abs`, whose OID is the same in every PostgreSQL. */
const INT4ABS_OID = 1251
const BINARY = 1

function int16(value: number): Buffer {
  const bytes = Buffer.alloc(2)
  bytes.writeInt16BE(value)
  return bytes
}

function int32(value: number): Buffer {
  const bytes = Buffer.alloc(4)
  bytes.writeInt32BE(value)
  return bytes
}

const text = (value: string): Buffer => Buffer.from(`${value}\0`)
const sized = (value: Buffer): Buffer => Buffer.concat([int32(value.length), value])
const list = (items: readonly Buffer[]): Buffer => Buffer.concat([int16(items.length), ...items])
const repeat = (item: Buffer, count: number) => list(Array<Buffer>(count).fill(item))

function message(type: string, ...fields: readonly Buffer[]): Buffer {
  const body = Buffer.concat(fields)
  return Buffer.concat([Buffer.from(type), int32(body.length + 4), body])
}

/** Changes the declared length, but not the bytes that follow it. */
function declareLength(valid: Buffer, length: number): Buffer {
  return Buffer.concat([valid.subarray(0, 1), int32(length), valid.subarray(HEADER_BYTES)])
}

/**
 * Removes bytes and corrects the length. A short length in front of the whole body would make the
 * server read text as the next length, which would declare hundreds of megabytes.
 */
function truncate(valid: Buffer, count: number): Buffer {
  return declareLength(valid.subarray(0, -count), valid.length - 1 - count)
}

function pad(valid: Buffer, count: number): Buffer {
  return declareLength(Buffer.concat([valid, Buffer.alloc(count)]), valid.length - 1 + count)
}

function overstate(valid: Buffer, count: number): Buffer {
  return declareLength(valid, valid.length - 1 + count)
}

const VALUE = Buffer.from('42')
const UNNAMED = text('')
const UNKNOWN_NAME = text('goldeneye_unknown')
const EMPTY_LIST = list([])

function parse(types = list([int32(INT4_OID)])): Buffer {
  return message('P', UNNAMED, text(TEST_SQL.parameterized), types)
}

function bind({
  statement = UNNAMED,
  formats = EMPTY_LIST,
  parameters = list([sized(VALUE)]),
  results = EMPTY_LIST,
} = {}): Buffer {
  return message('B', UNNAMED, statement, formats, parameters, results)
}

const describe = (target: string, name = UNNAMED) => message('D', Buffer.from(target), name)
const close = (target: string) => message('C', Buffer.from(target), UNNAMED)
const execute = (portal = UNNAMED) => message('E', portal, int32(0))

export const QUERY = message('Q', text(TEST_SQL.plain))
const [PARSE, BIND, DESCRIBE, EXECUTE] = [parse(), bind(), describe('P'), execute()]
const SYNC = message('S')

export const MARKER_QUERY = message('Q', text(TEST_SQL.marker))
export const ZONE_QUERY = message('Q', text("SELECT current_setting('TimeZone')"))
export const TERMINATE = message('X')

/** Only unnamed statements and portals are created, so that nothing stays on a pooled connection. */
export const VALID_MESSAGES: Readonly<
  Record<Exclude<ValidTestName, 'gss-request' | LoginTestName>, readonly Buffer[]>
> = {
  'close-statement': [PARSE, BIND, DESCRIBE, EXECUTE, close('S'), SYNC],
  'close-portal': [PARSE, BIND, DESCRIBE, EXECUTE, close('P'), SYNC],
  'error-severity': [message('Q', text(TEST_SQL.failing))],
  'backend-key': [QUERY],
  'function-call': [message('F', int32(INT4ABS_OID), EMPTY_LIST, list([sized(VALUE)]), int16(0))],
}

const GSS_REQUEST_CODE = 80_877_104
export const GSS_REQUEST = Buffer.concat([int32(8), int32(GSS_REQUEST_CODE)])

/** The messages of a Close test without the Close. */
export const WITHOUT_CLOSE: readonly Buffer[] = [PARSE, BIND, DESCRIBE, EXECUTE, SYNC]

/** A valid request and its invalid variation. */
export interface Variation {
  readonly valid: readonly Buffer[]
  readonly invalid: readonly Buffer[]
  /** The last message lacks bytes, so a correct server waits until the client closes its side. */
  readonly isIncomplete?: true
}

/** Replaces one message of a valid request. */
function vary(valid: readonly Buffer[], original: Buffer) {
  return (...instead: readonly Buffer[]): Variation => ({
    valid,
    invalid: valid.flatMap((one) => (one === original ? instead : one)),
  })
}

const CLOSE = close('S')
const asQuery = vary([QUERY], QUERY)
const asParse = vary(WITHOUT_CLOSE, PARSE)
const asBind = vary(WITHOUT_CLOSE, BIND)
const asExecute = vary(WITHOUT_CLOSE, EXECUTE)
const asDescribe = vary([PARSE, BIND, DESCRIBE, SYNC], DESCRIBE)
const asClose = vary([PARSE, CLOSE, SYNC], CLOSE)
const asSync = vary([PARSE, SYNC], SYNC)

const withCount = (count: number, item: Buffer) => Buffer.concat([int16(count), item])
const withLength = (length: number) => list([Buffer.concat([int32(length), VALUE])])
const binaryOfSize = (size: number) =>
  bind({ formats: list([int16(BINARY)]), parameters: list([sized(Buffer.alloc(size))]) })

/** A request ends with a Sync or Query, so that a server that ignores the invalid message still responds. */
const VARIATIONS: Readonly<Record<InvalidMessageName, (amount: number) => Variation>> = {
  'query-length-too-small': (length) => asQuery(declareLength(message('Q'), length), QUERY),
  'query-length-too-large': (n) => ({ ...asQuery(overstate(QUERY, n)), isIncomplete: true }),
  'query-empty': () => asQuery(message('Q')),
  'query-unterminated': () => asQuery(truncate(QUERY, 1)),
  'query-trailing-bytes': (n) => asQuery(pad(QUERY, n)),
  'parse-length-too-large': (n) => ({
    valid: WITHOUT_CLOSE,
    invalid: [overstate(PARSE, n)],
    isIncomplete: true,
  }),
  'parse-truncated': (n) => asParse(truncate(PARSE, n)),
  'parse-trailing-bytes': (n) => asParse(pad(PARSE, n)),
  'parse-type-count-too-large': (n) => asParse(parse(withCount(n, int32(INT4_OID)))),
  'parse-type-count-negative': (n) => asParse(parse(int16(-n))),
  'bind-truncated': (n) => asBind(truncate(BIND, n)),
  'bind-trailing-bytes': (n) => asBind(pad(BIND, n)),
  'bind-format-count-too-large': (n) => asBind(bind({ formats: int16(n) })),
  'bind-format-count-mismatch': (n) => asBind(bind({ formats: repeat(int16(0), n) })),
  'bind-format-unknown': (code) => asBind(bind({ formats: list([int16(code)]) })),
  'bind-parameter-count-too-large': (n) => asBind(bind({ parameters: withCount(n, sized(VALUE)) })),
  'bind-parameter-count-negative': (n) => asBind(bind({ parameters: int16(-n) })),
  'bind-too-few-parameters': () => asBind(bind({ parameters: EMPTY_LIST })),
  'bind-too-many-parameters': (n) => asBind(bind({ parameters: repeat(sized(VALUE), n) })),
  'bind-parameter-truncated': (length) => asBind(bind({ parameters: withLength(length) })),
  'bind-parameter-length-negative': (n) => asBind(bind({ parameters: list([int32(-n)]) })),
  'bind-binary-parameter-short': (size) => asBind(binaryOfSize(size)),
  'bind-binary-parameter-long': (size) => asBind(binaryOfSize(size)),
  'bind-result-count-too-large': (n) => asBind(bind({ results: int16(n) })),
  'bind-result-count-mismatch': (n) => asBind(bind({ results: repeat(int16(0), n) })),
  'bind-result-format-unknown': (code) => asBind(bind({ results: list([int16(code)]) })),
  'describe-truncated': (n) => asDescribe(truncate(DESCRIBE, n)),
  'describe-target-unknown': (byte) => asDescribe(describe(String.fromCharCode(byte))),
  'execute-truncated': (n) => asExecute(truncate(EXECUTE, n)),
  'execute-trailing-bytes': (n) => asExecute(pad(EXECUTE, n)),
  'close-truncated': (n) => asClose(truncate(CLOSE, n)),
  'close-target-unknown': (byte) => asClose(close(String.fromCharCode(byte))),
  'sync-trailing-bytes': (n) => asSync(pad(SYNC, n)),
  'type-unknown': (byte) => asQuery(message(String.fromCharCode(byte)), QUERY),
  'password-after-login': () => asQuery(message('p', text(MARKER)), QUERY),
  'bind-before-parse': () => asBind(bind({ statement: UNKNOWN_NAME })),
  'describe-before-parse': () => asDescribe(describe('S', UNKNOWN_NAME)),
  'describe-before-bind': () => asDescribe(describe('P', UNKNOWN_NAME)),
  'execute-before-bind': () => asExecute(execute(UNKNOWN_NAME)),
  'bind-after-close': () => ({
    ...asBind(CLOSE, BIND),
    valid: VALID_MESSAGES['close-statement'],
  }),
  'execute-after-close': () => ({
    ...asExecute(close('P'), EXECUTE),
    valid: VALID_MESSAGES['close-portal'],
  }),
}

export function buildVariation({ name, amount = 0 }: InvalidTest): Variation {
  return VARIATIONS[name](amount)
}
