import type { DifferingCell } from '../../core/mismatch-location.js'
import { FAULTS } from '../../core/symptom.js'
import { printValueChange, SYMPTOMS } from '../../core/symptom-text.js'
import { formatCanonicalStruct, listText } from '../../values/canonical.js'
import {
  CANONICAL_FOLD,
  type CanonicalValueFold,
  foldCanonical,
} from '../../values/canonical-tree.js'
import { classifyValueDifference } from '../../values/compare/value-difference.js'
import { readMarkedText } from '../../values/postgres/column-reader.js'
import { getTextReader } from '../../values/postgres/from-pg-text.js'
import { type DuckType, parseDuckType } from '../../values/types/duck-type.js'
import { isTextual } from '../../values/types/opaque-types.js'

const NUMBER = /[-+]?\d+(?:\.\d+)?/g

type BothCells = Omit<DifferingCell, 'column'>

const BY_NAME: CanonicalValueFold = {
  ...CANONICAL_FOLD,
  struct: (fields) =>
    formatCanonicalStruct(fields.toSorted(([one], [other]) => (one < other ? -1 : 1))),
}

const NUL = '\\u0000'

/**
 * Detects raw bytes: no value's text starts with a control character, even inside a list, and the
 * byte ff never occurs in UTF-8.
 */
const RAW = /^\W?[\p{Cc}\xff]/u

/** Names the encoding mistake that explains a wrong cell, if there is one. */
export function findEncodingBug(
  { reference, subject }: BothCells,
  type: DuckType,
): string | undefined {
  const [ours, theirs] = [reference, subject].map((cell) => foldCanonical(cell, type, BY_NAME))
  if (ours === theirs) return FAULTS.reorderedFields
  // An opaque type accepts any text, so no reader rejects these bytes.
  if (subject?.startsWith('?"') && subject.includes(NUL) && !reference?.includes(NUL))
    return FAULTS.rawBytes
  if (isUnquoted({ reference, subject }, type, inBraces)) return FAULTS.unquotedElements
  // DuckDB's own text form of an ARRAY has no quotes.
  if (isUnquoted({ reference, subject }, type, listText)) return FAULTS.nestedText
  const ofElements = isTextual(type) && findElementSymptom({ reference, subject })
  if (ofElements) return ofElements
  // A wrongly encoded NULL is unreadable in most types, but reads as a different value in a string.
  const text =
    readMarkedText(subject ?? '', type) ?? (reference === null && subject ? subject : undefined)
  if (RAW.test(text ?? '')) return FAULTS.rawBytes
  if (/^(?:\[|\{"[^"]*":)/.test(text ?? '')) return FAULTS.nestedText
  const shape = text?.replaceAll(NUMBER, 'n')
  // DuckDB stores infinity as a number that reads as a far-off year. Some types can hold that year,
  // and in the others it is unreadable.
  if (/^-?infinity$/.test(reference ?? '') && /n:n|^\+?n+$/.test(shape ?? ''))
    return FAULTS.finiteInfinity
  // Many types wrongly arrive as a bare number, each for a different reason.
  return shape === 'n' ? undefined : shape
}

/** Symptoms that are visible in a list's text, whatever its element type. */
const ELEMENT_SYMPTOMS: readonly string[] = [SYMPTOMS.lostNullElements, SYMPTOMS.emptyAsNull]

/** Finds an element-level symptom in a list of JSON or VARIANT, which is compared as a whole. */
function findElementSymptom({ reference, subject }: BothCells): string | undefined {
  const [ours, theirs] = [reference, subject].map((cell) => {
    const inner = /^\?"\[(.*)\]"$/s.exec(cell ?? '')?.[1]
    const parts = inner ? inner.split(/, ?/) : []
    const cells = parts.map((one) => (one === 'NULL' ? one : JSON.stringify(one)))
    return inner !== undefined && `[${cells.join(', ')}]`
  })
  const found = ours && theirs && classifyValueDifference(ours, theirs, parseDuckType('VARCHAR[]'))
  return ELEMENT_SYMPTOMS.find((one) => found && one === printValueChange(found.change))
}

/**
 * Whether a list arrived without the quotes that some of its elements need. Clients then lose,
 * split or alter those elements.
 */
function isUnquoted(
  { reference, subject }: BothCells,
  type: DuckType,
  list: CanonicalValueFold['list'],
): boolean {
  if ((type.id !== 'LIST' && type.id !== 'ARRAY') || reference === null || subject === null)
    return false
  // A list of an opaque type is compared as text.
  if (isTextual(type)) return reference.replace(/^\?"\[(.*)\]"$/s, '?"{$1}"') === subject
  const fold: CanonicalValueFold = { ...CANONICAL_FOLD, element: (cell) => cell ?? 'NULL', list }
  const text = type.name.startsWith('VARCHAR[') && foldCanonical(reference, type, fold)
  return !!text && (text === readMarkedText(subject, type) || getTextReader(type)(text) === subject)
}

const inBraces = (elements: readonly string[]) => `{${elements.join()}}`
