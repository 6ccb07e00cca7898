import { expect, test } from 'vitest'
import { COLUMN_TYPES } from '../../../../src/generate/columns/types.js'
import { quoteString } from '../../../../src/sql/identifiers.js'
import { duckdbTextOf } from '../../../../src/values/duckdb/canonical-to-duckdb.js'
import {
  createBinaryReader,
  selectTextReader,
} from '../../../../src/values/postgres/from-pg-binary.js'
import { encodePgBinaryParameter } from '../../../../src/values/postgres/to-pg-binary.js'
import {
  type DuckType,
  getBaseTypeName,
  parseDuckType,
} from '../../../../src/values/types/duck-type.js'
import { SCALAR_NAMES } from '../../../../src/values/types/sql-types.js'
import { PROBED_TYPES } from '../../../../workloads/smoke/values/types.js'
import { useReference } from '../../../unit/values/reference.js'

const reference = useReference()

/** The parts that some types lack, and why they do not need them. */
const EXCEPTIONS: Readonly<
  Record<string, { readonly lacks: readonly string[]; readonly because: string }>
> = {
  TIME_NS: { lacks: ['binary codec'], because: "PostgreSQL's times have microseconds" },
  TIMESTAMP_NS: { lacks: ['binary codec'], because: "PostgreSQL's timestamps have microseconds" },
  '"NULL"': {
    lacks: ['column generator', 'DuckDB decoder', 'text codec', 'binary codec'],
    because: 'its only value is NULL, which no codec sees, and no table has a column of it',
  },
}

/** Types in DuckDB's catalog that are not in the table, and why. */
const NOT_SCALAR: Readonly<Record<string, string>> = {
  ARRAY: 'nested',
  LIST: 'nested',
  MAP: 'nested',
  STRUCT: 'nested',
  UNION: 'nested',
  ENUM: 'each has labels of its own',
  GEOMETRY: "compared by DuckDB's text",
  VARIANT: "compared by DuckDB's text",
  TYPE: 'no value of it can be stored',
}

test.each([...SCALAR_NAMES, 'DECIMAL'])(
  '%s has a generator, a probe and all codecs',
  async (name) => {
    const column = COLUMN_TYPES.find((one) => getBaseTypeName(parseDuckType(one.name)) === name)
    const probed = PROBED_TYPES.find(({ type }) => getBaseTypeName(type) === name)
    const value = column?.edges[0] ?? probed?.edges[0]
    const type = parseDuckType(column?.name ?? probed?.type.name ?? name)
    const has = {
      'column generator': column !== undefined,
      'probed type': probed !== undefined,
      ...(await codecsOf(type, typeof value === 'string' ? value : undefined)),
    }
    const lacks = Object.entries(has).flatMap(([what, isThere]) => (isThere ? [] : [what]))
    expect(lacks).toEqual(EXCEPTIONS[name]?.lacks ?? [])
  },
)

/** A codec counts as present if it reproduces DuckDB's value. */
async function codecsOf(type: DuckType, value: string | undefined) {
  if (value === undefined)
    return { 'DuckDB decoder': false, 'text codec': false, 'binary codec': false }
  const { rows } = await reference.select(
    `SELECT v, v::VARCHAR FROM (SELECT ${quoteString(value)}::${type.name} AS v)`,
  )
  const [canonical, text] = rows[0] as readonly [string, string]
  const sent = encodePgBinaryParameter(type.name, text)
  const received = sent?.bytes && createBinaryReader(type, sent.oid)(sent.bytes.toString('latin1'))
  return {
    'DuckDB decoder': !canonical.startsWith('?') && duckdbTextOf(canonical, type) === text,
    'text codec': selectTextReader(type, 'text')(text) === canonical,
    'binary codec': received === canonical,
  }
}

test("every type in DuckDB's catalog is in the type table", async () => {
  const { rows } = await reference.select('SELECT DISTINCT logical_type FROM duckdb_types()')
  const known = [...SCALAR_NAMES, 'DECIMAL', ...Object.keys(NOT_SCALAR)]
  const names = rows.map(([name]) => (name === 'NULL' ? '"NULL"' : String(name)))
  expect(names.filter((name) => !known.includes(name))).toEqual([])
})
