import {
  buildGap,
  describeOutcome,
  determinedBy,
  type Failure,
  type Gap,
  type Outcome,
  type Rows,
  splitStatements,
} from '../../src/building-blocks.js'
import { diffColumns } from './columns.js'
import {
  ALIKE,
  type AnswerComparison,
  buildFirstDifference,
  type FirstDifference,
} from './first-difference.js'
import type { DeliveredStatement } from './groups.js'
import { compareRowsOf, type DeliveryRowRules } from './same-rows.js'

const FEATURE_NOT_SUPPORTED = '0A000'

/**
 * Compares the results of one statement sent in two protocol modes: every outcome, then the
 * transaction status.
 */
export function compareSent(
  first: DeliveredStatement,
  other: DeliveredStatement,
): AnswerComparison {
  const [left, right] = [first.record.outcomes, other.record.outcomes]
  const reason = explainInconclusive(first, other)
  if (reason) return { ignored: [buildGap('tolerated', 'statement', 'an answer', reason)] }
  const ignored: Gap[] = []
  for (let index = 0; index < Math.max(left.length, right.length); index += 1) {
    const compared = compareOne(left[index], right[index], { first, other, answer: index })
    ignored.push(...compared.ignored)
    if (compared.firstDifference) return { firstDifference: compared.firstDifference, ignored }
  }
  const isUnmet = hasStoppedBeforeError(left.at(-1), right.at(-1), other)
  return { firstDifference: isUnmet ? undefined : diffStatus(first, other), ignored }
}

function explainInconclusive(
  first: DeliveredStatement,
  other: DeliveredStatement,
): string | undefined {
  const all = [...first.record.outcomes, ...other.record.outcomes]
  return all.some((outcome) => outcome.kind === 'unknown' && outcome.reason === 'timeout')
    ? 'a statement timed out'
    : undefined
}

export function isRefused({ record }: DeliveredStatement): boolean {
  const last = record.outcomes.at(-1)
  return last?.kind === 'error' && last.sqlstate === FEATURE_NOT_SUPPORTED
}

interface DeliveryPair {
  readonly first: DeliveredStatement
  readonly other: DeliveredStatement
  /** The index of the result within a multi-statement text. */
  readonly answer: number
}

function compareOne(
  left: Outcome | undefined,
  right: Outcome | undefined,
  pair: DeliveryPair,
): AnswerComparison {
  if (left?.kind === 'rows' && right?.kind === 'rows') return compareRows(left, right, pair)
  if (left?.kind === 'error' && right?.kind === 'error')
    return toAnswerComparison(diffErrors(left, right))
  if (left?.kind === 'done' && right?.kind === 'done') {
    return toAnswerComparison(
      diffTags(left, right, pair) ?? diffCounts(left.affected, right.affected),
    )
  }
  const isDescribed = isDescription(pair) && right?.kind !== 'error'
  if (left?.kind === right?.kind || isDescribed || hasStoppedBeforeError(left, right, pair.other))
    return ALIKE
  const isLost = left?.kind === 'unknown' || right?.kind === 'unknown'
  const summary = isLost
    ? 'one protocol mode lost the connection'
    : 'one protocol mode succeeds and another fails'
  return toAnswerComparison(
    buildFirstDifference(isLost ? 'crash' : 'outcome', summary, [
      describeOutcome(left),
      describeOutcome(right),
    ]),
  )
}

/** A statement that was only described, or abandoned after its first page, may not reach the error of a full execution. */
function hasStoppedBeforeError(
  left: Outcome | undefined,
  right: Outcome | undefined,
  other: DeliveredStatement,
): boolean {
  const stopsEarly = other.statement.wire?.describeOnly ?? other.statement.wire?.abandon ?? false
  return stopsEarly && left?.kind === 'error' && right?.kind !== 'error' && right !== undefined
}

