import { type DuckDBConnection, DuckDBInstance } from '@duckdb/node-api'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { notCalledBecause } from '../../../bench/parts/not-called.js'
import { diceOf } from '../../../src/generate/dice.js'
import {
  buildScope,
  drawFormCall,
  drawTypedExpression,
  wrapInTry,
} from '../../../src/generate/queries/expressions.js'
import { getSharedVocabulary } from '../../../src/generate/queries/functions/forms.js'
import { formatCastLiteral, QUERY_TYPES } from '../../../src/generate/queries/functions/types.js'
import { checkOnGrowingSample } from '../../unit/workloads/samples.js'

const types = [...QUERY_TYPES.values()]
const EXPRESSION_COUNT = 25

let instance: DuckDBInstance
let connection: DuckDBConnection

beforeAll(async () => {
  instance = await DuckDBInstance.create(':memory:', { threads: '1' })
  connection = await instance.connect()
  // This optimizer moves repeated expressions out of TRY (docs/appendix/upstream-bugs.md).
  await connection.run("SET disabled_optimizers = 'common_subexpressions'")
  const columns = types.map((type, at) => {
    const values = [...type.usual, 'NULL'].map((value) => formatCastLiteral(type, value))
    return `unnest([${values.join(', ')}]) AS c${at}`
  })
  await connection.run(`CREATE TABLE t AS SELECT ${columns.join(', ')}`)
})

afterAll(() => instance.closeSync())

test('every deterministic function of the bundled DuckDB is in the table, or is skipped with a reason', async () => {
  const { scalars, collations, aggregates, windows } = getSharedVocabulary()
  const known = new Set(
    [...scalars, ...collations, ...aggregates, ...windows].map(([one]) => one?.name),
  )
  const result = await connection.runAndReadAll(`
    SELECT DISTINCT function_name FROM duckdb_functions()
    WHERE internal AND function_type IN ('scalar', 'aggregate') AND stability = 'CONSISTENT'`)
  const names = result.getRowsJson().map(([name]) => String(name))
  const missing = names.filter((name) => !known.has(name) && notCalledBecause(name) === undefined)
  expect(missing, 'npm run functions updates the table').toEqual([])
})

test.each(types.map(({ key }) => key))(
  'expressions of type %s bind, have this type and rarely fail',
  async (key) => {
    const scope = buildScope(
      types.map((type, at) => ({ sql: `t.c${at}`, type: type.key, hasEdges: false })),
    )
    const expected = await typeOf(`NULL::${QUERY_TYPES.get(key)?.sql}`)
    await checkOnGrowingSample(EXPRESSION_COUNT, async (length) => {
      const dice = diceOf(11)
      const drawn = Array.from({ length }, (_, at) =>
        wrapInTry(drawTypedExpression(key, scope, at % 4, dice)),
      )
      expect(drawn.filter((sql) => /^TRY\(.*(?:coalesce|ifnull)\(/.test(sql))).toEqual([])
      const found = await Promise.all(drawn.map(typeOf))
      const others = drawn.filter((_, at) => found[at] !== expected)
      expect(others.length, others.join('\n')).toBeLessThanOrEqual(length / EXPRESSION_COUNT)
      expect(new Set(drawn).size).toBeGreaterThan(length / 5)
    })
  },
)

/** The type of an expression that succeeds for every row; its error otherwise. */
async function typeOf(sql: string): Promise<string> {
  try {
    await connection.run(`SELECT ${sql} AS v FROM t`)
    const result = await connection.runAndReadAll(
      `SELECT typeof(v) FROM (SELECT ${sql} AS v FROM t) LIMIT 1`,
    )
    return String(result.getRowsJson()[0]?.[0])
  } catch (error) {
    return (error as Error).message
  }
}

test('functions that crash DuckDB on computed arguments get only columns and constants', () => {
  const scope = buildScope([{ sql: 'a.l', type: 'text[]', hasEdges: false }])
  const forms = getSharedVocabulary()
    .scalars.flat()
    .filter(({ isFragile }) => isFragile)
  expect(new Set(forms.map(({ name }) => name))).toEqual(
    new Set(['list_select', 'array_select', 'struct_keys']),
  )
  const dice = diceOf(5)
  const calls = forms.flatMap((form) =>
    Array.from({ length: 200 }, () => drawFormCall(form, scope, 3, dice).sql),
  )
  expect(new Set(calls)).toEqual(
    new Set([
      ...['list', 'array'].flatMap((kind) => [
        `${kind}_select([1, 2, 3]::INTEGER[], [1, 2]::BIGINT[])`,
        `${kind}_select(a.l, [1, 2]::BIGINT[])`,
      ]),
      "struct_keys({'a': 1, 'b': 'x'}::STRUCT(a INTEGER, b VARCHAR))",
    ]),
  )
})
