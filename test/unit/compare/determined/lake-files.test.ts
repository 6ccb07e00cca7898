import { expect, test } from 'vitest'
import { compareOutcomes } from '../../../../src/compare/compare-outcomes.js'
import { determinedBy } from '../../../../src/compare/determined/determine.js'
import type { Rows } from '../../../../src/core/outcome.js'
import { duckdb } from '../../../../src/targets/profile/duckdb.js'

const toRows = (row: readonly (string | null)[]): Rows => ({
  kind: 'rows',
  columns: ['data_file_size_bytes', 'delete_file_size_bytes'].map((name) => ({
    name,
    type: { kind: 'duckdb', name: 'UBIGINT' },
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
