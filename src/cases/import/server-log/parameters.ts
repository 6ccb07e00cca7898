import { findQuotedTokenEnd } from '../../../core/quoted-end.js'
import { replaceNumbered } from '../../../sql/parameters.js'
import { printUntypedLiteral } from '../untyped-value.js'

/** The values of `$1`, `$2`, ... by number; null stands for NULL. */
export type LoggedParameters = ReadonlyMap<number, string | null>

/** The label before the list is localized: `Parameters: $1 = ...`, `Portal »« mit Parametern: $1 = ...`. */
const LIST = /(?:^|\n)[^\n$']{0,200}(?=\$\d+ = (?:NULL|'))/
const NAME = /(?:, )?\$(\d+) = (NULL|')/y

/** Reads `parameters: $1 = '5', $2 = NULL` from the detail or the context of an entry. */
export function readParameters(text: string): LoggedParameters {
  const values = new Map<number, string | null>()
  const list = LIST.exec(text)
  if (!list) return values
  NAME.lastIndex = list.index + list[0].length
  for (let found = NAME.exec(text); found; found = NAME.exec(text)) {
    const start = NAME.lastIndex
    const end = found[2] === 'NULL' ? start : findQuotedTokenEnd(text, start - 1, "'")
    if (end === undefined) break
    const value = found[2] === 'NULL' ? null : text.slice(start, end - 1).replaceAll("''", "'")
    values.set(Number(found[1]), value)
    NAME.lastIndex = end
  }
  return values
}

/** PostgreSQL's suffix for a value truncated at `log_parameter_max_length`. */
const TRUNCATION_MARK = '...'
/** PostgreSQL truncates at a character boundary, so up to this many bytes before the limit. */
const CHARACTER_BYTES_MAX = 4

/**
 * Whether a value may be truncated. A value of `longestBytes` was logged in full, so the limit is
 * at least that.
 */
export function mayBeTruncated(value: string | null, longestBytes: number): boolean {
  if (!value?.endsWith(TRUNCATION_MARK)) return false
  return longestBytes < Buffer.byteLength(value) - TRUNCATION_MARK.length + CHARACTER_BYTES_MAX
}

/** Returns the length in bytes of the longest value that was certainly not truncated. */
export function findLongestUntruncated(lists: Iterable<LoggedParameters>): number {
  let longest = 0
  for (const list of lists) {
    for (const value of list.values()) {
      if (value !== null && !value.endsWith(TRUNCATION_MARK))
        longest = Math.max(longest, Buffer.byteLength(value))
    }
  }
  return longest
}

/**
 * Inlines the parameters as untyped literals, since the log has no types. Returns undefined if a
 * value is missing.
 */
export function inlineLoggedParameters(
  sql: string,
  parameters: LoggedParameters,
): string | undefined {
  let isComplete = true
  const text = replaceNumbered(sql, (number, tokens, at) => {
    const value = parameters.get(number)
    if (value === undefined) isComplete = false
    return value == null ? 'NULL' : printUntypedLiteral(value, tokens, at)
  })
  return isComplete ? text : undefined
}
