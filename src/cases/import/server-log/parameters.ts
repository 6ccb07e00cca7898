import { endOfQuoted } from '../../../sql/lexer.js'
import { replaceNumbered } from '../../../sql/parameters.js'
import { untypedLiteral } from '../untyped-value.js'

/** The values of `$1`, `$2`, ... by number; null stands for NULL. */
export type LoggedParameters = ReadonlyMap<number, string | null>

/** The words before the list are translated: `Parameters: $1 = ...`, `Portal »« mit Parametern: $1 = ...`. */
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
    const end = found[2] === 'NULL' ? start : endOfQuoted(text, start - 1, "'")
    if (end === undefined) break
    const value = found[2] === 'NULL' ? null : text.slice(start, end - 1).replaceAll("''", "'")
    values.set(Number(found[1]), value)
    NAME.lastIndex = end
  }
  return values
}

/** What PostgreSQL puts in place of the rest of a value that is longer than `log_parameter_max_length`. */
const CUT = '...'
/** PostgreSQL cuts before a character that does not fit as a whole. */
const CHARACTER_BYTES_MAX = 4

/** `longestBytes`: a value of this length was logged as a whole, so there was no limit below it. */
export function mayBeCut(value: string | null, longestBytes: number): boolean {
  if (!value?.endsWith(CUT)) return false
  return longestBytes < Buffer.byteLength(value) - CUT.length + CHARACTER_BYTES_MAX
}

/** The length in bytes of the longest value that was certainly logged as a whole. */
export function longestWhole(lists: Iterable<LoggedParameters>): number {
  let longest = 0
  for (const list of lists) {
    for (const value of list.values()) {
      if (value !== null && !value.endsWith(CUT))
        longest = Math.max(longest, Buffer.byteLength(value))
    }
  }
  return longest
}

/** The log does not contain the types of parameters. Undefined if a value is missing in it. */
export function inlined(sql: string, parameters: LoggedParameters): string | undefined {
  let isComplete = true
  const text = replaceNumbered(sql, (number, tokens, at) => {
    const value = parameters.get(number)
    if (value === undefined) isComplete = false
    return value == null ? 'NULL' : untypedLiteral(value, tokens, at)
  })
  return isComplete ? text : undefined
}
