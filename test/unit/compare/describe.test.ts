import { expect, test } from 'vitest'
import { describeChange } from '../../../src/compare/describe.js'
import type { Column } from '../../../src/core/outcome.js'

const COLUMNS: readonly Column[] = ['k', 'f', 'v'].map((name) => ({
  name,
  type: { kind: 'duckdb', name: 'VARCHAR' },
}))
const long = 'x'.repeat(100_000)

test('a short row is shown whole', () => {
  const change = [
    ['1', null, 'a'],
    ['1', null, 'b'],
  ] as const
  expect(describeChange(COLUMNS, change)).toBe('expected (1 | NULL | a), got (1 | NULL | b)')
})

test('only the changed part of a long row is shown', () => {
  const change = [
    ['1', '0.1', `${long}abc${long}`],
    ['1', '0.2', `${long}abd${long}`],
  ] as const
  const shown = describeChange(COLUMNS, change, 2)
  expect(shown).toMatch(/^in column v at character 100003, expected …x{8}abcx+…, got …x{8}abdx+…$/)
  expect(shown.length).toBeLessThan(200)
})

test('a column that is named after a long value leaves room for the change', () => {
  const columns = COLUMNS.map((column) => ({ ...column, name: `'${long}'` }))
  const cut = (...others: readonly string[]) =>
    describeChange(columns, [
      [long, ...others],
      [long.slice(0, 65_536), ...others],
    ])
  expect(cut('')).toMatch(/^in column 'x{28}… at character 65537, expected …x{60}…, got …x{10}$/)
  expect(cut()).toMatch(/^at character 65537, expected …x{60}…, got …x{10}$/)
})

test('a long cell that became NULL', () => {
  const change = [
    ['1', '0.1', long],
    ['1', '0.1', null],
  ] as const
  expect(describeChange(COLUMNS, change)).toMatch(/^in column v, expected x{60}…, got NULL$/)
})
