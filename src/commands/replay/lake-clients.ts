import { needsLakeClient } from '../../cases/import/duckdb/lake-script.js'
import type { LoadedCase } from '../../cases/import/loaded-case.js'
import type { RunOutcome } from '../../runner/lifecycle/run-record.js'
import {
  addLakeClients,
  explainMissingClients,
  removeLakeClients,
} from '../../runner/open-targets/lake-run.js'
import { LakeUnavailable } from '../../targets/ducklake/lake-extensions.js'
import type { LakeRun } from './files/replay-files.js'
import type { ReplayRun } from './files/replay-run.js'
import {
  executeReplayRun,
  type ReplayPlan,
  type ReplaySettings,
  resolveReplaySettings,
} from './replay-run.js'

/**
 * Executes a replay in which the cases that attach a lake get a DuckLake client in front of each
 * side. Other cases still go to the subject directly, because a client would run them by itself.
 */
export async function executeWithLakeClients(
  settings: ReplaySettings,
  plan: ReplayPlan & { readonly loaded: readonly LoadedCase[] },
  work: (run: ReplayRun, lake?: LakeRun) => Promise<unknown>,
): Promise<RunOutcome> {
  const lakes = plan.loaded.filter((loaded) => needsLakeClient(loaded.case.plan)).length
  if (lakes === 0) return executeReplayRun(settings, plan, (run) => work(run))
  const runWithoutClients = (lake: LakeRun): Promise<RunOutcome> =>
    executeReplayRun({ ...settings, specs: removeLakeClients(settings.specs) }, plan, (run) =>
      work(run, lake),
    )
  let clients: ReplaySettings
  try {
    clients = resolveReplaySettings(addLakeClients(settings.flags))
  } catch (error) {
    return runWithoutClients(explainMissingClients(error))
  }
  const explain = (error: unknown): LakeRun => {
    if (!(error instanceof LakeUnavailable)) throw error
    return explainMissingClients(error)
  }
  if (lakes === plan.cases.length || settings.specs.subject.kind === 'ducklake')
    return executeReplayRun(clients, plan, (run) => work(run)).catch((error) =>
      runWithoutClients(explain(error)),
    )
  return executeReplayRun(settings, plan, async (run, openOtherSides) =>
    work(run, await openOtherSides(clients.specs).catch(explain)),
  )
}
