import type { AllowedRows } from '../../core/allowed-rows.js'
import { buildGap, type Gap } from '../../core/gap.js'
import type { Column, Outcome, Rows } from '../../core/outcome.js'
import type { UnstableFunctions } from '../../core/profile.js'
import type { CellRule, Statement } from '../../core/statement.js'
import { type QueryShape, queryShape } from '../../sql/query-shape.js'
import { placedTokens } from '../../sql/query-tokens.js'
import type { Determined, Ties } from './determined.js'
import { findNondeterministicColumns, type Nondeterminism } from './nondeterminism.js'
import { orderKeys } from './order-keys.js'
import { findTieGroups } from './tie-groups.js'
import { findVolatileInCondition, getUnstableFunctionNames } from './volatile.js'
import { compareWithoutAsking } from './whole-nondeterminism.js'

export const AS_BAG: Determined = { rows: 'bag', because: 'no total order is known' }

/**
 * Decides how strictly to compare a result: as the workload specifies, or else as strictly as the
 * SQL and the reference's result justify. Runs no queries.
 */
export function determinedBy(...call: Parameters<typeof determineAfterAsking>): Determined {
  const [{ sql, compare }, reference] = call
  const strict = determineAfterAsking(...call)
  const isOpen = !compare && reference?.kind === 'rows' && strict.rows !== 'columns'
  return (isOpen && compareWithoutAsking(sql)) || strict
}

/** The same, for a case in which the reference is asked whether the order of rows explains a difference. */
export function determineAfterAsking(
  { sql, compare }: Pick<Statement, 'sql' | 'compare'>,
  reference: Outcome | undefined,
  functions?: UnstableFunctions,
  allowed?: AllowedRows,
): Determined {
  if (compare) return addDeclaredGaps(compare, reference)
  if (reference?.kind === 'done') return determineAffectedRows(sql, functions)
  if (reference?.kind !== 'rows') return AS_BAG
  const by = [sql, functions, allowed]
  const before = determinedCache.get(reference)
  if (before?.by.every((one, at) => one === by[at])) return before.determined
  const determined = determineRows(sql, reference, { functions, allowed })
  determinedCache.set(reference, { by, determined })
  return determined
}

/** The columns that a case's own rules leave out are gaps too. */
function addDeclaredGaps(compare: Determined, reference: Outcome | undefined): Determined {
  const free = compare.columns?.filter(({ rule }) => rule === 'any') ?? []
  if (free.length === 0 || reference?.kind !== 'rows') return compare
  const { because } = compare
  return {
    ...compare,
    ignored: free.map((one) => describeIgnoredColumn({ ...one, because }, reference.columns)),
  }
}

/**
 * A cache, because a result is judged again for each mismatch in its case, and analyzing a long
 * statement is the slowest part.
 */
const determinedCache = new WeakMap<Rows, { by: readonly unknown[]; determined: Determined }>()

interface DeterminacyInputs {
  readonly functions: UnstableFunctions | undefined
  readonly allowed: AllowedRows | undefined
}

function determineRows(sql: string, reference: Rows, { functions, allowed }: DeterminacyInputs) {
  const shape = queryShape(sql)
  const hazards = findNondeterministicColumns(shape, reference, functions)
  const columns = hazards.columns.map(({ index, rule }) => ({ index, rule }))
  const order = orderOf(shape, reference, hazards)
  const refined = allowed?.parts ? refineWithAllowedParts(order) : order
  const listed = new Set(allowed?.values?.lists)
  const ignored = hazards.columns
    .filter(({ index }) => (allowed?.parts ? allowed.varying?.includes(index) : !listed.has(index)))
    .map((hazard) => describeIgnoredColumn(hazard, reference.columns))
  return { ...refined, columns, ignored: [...(refined.ignored ?? []), ...ignored], allowed }
}

/**
 * With the allowed rows known, only the order among ties is ignored. Tied rows are compared with
 * the rows allowed at their position.
 */
function refineWithAllowedParts(order: Determined): Determined {
  if (order.ties)
    return { ...order, ignored: order.ignored?.filter(({ because }) => because !== AT_CUT) }
  if (order.rows !== 'count') return order
  return {
    rows: 'ties',
    because: order.because,
    ties: { keys: [], cut: { first: true, last: true } },
  }
}

/** A volatile function in a condition makes the affected-row count unpredictable. */
function determineAffectedRows(sql: string, functions: UnstableFunctions | undefined): Determined {
  const call = findVolatileInCondition(placedTokens(sql), getUnstableFunctionNames(functions))
  if (!call) return AS_BAG
  return { rows: 'columns', because: `${call.text} is nondeterministic` }
}

function orderOf(shape: QueryShape, reference: Rows, hazards: Nondeterminism): Determined {
  if (hazards.whole) return hazards.whole
  const cut = findTruncatedEnds(shape, reference)
  const keys = orderKeys(shape, reference)?.keys ?? []
  const loose = new Map(hazards.columns.map(({ index, rule }) => [index, rule]))
  const firstLoose = keys.findIndex((key) => loose.has(key))
  const exact = firstLoose < 0 ? keys : keys.slice(0, firstLoose)
  if (exact.length > 0) return determineTies({ keys: exact, cut }, reference)
  if (!cut.first && !cut.last) return AS_BAG
  return { rows: 'count', because: 'LIMIT without a total order may return any rows' }
}

/**
 * Returns which ends of the result OFFSET and LIMIT may have cut off. A result shorter than its
 * limit is complete at the end.
 */
function findTruncatedEnds({ limit }: QueryShape, { rows }: Rows): Ties['cut'] {
  if (!limit) return { first: false, last: false }
  const isFull = limit.count === undefined || rows.length >= limit.count
  return { first: limit.hasOffset, last: isFull }
}

const AT_CUT = 'LIMIT or OFFSET may split a group of ties, and any of those rows is valid'

function determineTies(ties: Ties, reference: Rows): Determined {
  const groups = findTieGroups(reference, ties.keys)
  const hasTies = groups.some(({ from, to }) => to - from > 1)
  const ignored: Gap[] = []
  if (hasTies) {
    const because = 'ORDER BY does not order them'
    ignored.push(buildGap('nondeterministic', 'cell', 'row order among ties', because))
  }
  if ((ties.cut.first || ties.cut.last) && reference.rows.length > 0) {
    // Any value at all passes there, so the summary must count these columns.
    for (const { name } of reference.columns.filter((_, index) => !ties.keys.includes(index))) {
      const what = `values of column ${name} in the rows at the LIMIT or OFFSET boundary`
      ignored.push(buildGap('nondeterministic', 'column', what, AT_CUT))
    }
  }
  return { rows: 'ties', because: 'ORDER BY', ties, ignored }
}

function describeIgnoredColumn(
  { index, rule, because }: Nondeterminism['columns'][number],
  columns: readonly Column[],
): Gap {
  const what = `${describeIgnoredPart(rule)} ${columns[index]?.name ?? index + 1}`
  const isWhole = rule === 'any' || rule === 'presence'
  return {
    ...buildGap('nondeterministic', isWhole ? 'column' : 'cell', what, because),
    column: index,
  }
}

function describeIgnoredPart(rule: CellRule): string {
  if (rule === 'any') return 'values of column'
  if (rule === 'bag') return 'element order in column'
  if (rule === 'presence') return 'non-NULL values of column'
  return 'the last digits of column'
}
