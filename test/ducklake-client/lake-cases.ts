import { catalogInvariants } from '../../oracles/catalog-invariants/catalog-invariants.js'
import { differential } from '../../oracles/differential/differential.js'
import { lakeModel } from '../../oracles/lake-model/lake-model.js'
import { state } from '../../oracles/state/state.js'
import { clock, nextScope } from '../../src/config/surroundings.js'
import { type Plan, planOfSessions } from '../../src/core/plan.js'
import { type Trial, tryPlan } from '../../src/execute/both-sides/trial.js'
import type { Sides } from '../../src/execute/both-sides/trial-settings.js'
import { ducklake } from '../../src/targets/profile/ducklake.js'

/** A busy machine may need half a minute to attach a new lake. */
export const TIMEOUT_MS = 300_000

export type LakeSides = Pick<Sides, 'reference' | 'subject'>

export function tryLakePlan(plan: Plan, sides: LakeSides): Promise<Trial> {
  const oracles = [differential, lakeModel, state, catalogInvariants]
  const settings = { timeoutMs: TIMEOUT_MS, nowNs: clock.nowNs, nextScope }
  return tryPlan(plan, { ...sides, profile: ducklake }, oracles, settings)
}

/** Lists the verdicts that do not agree. */
export function listDisagreements({ verdicts }: Trial) {
  return verdicts.flatMap(({ oracle, verdict }) =>
    verdict.kind === 'agree' ? [] : { oracle: oracle.name, verdict },
  )
}

/** Builds a plan that attaches `LAKE` and runs one statement per line. `b:` selects the second session. */
export function buildLakePlan(script: string): Plan {
  const lines = `ATTACH 'ducklake:LAKE' AS LAKE\n${script}`
    .replaceAll('LAKE', () => '${db:lake}')
    .split(/\n\s*/)
  return planOfSessions(
    lines.map((line) => (line.startsWith('b: ') ? ['b', line.slice(3)] : ['a', line])),
  )
}

const METADATA = '"__ducklake_metadata_LAKE".${schema}'

/** Each write of 20 rows creates a data file, and the second one widens the statistics of both columns. */
export const WRITES_FILES = buildLakePlan(
  `CREATE TABLE LAKE.t (k INTEGER, v INTEGER)
  INSERT INTO LAKE.t SELECT i, i FROM range(20) r(i)
  INSERT INTO LAKE.t SELECT i, i FROM range(20, 40) r(i)
  DELETE FROM LAKE.t WHERE k < 15
  FROM LAKE.t
  SELECT snapshot_id, changes_made FROM ${METADATA}.ducklake_snapshot_changes
  SELECT column_id, min_value, max_value FROM ${METADATA}.ducklake_table_column_stats`,
)

/** Two commits race for one snapshot id. */
export const RACES = buildLakePlan(
  `CREATE TABLE LAKE.t (k INTEGER)
  BEGIN
  INSERT INTO LAKE.t VALUES (1)
  b: INSERT INTO LAKE.t VALUES (2)
  COMMIT
  FROM LAKE.t`,
)

/** Reads a snapshot by its exact time, and after the ids have reached two digits. */
export const TRAVELS = buildLakePlan(
  `CREATE TABLE LAKE.t AS FROM range(20)
  INSERT INTO LAKE.t FROM range(20)
  SET VARIABLE old = (SELECT max(snapshot_time) FROM LAKE.snapshots())
  ${Array.from({ length: 9 }, (_, at) => `INSERT INTO LAKE.t VALUES (${at})`).join('\n')}
  FROM LAKE.t
  FROM LAKE.t AT (TIMESTAMP => getvariable('old'))`,
)
