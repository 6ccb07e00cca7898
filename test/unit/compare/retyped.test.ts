import { expect, test } from 'vitest'
import { retypeColumn } from '../../../src/compare/rows/retyped.js'
import type { DeclaredType, Rows } from '../../../src/core/outcome.js'

const rows = (type: DeclaredType, cell: string): Rows => ({
  kind: 'rows',
  columns: [{ name: 'v', type }],
  rows: [[cell]],
})

test.each([
  ['é𝄞', 'é𝄞'],
  ['è', 'è'],
])('a text that is described as int8 keeps its characters: %s', (sent, read) => {
  const right = rows({ kind: 'duckdb', name: 'VARCHAR' }, 'é𝄞')
  const told = rows({ kind: 'pg', oid: 20, modifier: -1 }, Buffer.from(sent).toString('latin1'))
  expect(retypeColumn(right, told, 0).rows).toEqual([[read]])
})

test('a list of VARIANTs with a wrong OID is compared without the types that the protocol omits', () => {
  const right = rows({ kind: 'duckdb', name: 'VARIANT[]' }, '?"[NULL]" as NULL')
  const told = rows({ kind: 'pg', oid: 0, modifier: -1 }, '{NULL}')
  expect(retypeColumn(right, told, 0).rows).toEqual(right.rows)
})

test('a binary value with a wrong OID is decoded in the format of the expected type', () => {
  const right = rows({ kind: 'duckdb', name: 'DATE' }, '2000-01-02')
  const int8 = { kind: 'pg', oid: 20, modifier: -1, format: 'binary' } as const
  expect(retypeColumn(right, rows(int8, '\0\0\0\x01'), 0).rows).toEqual(right.rows)
  expect(retypeColumn(right, rows(int8, '\0\0\0\x02'), 0).rows).not.toEqual(right.rows)
})
