import type { Cell } from '../../core/outcome.js'
import type { PlainChange, ValueChange, ValueClass } from '../../core/symptom.js'
import { recoverIntendedValue } from '../postgres/column-reader.js'
import { type DuckType, getBaseTypeName } from '../types/duck-type.js'
import { normalizeJsonText } from './json-value.js'
import { parseValueTree, type ValueTree } from './value-tree.js'

/** A relative difference below this counts as rounding. */
const ROUNDING_SHARE_MAX = 1e-6

function classifyNumberDifference(left: string, right: string): ValueChange {
  const [one, other] = [classifyNumber(left), classifyNumber(right)]
  if (one !== other) return buildReplacement(one, other)
  return { code: one === 'number' ? classifyFiniteDifference(left, right) : 'wrong-sign' }
}

function buildReplacement(expected: ValueClass, actual: ValueClass): ValueChange {
  return { code: 'replaced', expected, actual }
}

function classifyFiniteDifference(left: string, right: string): PlainChange {
  if (right === `-${left}` || left === `-${right}`) return 'wrong-sign'
  const [wanted, got] = [Number(left), Number(right)]
  if (isWrapped(left, right)) return 'overflow'
  if (Math.abs(wanted - got) <= Math.abs(wanted) * ROUNDING_SHARE_MAX) return 'rounded'
  return extractSignificantDigits(left) === extractSignificantDigits(right)
    ? 'misplaced-decimal-point'
    : 'different-number'
}

function classifyNumber(text: string): ValueClass {
  if (/^-?inf$/.test(text)) return 'infinity'
  if (text === 'nan') return 'nan'
  return text === '-0' ? 'negative-zero' : 'number'
}

/** Whether two integers differ by 2^8, 2^16, ..., as when one was read with the wrong signedness or width. */
function isWrapped(left: string, right: string): boolean {
  if (!/^-?\d+$/.test(left) || !/^-?\d+$/.test(right)) return false
  const apart = BigInt(left) - BigInt(right)
  return [8n, 16n, 32n, 64n, 128n].some((bits) => (apart < 0n ? -apart : apart) === 1n << bits)
}

/** The significant digits, without sign, decimal point and exponent. */
function extractSignificantDigits(text: string): string {
  return text
    .replace(/e.*/is, '')
    .replace(/[-.]/g, '')
    .replace(/^0+|0+$/g, '')
}

/**
 * How one value differs from another. It omits the values, so that differences with the same cause
 * compare equal.
 */
export interface ValueDifference {
  /** The innermost type that differs, without parameters, such as `DECIMAL` or `TIMESTAMP`. */
  readonly type: string
  /** The nested types that contain it, outermost first: `LIST`, `STRUCT`, `MAP`. */
  readonly inside: readonly string[]
  readonly change: ValueChange
}

/**
 * Classifies how the subject's canonical cell differs from the reference's, including cells that
 * could not be decoded.
 */
export function classifyValueDifference(
  reference: Cell,
  subject: Cell,
  type: DuckType,
): ValueDifference {
  const intended = subject === null ? undefined : recoverIntendedValue(subject, type)
  if (intended !== undefined && intended === reference)
    return { ...findInnermostType(type), change: { code: 'misread' } }
  if (intended !== undefined) return classifyValueDifference(reference, intended, type)
  const [left, right] = [parseValueTree(reference, type), parseValueTree(subject, type)]
  if (left && right) return classifyTreeDifference(left, right, { type, inside: [] })
  return { ...findInnermostType(type), change: classifyUnreadable(reference, subject, type) }
}

function classifyUnreadable(left: Cell, right: Cell, type: DuckType): ValueChange {
  return buildReplacement(
    classifyExpectedValue(left, type),
    isEmptyMark(right) ? 'blank' : 'unreadable',
  )
}

interface NestedType {
  readonly type: DuckType
  readonly inside: readonly string[]
}

