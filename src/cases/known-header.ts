import type { Known } from '../core/known.js'
import { VALUE_FORMATS } from '../core/value-format.js'
import { printConditions, readConditions } from './known-conditions.js'
import { printMatch, readMatch } from './known-match-line.js'
import { printOneLine, readOneLine } from './one-line-text.js'

const LINES = [
  'known',
  'reason',
  'owner',
  'expires',
  'applies',
  'match',
  'answers',
  'also',
] as const

const LINE = new RegExp(`^--[ \\t]*(${LINES.join('|')}):[ \\t]*(.*)$`, 's')

type LineName = (typeof LINES)[number]

/** A known difference whose header has been read only in part. */
export type PartialKnown = Partial<Known>

const HINTS: Readonly<Record<LineName, string>> = {
  known: '`-- known: https://github.com/you/it/issues/7`, the issue that tracks it',
  reason: '`-- reason: why this difference is accepted`',
  owner: '`-- owner: who is responsible for it`',
  expires: '`-- expires: 2027-02-01`, the last day before it needs a review',
  applies: '`-- applies: profile=duckgres version<0.32 oracle=wire`, all of which must hold',
  match:
    '`-- match: oracle=differential kind=type,value skeleton="SELECT sum(i1) FROM i2" types="DECIMAL(38,2)"`; kind=any matches every kind, and a format is binary or copy',
  answers: '`-- answers: 0f3a9c21b7de`, which `known add` writes',
  also: '`-- also: ["DATE: a value became no value (copy)"]`, a JSON list of further symptoms to accept',
}

const CAUSE_HINT =
  'the cause exactly as `known add` does, such as `cause="an earlier SET has no effect"`, or omit it'

/**
 * Parses one header line of a known difference. Returns a syntax hint if it is malformed, and
 * undefined for other comments.
 */
export function readKnownLine(
  comment: string,
): { readonly known: PartialKnown } | { readonly write: string } | undefined {
  const found = LINE.exec(comment)
  if (!found) return undefined
  const name = found[1] as LineName
  const value = READERS[name]((found[2] ?? '').trim())
  // Older versions had no `answers` or `also` lines, so treat one that does not parse as a user's comment.
  const isComment = name === 'answers' || (name === 'also' && !found[2]?.startsWith('["'))
  if (isComment && value === undefined) return undefined
  const isOnlyCause =
    name === 'match' && !value && readMatch((found[2] ?? '').replace(/ cause=.*/s, ''))
  if (isOnlyCause) return { write: CAUSE_HINT }
  return value === undefined
    ? { write: HINTS[name] }
    : { known: { [name === 'known' ? 'issue' : name]: value } }
}

const READERS: Readonly<Record<LineName, (text: string) => unknown>> = {
  known: readWords,
  reason: readWords,
  owner: readWords,
  expires: (text) => (isDay(text) ? text : undefined),
  applies: readConditions,
  match: readMatch,
  answers: (text) => (/^[0-9a-f]{12}(?: [0-9a-f]{12})*$/.test(text) ? text.split(' ') : undefined),
  also: (text) => (LIST_OF_TEXTS.test(text) ? JSON.parse(text) : undefined),
}

const SYMPTOM_PATTERN = String.raw`"[\w ]+: [\w ]+(?: \((?:${VALUE_FORMATS.join('|')})\))?"`
const LIST_OF_TEXTS = new RegExp(String.raw`^\[${SYMPTOM_PATTERN}(?:, ?${SYMPTOM_PATTERN})*\]$`)

function readWords(text: string): string | undefined {
  const words = readOneLine(text)
  return words?.trim() === '' ? undefined : words
}

export function isDay(text: string): boolean {
  if (!/^\d{4}-\d\d-\d\d$/.test(text)) return false
  const day = new Date(`${text}T00:00:00Z`)
  return !Number.isNaN(day.getTime()) && day.toISOString().startsWith(text)
}

export function findMissingKnownField(
  partial: PartialKnown,
): { readonly what: string; readonly write: string } | undefined {
  if (partial.issue === undefined) return { what: 'no issue', write: HINTS.known }
  if (partial.reason === undefined) return { what: 'no reason', write: HINTS.reason }
  if (partial.match === undefined) return { what: 'no match line', write: HINTS.match }
  return undefined
}

/** An `owner` line without an issue or a match may be an ordinary comment. */
export function declaresKnownDifference({ issue, match }: PartialKnown): boolean {
  return issue !== undefined || match !== undefined
}

export function printKnown(known: Known): readonly string[] {
  const { issue, reason, owner, expires, applies, match, answers = [], also = [] } = known
  return [
    `-- known: ${printOneLine(issue)}`,
    `-- reason: ${printOneLine(reason)}`,
    ...(owner === undefined ? [] : [`-- owner: ${printOneLine(owner)}`]),
    ...(expires === undefined ? [] : [`-- expires: ${expires}`]),
    ...(applies.length === 0 ? [] : [`-- applies: ${printConditions(applies)}`]),
    `-- match: ${printMatch(match)}`,
    ...(also.length === 0 ? [] : [`-- also: ${JSON.stringify(also)}`]),
    ...(answers.length === 0 ? [] : [`-- answers: ${answers.join(' ')}`]),
  ]
}
