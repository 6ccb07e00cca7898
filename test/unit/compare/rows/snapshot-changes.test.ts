import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { compareOutcomes } from '../../../../src/compare/compare-outcomes.js'
import type { Rows } from '../../../../src/core/outcome.js'
import { quoteIdentifier } from '../../../../src/sql/identifiers.js'
import { duckdb } from '../../../../src/targets/profile/duckdb.js'

const toRows = (name: string, type: string, cell: string): Rows => ({
  kind: 'rows',
  columns: [{ name, type: { kind: 'duckdb', name: type } }],
  rows: [[cell], [null]],
})

function readCatalog(names: readonly string[], { id = 1, column = 'changes_made' } = {}) {
  const created = names.map((name) => `created_table:"main".${quoteIdentifier(name)}`)
  return toRows(column, 'VARCHAR', [...created, `inserted_into_table:${id}`].join(','))
}

function readSnapshots(names: readonly string[], { id = 1, column = 'changes' } = {}) {
  const created = names.map((name) => JSON.stringify(`main.${name}`)).join(', ')
  const cell = `{"scalar_macros_created" => [${created}], "tables_dropped" => ["${id}"]}`
  return toRows(column, 'MAP(VARCHAR, VARCHAR[])', cell)
}

function differs(expected: Rows, actual: Rows) {
  const comparison = { rows: 'ordered', because: 'a stored case says so' } as const
  return compareOutcomes(expected, actual, { comparison, profile: duckdb }).kind === 'different'
}

const READS = [
  ['changes_made', readCatalog],
  ['changes', readSnapshots],
] as const

test.each(READS)('%s may list created objects in any order', async (_, read) => {
  const name = fc.string({ unit: fc.constantFrom(...'ab",.\\] ') })
  await fc.assert(
    fc.property(fc.array(name), (names) => {
      expect(differs(read(names), read(names.toReversed()))).toBe(false)
    }),
  )
})

test.each(READS)('any other difference in %s is a mismatch', (_, read) => {
  const expected = read(['t12', 't3'])
  expect(differs(expected, read(['t3']))).toBe(true)
  expect(differs(expected, read(['t3', 't21']))).toBe(true)
  expect(differs(expected, read(['t3', 't12', 't3']))).toBe(true)
  expect(differs(expected, read(['t3', 't12'], { id: 2 }))).toBe(true)
})

test.each(READS)('the order matters in a column other than %s', (_, read) => {
  const options = { column: 'note' }
  expect(differs(read(['a', 'b'], options), read(['b', 'a'], options))).toBe(true)
})
