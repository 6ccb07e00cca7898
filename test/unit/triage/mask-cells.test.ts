import { expect, test } from 'vitest'
import type { Column, Rows } from '../../../src/model/outcome.js'
import { lab } from '../../../src/targets/profile/lab.js'
import { maskCells } from '../../../src/triage/masks/mask-cells.js'

test.each<[string, Column, string]>([
  [
    'a COPY has no column names, so they do not differ',
    { name: '', type: { kind: 'pg', oid: 0, modifier: -1 } },
    'x',
  ],
  [
    'a different column name is kept',
    { name: 'y', type: { kind: 'pg', oid: 25, modifier: -1 } },
    'y',
  ],
])('masking a known value: %s', (_, told, name) => {
  const column: Column = { name: 'x', type: { kind: 'duckdb', name: 'VARCHAR' } }
  const reference: Rows = { kind: 'rows', columns: [column], rows: [['']] }
  const subject: Rows = { kind: 'rows', columns: [told], rows: [[null]] }
  const shows = 'VARCHAR: empty became NULL'
  const [, left] = maskCells(reference, subject, { shows, types: lab.types })
  expect(left.columns).toEqual([{ ...column, name }])
})

test('reordered rows with a second bug keep their own cells', () => {
  const columns = ['INTEGER', 'DATE', 'VARCHAR'].map(
    (name): Column => ({ name, type: { kind: 'duckdb', name } }),
  )
  const result = (...rows: Rows['rows']): Rows => ({ kind: 'rows', columns, rows })
  const reference = result(['1', '2000-01-01', 'a'], ['2', '2000-01-02', 'a'])
  const subject = result(['2', null, 'b'], ['1', null, 'b'])
  const shows = 'DATE: a value became NULL'
  const [, left] = maskCells(reference, subject, { shows, types: lab.types })
  expect(left.rows).toEqual([
    ['2', '2000-01-02', 'b'],
    ['1', '2000-01-01', 'b'],
  ])
})
