/**
 * Translates frozen strings for display. Finding ids and known differences depend on the stored
 * wording, so it cannot change where it is produced.
 */

import { createLookupTable } from '../word-table.js'
import {
  FAULTS,
  parseReplacement,
  parseValueSymptom,
  parseWrongOutcome,
  SYMPTOMS,
} from './symptoms.js'

function formatExpected(expected: string, actual: string): string {
  return `expected ${expected}, got ${actual}`
}

/** Matches the part of a stored change that says where the values differ. */
const POSITION = /^(?:sent in two ways, |in column .+?, |at character \d+, )*/

/** Turns `(1) became (2)` into `expected (1), got (2)`. Any other text is returned unchanged. */
export function translateChange(summary: string): string {
  const position = POSITION.exec(summary)?.[0] ?? ''
  const [expected = '', actual, ...more] = summary.slice(position.length).split(' became ')
  if (actual === undefined || more.length > 0) return summary
  return (
    position.replace('sent in two ways', 'between protocol modes') +
    formatExpected(expected, actual)
  )
}

const SYMPTOM_TEXTS = createLookupTable<string>({
  [FAULTS.finiteInfinity]: 'infinity sent as a finite value',
  [FAULTS.reorderedFields]: 'fields reordered',
  [SYMPTOMS.exitsAfterResponse]: 'connection lost after the response',
  [SYMPTOMS.truncated]: 'truncated',
  'beginning lost': 'start missing',
  'something added': 'extra characters',
  'elements in another order': 'elements reordered',
  'another value': 'different value',
  'another number': 'different number',
  'another text': 'different text',
  sign: 'wrong sign',
  wrapped: 'overflow',
  'decimal point': 'misplaced decimal point',
})

/** The classes of values and outcomes that symptoms are made of. */
const CLASS_TEXTS = createLookupTable({
  'a moment': 'a finite value',
  'no value': 'an unreadable value',
  'an empty text': 'an empty string',
  'error not-sent': 'a statement that was not sent',
  done: 'no result set',
  'unknown timeout': 'a timeout',
})

/** Translates a stored symptom, such as `DATE: end lost` or `rows where done was right`. */
export function translateSymptom(shows: string): string {
  const { type, how = shows } = parseValueSymptom(shows) ?? {}
  // Leave a symptom with further colons alone, because it quotes a message.
  if (type !== undefined && shows !== `${type}: ${how}`) return shows
  const change = parseWrongOutcome(how) ?? parseReplacement(how)
  const name = (text: string) => CLASS_TEXTS[text] ?? text
  const text =
    SYMPTOM_TEXTS[how] ??
    (change ? formatExpected(name(change.expected), name(change.actual)) : how)
  return type === undefined ? text : `${type}: ${text}`
}

export type Rule = readonly [from: string | RegExp, to: string]

export function applyRules(text: string, rules: readonly Rule[]): string {
  return rules.reduce((result, [from, to]) => result.replace(from, to), text)
}

const VIOLATION_RULES: readonly Rule[] = [
  [/has no place here$/, 'is not allowed here'],
  ['has something behind its end', 'has trailing bytes'],
  ['has a text without its end', 'has an unterminated string'],
  ['is longer than what it holds', 'has trailing bytes'],
  ['is shorter than what it must hold', 'is truncated'],
  ['fewer than no columns', 'a negative number of columns'],
  ['a row of COPY has no end', 'a COPY row is not terminated'],
  ['a COPY in binary', 'binary COPY data'],
  ['which is no transaction status', 'which is not a transaction status'],
  [/^no message has the type/, 'unknown message type'],
  [
    /has (\d+) columns where (\d+) were described/,
    'has the wrong column count: expected $2, got $1',
  ],
  [/counts (\w+) rows where (\w+) have come/, 'has the wrong row count: expected $2, got $1'],
  [
    /expects type (\w+) where parameters of type (\d+) are/,
    'has type $1 for a parameter of type $2',
  ],
  [/has a row more than the (\d+) that were asked for/, 'exceeds the row limit of $1'],
  [/suspends a page of (\d+) rows of (\d+)/, 'suspends the portal after $1 of $2 requested rows'],
  [
    /begins a COPY in (\w+) that was asked for in (\w+)/,
    'has the wrong COPY format: expected $2, got $1',
  ],
]

/** Translates the stored text of a protocol violation. */
export function translateViolation(what: string): string {
  return applyRules(what, VIOLATION_RULES)
}

const OBSERVED_RULES: readonly Rule[] = [
  ['; the time was over before it could be run again', '; time ran out before a rerun'],
  [
    '; the endpoint went on, and was lost before this could be run again',
    '; the server kept running, but became unreachable before a rerun',
  ],
  // Reports list these statements from the facts, one per line.
  [/; in flight were .*/s, ''],
  ['; since then ', '; afterward, '],
  [/^no repetition finished$/, 'no rerun finished'],
]

/** Translates the stored `observed` text of a finding that could not be rerun. */
export function translateObserved(observed: string): string {
  return applyRules(observed, OBSERVED_RULES)
}

/** Translates the stored description of a result that an oracle expected. */
export function translateExpected(reference: string): string {
  return reference.replace(/^ROLLBACK, behind /, 'ROLLBACK, because the transaction failed with ')
}

const REASON_TEXTS = createLookupTable({
  'it asks about the whole endpoint, where others have things too': 'it reads server-wide state',
  'no order was asked for; UUIDs and sizes of files are left out':
    'the query has no ORDER BY; UUIDs and file sizes are ignored',
})

/** Translates the reason for a relaxed comparison, which is part of a case and of its hash in a suite. */
export function translateReason(because: string): string {
  return REASON_TEXTS[because] ?? because
}

const VERSION_CHANGE_RULES: readonly Rule[] = [
  [/^other values/, 'different values'],
  [/^another number of rows/, 'a different row count'],
  [/^another number of changed rows/, 'a different affected-row count'],
  [/^other names of columns/, 'different column names'],
  [/^another order of the rows/, 'a different row order'],
  [/^another state of the transaction/, 'a different transaction status'],
  [/^another /, 'a different '],
  [/^no error any more/, 'no longer an error'],
  [/^no answer in time/, 'a timeout'],
]

/** Translates a change between DuckDB versions, which known differences store as `change`. */
export function translateVersionChange(change: string): string {
  return applyRules(change, VERSION_CHANGE_RULES)
}