function classifyTreeDifference(
  left: ValueTree,
  right: ValueTree,
  { type, inside }: NestedType,
): ValueDifference {
  const here = (change: ValueChange): ValueDifference => ({
    type: getBaseTypeName(type),
    inside,
    change,
  })
  if (left.kind === 'leaf' || right.kind === 'leaf') {
    return here(classifyLeafDifference(collapseTreeToCell(left), collapseTreeToCell(right), type))
  }
  const [ours, theirs] = [listTypedChildren(left, type), listTypedChildren(right, type)]
  const reordered = describeElementChange(ours, theirs)
  if (reordered) return here({ code: reordered })
  const at = ours.findIndex((child, index) => !isSame(child.value, theirs[index]?.value))
  const [one, other] = [ours[at], theirs[at]]
  if (!one || !other) return here({ code: 'different-value' })
  const kind = type.id === 'ARRAY' ? 'LIST' : type.id
  return classifyTreeDifference(one.value, other.value, {
    type: one.type,
    inside: [...inside, kind],
  })
}

/** When a nested value is compared with a NULL, only whether it is empty matters. */
function collapseTreeToCell(tree: ValueTree): Cell {
  if (tree.kind === 'leaf') return tree.cell
  const size = tree.kind === 'list' ? tree.items.length : tree.entries.length
  return size === 0 ? '' : '…'
}

interface Child {
  readonly type: DuckType
  readonly value: ValueTree
}

function listTypedChildren(tree: ValueTree, type: DuckType): readonly Child[] {
  if (tree.kind === 'list' && (type.id === 'LIST' || type.id === 'ARRAY')) {
    return tree.items.map((value) => ({ type: type.child, value }))
  }
  if (tree.kind === 'map' && type.id === 'MAP') {
    return tree.entries.flatMap(([key, value]) => [
      { type: type.key, value: { kind: 'leaf', type: type.key.name, cell: key } as const },
      { type: type.value, value },
    ])
  }
  if (tree.kind === 'struct' && type.id === 'STRUCT') {
    return tree.entries.map(([name, value], index) => {
      const field = type.fields.find((one) => one.name === name) ?? type.fields[index]
      return { type: field?.type ?? type, value }
    })
  }
  return []
}

/** Describes whether elements were lost, added or reordered. Undefined if only their values differ. */
function describeElementChange(
  ours: readonly Child[],
  theirs: readonly Child[],
): PlainChange | undefined {
  const [left, right] = [ours, theirs].map((side) => side.map(({ value }) => JSON.stringify(value)))
  if (!left || !right) return undefined
  if (right.length < left.length) {
    const withoutNulls = ours.filter(({ value }) => value.kind !== 'leaf' || value.cell !== null)
    const kept = withoutNulls.map(({ value }) => JSON.stringify(value))
    return kept.join() === right.join() ? 'null-elements-lost' : 'elements-lost'
  }
  if (right.length > left.length) return 'elements-added'
  const isMoved = left.toSorted().join() === right.toSorted().join() && left.join() !== right.join()
  return isMoved ? 'elements-reordered' : undefined
}

function isSame(one: ValueTree, other: ValueTree | undefined): boolean {
  return JSON.stringify(one) === JSON.stringify(other)
}

function classifyLeafDifference(left: Cell, right: Cell, type: DuckType): ValueChange {
  if (left === null) return buildReplacement('null', right === '' ? 'empty' : 'value')
  if (right === null) return buildReplacement(classifyExpectedValue(left, type), 'null')
  if (isMark(right)) return classifyUnreadable(left, right, type)
  return classifyScalarDifference(left, right, type)
}

function classifyScalarDifference(left: string, right: string, type: DuckType): ValueChange {
  const key = getBaseTypeName(type)
  if (isNumber(key)) return classifyNumberDifference(left, right)
  if (isTime(key)) return describeTemporalDifference(left, right)
  const isSameJson = key === 'JSON' && normalizeJsonText(left) === normalizeJsonText(right)
  return { code: isSameJson ? 'spelling' : classifyTextDifference(left, right) }
}

