import type { Assertion } from '../../core/assertion.js'
import { COPY_HEADER, type CopiedRows } from '../../core/copy-header.js'
import { buildGap, type Gap } from '../../core/gap.js'
import type { Column, Rows } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import { WITHOUT_PROFILE } from '../../core/without-profile.js'
import { getBaseTypeName, parseDuckType } from '../../values/types/duck-type.js'
import { isFittingOid, isTooNarrow } from '../../values/types/fitting-oid.js'
import {
  findFixedSize,
  findPgTypeByOid,
  getPgKindOfSharedType,
  OID,
} from '../../values/types/sql-types.js'
import { describeWrongModifier } from '../../values/types/type-modifier.js'
import {
  buildAssertion,
  buildDifference,
  type Described,
  type Difference,
  typeName,
} from '../describe.js'
import type { Determined } from '../determined/determined.js'

export interface RowRules {
  readonly comparison: Determined
  readonly profile: Profile
  /** The endpoint has been seen to send DECIMAL precisions, so a DECIMAL without one has lost it. */
  readonly hasPrecisions?: boolean
}

export function assertColumnCount(
  { columns: left }: Rows,
  { columns: right }: Rows,
): Assertion<Difference> {
  if (left.length === right.length) return buildAssertion('columns', undefined)
  const facts = { expected: `${left.length}`, actual: `${right.length}` }
  const described = {
    code: 'wrong-column-count',
    facts,
    summary: 'the number of columns differs',
  } as const
  return buildAssertion(
    'columns',
    buildDifference('type', described, [left, right].map(formatColumns)),
    facts.actual,
  )
}

/** Compares the name and the type of one column. */
export function assertColumn(
  [column, other]: readonly [Column, Column],
  at: number,
  rules: RowRules,
): Assertion<Difference>[] {
  if (isUndescribed(other)) return []
  const wrongType = findWrongType(column, other, rules)
  // A lost precision depends on the other columns of the case, so it is a separate assertion.
  const isPrecision = wrongType?.code === 'lost-precision'
  // A separate assertion, so that a narrow type does not hide a later wrong one.
  const narrow = !wrongType && findNarrowType(column, other, rules.profile)
  const wrongSize = !wrongType && !narrow && findWrongSize(other)
  return [
    ...(isWrittenName(column.name)
      ? [buildAssertion(`name:${at + 1}`, findWrongName(column, other, at))]
      : []),
    buildAssertion(`type:${at + 1}`, isPrecision ? undefined : wrongType, typeName(other.type)),
    ...(isPrecision ? [buildAssertion(`other:lost-precision-${at + 1}`, wrongType)] : []),
    ...(narrow ? [buildAssertion(`other:narrow-type-${at + 1}`, narrow)] : []),
    ...(wrongSize ? [buildAssertion(`other:type-size-${at + 1}`, wrongSize)] : []),
  ]
}

/** Many servers send -1 or 0 for every type, which clients take as unknown. */
function findWrongSize({ name, type }: Column): Difference | undefined {
  if (type.kind !== 'pg' || (type.wrongSize ?? 0) <= 0) return undefined
  const [expected, actual] = [`${findFixedSize(type.oid)} bytes`, `${type.wrongSize} bytes`]
  const summary = `column ${name} is described with the wrong size of its type`
  const facts = { name, type: typeName(type), expected, actual }
  return buildDifference('type', { code: 'wrong-type-size', summary, facts }, [expected, actual])
}

/** Compares the names in the header line of a COPY. */
export function assertCopyHeader(
  reference: CopiedRows,
  subject: CopiedRows,
): Assertion<Difference>[] {
  const header = subject[COPY_HEADER]
  const names = reference[COPY_HEADER] ?? reference.columns.map(({ name }) => name)
  const [wrong] = (header ? reference.columns : []).flatMap((column, at) => {
    const [name = '', actual = ''] = [names[at], header?.[at]]
    const isCompared = isWrittenName(name) || header?.length === 0
    return (isCompared && findWrongName({ ...column, name }, { ...column, name: actual }, at)) || []
  })
  return header ? [buildAssertion('other:header', wrong)] : []
}

/** PostgreSQL's own functions return other widths than DuckDB's, and a profile's OIDs are checked exactly. */
function findNarrowType(
  { name, type: left }: Column,
  { type: right }: Column,
  { types, sql }: Profile,
): Difference | undefined {
  if (left.kind !== 'duckdb' || right.kind !== 'pg' || sql === 'postgres') return undefined
  const type = parseDuckType(left.name)
  if (types.has(getBaseTypeName(type)) || !isTooNarrow(type, right.oid)) return undefined
  const [expected, actual] = [typeName(left), typeName(right)]
  const summary = `column ${name} has the wrong type: clients read ${getClientTypeName(right.oid)}`
  const facts = { name, type: expected, expected, actual }
  return buildDifference('type', { code: 'wrong-column-type', summary, facts }, [expected, actual])
}

function findWrongName(
  { name: expected }: Column,
  { name: actual }: Column,
  at: number,
): Difference | undefined {
  if (expected === actual) return undefined
  const summary = `column ${at + 1} has the wrong name`
  const facts = { name: expected, expected, actual }
  return buildDifference('column-names', { code: 'wrong-column-name', facts, summary }, [
    expected,
    actual,
  ])
}

