import { commitOrder } from '../../oracles/commit-order/commit-order.js'
import { parseCase } from '../../src/cases/case-file.js'
import { mismatchesIn } from '../../src/core/verdict.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import type { Sides } from '../../src/execute/both-sides/trial-settings.js'
import { buildTrialSettings } from '../../src/runner/build-trial-settings.js'
import { buildCatalogCreationSql } from '../../workloads/ducklake-metadata/catalog/creation.js'
import { substituteLakeSchema } from '../../workloads/ducklake-writers/client-routines.js'

const WRITERS = [0, 1, 2, 3]
const TIMEOUT_MS = 60_000
/** The clients' timing decides whether a run has a lost race or a stale read. */
const RUNS_MAX = 30

/** Four writers commit three times each while a watcher polls a standby, and then both nodes are read. */
const CASE = substituteLakeSchema(`-- goldeneye case 1
${WRITERS.map((n) => `-- @session w${n}\n-- @node writer`).join('\n')}
-- @session r0
-- @node 0
-- @session r1
-- @node 1
-- @session v1
-- @node reader
-- @session w0
CREATE SCHEMA IF NOT EXISTS {M};
-- @batch
${buildCatalogCreationSql({ spec: '1.0', encrypted: false })}
-- @end
${WRITERS.map((n) => `-- @client w${n} ducklake-writer {"number":${n},"seed":${n},"commits":3,"reads":0,"waitMs":10}`).join('\n')}
-- @client v1 ducklake-watcher {"writers":${WRITERS.length},"waitMs":20,"reads":0}
-- @session r0
SELECT max(snapshot_id) FROM {M}.ducklake_snapshot;
-- @client r0 ducklake-reader {}
-- @client r1 ducklake-reader {"apart":true}
`)

/** Runs concurrent DuckLake writers until `commit-order` reports a mismatch, and returns its kind. */
export async function findCommitOrderMismatch(sides: Sides): Promise<string | undefined> {
  const { plan } = parseCase(CASE, 'writers.sql')
  for (let run = 0; run < RUNS_MAX; run += 1) {
    const { verdicts } = await tryPlan(plan, sides, [commitOrder], buildTrialSettings(TIMEOUT_MS))
    const [first] = verdicts.flatMap(({ verdict }) => mismatchesIn(verdict))
    if (first) return first.mismatch
  }
  return undefined
}
