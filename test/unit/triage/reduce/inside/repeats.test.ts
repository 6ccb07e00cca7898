import { expect, test } from 'vitest'
import { planOfStatements, statementsOf } from '../../../../../src/core/plan.js'
import { statement } from '../../../../../src/core/statement.js'
import { reduceWhile } from '../reduce-while.js'

const LONG = `"${'long text '.repeat(400)}`
const original = {
  header: {},
  plan: planOfStatements([
    statement(`INSERT INTO t VALUES ('[''${LONG}'']')`),
    statement('DELETE FROM t WHERE c[1] = $1', { params: [{ type: 'VARCHAR', text: LONG }] }),
  ]),
}

/** Returns the parameter's length after a reduction in which it must equal the list's element. */
async function reduceWhileLongerThan(length: number, maxExecutions: number) {
  const reduction = await reduceWhile(
    original,
    async ({ plan }) => {
      const [insert, remove] = statementsOf(plan)
      const value = remove?.params[0]?.text ?? ''
      return value.length > length && insert?.sql.includes(`'[''${value}'']'`) === true
    },
    { maxExecutions, shouldStop: () => false },
  )
  return statementsOf(reduction.case.plan)[1]?.params[0]?.text?.length
}

test('long values in lists and parameters shrink together, in the first executions', async () => {
  expect(await reduceWhileLongerThan(0, 3)).toBe('"long text '.length)
})

test('a value whose length matters ends within twice that length', async () => {
  expect(await reduceWhileLongerThan(600, 200)).toBe(1001)
})