function findWrongType(column: Column, other: Column, rules: RowRules): Difference | undefined {
  const described = describeWrongType(column, other, rules)
  const difference = described
    ? buildDifference('type', described, [typeName(column.type), typeName(other.type)])
    : findMisreadModifier(column, other)
  if (!difference) return undefined
  const { reference: expected, subject: actual } = difference
  return { ...difference, facts: { name: column.name, type: expected, expected, actual } }
}

/**
 * For results of different widths, finds the subject's index of each reference column: by name, or
 * else by position. Undefined marks a column that the subject lacks.
 */
export function alignColumns(
  { columns: left }: Rows,
  { columns: right }: Rows,
): (number | undefined)[] {
  const free = new Set(right.keys())
  const claim = (at: number | undefined) => (at !== undefined && free.delete(at) ? at : undefined)
  return left
    .map(({ name }) => claim([...free].find((at) => right[at]?.name === name)))
    .map((named, at) => named ?? claim(at))
}

export function listUncheckedTypes(
  { columns: left }: Rows,
  { columns: right }: Rows,
  profile: Profile,
): Gap[] {
  return [...noteUnknownTypeOids(right), ...noteUndeclaredTypes(left, right, profile)]
}

/**
 * Notes DuckDB-only types that cannot be checked exactly: several OIDs are valid for them, and only
 * a profile says which one the endpoint uses.
 */
function noteUndeclaredTypes(
  reference: readonly Column[],
  subject: readonly Column[],
  { types }: Profile,
): readonly Gap[] {
  const isUndeclared = reference.some(({ type }, at) => {
    if (type.kind !== 'duckdb' || subject[at]?.type.kind !== 'pg') return false
    const key = getBaseTypeName(parseDuckType(type.name))
    return getPgKindOfSharedType(key) === undefined && !types.has(key)
  })
  return isUndeclared ? [WITHOUT_PROFILE] : []
}

/**
 * Notes columns with an unknown type OID that the profile allows. Their text is parsed as the
 * reference's type.
 */
function noteUnknownTypeOids(columns: readonly Column[]): readonly Gap[] {
  return columns.flatMap(({ name, type }) => {
    const isKnown = type.kind !== 'pg' || type.oid === 0 || findPgTypeByOid(type.oid) !== undefined
    if (isKnown) return []
    const because = `type oid ${type.oid} is not known`
    return [buildGap('tolerated', 'cell', `the type of column ${name}`, because)]
  })
}

/** COPY results have no column names or types. */
function isUndescribed({ name, type }: Column): boolean {
  return type.kind === 'pg' && type.oid === 0 && name === ''
}

/**
 * Whether the user wrote a column's name. DuckDB names `SELECT 1` after its value, and generates
 * names such as `count_star()` that differ between builds.
 */
function isWrittenName(name: string): boolean {
  return !/[()"']| COLLATE |^[\d.]+$/.test(name)
}

/** Detects a correct type with a modifier that clients would misread. */
function findMisreadModifier({ name, type: left }: Column, { type: right }: Column) {
  if (left.kind !== 'duckdb' || right.kind !== 'pg') return undefined
  const misread = describeWrongModifier(parseDuckType(left.name), right.oid, right.modifier)
  if (misread === undefined) return undefined
  const actual = `a type with the modifier ${right.modifier}`
  const summary = `column ${name} has ${actual}, from which clients read ${misread}`
  return buildDifference('type', { code: 'wrong-type-modifier', summary }, [left.name, actual])
}

/** Describes a wrong column type and how clients would read it. Returns undefined if the type is correct. */
function describeWrongType(
  reference: Column,
  subject: Column,
  rules: RowRules,
): Described | undefined {
  const summary = `column ${reference.name} has the wrong type`
  const wrong: Described = { code: 'wrong-column-type', summary }
  const [left, right] = [reference.type, subject.type]
  if (left.kind === 'duckdb' && right.kind === 'duckdb') {
    return left.name === right.name ? undefined : wrong
  }
  if (left.kind === 'pg' && right.kind === 'pg') return left.oid === right.oid ? undefined : wrong
  if (left.kind !== 'duckdb' || right.kind !== 'pg') return undefined
  const type = parseDuckType(left.name)
  const declared = rules.profile.types.get(getBaseTypeName(type))
  if (declared && !declared.oids.includes(right.oid)) return wrong
  if (!declared && !isFittingOid(type, right.oid))
    return { ...wrong, summary: `${summary}: clients read ${getClientTypeName(right.oid)}` }
  const isBare = type.id === 'DECIMAL' && right.oid === OID.numeric && right.modifier < 0
  return isBare && rules.hasPrecisions
    ? { code: 'lost-precision', summary: `${summary}: it has lost its precision` }
    : undefined
}

/** Returns the PostgreSQL type as which clients parse a column, or text for an unknown OID. */
function getClientTypeName(oid: number): string {
  const type = findPgTypeByOid(oid)
  return type ? `${type.kind}${type.isArray ? '[]' : ''}` : 'text'
}

function formatColumns(list: readonly Column[]): string {
  return list.map((column) => `${column.name} ${typeName(column.type)}`).join(', ')
}
