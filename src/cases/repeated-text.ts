import { UsageError } from '../core/errors.js'
import { FILLER } from '../generate/combinations/combination.js'

// A case file writes a long value as `${repeat:COUNT:TEXT}`, so that a suite stays small.

const REPEAT = /\$\{repeat:(\d+):([\w.]+)\}/g

/** The most characters that the repeats of one file may add. */
const EXPANDED_LENGTH_MAX = 64 << 20

/** Replaces each run of the filler, also in hexadecimal, with a repeat. */
export function abbreviateRepeats(text: string): string {
  return [FILLER, Buffer.from(FILLER).toString('hex')].reduce(abbreviateRuns, text)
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

/** Throws UsageError if the result would be too long. */
export function expandRepeats(text: string, fileName: string): string {
  let length = 0
  return text.replaceAll(REPEAT, (_, count: string, unit: string) => {
    length += Number(count) * unit.length
    if (length <= EXPANDED_LENGTH_MAX) return unit.repeat(Number(count))
    throw new UsageError(
      `${fileName}: its \${repeat:...} values have more than ${EXPANDED_LENGTH_MAX >> 20} MiB.`,
      'Lower their counts, or split the case.',
    )
  })
}
