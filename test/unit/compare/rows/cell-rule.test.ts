import { expect, test } from 'vitest'
import { applyRules } from '../../../../src/compare/rows/cell-rule.js'

function asBag(cell: string) {
  const columns = [{ name: 'c', type: { kind: 'duckdb', name: 'VARIANT[]' } }] as const
  return applyRules([[cell]], columns, [{ index: 0, rule: 'bag' }]).rows[0]?.[0]
}

test("a list in DuckDB's own text agrees in any order, and can still be read", () => {
  expect(asBag('?"[b, [2, 1], a]" as "y", "x", "z"')).toBe(
    asBag('?"[a, b, [2, 1]]" as "z", "y", "x"'),
  )
  expect(asBag('?"[b, NULL]"')).toBe('?"[NULL, b]"')
  expect(asBag('?"[ab, c]"')).not.toBe(asBag('?"[a, bc]"'))
})
