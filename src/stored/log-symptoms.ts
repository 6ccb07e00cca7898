/** Reads the symptoms that version 1 of the event log stored only as text. */
import type { ExpectedAndActual, Symptom, SymptomFacts, ValueChange } from '../core/symptom.js'
import { CHANGE_TEXTS, CLASS_TEXTS, describeSymptom } from '../core/symptom-text.js'
import { parseValueSymptom } from '../core/value-format.js'
import { parseViolation } from './log-outcomes.js'

interface StoredSymptom {
  /** Such as `DATE: rounded (binary)` or `DATE became oid 25`. */
  readonly shows: string
  readonly fault?: string
  readonly change?: string
}

export function parseSymptom({ shows: stored, fault = '', change = '' }: StoredSymptom): Symptom {
  const { shows, format } = parseValueSymptom(stored)
  const [, type, how = shows] = /^([A-Z][^:]*): (.*)$/s.exec(shows) ?? []
  const valueChange = parseValueChange(how)
  const [, actual, expected] = /^(?=.* was right$)(.*?) where (.*) was right$/.exec(how) ?? []
  const facts: SymptomFacts = {
    change: valueChange,
    outcomes: actual === undefined || expected === undefined ? undefined : { expected, actual },
    replacement: valueChange ? undefined : parseReplacement(how),
    violation: parseViolation(how).code,
    faults: /^\S+ after (.+)$/.exec(how)?.[1],
    newError: /^an error: (.*)$/s.exec(change)?.[1],
    lastWords: /^closes after: (.*)$/s.exec(fault)?.[1],
  }
  return { ...facts, type, format, description: describeSymptom(facts, how) }
}

function parseReplacement(shows: string): ExpectedAndActual | undefined {
  const [expected = '', actual] = shows.split(' became ')
  return actual === undefined ? undefined : { expected, actual }
}

const PART = /^(?:date|time|fraction|offset|era|months|days|microseconds)$/

/** Undefined if the text is not about a value. */
function parseValueChange(text: string): ValueChange | undefined {
  const code = findKey(CHANGE_TEXTS, text)
  if (code) return { code }
  const pair = parseReplacement(text)
  const [expected, actual] = [
    findKey(CLASS_TEXTS, pair?.expected),
    findKey(CLASS_TEXTS, pair?.actual),
  ]
  if (expected && actual) return { code: 'replaced', expected, actual }
  const parts = text.split(', ')
  return parts.every((part) => PART.test(part)) ? { code: 'parts', parts } : undefined
}

function findKey<K extends string>(
  table: Readonly<Record<K, readonly unknown[]>>,
  text = '',
): K | undefined {
  return (Object.keys(table) as K[]).find((key) => table[key][0] === text)
}
