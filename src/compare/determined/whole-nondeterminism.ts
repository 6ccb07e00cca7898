import { type QueryShape, queryShape } from '../../sql/query-shape.js'
import type { PlacedToken } from '../../sql/query-tokens.js'
import { assignsValues } from '../../sql/statement-classes.js'
import type { Determined } from './determined.js'
import { explainUnorderedCall, findUnorderedCalls, type IsProvenWindow } from './unordered-calls.js'
import {
  dropClocksInConditions,
  findUnstableCall,
  findVolatileInCondition,
  type UnstableFunctionNames,
} from './volatile.js'

type Tokens = readonly PlacedToken[]

export function compareOnlyRowCount(because: string): Determined {
  return { rows: 'count', because }
}

/** Compares only column names and types, because even the row count is nondeterministic. */
export function compareOnlyColumns(because: string): Determined {
  return { rows: 'columns', because }
}

/** A volatile or order-dependent call outside the SELECT items affects all rows, and possibly their count. */
export function findQueryNondeterminism(
  shape: QueryShape,
  unstable: UnstableFunctionNames,
  isProven: IsProvenWindow,
): Determined | undefined {
  const keyword = shape.tokens[0]?.word
  if (keyword === 'EXPLAIN') return compareOnlyColumns('query plans are specific to each engine')
  if (keyword === 'SUMMARIZE') return compareOnlyRowCount('SUMMARIZE estimates')
  const limit = findUnstableCall(shape.limit?.tokens ?? [], unstable)
  if (limit) return compareOnlyColumns(`${limit.text} in LIMIT is nondeterministic`)
  const call = findUnstableCall(dropClocksInConditions(shape.elsewhere), unstable)
  if (call?.kind === 'volatile') {
    const because = `${call.text} is nondeterministic`
    // A volatile value written by INSERT or UPDATE does not change how many rows are returned, but
    // one in a condition does.
    const isOnlyWritten =
      assignsValues(keyword ?? '') && !findVolatileInCondition(shape.elsewhere, unstable)
    return isOnlyWritten ? compareOnlyRowCount(because) : compareOnlyColumns(because)
  }
  const sample = determineSampleComparison(shape.tokens)
  if (sample) return sample
  if (shape.elsewhere.some(({ word }) => word === 'ROWID')) {
    return compareOnlyColumns('rowid depends on physical storage')
  }
  if (call) return compareOnlyRowCount(`${call.text} is nondeterministic`)
  // The reference can be asked about the ties of a window, unless they are between groups.
  const isGrouped = shape.tokens.some(({ word }) => word === 'GROUP')
  const unordered = findUnorderedCalls(shape.elsewhere, isProven).find(
    ({ kind }) => kind !== 'float' && (kind !== 'window' || isGrouped),
  )
  return unordered && compareOnlyRowCount(explainUnorderedCall(unordered))
}

/** How a result is compared if the reference cannot run with other orders of the rows, as in live traffic. */
export function compareWithoutAsking(sql: string): Determined | undefined {
  if (!/\b(?:LIMIT|OVER)\b/i.test(sql)) return undefined
  const { tokens, elsewhere } = queryShape(sql)
  if (hasUnorderedInnerLimit(tokens))
    return compareOnlyColumns('a nested LIMIT may return any rows')
  const window = findUnorderedCalls(elsewhere, () => false).find(({ kind }) => kind === 'window')
  return window && compareOnlyRowCount(explainUnorderedCall(window))
}

/**
 * A top-level `USING SAMPLE 10 ROWS` returns a fixed number of rows. A percentage, or a sample of
 * one table, does not.
 */
function determineSampleComparison(tokens: Tokens): Determined | undefined {
  const at = tokens.findIndex(
    ({ word }, index) =>
      word === 'TABLESAMPLE' || (word === 'SAMPLE' && tokens[index - 1]?.word === 'USING'),
  )
  if (at < 0) return undefined
  const because = 'a sample may return any rows'
  const words = tokens.slice(at + 1, at + 6).map(({ word, text }) => word || text)
  const isPercentage = words.includes('%') || words.includes('PERCENT')
  const isWholeResult = tokens[at]?.word === 'SAMPLE' && tokens[at]?.depth === tokens[0]?.depth
  return isPercentage || !isWholeResult ? compareOnlyColumns(because) : compareOnlyRowCount(because)
}

/** Whether a subquery has a LIMIT without an ORDER BY. Any ORDER BY is assumed to be a total order. */
export function hasUnorderedInnerLimit(tokens: Tokens): boolean {
  return tokens.some((token, at) => {
    if (token.word !== 'LIMIT' || token.depth === 0 || tokens[at + 1]?.kind === 'operator') {
      return false
    }
    const before = tokens.slice(0, at)
    const open = before.findLastIndex(({ depth }) => depth < token.depth)
    const level = before.slice(open + 1).filter(({ depth }) => depth === token.depth)
    return level.some(({ word }) => word === 'FROM') && !level.some(({ word }) => word === 'ORDER')
  })
}