/**
 * Deliberately coarse, so that the result does not depend on the length. An empty BLOB counts as
 * truncated.
 */
function classifyTextDifference(left: string, right: string): PlainChange {
  if (right === '\\x' || left.startsWith(right)) return 'truncated'
  if (left.trim() === right) return 'spaces-lost'
  if (left.endsWith(right)) return 'start-missing'
  return right.includes(left) ? 'extra-characters' : 'different-text'
}

/** Classifies the expected value. Special values such as NULL, empty and infinity get their own names. */
function classifyExpectedValue(cell: Cell, type: DuckType): ValueClass {
  if (cell === null) return 'null'
  if (cell === '' || cell === '[]' || cell === '{}' || cell === '\\x') return 'empty'
  const particular = /^-?(inf|nan|infinity)$/.exec(cell)?.[1]
  if (particular && getBaseTypeName(type) !== 'VARCHAR')
    return particular === 'nan' ? 'nan' : 'infinity'
  if (/^null$/i.test(cell)) return 'null-string'
  return 'value'
}

/** Whether values/postgres/column-reader.ts has marked the cell because it is not a value of the column's type. */
function isMark(cell: Cell): boolean {
  return cell !== null && /^not [A-Z"]/.test(cell)
}

function isEmptyMark(cell: Cell): boolean {
  return isMark(cell) && /: $/.test(cell ?? '')
}

/** For a value that could not be parsed, returns the innermost element type and the containers around it. */
function findInnermostType(
  type: DuckType,
  inside: readonly string[] = [],
): Omit<ValueDifference, 'change'> {
  switch (type.id) {
    case 'LIST':
    case 'ARRAY':
      return findInnermostType(type.child, [...inside, 'LIST'])
    case 'MAP':
      return findInnermostType(type.value, [...inside, 'MAP'])
    case 'STRUCT':
      return { type: 'STRUCT', inside }
    default:
      return { type: getBaseTypeName(type), inside }
  }
}

const NUMBERS = new Set(
  `TINYINT SMALLINT INTEGER BIGINT HUGEINT UTINYINT USMALLINT UINTEGER UBIGINT UHUGEINT BIGNUM DECIMAL NUMERIC FLOAT
  DOUBLE`.split(/\s+/),
)

function isNumber(key: string): boolean {
  return NUMBERS.has(key)
}

function isTime(key: string): boolean {
  return /^(?:DATE|TIME|INTERVAL)/.test(key)
}

/** The parts of a canonical date, time or timestamp. */
const MOMENT =
  /^(?:(?<date>\d+-\d\d-\d\d))?(?: ?(?<time>\d\d:\d\d:\d\d)(?:\.(?<fraction>\d+))?)?(?<offset>[+-][\d:]+)?(?<era> BC)?$/

const INTERVAL = /^(?<months>-?\d+) months (?<days>-?\d+) days (?<microseconds>-?\d+) microseconds$/

/**
 * Names the parts of a date, time or interval that differ. It omits which fractional digits differ,
 * because that depends on the value.
 */
function describeTemporalDifference(left: string, right: string): ValueChange {
  const [one, other] = [parseTemporalParts(left), parseTemporalParts(right)]
  if (!one || !other)
    return buildReplacement(classifyTemporalValue(left), classifyTemporalValue(right))
  const names = [...new Set([...Object.keys(one), ...Object.keys(other)])]
  const differing = names.filter((name) => one[name] !== other[name])
  return { code: 'parts', parts: differing }
}

function parseTemporalParts(text: string): Record<string, string | undefined> | undefined {
  return (MOMENT.exec(text) ?? INTERVAL.exec(text))?.groups
}

function classifyTemporalValue(text: string): ValueClass {
  return /^-?infinity$/.test(text) ? 'infinity' : 'moment'
}
