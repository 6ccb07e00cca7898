import {
  FAULTS,
  isUnreadableChange,
  isUnspecificChange,
  type PlainChange,
} from '../../core/symptom.js'
import { isSingleValueSelect } from '../../sql/one-value.js'
import { statementKind } from '../../sql/statement-kind.js'
import { parseMarked } from '../../values/postgres/column-reader.js'
import { classifyCell, isLostAsNull, isOtherValue, isPlainRead } from './behavior.js'
import { formatCellPair, joinCells, shortenTypeName } from './change-format.js'
import type { TypedFinding } from './headline-input.js'
import { listGroupTypes, nameTypes } from './scope.js'
import {
  describeStatement,
  getMismatchSql,
  getMismatchStep,
  type Sentences,
} from './statement-format.js'

/** What happens to the values of a type, for a headline that has no room for an example. */
const CHANGES: Readonly<Partial<Record<PlainChange, string>>> = {
  'wrong-sign': 'arrive with the wrong sign',
  overflow: 'overflow',
  rounded: 'arrive rounded',
  'misplaced-decimal-point': 'arrive with a misplaced decimal point',
  spelling: 'arrive in a different spelling',
  truncated: 'arrive truncated',
  'spaces-lost': 'lose their spaces',
  'start-missing': 'lose their beginning',
  'extra-characters': 'arrive with extra characters',
  'null-elements-lost': 'lose their NULL elements',
  'elements-lost': 'lose elements',
  'elements-added': 'arrive with extra elements',
  'elements-reordered': 'arrive with reordered elements',
}

export function describeWrongValue(finding: TypedFinding): Sentences {
  const { facts } = finding.mismatch
  const { type, cell, expectedRow, actualRow } = facts
  const say = (text: string) =>
    describeStatement(finding, (name, after) => `${name} returns ${text}${after}`)
  const { change } = classifyCell(facts) ?? {}
  if (!type || !cell || !change) {
    const pair = cell
      ? formatCellPair(cell.expected, cell.actual)
      : expectedRow && actualRow && [expectedRow, actualRow].map(joinCells)
    return pair ? [...say(`${pair[1]} instead of ${pair[0]}`), ...say('a wrong row')] : []
  }
  const marked = parseMarked(cell.actual ?? '', type)
  const [expected, actual] = formatCellPair(cell.expected, marked?.text ?? cell.actual)
  const types = nameTypes(listGroupTypes(finding))
  const ofTypes = (text: string) => types.map((all) => `values of type ${all} ${text}`)
  // Without its example, a sentence must not claim more values than were seen.
  const ofSome = (text: string) => ofTypes(text).map((sentence) => `some ${sentence}`)
  const example = types.map((all) => `${all}: ${expected} arrives as ${actual}`)
  const { fault, uses = [] } = finding.sighting ?? {}
  const ofQuery = [
    ...say(`${actual} instead of ${expected}`),
    ...say(
      actual === 'NULL' ? 'NULL instead of a value' : `a wrong ${shortenTypeName(type)} value`,
    ),
  ]
  const isBinary = getMismatchStep(finding)?.delivery?.includes('results=binary')
  if (marked?.reads?.startsWith('oid ') || (isBinary && fault === FAULTS.rawBytes))
    return ofSome('are unreadable in binary results')
  if (fault === FAULTS.rawBytes) return ofTypes('arrive as raw bytes instead of text')
  if (fault === FAULTS.unquotedElements)
    return ['array elements arrive without the quotes that they need']
  if (isOtherValue(facts)) return ofQuery
  if (marked?.reads)
    return [
      ...types.map((all) => `clients misread values of type ${all}, such as ${actual}`),
      ...types.map((all) => `clients misread some values of type ${all}`),
    ]
  if (uses.length > 0 && !finding.scope) return ofQuery
  if (getMismatchStep(finding)?.params && finding.steps.length === 1)
    return [
      `the ${shortenTypeName(type)} parameter ${expected} comes back as ${actual}`,
      `a parameter of type ${shortenTypeName(type)} is altered`,
    ]
  if (
    fault === FAULTS.finiteInfinity ||
    (change.code === 'replaced' && change.expected === 'infinity' && change.actual === 'moment')
  )
    return [...example, ...ofSome('arrive finite instead of infinite')]
  if (marked && isUnreadableChange(change))
    return [
      ...ofTypes(`arrive in a wrong format: ${actual} for ${expected}`),
      ...example,
      ...ofSome('arrive in a wrong format'),
    ]
  if (!isStoredLiteral(finding)) return ofQuery
  if (isLostAsNull(facts)) return ofTypes('arrive as NULL')
  // Among several rows, a value that is wrong in no recognizable way may belong to a different row.
  if (isUnspecificChange(change) && isPlainRead(getMismatchSql(finding))) return ofQuery
  const how =
    change.code === 'parts'
      ? `arrive with the wrong ${change.parts[0]}`
      : change.code !== 'replaced' && CHANGES[change.code]
  return [...example, ...(how ? ofSome(how) : []), ...ofQuery]
}

const PLAIN_SETUP = ['CREATE TABLE', 'CREATE TYPE', 'INSERT']

/**
 * Whether the wrong value was written as a literal, and only selected. Otherwise the server may have
 * sent faithfully what an earlier statement got wrong.
 */
function isStoredLiteral(finding: TypedFinding): boolean {
  const sql = getMismatchSql(finding)
  const { steps, mismatch } = finding
  if (statementKind(sql) !== 'SELECT') return false
  const setup = steps.slice(0, mismatch.stepIndex)
  const isPlainSetup = setup.every(
    ({ text, delivery, params }) =>
      !delivery && !params && PLAIN_SETUP.includes(statementKind(text)),
  )
  if (isPlainRead(sql)) return setup.length > 0 && isPlainSetup
  // In a minimal case, an earlier statement such as SET changes the value.
  const isAlone = isPlainSetup || !finding.reduced?.minimal
  return isAlone && finding.sighting !== undefined && isSingleValueSelect(finding.sighting)
}
