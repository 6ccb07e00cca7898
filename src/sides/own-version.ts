import type { TargetSpec } from '../config/target-spec.js'
import { TargetLost, UsageError } from '../model/errors.js'
import { readBundledDuckDBVersion } from '../targets/duckdb/installed.js'
import type { EmbeddedDuckDB } from '../targets/postgres-protocol/embedded-duckdb.js'
import type { ReferenceVariant } from '../triage/attribution/reference-stability.js'
import { ensureDuckDBLibrary, openDuckDBSide } from './duckdb-side.js'
import type { SideEnvironment } from './opened-side.js'

type DuckDBSpec = Extract<TargetSpec, { kind: 'duckdb' }>

/** The library is optional, so the run must not wait long for its installation. */
const INSTALL_MS_MAX = 30_000

const RELEASE = /^\d+\.\d+\.\d+$/

/** The DuckDB version bundled with goldeneye, such as `1.5.6`. */
export function getBundledDuckDBVersion(): string {
  return readBundledDuckDBVersion().split('-')[0] ?? ''
}

export type OwnVersion =
  | { readonly spec: DuckDBSpec; readonly missing?: undefined }
  | { readonly spec?: undefined; readonly missing: string }

/**
 * Finds or installs the DuckDB version that an endpoint runs. If it is unavailable, returns the
 * reason, because the run can continue without it.
 */
export async function findMatchingDuckDB(
  { version }: EmbeddedDuckDB,
  around: SideEnvironment,
): Promise<OwnVersion> {
  const spec = { kind: 'duckdb', name: 'duckdb', threads: 1 } as const
  if (version === getBundledDuckDBVersion()) return { spec }
  if (!RELEASE.test(version)) return { missing: `DuckDB ${version} is not a release` }
  const named: DuckDBSpec = { ...spec, name: `duckdb@${version}`, version }
  try {
    await ensureDuckDBLibrary(named, around, { msMax: INSTALL_MS_MAX })
    return { spec: named }
  } catch (error) {
    if (error instanceof UsageError) return { missing: error.message }
    throw error
  }
}

/**
 * Selects the endpoint's own DuckDB version as the reference. Otherwise, version differences would
 * be reported as endpoint bugs.
 */
export async function selectMatchingReference(
  within: EmbeddedDuckDB,
  named: DuckDBSpec,
  around: SideEnvironment,
): Promise<DuckDBSpec> {
  const { spec, missing } = await findMatchingDuckDB(within, around)
  if (spec) return spec
  const { version } = within
  const isOnNpm = RELEASE.test(version) && !missing.startsWith('npm has no')
  const flag = isOnNpm ? `duckdb@${version} or ` : ''
  around.onIncident({
    kind: 'other',
    target: named.name,
    detail: `the server runs DuckDB ${version} but is compared with ${getBundledDuckDBVersion()}, because ${missing}; --reference ${flag}duckdb:path/to/libduckdb.so compares it with its own version`,
  })
  return named
}

/**
 * A reference variant in the endpoint's DuckDB version, used to distinguish version differences
 * from endpoint bugs.
 */
export function createSameVersionReference(
  within: EmbeddedDuckDB,
  around: SideEnvironment,
): ReferenceVariant {
  const name = 'own-version'
  const start = async () => {
    const { spec, missing } = await findMatchingDuckDB(within, around)
    if (!spec) throw new TargetLost(name, missing)
    const { target } = await openDuckDBSide({ ...spec, storage: within.storage }, around)
    return target
  }
  let opened: ReturnType<typeof start> | undefined
  const open = () => {
    opened ??= start()
    return opened
  }
  return { what: `DuckDB ${within.version} by itself`, path: 'version', open }
}
