import { tmpdir } from 'node:os'
import { loadConfig } from '../../config/config.js'
import { getConfigPathFromEnv } from '../../config/find-config.js'
import type { FlagsOf } from '../../config/options/commands.js'
import { createOptionReader, resolveSetting } from '../../config/options/resolve.js'
import { findBaselineRun, type TargetFlags } from '../../config/settings.js'
import type { SideSpecs } from '../../config/side-specs.js'
import { extractLakeCatalogTarget, type TargetSpec } from '../../config/target-spec.js'
import { UsageError } from '../../core/errors.js'
import type { Workload } from '../../core/workload.js'
import { printStderrLine } from '../../report/terminal/lines.js'
import { LakeUnavailable } from '../../targets/ducklake/lake-extensions.js'
import { findPostgres } from '../../targets/postgres-server/binaries.js'
import { findStartProblem } from '../../targets/postgres-server/startable.js'
import { selectLakeClient } from './lake-client.js'
import type { TargetIncident } from './opened-side.js'
import { openSides, type SidesCallbacks } from './sides.js'

/** Whether all these workloads need the real DuckLake client. If so, both sides must use it. */
export function allNeedLakeClient(workloads: readonly Workload[]): boolean {
  return workloads.every(({ requires }) => requires.includes('ducklake-client'))
}

/**
 * The same flags with the DuckLake client in front of both sides: `--subject lab` becomes `--subject ducklake:lab`.
 * By default, a catalog server is compared with real PostgreSQL if that can start. The client has separate
 * code for PostgreSQL catalogs, and only such a reference shows that a bug in this code is not the server's.
 */
export function addLakeClients<T extends TargetFlags>(
  flags: T,
  { prefersPostgres = true } = {},
): T {
  const config = loadConfig(flags.config ?? getConfigPathFromEnv())
  const baseline = findBaselineRun(flags) ? undefined : resolveSetting('baseline', flags)
  const subject = prefixWithLakeClient(resolveSetting('subject', flags, config) ?? 'lab')
  const reference =
    resolveSetting('reference', flags, config) ??
    (prefersPostgres && extractLakeCatalogTarget(subject) && canStartPostgres(flags)
      ? 'postgres'
      : 'duckdb')
  return {
    ...flags,
    ...(baseline && { baseline: prefixWithLakeClient(baseline) }),
    reference: prefixWithLakeClient(reference),
    subject,
  }
}

/** Like `addLakeClients`, with the client that `--ducklake-version` selects. */
export function addLakeClientsForRun<T extends FlagsOf<'run'>>(flags: T): T {
  const config = loadConfig(flags.config ?? getConfigPathFromEnv())
  const version = createOptionReader('run', flags)('ducklakeVersion')
  const given = resolveSetting('extensionDir', flags, config)
  const client = version && { extensionDir: selectLakeClient(version, given) }
  return { ...addLakeClients(flags), ...client }
}

/** Whether each installation can start in each temporary folder. Finding out takes a second. */
const startable = new Map<string, boolean>()

function canStartPostgres({ postgresDir }: TargetFlags): boolean {
  const directory = resolveSetting('postgresDir', { postgresDir })
  const found = findPostgres({ directory, path: process.env.PATH })
  if (found.kind !== 'found') return false
  const key = JSON.stringify([found.directory, tmpdir()])
  const known = startable.get(key)
  if (known !== undefined) return known
  const problem = findStartProblem(found)
  if (problem !== undefined)
    printStderrLine(
      `warning: the reference keeps its DuckLake catalog in a file, because PostgreSQL cannot start: ${problem}`,
    )
  startable.set(key, problem === undefined)
  return problem === undefined
}

function prefixWithLakeClient(target: string): string {
  if (target === 'none' || extractLakeCatalogTarget(target) !== undefined) return target
  return target === 'duckdb' ? 'ducklake' : `ducklake:${target}`
}

/** Returns why a script that attaches a DuckLake cannot run, given the error from resolving or opening its clients. */
export function explainMissingClients(error: unknown): { readonly because: string } {
  if (error instanceof LakeUnavailable)
    return { because: `it attaches a DuckLake, but ${error.message}; ${error.hint}` }
  // A Quack server, for example, cannot hold a catalog.
  if (!(error instanceof UsageError)) throw error
  return {
    because:
      'it attaches a DuckLake, which these targets cannot do; pass --reference ducklake --subject ducklake:URL',
  }
}

export type LakeRunSides = Awaited<ReturnType<typeof openSidesForRun>>

/**
 * Opens the sides. If the DuckLake client is unavailable, opens the catalog databases instead, so
 * that the run can report why.
 */
export async function openSidesForRun(
  specs: SideSpecs,
  onIncident: (incident: TargetIncident) => void,
  care?: SidesCallbacks,
) {
  try {
    return { opened: await openSides(specs, onIncident, care), withoutClient: undefined }
  } catch (error) {
    if (!(error instanceof LakeUnavailable)) throw error
    const opened = await openSides(removeLakeClients(specs), onIncident, care)
    return { opened, withoutClient: `${error.message}; ${error.hint}` }
  }
}

/** The same sides with each DuckLake client replaced by its catalog database. */
export function removeLakeClients(specs: SideSpecs): SideSpecs {
  return {
    ...specs,
    reference: getCatalogTarget(specs.reference),
    subject: getCatalogTarget(specs.subject),
    baseline: specs.baseline && getCatalogTarget(specs.baseline),
  }
}

function getCatalogTarget(spec: TargetSpec): TargetSpec {
  if (spec.kind !== 'ducklake') return spec
  return spec.catalog ?? { kind: 'duckdb', name: 'duckdb', threads: 1 }
}
