import { expect, test } from 'vitest'
import { planOfStatements, statementsOf } from '../../../../src/core/plan.js'
import { statement } from '../../../../src/core/statement.js'
import { createDialectFilter } from '../../../../src/triage/reduce/plans/dialects.js'
import { reduceCase } from '../../../../src/triage/reduce/plans/reduce.js'

const translated = statement("SELECT '\\x00\\xff'::bytea, 75", {
  postgres: "SELECT '\\x00ff'::bytea, 75",
})
const original = { header: {}, plan: planOfStatements([statement('SELECT 1'), translated]) }

async function reduceFor(sql: 'postgres' | undefined) {
  const reduction = await reduceCase(
    original,
    async ({ plan }) => ({ fails: statementsOf(plan).some((one) => one.sql.includes('bytea')) }),
    {
      maxExecutions: 200,
      shouldStop: () => false,
      mayFail: createDialectFilter(original, { sql }),
    },
  )
  return statementsOf(reduction.case.plan)
}

test('against PostgreSQL, a translated statement keeps both of its texts', async () => {
  expect(await reduceFor('postgres')).toEqual([translated])
})

test('against other subjects, the unused text is dropped', async () => {
  expect((await reduceFor(undefined)).map(({ postgres }) => postgres)).toEqual([undefined])
})
