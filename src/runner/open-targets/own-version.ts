import type { SideSpecs } from '../../config/side-specs.js'
import type { TargetSpec } from '../../config/target-spec.js'
import { TargetLost, UsageError } from '../../core/errors.js'
import { buildNote } from '../../report/note.js'
import { readBundledDuckDBVersion } from '../../targets/duckdb/installed.js'
import { listAvailableVersions, UnpublishedVersion } from '../../targets/duckdb/other-versions.js'
import { findNearestPatch } from '../../targets/duckdb/version.js'
import type { EmbeddedDuckDB } from '../../targets/postgres-protocol/embedded-duckdb.js'
import type { ReferenceVariant } from '../../triage/confirm/investigation.js'
import { ensureDuckDBLibrary, getDuckDBCacheFolder, openDuckDBSide } from './duckdb-side.js'
import type { SideEnvironment } from './opened-side.js'

type DuckDBSpec = Extract<TargetSpec, { kind: 'duckdb' }>

type Environment = SideEnvironment & Pick<SideSpecs, 'isRecording'>

/** Unless it is recording, a run can do without the library, so it must not wait long for its installation. */
const INSTALL_MS_MAX = 30_000

const RELEASE = /^\d+\.\d+\.\d+$/

/** The DuckDB version bundled with goldeneye, such as `1.5.6`. */
export function getBundledDuckDBVersion(): string {
  return readBundledDuckDBVersion().split('-')[0] ?? ''
}

type OwnVersion =
  | {
      readonly spec: DuckDBSpec
      readonly missing?: undefined
      readonly isFailedDownload?: undefined
    }
  | { readonly spec?: undefined; readonly missing: string; readonly isFailedDownload?: boolean }

/**
 * Finds or installs the DuckDB version that an endpoint runs. If it is unavailable, returns the
 * reason, because the run can continue without it.
 */
async function findMatchingDuckDB(
  { version }: EmbeddedDuckDB,
  around: Environment,
): Promise<OwnVersion> {
  const spec = { kind: 'duckdb', name: 'duckdb', threads: 1 } as const
  if (version === getBundledDuckDBVersion()) return { spec }
  if (!RELEASE.test(version)) return { missing: `DuckDB ${version} is not a release` }
  const named: DuckDBSpec = { ...spec, name: `duckdb@${version}`, version }
  try {
    await ensureDuckDBLibrary(named, around, {
      msMax: around.isRecording ? undefined : INSTALL_MS_MAX,
    })
    return { spec: named }
  } catch (error) {
    if (error instanceof UsageError)
      return { missing: error.message, isFailedDownload: !(error instanceof UnpublishedVersion) }
    throw error
  }
}

/**
 * Selects the endpoint's own DuckDB version as the reference, or else the nearest patch release.
 * Otherwise, version differences would be reported as endpoint bugs. Throws UsageError if a download
 * fails while recording.
 */
export async function selectMatchingReference(
  within: EmbeddedDuckDB,
  named: DuckDBSpec,
  around: Environment,
): Promise<DuckDBSpec> {
  const { version } = within
  const own = await findMatchingDuckDB(within, around)
  if (own.spec) return own.spec
  const nearest = own.isFailedDownload ? undefined : await findNearestDuckDB(version, around)
  const { spec = named, missing, isFailedDownload } = nearest ?? own
  if (isFailedDownload && around.isRecording)
    throw new UsageError(
      `nothing was recorded, because ${missing}`,
      `try again when npm can download it, or ${LIBRARY_HINT}`,
    )
  const reasons = [own.missing, nearest?.missing].filter(Boolean).join(' and ')
  around.onIncident({
    ...buildNote(
      named.name,
      `the server runs DuckDB ${version} but is compared with ${spec.version ?? getBundledDuckDBVersion()}, because ${reasons}; ${LIBRARY_HINT}`,
    ),
    unavailableDuckDB: version,
  })
  return spec
}

/** The library of this version or of the nearest patch release. Undefined if neither can be installed. */
export async function findClosestLibrary(
  version: string,
  around: Environment,
): Promise<string | undefined> {
  const own = await findMatchingDuckDB({ version }, around)
  const found = own.spec || own.isFailedDownload ? own : await findNearestDuckDB(version, around)
  if (found?.spec) return ensureDuckDBLibrary(found.spec, around)
  const detail = `models evaluate with DuckDB ${getBundledDuckDBVersion()} and may report differences between the versions, because ${own.missing}`
  around.onIncident(buildNote(`duckdb@${version}`, detail))
  return undefined
}

const LIBRARY_HINT = "name the server's library with --reference duckdb:path/to/libduckdb.so"

async function findNearestDuckDB(
  version: string,
  around: Environment,
): Promise<OwnVersion | undefined> {
  const releases = await around.untimed(() => listAvailableVersions(getDuckDBCacheFolder()))
  const nearest = findNearestPatch(version, releases)
  return nearest === undefined ? undefined : findMatchingDuckDB({ version: nearest }, around)
}

/**
 * A reference variant in the endpoint's DuckDB version, used to distinguish version differences
 * from endpoint bugs.
 */
export function createSameVersionReference(
  within: EmbeddedDuckDB & Pick<DuckDBSpec, 'settings'>,
  around: SideEnvironment,
): ReferenceVariant {
  const name = 'own-version'
  const { storage, settings } = within
  const start = async () => {
    const { spec, missing } = await findMatchingDuckDB(within, around)
    if (!spec) throw new TargetLost(name, missing)
    const { target } = await openDuckDBSide({ ...spec, storage, settings }, around)
    return target
  }
  let opened: ReturnType<typeof start> | undefined
  const open = () => {
    opened ??= start()
    return opened
  }
  return { what: `DuckDB ${within.version} by itself`, path: 'version', open }
}
