import type { Row } from '../../core/outcome.js'
import { classifyValueDifference } from '../../values/compare/value-difference.js'
import { rankUnusual } from '../../values/ordinary.js'
import { anyDuckType } from '../../values/types/duck-type.js'
import { isNear } from './cell-rule.js'
import { findMostSimilarRow, PARTNERS_MAX, pickRowPair } from './differing-cells.js'
import type { MatchedResults } from './match-results.js'
import type { RowDiff } from './row-diff.js'
import { serializeRow } from './row-diff.js'

export type RowPair = readonly [reference: Row, subject: Row]
type ContentDiff = RowDiff & { readonly kind: 'content' }

/** An example of one way in which the values of a column are wrong. */
export interface WrongCell {
  readonly at: number
  readonly pair: RowPair
  readonly symptom: string
}

/**
 * Pairs the rows that differ, and returns the most ordinary example of each symptom in each column.
 * The first one is that of `pickRowPair`, on which stored ids depend. `wrongColumns` cannot identify a row.
 */
export function listWrongCells(
  results: MatchedResults,
  diff: ContentDiff,
  wrongColumns: readonly number[],
): WrongCell[] {
  const classify = createClassifier(results)
  const firstPair = pickRowPair(diff, results.columns)
  const examples = new Map(classify(firstPair).map((cell) => [cell.symptom, cell]))
  const [firstSymptom] = examples.keys()
  const isExplained = (pair: RowPair): boolean =>
    classify(pair).every(({ symptom }) => examples.has(symptom))
  const getKey = (row: Row): string =>
    serializeRow(row.filter((_, at) => !wrongColumns.includes(at) && !results.tolerant.has(at)))
  const others = diff.onlySubject.filter((row) => row !== firstPair[1])
  // Each group is reversed, so that its next row is cheap to remove.
  const byKey = new Map(
    [...Map.groupBy(others, getKey)].map(([key, rows]) => [key, rows.toReversed()]),
  )
  for (const row of diff.onlyReference) {
    const group = row === firstPair[0] ? [] : (byKey.get(getKey(row)) ?? [])
    const candidates = group.slice(-PARTNERS_MAX).reverse()
    // A wrong partner would show a wrong value that the server never sent for this row.
    const partner =
      candidates.find((other) => isExplained([row, other])) ??
      findMostSimilarRow(row, candidates, results.columns)
    if (!partner) continue
    group.splice(group.lastIndexOf(partner), 1)
    for (const cell of classify([row, partner]))
      if (cell.symptom !== firstSymptom && rankCell(cell) < rankCell(examples.get(cell.symptom)))
        examples.set(cell.symptom, cell)
  }
  // Too many rows with a tolerance are compared exactly, so they can differ although no cell does.
  const at = Math.max(
    0,
    firstPair[0].findIndex((cell, index) => cell !== firstPair[1][index]),
  )
  return examples.size > 0 ? [...examples.values()] : [{ at, pair: firstPair, symptom: '' }]
}

function rankCell(cell: WrongCell | undefined): number {
  return cell ? rankUnusual(cell.pair[0][cell.at] ?? null) : Infinity
}

function createClassifier({ columns, tolerant }: MatchedResults): (pair: RowPair) => WrongCell[] {
  const types = columns.map(({ type }) => type.kind === 'duckdb' && anyDuckType(type.name))
  return (pair) =>
    types.flatMap((type, at) => {
      const [expected, actual] = [pair[0][at] ?? null, pair[1][at] ?? null]
      const tolerance = tolerant.get(at)
      if (expected === actual || (tolerance && isNear(...pair, new Map([[at, tolerance]]))))
        return []
      return [
        {
          at,
          pair,
          symptom: JSON.stringify([at, type && classifyValueDifference(expected, actual, type)]),
        },
      ]
    })
}
