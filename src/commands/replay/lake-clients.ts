import { needsLakeClient } from '../../cases/import/duckdb/lake-script.js'
import { UsageError } from '../../core/errors.js'
import type { RunOutcome } from '../../runner/lifecycle/run-record.js'
import { addLakeClients, removeLakeClients } from '../../runner/open-targets/lake-run.js'
import { LakeUnavailable } from '../../targets/ducklake/lake-extensions.js'
import type { NamedCase } from './files/replay-case.js'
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
  plan: ReplayPlan & { readonly loaded: readonly NamedCase[] },
  work: (run: ReplayRun, lake?: LakeRun) => Promise<unknown>,
): Promise<RunOutcome> {
  const lakes = plan.loaded.filter(({ loaded }) => needsLakeClient(loaded.case.plan)).length
  if (lakes === 0) return executeReplayRun(settings, plan, (run) => work(run))
  const runWithoutClients = (because: string): Promise<RunOutcome> =>
    executeReplayRun({ ...settings, specs: removeLakeClients(settings.specs) }, plan, (run) =>
      work(run, { because }),
    )
  const clients = resolveClients(settings)
  if (!clients)
    return runWithoutClients(
      'it attaches a DuckLake, which these targets cannot do; pass --reference ducklake --subject ducklake:URL',
    )
  if (lakes === plan.cases.length || settings.specs.subject.kind === 'ducklake')
    return executeReplayRun(clients, plan, (run) => work(run)).catch((error) =>
      runWithoutClients(explainUnavailable(error)),
    )
  return executeReplayRun(settings, plan, async (run, openOtherSides) =>
    work(
      run,
      await openOtherSides(clients.specs).catch((error) => ({
        because: explainUnavailable(error),
      })),
    ),
  )
}

/** Undefined if a target cannot hold a catalog, such as a Quack server. */
function resolveClients({ flags }: ReplaySettings): ReplaySettings | undefined {
  try {
    return resolveReplaySettings(addLakeClients(flags))
  } catch (error) {
    if (error instanceof UsageError) return undefined
    throw error
  }
}

function explainUnavailable(error: unknown): string {
  if (!(error instanceof LakeUnavailable)) throw error
  return `it attaches a DuckLake, but ${error.message}; ${error.hint}`
}
