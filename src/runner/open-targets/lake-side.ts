import { nextScope } from '../../config/surroundings.js'
import type { LakeSpec, TargetSpec } from '../../config/target-spec.js'
import { UsageError } from '../../core/errors.js'
import type { DuckLakeTarget } from '../../targets/ducklake/ducklake-target.js'
import type { LakeCatalog } from '../../targets/ducklake/lake-catalog.js'
import { findLakeExtensions } from '../../targets/ducklake/lake-extensions.js'
import { openLakeTarget } from '../../targets/ducklake/open-lake.js'
import { ducklake } from '../../targets/profile/ducklake.js'
import { buildLakeClientRules } from './containment-rules.js'
import { ensureDuckDBLibrary, reportTargetReplaced } from './duckdb-side.js'
import { ensureLakeClient } from './lake-client.js'
import { buildStorageError, openLakeStorage, openStorageControl } from './lake-storage.js'
import type { OpenedSide, SideEnvironment } from './opened-side.js'

/** Opens the catalog and the real DuckLake client that uses it. Throws LakeUnavailable. */
export async function openLakeSide(
  spec: LakeSpec,
  around: SideEnvironment,
  openCatalog: (spec: TargetSpec) => Promise<OpenedSide>,
): Promise<OpenedSide> {
  const extensionDirectory = await ensureLakeClient(around)
  const version = findLakeExtensions(
    extensionDirectory,
    around.lakeStorage !== undefined,
  ).missingRelease
  const library = await ensureDuckDBLibrary(
    { kind: 'duckdb', name: spec.name, threads: 1, version },
    around,
  )
  const storage = around.lakeStorage && (await openLakeStorage(around.lakeStorage, around))
  const storageControl = storage && openStorageControl(storage, around)
  const opened = spec.catalog && (await openCatalog(spec.catalog))
  const containment = await buildLakeClientRules(around.containment)
  const open = async (name: string, catalog: LakeCatalog): Promise<DuckLakeTarget> => {
    const { directory, secrets } = around
    const onReplaced = (death: string) => reportTargetReplaced(name, death, around.onIncident)
    const common = { name, label: spec.name, directory, onReplaced }
    const options = {
      ...common,
      extensionDirectory,
      library,
      secrets,
      lakeStorage: storage,
      storageControl,
      containment,
    }
    const target = await openLakeTarget(options, catalog)
    around.onOpened(() => target.close())
    return target
  }
  const target = await open(around.role, resolveLakeCatalog(opened))
  if (around.lakeStorage) {
    const reason = await target.probeStorage(nextScope())
    if (reason) throw buildStorageError(around.lakeStorage, `the DuckLake client fails: ${reason}`)
  }
  return {
    target,
    profile: ducklake,
    again: async (name) => {
      const again = opened && (await opened.again(name))
      return { target: await open(name, resolveLakeCatalog(opened && { ...opened, ...again })) }
    },
  }
}

function resolveLakeCatalog(opened: OpenedSide | undefined): LakeCatalog {
  if (opened === undefined) return { kind: 'file' }
  const { target, profile, endpoints = [] } = opened
  const [first] = endpoints
  if (first === undefined)
    throw new UsageError(
      'that target has no address that a client can connect to',
      'use a target with a URL',
    )
  // If followers are read-only, the client needs all endpoints to find the writable one.
  if (profile.followers === 'read-only') return { kind: 'endpoint', target, endpoints }
  // The client pools its connections, so it may mix nodes only if none of them serves stale reads.
  const { writes, reads } = target.facts.topology ?? {}
  const failsOver = target.control && writes === 'all' && reads === 'linearizable'
  const reached = failsOver
    ? endpoints.map((one) => ({ ...one, sessionAttributes: 'any' as const }))
    : [first]
  return { kind: 'endpoint', target, endpoints: reached }
}
