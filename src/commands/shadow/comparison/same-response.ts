const [DESCRIPTION, FAILURE] = ['T', 'E'].map((letter) => letter.charCodeAt(0))
/** NoticeResponse, ParameterStatus and NotificationResponse may arrive at any time. */
const ASYNC_MESSAGES: ReadonlySet<number> = new Set(
  [...'NSA'].map((letter) => letter.charCodeAt(0)),
)
/** PostgreSQL's first OID for user-defined objects. Such OIDs differ between servers. */
export const FIRST_USER_OID = 16_384

/**
 * A fast byte-level check that two responses are equal. Most are, and this costs a tenth of parsing
 * them. If it returns false, they must be parsed and compared.
 */
export function isSameResponse(left: Buffer, right: Buffer): boolean {
  if (left.equals(right)) return true
  let [at, other] = [0, 0]
  for (;;) {
    at = skipAsyncMessages(left, at)
    other = skipAsyncMessages(right, other)
    if (at >= left.length || other >= right.length)
      return at >= left.length && other >= right.length
    const [end, otherEnd] = [getMessageEnd(left, at), getMessageEnd(right, other)]
    const one = left.subarray(at, end)
    const two = right.subarray(other, otherEnd)
    if (!one.equals(two) && !isSameMessage(one, two)) return false
    at = end
    other = otherEnd
  }
}

export function hasFailed(answer: Buffer): boolean {
  return findFirstErrorSqlstate(answer) !== undefined
}

export function isDiskFull(answer: Buffer): boolean {
  return findFirstErrorSqlstate(answer) === '53100'
}

export function hasForeignKeyViolation(answer: Buffer): boolean {
  return findFirstErrorSqlstate(answer) === '23503'
}

/** Whether it failed on a key, a lock or a write conflict, which depend on other transactions. */
export function hasConflict(answer: Buffer): boolean {
  const sqlstate = findFirstErrorSqlstate(answer)
  if (sqlstate === undefined) return false
  // Servers built on DuckDB often give no specific SQLSTATE.
  return (
    /^(?:40|55P03|23(?:000|503|505|P01))/.test(sqlstate) ||
    /conflict/i.test(answer.toString('latin1'))
  )
}

/**
 * Errors that are not the statement's fault: cancellation, deadlock, unavailable lock, exhausted
 * resources or shutdown.
 */
const EXTERNAL_ERRORS = /^(?:40|53|55P03|57)/

export function wasInterrupted(answer: Buffer): boolean {
  return EXTERNAL_ERRORS.test(findFirstErrorSqlstate(answer) ?? '')
}

/** The SQLSTATE of the first error. */
function findFirstErrorSqlstate(answer: Buffer): string | undefined {
  for (let at = 0; at < answer.length; at = getMessageEnd(answer, at))
    if (answer[at] === FAILURE)
      return readSqlstateField(answer.subarray(at, getMessageEnd(answer, at)))
  return undefined
}

function getMessageEnd(bytes: Buffer, at: number): number {
  return at + 1 + bytes.readUInt32BE(at + 1)
}

function skipAsyncMessages(bytes: Buffer, from: number): number {
  let at = from
  while (at < bytes.length && ASYNC_MESSAGES.has(bytes[at] ?? 0)) at = getMessageEnd(bytes, at)
  return at
}

function isSameMessage(left: Buffer, right: Buffer): boolean {
  if (left[0] !== right[0]) return false
  if (left[0] === DESCRIPTION) return normalizeOids(left).equals(normalizeOids(right))
  return (
    left[0] === FAILURE &&
    readSqlstateField(left) !== '' &&
    readSqlstateField(left) === readSqlstateField(right)
  )
}

/** Copies a RowDescription with the OIDs of tables and user-defined types normalized. */
function normalizeOids(message: Buffer): Buffer {
  const copy = Buffer.from(message)
  for (let at = 7; at < copy.length;) {
    const table = copy.indexOf(0, at) + 1
    copy.writeUInt32BE(0, table)
    if (copy.readUInt32BE(table + 6) >= FIRST_USER_OID)
      copy.writeUInt32BE(FIRST_USER_OID, table + 6)
    at = table + 18
  }
  return copy
}

function readSqlstateField(message: Buffer): string {
  for (let at = 5; at < message.length && message[at] !== 0;) {
    const end = message.indexOf(0, at)
    if (message[at] === 'C'.charCodeAt(0)) return message.toString('latin1', at + 1, end)
    at = end + 1
  }
  return ''
}
