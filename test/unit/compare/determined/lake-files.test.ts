import { expect, test } from 'vitest'
import { compareOutcomes } from '../../../../src/compare/compare-outcomes.js'
import { determinedBy } from '../../../../src/compare/determined/determine.js'
import type { Rows } from '../../../../src/core/outcome.js'
import { duckdb } from '../../../../src/targets/profile/duckdb.js'

const SIZES = { names: ['data_file_size_bytes', 'delete_file_size_bytes'], type: 'UBIGINT' }
const toRows = (row: readonly (string | null)[], { names, type } = SIZES): Rows => ({
  kind: 'rows',
  columns: names.map((name) => ({
    name,
    type: { kind: 'duckdb', name: type },
  })),
  rows: [row],
})
const LIST = "FROM ducklake_list_files('lake', 't')"

test.each([
  [LIST, ['900', '1248'], false],
  [LIST, ['901', '1248'], true],
  [LIST, ['900', null], true],
  ['FROM my_files', ['900', '1248'], true],
])('%s with the sizes %j differs: %s', (sql, row, isDifferent) => {
  const expected = toRows(['900', '1258'])
  const rules = { comparison: determinedBy({ sql }, expected), profile: duckdb }
  expect(compareOutcomes(expected, toRows(row), rules).kind === 'different').toBe(isDifferent)
})

test.each([
  ['FROM lake.settings()', ['postgres', 'v1'], false],
  ["FROM ducklake_settings('lake')", ['postgres', 'v1'], false],
  ['FROM lake.settings()', ['postgres', 'v2'], true],
  ['FROM lake.settings', ['postgres', 'v1'], true],
])('%s with the row %j differs: %s', (sql, row, isDifferent) => {
  const columns = { names: ['catalog_type', 'extension_version'], type: 'VARCHAR' }
  const expected = toRows(['duckdb', 'v1'], columns)
  const rules = { comparison: determinedBy({ sql }, expected), profile: duckdb }
  expect(compareOutcomes(expected, toRows(row, columns), rules).kind === 'different').toBe(
    isDifferent,
  )
})
