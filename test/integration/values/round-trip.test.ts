import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { quoteString } from '../../../src/sql/identifiers.js'
import { applyProjection } from '../../../src/values/compare/projection.js'
import { columnReader, createCellDecoder } from '../../../src/values/postgres/column-reader.js'
import { parseDuckType } from '../../../src/values/types/duck-type.js'
import { oddText, SCALARS } from '../../unit/values/expressions.js'
import { useReference } from '../../unit/values/reference.js'

const reference = useReference()

const cast = (type: string) => (value: unknown) => `${quoteString(String(value))}::${type}`

/** Random SQL expressions by type. A VARIANT's text does not reveal its type (see lostOnWire). */
const EXPRESSIONS: Readonly<Record<string, fc.Arbitrary<string>>> = {
  ...SCALARS,
  'VARCHAR[]': fc
    .array(fc.option(oddText), { maxLength: 4 })
    .map((items) => `[${items.map((s) => (s === null ? 'NULL' : quoteString(s)))}]::VARCHAR[]`),
  'BLOB[]': fc
    .array(SCALARS.BLOB as fc.Arbitrary<string>, { maxLength: 3 })
    .map((blobs) => `[${blobs}]::BLOB[]`),
  STRUCT: fc
    .tuple(
      fc.option(oddText),
      fc.option(fc.date({ min: new Date(0), max: new Date(1e12), noInvalidDate: true })),
      oddText,
    )
    .map(
      ([a, b, c]) =>
        `{'a': ${a === null ? 'NULL' : quoteString(a)}::VARCHAR, 'b c': ${
          b === null ? 'NULL' : quoteString(b.toISOString().slice(0, 19))
        }::TIMESTAMP, 'it''s': [{'x': ${quoteString(c)}}]}`,
    ),
  MAP: fc
    .uniqueArray(fc.tuple(oddText, fc.double()), { maxLength: 3, selector: ([key]) => key })
    .map(
      (entries) =>
        `map([${entries.map(([k]) => quoteString(k))}]::VARCHAR[], [${entries.map(([, v]) => cast('DOUBLE')(v))}]::DOUBLE[])`,
    ),
}

test.each(Object.entries(EXPRESSIONS))(
  '%s: decoding the text of a DuckDB value gives the same canonical value',
  async (_, expression) => {
    await fc.assert(
      fc.property(fc.array(expression, { minLength: 1, maxLength: 40 }), async (values) => {
        const list = values.map((value) => `(${value})`).join(', ')
        const { columns, rows } = await reference.select(
          `SELECT v, v::VARCHAR FROM (VALUES ${list}) AS t(v)`,
        )
        const type = columns[0]?.type
        if (type?.kind !== 'duckdb') throw new Error('a reference has DuckDB types')
        const duckType = parseDuckType(type.name)
        const read = columnReader(duckType, { kind: 'pg', oid: 25, modifier: -1 })
        expect(rows.map(([, cell]) => read(cell ?? null))).toEqual(
          rows.map(([canonical]) => applyProjection(canonical ?? null, duckType, 'untagged')),
        )
      }),
      { numRuns: 5 },
    )
  },
)

test.each(['VARCHAR[]', 'BLOB[]', 'STRUCT', 'MAP'])(
  "%s: DuckDB's to_json output decodes to the original value in a json column",
  async (name) => {
    const values = await fc.sample(EXPRESSIONS[name] as fc.Arbitrary<string>, {
      numRuns: 100,
      seed: 1,
    })
    const list = values.map((value) => `(${value})`).join(', ')
    const { columns, rows } = await reference.select(
      `SELECT v, to_json(v), json_pretty(to_json(v)) FROM (VALUES ${list}) AS t(v)`,
    )
    const type = columns[0]?.type
    if (type?.kind !== 'duckdb') throw new Error('a reference has DuckDB types')
    const read = createCellDecoder(parseDuckType(type.name), { kind: 'pg', oid: 114, modifier: -1 })
    for (const [value, ...texts] of rows)
      expect(texts.map((text) => read(text ?? ''))).toEqual([value, value])
  },
)

test.each([
  [114, '{"a":[1,null]}', '{"a": [1, NULL]}'],
  [114, '{"a":["x"]}', 'not STRUCT("a" INTEGER[]): {"a":["x"]}'],
  [114, '{"\\q":[]}', 'not STRUCT("a" INTEGER[]): {"\\q":[]}'],
  [114, "{'a': [1]}", `not STRUCT("a" INTEGER[]) (JSON.parse refuses it): {'a': [1]}`],
  [25, '{"a":[1]}', 'not STRUCT("a" INTEGER[]): {"a":[1]}'],
])('a struct with the OID %i and the text %s is read as %s', (oid, text, read) => {
  const type = parseDuckType('STRUCT("a" INTEGER[])')
  expect(columnReader(type, { kind: 'pg', oid, modifier: -1 })(text)).toBe(read)
})
