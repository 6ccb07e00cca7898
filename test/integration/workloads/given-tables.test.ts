import { type DuckDBConnection, DuckDBInstance } from '@duckdb/node-api'
import { expect, test } from 'vitest'
import type { Statement } from '../../../src/core/statement.js'
import { drawValue } from '../../../src/generate/columns/scalar.js'
import { COLUMN_TYPES } from '../../../src/generate/columns/types.js'
import { diceOf } from '../../../src/generate/dice.js'
import { createQueryGenerator } from '../../../src/generate/queries/given-tables.js'
import { quoteString } from '../../../src/sql/identifiers.js'
import { checkOnGrowingSample } from '../../unit/workloads/samples.js'

const CASES = 20
const QUERIES = 12

test('queries over given tables are valid, and their results do not depend on the row order', () =>
  checkOnGrowingSample(CASES, async (count) => {
    const errors: string[] = []
    for (let seed = 0; seed < count; seed += 1) {
      const dice = diceOf(seed)
      const types = Array.from({ length: 1 + dice.below(4) }, () => dice.pick(COLUMN_TYPES))
      const columns = types.map(({ name }, at) => ({ name: `"c ${at}"`, type: name }))
      const rows = Array.from({ length: 6 }, () => {
        const texts = types.map((type) => drawValue(type, dice).text)
        return `(${texts.map((text) => (text === null ? 'NULL' : quoteString(text.slice(0, 500))))})`
      })
      const generate = createQueryGenerator({}, dice)
      const queries = Array.from({ length: QUERIES }, () =>
        generate([{ name: '"T 1"', columns }], dice),
      )
      const create = `CREATE TABLE "T 1" (${columns.map(({ name, type }) => `${name} ${type}`)})`
      const run = (order: readonly string[]) =>
        runQueries(`${create}; INSERT INTO "T 1" VALUES ${order}`, queries, errors)
      expect(await run(rows.toReversed())).toEqual(await run(rows))
    }
    expect(errors.length / (2 * count * QUERIES), errors.join('\n')).toBeLessThan(0.05)
  }))

async function runQueries(
  setup: string,
  queries: readonly Statement[],
  errors: string[],
): Promise<readonly unknown[]> {
  const instance = await DuckDBInstance.create(':memory:', { threads: '1' })
  try {
    const connection = await instance.connect()
    await connection.run(setup)
    const results: unknown[] = []
    for (const query of queries) {
      const rows = await readRows(connection, query).catch((error: Error) => {
        errors.push(error.message)
      })
      results.push([query.sql, rows])
    }
    return results
  } finally {
    instance.closeSync()
  }
}

async function readRows(
  connection: DuckDBConnection,
  { sql, compare }: Statement,
): Promise<readonly string[]> {
  const result = await connection.runAndReadAll(`SELECT COLUMNS(*)::VARCHAR FROM (${sql})`)
  const rows = result.getRows().map((row) => JSON.stringify(row))
  return compare?.rows === 'ordered' ? rows : rows.toSorted()
}
