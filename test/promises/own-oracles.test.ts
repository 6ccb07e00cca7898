import { expect, test } from 'vitest'
import { decodeEvidenceValues } from '../../src/compare/rows/read-values.js'
import type { Evidence, History } from '../../src/core/history.js'
import { comparableRows, type Rows, wireCanonical } from '../../src/index.js'

const ids = { name: 'ids', type: { kind: 'pg', oid: 1016, modifier: -1 } } as const
const total = { name: 'total', type: { kind: 'pg', oid: 20, modifier: -1 } } as const
const isOpen = { name: 'is_open', type: { kind: 'pg', oid: 16, modifier: -1 } } as const

const BIG_7 = '\0\0\0\0\0\0\0\u0007'
const IDS_7 = `\0\0\0\u0001\0\0\0\0\0\0\0\u0014\0\0\0\u0001\0\0\0\u0001\0\0\0\u0008${BIG_7}`

const IN_TEXT: Rows = { kind: 'rows', columns: [total, isOpen, ids], rows: [['7', 't', '{7}']] }
const IN_BINARY: Rows = {
  kind: 'rows',
  columns: IN_TEXT.columns.map(({ name, type }) => ({ name, type: { ...type, format: 'binary' } })),
  rows: [[BIG_7, '\u0001', IDS_7]],
}
const RIGHT: Rows = {
  kind: 'rows',
  columns: ['BIGINT', 'BOOLEAN', 'BIGINT[]'].map((name) => ({
    name,
    type: { kind: 'duckdb', name },
  })),
  rows: [['7', 'true', '[7]']],
}

/** The result as a custom oracle receives it. */
function seen(answer: Rows): Rows {
  const history = { records: [{ outcomes: [answer] }] } as unknown as History
  const evidence = { reference: history, subject: history } as Evidence
  return decodeEvidenceValues(evidence).subject.records[0]?.outcomes[0] as Rows
}

test.each([
  ['text', IN_TEXT],
  ['binary', IN_BINARY],
])('a custom oracle gets decoded %s values, and decoding them again changes nothing', (_, sent) => {
  const { rows, columns } = seen(sent)
  expect(rows).toEqual([['7', 'true', '[7]']])
  expect(columns.map(({ type }) => type.kind === 'pg' && type.oid)).toEqual([20, 16, 1016])
  const decoded = columns.map(({ type }, at) => wireCanonical(rows[0]?.[at] ?? null, type))
  expect(decoded).toEqual(['7', 'true', '[7]'])
  const both = comparableRows(RIGHT, seen(sent))
  expect(both.subject).toEqual(both.reference)
})

test('leaves a cell unchanged if it is invalid for its type', () => {
  const broken = { ...IN_BINARY, rows: [['\0', '\u0001', null]] }
  expect(seen(broken).rows).toEqual([['\0', 'true', null]])
  expect(seen(broken).columns[0]).toEqual(IN_BINARY.columns[0])
})
