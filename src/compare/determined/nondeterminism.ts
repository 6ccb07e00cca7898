import { findMax } from '../../core/long-lists.js'
import type { Column, Rows } from '../../core/outcome.js'
import type { UnstableFunctions } from '../../core/profile.js'
import type { CellRule } from '../../core/statement.js'
import type { QueryShape } from '../../sql/query-shape.js'
import { type PlacedToken, splitAtCommas } from '../../sql/query-tokens.js'
import type { Determined } from './determined.js'
import { findPlainColumn, resolveResultColumn, stripSortDirection } from './order-keys.js'
import { mapItemsToColumns } from './select-items.js'
import { sortKeys } from './tie-groups.js'
import {
  explainUnorderedCall,
  findUnorderedCalls,
  type IsProvenWindow,
  type UnorderedCall,
} from './unordered-calls.js'
import {
  findUnstableCall,
  getUnstableFunctionNames,
  readsAttachedDatabase,
  type UnstableFunctionNames,
} from './volatile.js'
import {
  compareOnlyColumns,
  compareOnlyRowCount,
  findQueryNondeterminism,
} from './whole-nondeterminism.js'

type Tokens = readonly PlacedToken[]

/** Why a result is not fully determined: because of some columns, or because of the query as a whole. */
export interface Nondeterminism {
  readonly columns: readonly NondeterministicColumn[]
  readonly whole?: Determined
}

interface NondeterministicColumn extends Hazard {
  readonly index: number
}

interface Hazard {
  readonly rule: CellRule
  readonly because: string
  /** The cause is the order of tied rows in a window. */
  readonly isWindow?: boolean
  /** The cause is a value such as `now()`, which is the same for all rows of one execution. */
  readonly isPerStatement?: boolean
}

/**
 * Finds the sources of nondeterminism in a query. One in a SELECT item affects that item's columns,
 * and one elsewhere affects the whole result.
 */
export function findNondeterministicColumns(
  shape: QueryShape,
  reference: Rows,
  functions: UnstableFunctions | undefined,
): Nondeterminism {
  const unstable = getUnstableFunctionNames(functions)
  const isProven = buildWindowProver(shape, reference)
  const whole = findQueryNondeterminism(shape, unstable, isProven)
  if (whole) return { columns: [], whole }
  const columns = [
    ...shape.arms.flatMap((items) =>
      findSelectListHazards(items, reference, { unstable, isProven }),
    ),
    ...findIndirectFloatHazards(shape, reference.columns, isProven),
    ...findDistinctOnHazards(shape, reference),
    ...findLakeHazards(shape, reference),
  ]
  const unsure = columns.find(({ index, rule }) => index < 0 || !isFloatRule(rule))
  const byIndex = new Map(columns.map((hazard) => [hazard.index, hazard]))
  if (!unsure) return { columns: [...byIndex.values()] }
  if (unsure.index < 0) return { columns: [], whole: compareOnlyRowCount(unsure.because) }
  const comparesRows = !shape.isUnionAll || shape.distinct === 'all'
  if (comparesRows) return { columns: [], whole: compareOnlyColumns(unsure.because) }
  return { columns: [...byIndex.values()] }
}

/** The columns of DuckLake's functions that say where a lake is stored, which differs between the sides. */
const LAKE_LOCATIONS = [
  {
    call: /^(?:DUCKLAKE_LIST_FILES|(?:DUCKLAKE_)?TABLE_INFO)$/,
    // A delete file contains the path of its data file, so its size depends on the lake's folder.
    column: /^(?:data_file|delete_file(?:_size_bytes|_footer_size)?)$/,
    because: "it depends on the path of the lake's files",
  },
  {
    call: /^(?:DUCKLAKE_)?SETTINGS$/,
    column: /^catalog_type$/,
    because: "it depends on where the lake's catalog is stored",
  },
]

function findLakeHazards(
  { tokens }: QueryShape,
  { columns }: Rows,
): readonly NondeterministicColumn[] {
  const isCalled = (call: RegExp): boolean =>
    tokens.some(({ word }, at) => call.test(word) && tokens[at + 1]?.text === '(')
  return columns.flatMap(({ name }, index) => {
    const found = LAKE_LOCATIONS.find(({ call, column }) => column.test(name) && isCalled(call))
    return found ? { index, rule: 'presence' as const, because: found.because } : []
  })
}

function isFloatRule(rule: CellRule): boolean {
  return typeof rule === 'object' && 'ulps' in rule
}

interface UnstableCallSearch {
  readonly unstable: UnstableFunctionNames
  readonly isProven: IsProvenWindow
}

/** Index -1 means that the item cannot be matched to a column of the result. */
function findSelectListHazards(
  items: readonly Tokens[] | undefined,
  { columns, rows }: Rows,
  search: UnstableCallSearch,
): readonly NondeterministicColumn[] {
  if (!items) return []
  const places = mapItemsToColumns(items, columns.length)
  return items.flatMap((item, at) => {
    const found = findSelectItemHazard(item, search)
    if (!found) return []
    if (!places && isFloatRule(found.rule)) return applyHazardToFloatColumns(columns, found)
    if (!places) return [{ index: -1, ...found }]
    return (places[at] ?? []).flatMap((index) => {
      if (readsAttachedDatabase(item, rows[0]?.[index])) return []
      const rule = adjustRuleForType(found.rule, columns[index])
      return rule === 'exact' ? [] : [{ index, ...found, rule }]
    })
  })
}

