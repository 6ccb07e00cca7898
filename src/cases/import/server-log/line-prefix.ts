import { stripVTControlCharacters } from 'node:util'
import { UsageError } from '../../../core/errors.js'
import { ANY_LABEL } from './message.js'

const DATE_TIME = '\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d'

/**
 * Names may contain any character, so the following text delimits them. The length limit bounds
 * backtracking.
 */
const NAME = '.{0,64}?'
const HOST = '\\S{0,255}?'

const ESCAPES: Readonly<Record<string, string>> = {
  a: NAME,
  u: NAME,
  d: NAME,
  r: HOST,
  h: HOST,
  L: HOST,
  b: NAME,
  p: '\\d+',
  P: '\\d*',
  t: `${DATE_TIME} \\S{1,32}?`,
  m: `${DATE_TIME}\\.\\d{3} \\S{1,32}?`,
  n: '\\d+\\.\\d{3}',
  i: NAME,
  e: '[0-9A-Z]{5}',
  c: '[0-9a-f]+\\.[0-9a-f]+',
  l: '\\d+',
  s: `${DATE_TIME} \\S{1,32}?`,
  v: '(?:-?\\d+/\\d+)?',
  x: '\\d+',
  Q: '-?\\d+',
}

/** The escapes whose values are captured, with their group names. */
const CAPTURE_GROUPS: Readonly<Record<string, string>> = {
  t: 'time',
  m: 'time',
  n: 'time',
  p: 'pid',
  c: 'id',
  s: 'start',
  r: 'remote',
  e: 'sqlstate',
  d: 'database',
  l: 'number',
}

/** A line that starts an entry or one of its parts: the prefix's fields, a label and the text. */
export interface PrefixedLine {
  readonly time: string
  /** Empty if the prefix does not identify the session. */
  readonly session: string
  readonly database: string
  /** The 1-based line number within the session (`%l`). Undefined if the prefix lacks it. */
  readonly number: number | undefined
  readonly sqlstate: string
  readonly label: string
  readonly text: string
}

export type LineReader = (line: string) => PrefixedLine | undefined

export function createLineReader(prefix: string): LineReader {
  const pattern = new RegExp(
    `^${buildLinePrefixPattern(prefix)}(?<label>${ANY_LABEL}) ?: {0,2}(?<text>.*)$`,
    's',
  )
  return (line) => {
    const { groups } = pattern.exec(line) ?? pattern.exec(removeFormatting(line)) ?? {}
    if (!groups) return undefined
    const { time = '', pid, id, start = '', remote, sqlstate = '', label = '', text = '' } = groups
    const { database = '', number } = groups
    const session = id ?? (pid === undefined ? remote : `${pid} ${start}`.trim()) ?? ''
    const counted = number === undefined ? undefined : Number(number)
    return { time, session, database, number: counted, sqlstate, label, text }
  }
}

/** A log copied from a terminal or a web page may have color codes or no-break spaces. */
function removeFormatting(line: string): string {
  return stripVTControlCharacters(line).replaceAll('\u00a0', ' ')
}

function buildLinePrefixPattern(prefix: string): string {
  const named = new Set<string>()
  let isOptional = false
  const parts = [...prefix.matchAll(/%(-?\d*)(.)|%$|[^%]+/gs)].map(([whole, width, sign]) => {
    if (sign === undefined) return whole === '%' ? '' : RegExp.escape(whole)
    if (sign === '%') return '%'
    if (sign === 'q') {
      if (isOptional) return ''
      isOptional = true
      return '(?:'
    }
    const pattern = Object.hasOwn(ESCAPES, sign) ? ESCAPES[sign] : undefined
    if (pattern === undefined) {
      throw new UsageError(
        `--log-line-prefix: %${sign} is not a PostgreSQL log_line_prefix escape.`,
        "Give it as SHOW log_line_prefix prints it, in quotes: --log-line-prefix '%m [%p] '",
      )
    }
    const name = CAPTURE_GROUPS[sign]
    const isNew = name !== undefined && !named.has(name)
    if (isNew) named.add(name)
    const group = isNew ? `(?<${name}>${pattern})` : `(?:${pattern})`
    return width === '' ? group : ` *${group} *`
  })
  // Only client sessions write the part after %q; background processes omit it.
  return `${parts.join('')}${isOptional ? ')??' : ''}`
}

/**
 * Common prefixes of distributions and cloud providers. If two match the same lines, the more
 * informative one is first.
 */
const COMMON_PREFIXES = [
  '%m [%p] %q%u@%d ',
  '%t [%p]: [%l-1] user=%u,db=%d,app=%a,client=%h ',
  '%t [%p]: user=%u,db=%d,app=%a,client=%h ',
  '%t [%p]: [%l-1] user=%u,db=%d ',
  '%t [%p]: db=%d,user=%u,app=%a,client=%h ',
  '%m [%p] %quser=%u,db=%d ',
  '%t:%r:%u@%d:[%p]:',
  '%m [%p]: [%l-1] db=%d,user=%u ',
  '%t [%p]: [%l-1] ',
  '%t [%p-%l] %q%u@%d ',
  '%t [%p] %q%u@%d ',
  '%t-%c-',
  '%m %p %q%u@%d ',
  '< %m > ',
  '< %t > ',
  '%m ',
  '%t ',
  '',
]

const SAMPLE_LINES = 200

/** Returns the common prefix that matches the most lines, or undefined if none matches. */
export function detectLinePrefix(lines: readonly string[]): string | undefined {
  const sample = lines.filter((line) => line !== '' && !/^\s/.test(line)).slice(0, SAMPLE_LINES)
  let best: { readonly prefix: string; readonly count: number } | undefined
  for (const prefix of COMMON_PREFIXES) {
    const read = createLineReader(prefix)
    const count = sample.filter((line) => read(line) !== undefined).length
    if (count > (best?.count ?? 0)) best = { prefix, count }
  }
  return best?.prefix
}
