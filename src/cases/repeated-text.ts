import { UsageError } from '../core/errors.js'
import { FILLER } from '../generate/combinations/combination.js'

// A case file writes a long value as `${repeat:COUNT:TEXT}` or `${count:BLOCKS:WIDTH}`, so that a suite stays small.

const REPEAT = /\$\{repeat:(\d+):([\w.]+)\}/g
const COUNT = /\$\{count:(\d+):([1-9]\d{1,3})\}/g
/** The first two of a series of numbers that are padded with dots. */
const COUNT_START = /0(\.{9,999})1\1/g

/** UTF-8 has no bytes for half of a surrogate pair, so a file has `${surrogate:d800}`. */
const SURROGATE = /\$\{surrogate:(d[89a-f][\da-f]{2})\}/g

/** Text that looks like one of these forms is written with the prefix `literal:`. */
const LOOKALIKE = String.raw`(?=(?:literal:)*(?:repeat:\d+:[\w.]+|count:\d+:[1-9]\d{1,3}|surrogate:d[89a-f][\da-f]{2})\})`
const UNESCAPED = new RegExp(String.raw`\$\{${LOOKALIKE}`, 'g')
const ESCAPED = new RegExp(String.raw`\$\{literal:${LOOKALIKE}`, 'g')

/** The most characters that the repeats of one file may add. */
const EXPANDED_LENGTH_MAX = 64 << 20

/** Replaces each run of the filler, also in hexadecimal, and each series of numbered blocks. `expandRepeats` undoes it. */
export function abbreviateRepeats(text: string): string {
  const escaped = text
    .replaceAll(UNESCAPED, '$&literal:')
    .replaceAll(/\p{Surrogate}/gu, (half) => `\${surrogate:${half.charCodeAt(0).toString(16)}}`)
  return [FILLER, Buffer.from(FILLER).toString('hex')].reduce(
    abbreviateRuns,
    abbreviateCounts(escaped),
  )
}

function abbreviateCounts(text: string): string {
  let [result, from] = ['', 0]
  for (const { index, 0: start } of text.matchAll(COUNT_START)) {
    if (index < from) continue
    const width = start.length / 2
    let count = 2
    while (text.startsWith(printBlock(count, width), index + count * width)) count += 1
    result += `${text.slice(from, index)}\${count:${count}:${width}}`
    from = index + count * width
  }
  return result + text.slice(from)
}

function printBlock(number: number, width: number): string {
  return String(number).padEnd(width, '.')
}

function abbreviateRuns(text: string, unit: string): string {
  let [result, from] = ['', 0]
  for (let at = text.indexOf(unit + unit); at >= 0; at = text.indexOf(unit + unit, from)) {
    let count = 2
    while (text.startsWith(unit, at + count * unit.length)) count += 1
    result += `${text.slice(from, at)}\${repeat:${count}:${unit}}`
    from = at + count * unit.length
  }
  return result + text.slice(from)
}

/** Writes each count and surrogate out again. Earlier releases printed a case in this way, and suites store its hash. */
export function expandCounts(text: string): string {
  return text
    .replaceAll(COUNT, (_, count: string, width: string) =>
      Array.from({ length: Number(count) }, (_, at) => printBlock(at, Number(width))).join(''),
    )
    .replaceAll(SURROGATE, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))
}

/** Throws UsageError if the result would be too long. */
export function expandRepeats(text: string, fileName: string): string {
  let length = 0
  for (const [, count, unit = ''] of text.matchAll(REPEAT)) length += Number(count) * unit.length
  for (const [, count, width] of text.matchAll(COUNT)) length += Number(count) * Number(width)
  if (length > EXPANDED_LENGTH_MAX)
    throw new UsageError(
      `${fileName}: its \${repeat:...} and \${count:...} values have more than ${EXPANDED_LENGTH_MAX >> 20} MiB.`,
      'Lower their counts, or split the case.',
    )
  return expandCounts(text)
    .replaceAll(REPEAT, (_, count: string, unit: string) => unit.repeat(Number(count)))
    .replaceAll(ESCAPED, '${')
}