function isDescription({ first, other }: DeliveryPair): boolean {
  return [first, other].some(({ statement }) => statement.wire?.describeOnly === true)
}

function compareRows(left: Rows, right: Rows, pair: DeliveryPair): AnswerComparison {
  const sent = [pair.first.statement, pair.other.statement]
  const isCopy = sent.some(({ delivery }) => delivery === 'copy')
  const columns = isCopy ? undefined : diffColumns(left.columns, right.columns)
  if (columns || isDescription(pair)) return toAnswerComparison(columns)
  const [one, another] = [getAbandonedPageSize(pair.first), getAbandonedPageSize(pair.other)]
  if (one !== undefined) return ALIKE
  const compared = compareRowsOf(left, right, {
    ...chooseRowComparison(pair, left),
    pageRows: another,
  })
  if (compared.firstDifference || isCopy) return compared
  const counts = another ? undefined : diffCounts(left.count, right.count)
  return { firstDifference: diffTags(left, right, pair) ?? counts, ignored: compared.ignored }
}

/** Returns the page size if only the first page was fetched. */
function getAbandonedPageSize({ statement: { wire } }: DeliveredStatement): number | undefined {
  return wire?.abandon ? wire.fetchRows : undefined
}

/**
 * Returns the comparison that the workload specifies, or else one derived from the SQL and the
 * first result.
 */
function chooseRowComparison(pair: DeliveryPair, rows: Rows): Omit<DeliveryRowRules, 'pageRows'> {
  const both = [pair.first, pair.other].map(({ statement, record }) => {
    const own = record.outcomes.length > 1 ? splitStatements(statement.sql)[pair.answer]?.text : ''
    return determinedBy({ ...statement, sql: own || statement.sql }, rows)
  })
  const kinds = both.map((determined) => determined.rows)
  const columns = both.flatMap((determined) => determined.columns ?? [])
  if (kinds.includes('columns') || kinds.includes('none')) return { rows: 'none', columns }
  const cut = both.some(({ ties }) => ties?.cut.first || ties?.cut.last)
  if (kinds.includes('count') || cut) return { rows: 'count', columns }
  return { rows: kinds.every((kind) => kind === 'ordered') ? 'ordered' : 'bag', columns }
}

function diffErrors(left: Failure, right: Failure): FirstDifference | undefined {
  // A missing SQLSTATE is a mismatch of its own.
  if (left.lacksSqlstate || right.lacksSqlstate) return undefined
  const hasBoth = left.sqlstate !== undefined && right.sqlstate !== undefined
  const isSame = hasBoth ? left.sqlstate === right.sqlstate : left.errorClass === right.errorClass
  if (isSame) return undefined
  return buildFirstDifference('error-class', 'the error codes differ', [
    describeOutcome(left),
    describeOutcome(right),
  ])
}

interface Tagged {
  readonly tag?: string
}

function diffTags(left: Tagged, right: Tagged, pair: DeliveryPair): FirstDifference | undefined {
  if (left.tag === undefined || right.tag === undefined || left.tag === right.tag) return undefined
  if (isDescription(pair)) return undefined
  return buildFirstDifference('tag', 'the command tag differs', [left.tag, right.tag])
}

function diffCounts(
  left: number | undefined,
  right: number | undefined,
): FirstDifference | undefined {
  if (left === undefined || right === undefined || left === right) return undefined
  const summary = 'the count in the command tag differs'
  return buildFirstDifference('affected-rows', summary, [`${left} rows`, `${right} rows`])
}

function diffStatus(
  first: DeliveredStatement,
  other: DeliveredStatement,
): FirstDifference | undefined {
  const [left, right] = [first.record.status, other.record.status]
  if (left === undefined || right === undefined || left === right) return undefined
  return buildFirstDifference('status', 'the transaction status differs', [left, right])
}

function toAnswerComparison(found: FirstDifference | undefined): AnswerComparison {
  return { firstDifference: found, ignored: [] }
}
