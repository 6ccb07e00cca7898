import { expect, test } from 'vitest'
import { mapStatements, statementsOf } from '../../../../src/core/plan.js'
import { buildInventoryPlans } from '../../../../workloads/queries/inventory/inventory.js'
import { runInProcess } from '../../../unit/workloads/in-process.js'
import { EVERYTHING } from '../../../unit/workloads/samples.js'

const PLANS = buildInventoryPlans(EVERYTHING)

test('DuckDB answers each query of the inventory', async () => {
  for (const plan of PLANS)
    expect((await runInProcess(plan)).filter(({ got }) => got !== 'ok')).toEqual([])
})

test('no result depends on the order in which the rows are stored', async () => {
  const reverseRows = (sql: string) =>
    sql.replace(/(?<=^INSERT INTO t VALUES \().*(?=\)$)/, (rows) =>
      rows.split('), (').reverse().join('), ('),
    )
  const withTable = PLANS.filter(({ features }) => features.includes('clauses'))
  expect(withTable.flatMap(statementsOf).length).toBeGreaterThan(300)
  for (const plan of withTable) {
    const reversed = mapStatements(plan, (one) => ({ ...one, sql: reverseRows(one.sql) }))
    expect(statementsOf(reversed)[1]).not.toEqual(statementsOf(plan)[1])
    const [stored, other] = [await runInProcess(plan), await runInProcess(reversed)]
    expect(other.slice(2)).toEqual(stored.slice(2))
  }
})
