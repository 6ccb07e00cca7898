import { expect, test } from 'vitest'
import { compareOutcomes } from '../../../src/compare/compare-outcomes.js'
import { describeDifference } from '../../../src/compare/describe.js'
import type { Cell, Outcome } from '../../../src/core/outcome.js'
import { formatSides } from '../../../src/report/headline/change-format.js'
import { describeMismatch } from '../../../src/report/headline/describe-mismatch.js'
import { anomalyFields } from '../../../src/report/mismatch-facts.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'

const toRows = (cells: readonly Cell[]): Outcome => ({
  kind: 'rows',
  columns: [{ name: 's', type: { kind: 'duckdb', name: 'VARCHAR' } }],
  rows: cells.map((cell) => [cell]),
})
const listCells = (side: string): string => side.split('\n').slice(1).join()

test.each<[Cell[], Cell[], shown: string[], stored: string[]]>([
  [['NULL'], [null], ["'NULL'", 'NULL'], ['NULL', 'NULL']],
  [['NULL'], ["'NULL'"], ["'NULL'", "'''NULL'''"], ['NULL', "'NULL'"]],
  [['NULL', null], [null], ["'NULL'", ''], ['NULL', '']],
  [
    ['NULL', null],
    [null, 'NULL'],
    ["'NULL',NULL", "NULL,'NULL'"],
    ['NULL,NULL', 'NULL,NULL'],
  ],
])('%j and %j are shown as %j, and stored as %j', (expected, actual, shown, stored) => {
  const rules = { comparison: { rows: 'ordered', because: '' }, profile: duckdb } as const
  const compared = compareOutcomes(toRows(expected), toRows(actual), rules)
  if (compared.kind !== 'different') throw new Error('the results agree')
  const { difference } = compared
  const logged = { ...difference, facts: anomalyFields.facts.parse(difference.facts) }
  expect(formatSides(logged).map(listCells)).toEqual(shown)
  expect([difference.reference, difference.subject].map(listCells)).toEqual(stored)
})

test("a sentence tells the string 'NULL' from NULL, though the stored summary cannot", () => {
  const rules = { comparison: { rows: 'ordered', because: '' }, profile: duckdb } as const
  const compared = compareOutcomes(toRows(['NULL']), toRows([null]), rules)
  if (compared.kind !== 'different') throw new Error('the results agree')
  const { difference } = compared
  expect(difference.summary).toBe('expected (NULL), got (NULL)')
  expect(describeDifference(difference)).toBe("expected 'NULL', got NULL")
  const facts = { ...difference.facts, cell: undefined }
  expect(describeMismatch({ ...difference, facts })).toMatch(/: expected 'NULL', got NULL$/)
})