function findSelectItemHazard(
  item: Tokens,
  { unstable, isProven }: UnstableCallSearch,
): Hazard | undefined {
  const call = findUnstableCall(item, unstable)
  const isPerStatement = call?.kind === 'within-query'
  if (call) return { rule: 'any', because: `${call.text} is nondeterministic`, isPerStatement }
  if (item.some(({ word }) => word === 'ROWID')) {
    return { rule: 'any', because: 'rowid depends on physical storage' }
  }
  const calls = findUnorderedCalls(item, isProven)
  const [first] = calls.toSorted((one, other) => getCallWeight(other) - getCallWeight(one))
  if (!first) return undefined
  const because = explainUnorderedCall(first)
  if (first.kind === 'float') return { rule: pickWidestTolerance(calls, first.rule), because }
  return {
    rule: first.isWhole && item.length > 0 ? first.rule : 'any',
    because,
    isWindow: first.kind === 'window',
  }
}

const WEIGHTS = { float: 0, gathered: 1, estimate: 2, chosen: 3, window: 4 } as const

function getCallWeight({ kind }: UnorderedCall): number {
  return WEIGHTS[kind]
}

function pickWidestTolerance(calls: readonly UnorderedCall[], otherwise: CellRule): CellRule {
  const ulps = calls.flatMap(({ rule }) =>
    typeof rule === 'object' && 'ulps' in rule ? [rule.ulps] : [],
  )
  return otherwise === 'presence' || ulps.length === 0 ? otherwise : { ulps: findMax(ulps) }
}

/** Types that can hold a sum of floats, also nested, or cast to VARCHAR. */
const HOLDS_FLOATS = /\b(FLOAT|DOUBLE)\b|^VARCHAR$|^(?=.*[\])]$).*\bVARCHAR\b/

/** Only floating-point additions are inexact; sums of integers and decimals are compared exactly. */
function adjustRuleForType(rule: CellRule, column: Column | undefined): CellRule {
  if (!isFloatRule(rule) || column?.type.kind !== 'duckdb') return rule
  return HOLDS_FLOATS.test(column.type.name) ? rule : 'exact'
}

/** A float sum outside of the SELECT items, such as in a subquery, may end up in any float column. */
function findIndirectFloatHazards(
  shape: QueryShape,
  columns: readonly Column[],
  isProven: IsProvenWindow,
): readonly NondeterministicColumn[] {
  const calls = findUnorderedCalls(shape.elsewhere, isProven)
  const [first] = calls
  if (!first) return []
  const rule = calls.some((call) => call.rule === 'presence')
    ? 'presence'
    : pickWidestTolerance(calls, first.rule)
  return applyHazardToFloatColumns(columns, { rule, because: explainUnorderedCall(first) })
}

function applyHazardToFloatColumns(columns: readonly Column[], hazard: Hazard) {
  return columns.flatMap(({ type }, index) => {
    const isFloat = type.kind === 'duckdb' && /^(FLOAT|DOUBLE)$/.test(type.name)
    return isFloat ? [{ index, ...hazard }] : []
  })
}

/**
 * DISTINCT ON keeps an arbitrary row of each group, so only its key columns and the ORDER BY
 * columns are deterministic.
 */
function findDistinctOnHazards(
  shape: QueryShape,
  reference: Rows,
): readonly NondeterministicColumn[] {
  if (typeof shape.distinct === 'string') return []
  const terms = [...shape.distinct.on, ...(shape.order ?? []).map(stripSortDirection)]
  const known = new Set(terms.map((term) => resolveResultColumn(term, shape, reference)))
  const because = 'DISTINCT ON may return any row of a group'
  return reference.columns.flatMap((_, index) =>
    known.has(index) ? [] : [{ index, rule: 'any' as const, because }],
  )
}

/**
 * Uses the reference's result to prove that a window's ORDER BY has no ties. The result must
 * contain every row and the sort columns.
 */
function buildWindowProver(shape: QueryShape, reference: Rows): IsProvenWindow {
  const hasEveryRow = !shape.limit && !shape.hasQualify && shape.distinct === 'no'
  return (specification) => {
    if (!hasEveryRow || shape.arms.length !== 1) return false
    const at = specification.findIndex(({ word }) => word === 'ORDER')
    if (at < 0) return false
    const names = [
      ...listPartitionTerms(specification),
      ...parseTermNames(specification.slice(at + 2)),
    ]
    const keys = names.map((name) =>
      name === undefined ? undefined : findPlainColumn(name, shape, reference),
    )
    if (keys.some((key) => key === undefined)) return false
    const keyOf = sortKeys(
      reference.columns,
      keys.filter((key) => key !== undefined),
    )
    return new Set(reference.rows.map(keyOf)).size === reference.rows.length
  }
}

function listPartitionTerms(specification: Tokens): readonly (string | undefined)[] {
  const at = specification.findIndex(({ word }) => word === 'PARTITION')
  const end = specification.findIndex(({ word }) => word === 'ORDER')
  return at < 0 ? [] : parseTermNames(specification.slice(at + 2, end))
}

const ENDS_ORDER = new Set(['ROWS', 'RANGE', 'GROUPS', 'EXCLUDE'])

function parseTermNames(tokens: Tokens): readonly (string | undefined)[] {
  const depth = tokens[0]?.depth ?? 0
  const end = tokens.findIndex((token) => token.depth === depth && ENDS_ORDER.has(token.word))
  const terms = splitAtCommas(end < 0 ? tokens : tokens.slice(0, end)).map(stripSortDirection)
  return terms.map((term) => {
    const [first, dot, last] = term
    if (term.length === 1 && first?.kind === 'word') return first.text.toLowerCase()
    return term.length === 3 && dot?.text === '.' ? last?.text.toLowerCase() : undefined
  })
}
