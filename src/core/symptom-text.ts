/**
 * The two texts of a symptom. The `print` functions write the text that known differences store as `shows` and that finding ids
 * hash, so it must not change. `describeSymptom` writes the text for reports.
 */
import type {
  ExpectedAndActual,
  PlainChange,
  SymptomFacts,
  ValueChange,
  ValueClass,
} from './symptom.js'
import { createLookupTable } from './word-table.js'

/** The symptoms that triage treats specially. */
export const SYMPTOMS = {
  exitsAfterResponse: 'the connection is lost after the answer',
  unexpectedResultSet: 'rows where done was right',
  lostNullElements: 'NULL elements lost',
  emptyAsNull: 'empty became NULL',
  idleInTransaction: 'T (open) became I (idle)',
} as const

type Texts = readonly [stored: string, shown?: string]

export const CHANGE_TEXTS: Readonly<Record<PlainChange, Texts>> = {
  misread: ['misread by clients'],
  'wrong-sign': ['sign', 'wrong sign'],
  overflow: ['wrapped', 'overflow'],
  rounded: ['rounded'],
  'misplaced-decimal-point': ['decimal point', 'misplaced decimal point'],
  spelling: ['spelling'],
  truncated: ['end lost', 'truncated'],
  'spaces-lost': ['spaces lost'],
  'start-missing': ['beginning lost', 'start missing'],
  'extra-characters': ['something added', 'extra characters'],
  'null-elements-lost': [SYMPTOMS.lostNullElements],
  'elements-lost': ['elements lost'],
  'elements-added': ['elements added'],
  'elements-reordered': ['elements in another order', 'elements reordered'],
  'different-value': ['another value', 'different value'],
  'different-number': ['another number', 'different number'],
  'different-text': ['another text', 'different text'],
}

export const CLASS_TEXTS: Readonly<Record<ValueClass, Texts>> = {
  value: ['a value'],
  null: ['NULL'],
  'null-string': ["'NULL'"],
  empty: ['empty'],
  number: ['a number'],
  'negative-zero': ['-0'],
  infinity: ['infinity'],
  nan: ['nan'],
  moment: ['a moment', 'a finite value'],
  unreadable: ['no value', 'an unreadable value'],
  blank: ['an empty text', 'an empty string'],
}

export function printValueChange(change: ValueChange): string {
  if (change.code === 'parts') return change.parts.join(', ')
  if (change.code !== 'replaced') return CHANGE_TEXTS[change.code][0]
  const [[expected], [actual]] = [CLASS_TEXTS[change.expected], CLASS_TEXTS[change.actual]]
  return printReplacement({ expected, actual })
}

export function printWrongOutcome({ expected, actual }: ExpectedAndActual): string {
  return `${actual} where ${expected} was right`
}

export function printReplacement({ expected, actual }: ExpectedAndActual): string {
  return `${expected} became ${actual}`
}

const SHOWN = createLookupTable<string>({
  [SYMPTOMS.exitsAfterResponse]: 'connection lost after the response',
  'error not-sent': 'a statement that was not sent',
  done: 'no result set',
  'unknown timeout': 'a timeout',
})

/** Words a symptom for reports. `text` is its stored text without the type, which serves if the facts say nothing. */
export function describeSymptom(facts: SymptomFacts, text: string): string {
  const { change, outcomes, replacement } = facts
  const show = ([stored, shown = stored]: Texts): string => shown
  if (change?.code === 'replaced')
    return `expected ${show(CLASS_TEXTS[change.expected])}, got ${show(CLASS_TEXTS[change.actual])}`
  if (change && change.code !== 'parts') return show(CHANGE_TEXTS[change.code])
  const name = (one: string): string => SHOWN[one] ?? one
  const pair = outcomes ?? replacement
  return pair ? `expected ${name(pair.expected)}, got ${name(pair.actual)}` : name(text)
}
