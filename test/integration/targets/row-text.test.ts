import { type DuckDBConnection, DuckDBInstance } from '@duckdb/node-api'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { buildRowTextSql } from '../../../src/targets/row-text.js'

let instance: DuckDBInstance
let connection: DuckDBConnection

beforeAll(async () => {
  instance = await DuckDBInstance.create(':memory:', { threads: '1' })
  connection = await instance.connect()
})
afterAll(() => {
  connection.closeSync()
  instance.closeSync()
})

/** Serializes each row of a query. */
async function textsOf(query: string): Promise<readonly string[]> {
  const described = await connection.runAndReadAll(`DESCRIBE ${query}`)
  const columns = described.getRows().map(([name, type]) => ({
    name: String(name),
    type: String(type),
  }))
  const texts = await connection.runAndReadAll(
    `SELECT ${buildRowTextSql('r', columns)} FROM (${query}) AS r`,
  )
  return texts.getRows().map(([text]) => String(text))
}

test('serializes every DuckDB type, and NULL differently from any value', async () => {
  const names = await connection.runAndReadAll('DESCRIBE FROM test_all_types()')
  for (const [name] of names.getRows()) {
    const texts = await textsOf(`SELECT "${name}" FROM test_all_types()`)
    expect(texts.at(-1), String(name)).toBe('\u001e')
    expect(new Set(texts).size, String(name)).toBe(3)
  }
})

test('does not quote strings inside nested values', async () => {
  const [text] = await textsOf(String.raw`SELECT ['a\b', 'it''s'] AS l, {'a': 'x, y'} AS s`)
  expect(text).toContain(String.raw`a\b`)
  expect(text).toContain("it's")
  expect(text).not.toContain("'x, y'")
})

test.each([
  ["['']", '[]::VARCHAR[]'],
  ["['NULL']", '[NULL]::VARCHAR[]'],
  ["['a', 'b']", "['a, b']"],
  ['[[1], [2]]', '[[1, 2]]'],
  ["{'a': 1, 'b': NULL::INTEGER}", "{'a': NULL::INTEGER, 'b': 1}"],
  ["MAP {'a': 'b'}", "MAP {'b': 'a'}"],
  ['[0.0::DOUBLE]', "['-0'::DOUBLE]"],
  ["[INTERVAL '1' MONTH]", "[INTERVAL '30' DAY]"],
])('%s and %s serialize differently', async (one, other) => {
  expect(await textsOf(`SELECT ${one} AS v`)).not.toEqual(await textsOf(`SELECT ${other} AS v`))
})
