import { expect, test } from 'vitest'
import type { Case } from '../../../../../src/core/case.js'
import { statement } from '../../../../../src/core/statement.js'
import { duckdbGrammar } from '../../../../../src/targets/duckdb/grammar.js'
import { reduceWhile } from '../reduce-while.js'

test('reduces an INSERT of thousands of rows to one, with few long candidates', async () => {
  const rows = Array.from({ length: 5_000 }, (_, at) => `(${at}, 'x${at}')`)
  const sql = `INSERT INTO t VALUES ${rows.join(', ')} RETURNING a`
  const original: Case = {
    header: { oracle: 'differential' },
    plan: {
      sessions: [{ name: 'a', node: 'any' }],
      steps: [{ kind: 'statement', session: 'a', statement: statement(sql) }],
      features: [],
    },
  }
  const textOf = ({ plan: { steps } }: Case) =>
    steps.map((step) => (step.kind === 'statement' ? step.statement.sql : '')).join()
  let characters = 0
  const holds = async (one: Case) => {
    characters += textOf(one).length
    return textOf(one).includes("'x3210'")
  }
  const result = await reduceWhile(original, holds, {
    maxExecutions: 10_000,
    shouldStop: () => false,
    grammar: await duckdbGrammar(),
  })
  expect(result.minimal).toBe(true)
  expect(textOf(result.case).length).toBeLessThan(50)
  expect(characters).toBeLessThan(8 * sql.length)
})
