import { nextScope } from '../../src/config/surroundings.js'
import { planOfCase } from '../../src/generate/sample.js'
import { selectByName, WORKLOADS } from '../../src/runner/registry.js'
import { probeSharedSql } from '../../src/runner/shared-sql.js'
import { runInProcess } from '../../test/unit/workloads/in-process.js'
import { contextOf } from '../mutant-runs/one-campaign.js'
import { openBoth } from '../sides.js'

/** Returns the statements per CPU second of one in-process DuckDB, on the first cases of a run. */
export async function measureBareRate(name: string, seed: bigint, cases: number): Promise<number> {
  const { sides, close } = await openBoth('duckdb')
  const sql = await probeSharedSql(sides, nextScope).finally(close)
  const context = { ...contextOf(sides), sql }
  const plans = selectByName(WORKLOADS, [name], 'workload').flatMap((workload) =>
    Array.from({ length: cases }, (_, index) => planOfCase(workload, context, { seed, index })),
  )
  const before = process.cpuUsage()
  let statements = 0
  for (const plan of plans) statements += (await runInProcess(plan)).length
  const { user, system } = process.cpuUsage(before)
  return statements / ((user + system) / 1e6)
}
