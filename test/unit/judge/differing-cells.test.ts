import { expect, test } from 'vitest'
import { differingCells } from '../../../src/judge/rows/differing-cells.js'
import type { Cell, DeclaredType, Rows } from '../../../src/model/outcome.js'

const rows = (types: readonly DeclaredType[], row: readonly Cell[]): Rows => ({
  kind: 'rows',
  columns: types.map((type, at) => ({ name: `c${at}`, type })),
  rows: [row],
})

test('beside a wrong value, a number that came in binary for text is not taken for the wrong one', () => {
  const ours = ['INTEGER', 'VARCHAR'].map((name) => ({ kind: 'duckdb', name }) as const)
  const theirs = [23, 25].map((oid) => ({ kind: 'pg', oid, modifier: -1 }) as const)
  const cells = differingCells(rows(ours, ['7', '']), rows(theirs, ['\0\0\0\x07', null]), new Map())
  expect(cells.map(({ column }) => column.name)).toEqual(['c1'])
})
