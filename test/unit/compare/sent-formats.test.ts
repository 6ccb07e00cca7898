import { expect, test } from 'vitest'
import { compareRows } from '../../../src/compare/rows/compare-rows.js'
import { listPrimaryFailures } from '../../../src/core/assertion.js'
import type { Row, Rows } from '../../../src/core/outcome.js'
import { generic } from '../../../src/targets/profile/generic.js'
import { isByteEncodedType } from '../../../src/values/postgres/cell-encoding.js'

const RULES = { comparison: { rows: 'bag', because: 'a test' }, profile: generic } as const

function right(types: readonly string[], row: Row): Rows {
  const columns = types.map((name) => ({ name: 'v', type: { kind: 'duckdb', name } }) as const)
  return { kind: 'rows', columns, rows: [row] }
}

function sent(oids: readonly number[], row: Row, format?: 'binary'): Rows {
  const columns = oids.map(
    (oid) => ({ name: 'v', type: { kind: 'pg', oid, modifier: -1, format } }) as const,
  )
  return { kind: 'rows', columns, rows: [row] }
}

function compare(...given: Parameters<typeof compareRows>) {
  const all = listPrimaryFailures(compareRows(...given).assertions)
  return { all, difference: all[0] }
}

test('non-ASCII text that is described as binary is a wrong format, not a wrong value', () => {
  const subject = sent([1009], [Buffer.from('{𝄞}').toString('latin1')], 'binary')
  const { difference } = compare(right(['VARCHAR[]'], ['["𝄞"]']), subject, RULES)
  expect(difference?.summary).toBe('results are described as binary and come as text')
})

test.each([undefined, 'binary'] as const)(
  'a wrong four-character text is not decoded as a binary FLOAT; described as %s',
  (format) => {
    const { difference } = compare(right(['FLOAT'], ['inf']), sent([700], ['+Inf'], format), RULES)
    expect(difference?.summary).toBe('expected (inf), got (not FLOAT: +Inf)')
  },
)

test('a column in the wrong format is not reported as a second wrong value', () => {
  const { all } = compare(
    right(['INTEGER', 'VARCHAR'], ['0', '']),
    sent([23, 25], ['0', null], 'binary'),
    RULES,
  )
  expect(all.map(({ code, facts }) => [code, facts?.type])).toEqual([
    ['wrong-value', 'VARCHAR'],
    ['misdescribed-format', undefined],
  ])
})

test.each([
  ['DOUBLE', 701, '2', '4000000000000000'],
  ['INTEGER', 23, '50089', '0000c3a9'],
  ['INTEGER', 23, '-1', 'ffffffff'],
])('binary that is described as text: %s', (type, oid, value, hex) => {
  // Decode the bytes as the client does.
  const encoding = isByteEncodedType({ kind: 'pg', oid, modifier: -1 }) ? 'latin1' : 'utf8'
  const subject = sent([oid], [Buffer.from(hex, 'hex').toString(encoding)])
  const { difference } = compare(right([type], [value]), subject, RULES)
  expect(difference?.summary).toBe('results are described as text and come as binary')
})

test('a garbled cell does not affect the correct cells of its column', () => {
  const reference = { ...right(['INTEGER[]'], []), rows: [['[]'], ['[1]']] }
  const subject = { ...sent([1007], [], 'binary'), rows: [['{}'], ['{\u0001}']] }
  expect(compare(reference, subject, RULES).difference?.summary).toMatch(/^expected \(\[1\]\), got/)
})

test.each([
  ['POINT (1 2)', undefined],
  ['POINT (1 3)', 'value'],
])('a GEOMETRY as the text of a bytea is compared by its value: %s', (value, mismatch) => {
  const subject = sent([17], ['\\x0101000000000000000000f03f0000000000000040'])
  expect(compare(right(['GEOMETRY'], [`?"${value}"`]), subject, RULES).difference?.mismatch).toBe(
    mismatch,
  )
})

test.each([
  [String.raw`\x00\xFF`, ['wrong-value']],
  ['\x00\xff', ['misdescribed-format']],
])('a BLOB sent as %j beside a printable one is: %s', (cell, codes) => {
  const reference = { ...right(['BLOB'], []), rows: [[String.raw`\x61`], [String.raw`\x00ff`]] }
  const { all } = compare(reference, { ...sent([17], []), rows: [['a'], [cell]] }, RULES)
  expect(all.map(({ code }) => code)).toEqual(codes)
})
