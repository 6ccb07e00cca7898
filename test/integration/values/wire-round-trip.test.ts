import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Cell } from '../../../src/core/outcome.js'
import { applyProjection } from '../../../src/values/compare/projection.js'
import { columnReader } from '../../../src/values/postgres/column-reader.js'
import { encodePgBinaryParameter } from '../../../src/values/postgres/to-pg-binary.js'
import { wireCanonical } from '../../../src/values/postgres/wire-canonical.js'
import { parseDuckType } from '../../../src/values/types/duck-type.js'
import { anyExpression, SCALARS } from '../../unit/values/expressions.js'
import { useWire, type WireColumn } from '../../unit/values/wire.js'

const wire = useWire()

/** Expects the same canonical text in process, in text format and in binary. The protocol drops tags. */
function expectOneValue({ type, canonical, text, binary }: WireColumn): void {
  const duckType = parseDuckType(type)
  const expected = canonical.map((cell) => applyProjection(cell, duckType, 'untagged'))
  const inText = text.cells.map(columnReader(duckType, text.type))
  const inBinary = binary.cells.map(columnReader(duckType, binary.type))
  expect({ type, inText, inBinary }).toEqual({ type, inText: expected, inBinary: expected })
  const alone = text.cells.map((cell) => wireCanonical(cell, text.type))
  expect(binary.cells.map((cell) => wireCanonical(cell, binary.type))).toEqual(alone)
}

test.each(Object.entries(SCALARS))(
  '%s: decodes the same in process, in text and in binary',
  async (_, value) => {
    await fc.assert(
      fc.property(fc.array(value, { minLength: 1, maxLength: 60 }), async (values) => {
        const list = [...values, 'NULL'].map((sql) => `(${sql})`).join(', ')
        const [column] = await wire.columns(`SELECT v FROM (VALUES ${list}) AS t(v)`)
        expectOneValue(column as WireColumn)
      }),
      { numRuns: 4 },
    )
  },
)

test('nested values of any type', async () => {
  await fc.assert(
    fc.property(fc.array(anyExpression, { minLength: 1, maxLength: 12 }), async (all) => {
      const columns = await wire.columns(`SELECT ${all.map((sql, at) => `${sql} AS c${at}`)}`)
      for (const column of columns) expectOneValue(column)
    }),
    { numRuns: 40 },
  )
})

test("every type of DuckDB's own test_all_types()", async () => {
  // PostgreSQL's binary format cannot hold the range limits of these types, so the lab rejects them.
  const sql = `SELECT * EXCLUDE (date, timestamp, timestamp_s, timestamp_ms, timestamp_tz, date_array,
    timestamp_array, timestamptz_array) FROM test_all_types()`
  const columns = await wire.columns(sql)
  expect(columns.length).toBeGreaterThan(40)
  for (const column of columns) expectOneValue(column)
})

test.each([
  "[row(1, 'x'), NULL, row(NULL, '')]",
  "map {row(1, 2): [row('NULL', row(3.5::DOUBLE, 4))]}",
  "array_value(row(DATE '0044-03-15 (BC)', 1), row(NULL, 2))",
  'union_value(u := row(1, [row(2, 3)]))',
  "row(row(row('it''s', '\"')))",
  "{'__proto__': 1, 'x': [2]}",
  "'a' || chr(0) || 'b'",
  '[chr(0), chr(65279)]',
  "''::BLOB",
  "[[], NULL, ['{}', '{', ',']]",
  'NULL',
  '[]',
  '[NULL]',
])('%s', async (expression) => {
  for (const column of await wire.columns(`SELECT ${expression} AS v`)) expectOneValue(column)
})

test.each(Object.entries(SCALARS))(
  '%s: a binary parameter has the same bytes as the value that its text casts to',
  async (type, value) => {
    await fc.assert(
      fc.property(fc.array(value, { minLength: 1, maxLength: 30 }), async (values) => {
        const list = values.map((sql) => `(${sql})`).join(', ')
        for (const suffix of ['', '[]']) {
          const shown = suffix === '' ? 'v' : '[v, NULL]'
          const [column, texts] = await wire.columns(
            `SELECT x, x::VARCHAR FROM (SELECT ${shown} AS x FROM (VALUES ${list}) AS t(v))`,
          )
          expectSameBytes(type + suffix, column as WireColumn, texts?.canonical ?? [])
        }
      }),
      { numRuns: 3 },
    )
  },
)

function expectSameBytes(type: string, { binary }: WireColumn, texts: readonly Cell[]): void {
  for (const [at, text] of texts.entries()) {
    const sent = encodePgBinaryParameter(type, text)
    if (sent === undefined) {
      expect(NO_BINARY_FORM).toContain(type)
      continue
    }
    const cell = binary.cells[at] as string
    expect([type, text, sent.oid, sent.bytes?.toString('hex')]).toEqual([
      type,
      text,
      binary.type.kind === 'pg' && binary.type.oid,
      Buffer.from(cell, 'latin1').toString('hex'),
    ])
  }
}

const NO_BINARY_FORM = Object.keys(SCALARS)
  .filter((type) => /^(?:TIME_NS|TIMESTAMP_NS|ENUM|GEOMETRY|VARIANT)/.test(type))
  .flatMap((type) => [type, `${type}[]`])
  .concat('JSON[]')
