import { expect, test } from 'vitest'
import {
  findDifferingCells,
  findMostSimilarRow,
} from '../../../src/compare/rows/differing-cells.js'
import type { Cell, DeclaredType, Rows } from '../../../src/core/outcome.js'

const rows = (types: readonly DeclaredType[], row: readonly Cell[]): Rows => ({
  kind: 'rows',
  columns: types.map((type, at) => ({ name: `c${at}`, type })),
  rows: [row],
})

test('a correct number in unrequested binary is not mistaken for the wrong value next to it', () => {
  const ours = ['INTEGER', 'VARCHAR'].map((name) => ({ kind: 'duckdb', name }) as const)
  const theirs = [23, 25].map((oid) => ({ kind: 'pg', oid, modifier: -1 }) as const)
  const cells = findDifferingCells(
    rows(ours, ['7', '']),
    rows(theirs, ['\0\0\0\x07', null]),
    new Map(),
  )
  expect(cells.map(({ column }) => column.name)).toEqual(['c1'])
})

test('a misread value is paired with its intended value if the rows are in a different order', () => {
  const name = 'TIMESTAMP WITH TIME ZONE'
  const ours = {
    ...rows([{ kind: 'duckdb', name }], []),
    rows: [['1970-01-01 00:00:00.000000+00'], ['2024-02-29 12:34:56.000000+00']],
  }
  const theirs = {
    ...rows([{ kind: 'pg', oid: 1184, modifier: -1 }], []),
    rows: [['2024-02-29T12:34:56Z'], ['1970-01-01T00:00:00Z']],
  }
  const [cell] = findDifferingCells(ours, theirs, new Map())
  expect(cell?.subject).toBe(`not ${name} (node-postgres reads null): 1970-01-01T00:00:00Z`)
})

test('rows are paired although the name of a type cannot be parsed', () => {
  const { columns } = rows([{ kind: 'duckdb', name: 'STRUCT(' }], [])
  expect(findMostSimilarRow(['a'], [['b'], ['a']], columns)).toEqual(['a'])
})
