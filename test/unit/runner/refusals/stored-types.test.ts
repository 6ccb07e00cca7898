import { expect, test } from 'vitest'
import { parseCase } from '../../../../src/cases/case-file.js'
import type { Plan } from '../../../../src/core/plan.js'
import { StoredTypes } from '../../../../src/runner/refusals/stored-types.js'
import { duckdbGrammar } from '../../../../src/targets/duckdb/grammar.js'

async function learn(types: StoredTypes, table: string, refused: RegExp): Promise<boolean> {
  const grammar = await duckdbGrammar()
  if (!grammar) throw new Error('the installed DuckDB has no usable grammar')
  const { plan } = parseCase(`CREATE TABLE t (${table});`, 'case.sql')
  const isRefused = async (alone: Plan) => refused.test(JSON.stringify(alone.steps))
  return types.learn({ plan, stepIndex: 0, grammar }, isRefused)
}

test('learns that a type is unsupported if it alone makes the table fail', async () => {
  const types = new StoredTypes()
  expect(await learn(types, 'a INTEGER, b HUGEINT', /HUGEINT/)).toBe(true)
  expect(types.all.map(({ needs }) => needs)).toEqual([['stored:HUGEINT']])
})

test('learns nothing if every table fails', async () => {
  const types = new StoredTypes()
  await learn(types, 'a INTEGER, b HUGEINT', /HUGEINT/)
  expect(await learn(types, 'a INTEGER, b DATE, c VARCHAR', /./)).toBe(false)
  expect(types.all).toHaveLength(1)
})
