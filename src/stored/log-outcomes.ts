/** Reads the outcomes and protocol violations that version 1 of the event log stored as sentences. */
import { UNFINISHED, type ViolationCode, type ViolationFacts } from '../core/outcome.js'
import type { OutcomeSummary } from '../core/symptom.js'

/** Reads one outcome. The sides of a mismatch may also be rows, or an oracle's own words. */
export function parseOutcome(text: string): OutcomeSummary {
  const [, head = text, message = ''] = /^(.*?): (.*)$/s.exec(text) ?? []
  if (/^(?:error not-sent|not sent)\b/.test(head)) return { kind: 'not-sent', message }
  const [, errorClass, sqlstate] = /^error ([\w-]*)(?: ([^\s:]+)$)?/.exec(head) ?? []
  if (errorClass !== undefined)
    return { kind: 'error', errorClass, ...(sqlstate && { sqlstate }), message: message.trim() }
  const reason = /^unknown \(([\w-]+)\)$/.exec(head)?.[1]
  if (reason) return { kind: 'unknown', reason, message, isUnfinished: text.includes(UNFINISHED) }
  if (/^\d+ rows? that holds an error$/.test(head)) return { kind: 'error-row', message }
  return text === 'done' ? { kind: 'done' } : { kind: 'other', text }
}

/** Reads the outcomes of all statements of a step. */
export function parseOutcomes(text: string): readonly OutcomeSummary[] {
  return text.split(/; (?=error |unknown \(|not sent|done\b|\d+ rows?\b)/).map(parseOutcome)
}

/** A statement that goldeneye did not send was stored like an error, but must not be shown as one. */
export function rewordUnsent(outcomes: string): string {
  return outcomes.replaceAll(/(^|; )error not-sent\b/g, '$1not sent')
}

const VIOLATIONS: readonly (readonly [ViolationCode, RegExp])[] = [
  ['unexpected-message', /has no place here$/],
  ['unknown-message', /^no message has/],
  ['wrong-length', /^a row (?:is (?:long|short)er|has a cell|has text)|cannot have the length/],
  ['wrong-row-count', /counts \w+ rows|suspends a page/],
  ['copy-not-started', /COPY TO STDOUT that has not begun/],
  ['row-limit-exceeded', /has a row more than/],
  ['endless-paging', /keeps suspending/],
]

const REWORDINGS: readonly (readonly [from: string | RegExp, to: string])[] = [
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

export function parseViolation(what: string): ViolationFacts {
  return {
    code: VIOLATIONS.find(([, pattern]) => pattern.test(what))?.[0],
    messageType: /type '(.)'/.exec(what)?.[1],
    text: REWORDINGS.reduce((text, [from, to]) => text.replace(from, to), what),
  }
}
