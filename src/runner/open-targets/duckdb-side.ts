import { join } from 'node:path'
import { compareVersions } from '../../cases/known-conditions.js'
import type { Perturbation, TargetSpec } from '../../config/target-spec.js'
import { homeDirectory } from '../../core/files/home-directory.js'
import type { Profile } from '../../core/profile.js'
import type { Target } from '../../core/target.js'
import { buildNote } from '../../report/note.js'
import { openDuckDBTarget } from '../../targets/duckdb/duckdb-target.js'
import { findOrInstallLibrary } from '../../targets/duckdb/other-versions.js'
import { ALL_OPTIMIZERS } from '../../targets/duckdb/protocol.js'
import { duckdb } from '../../targets/profile/duckdb.js'
import type { ReferenceVariant } from '../../triage/confirm/investigation.js'
import type { OpenedSide, SideEnvironment, TargetIncident } from './opened-side.js'

type Settings = Readonly<Record<string, string>>

const SINGLE = {
  order: { threads: '2', preserve_insertion_order: 'false' },
  threads: { threads: '4', scheduler_process_partial: 'true' },
  optimizers: { disabled_optimizers: ALL_OPTIMIZERS },
  /**
   * Forces different execution paths for joins, aggregates, windows and index scans. Results must
   * not change.
   */
  paths: {
    nested_loop_join_threshold: '0',
    merge_join_threshold: '0',
    prefer_range_joins: 'true',
    perfect_ht_threshold: '0',
    late_materialization_max_rows: '0',
    ordered_aggregate_threshold: '1',
    debug_window_mode: 'SEPARATE',
    index_scan_max_count: '0',
    index_scan_percentage: '0',
    asof_loop_join_threshold: '0',
  },
  /** Makes operators pass vectors to each other in an unusual form. */
  vectors: { debug_verify_vector: 'DICTIONARY_OPERATOR' },
}

export const PERTURBATIONS: Readonly<Record<Perturbation, Settings>> = {
  ...SINGLE,
  all: Object.assign({}, ...Object.values(SINGLE)),
}

function formatPerturbation(perturbation: Perturbation): string {
  return Object.entries(PERTURBATIONS[perturbation])
    .map(([name, value]) => `${name}=${value}`)
    .join(', ')
}

interface DuckDBSettings {
  readonly settings: Readonly<Record<string, string>>
  readonly reusesPrepared?: boolean
  readonly label?: string
  readonly library?: string
  readonly storage?: string
}

type DuckDBSpec = Extract<TargetSpec, { kind: 'duckdb' }>

export async function openDuckDBSide(
  spec: DuckDBSpec,
  around: SideEnvironment,
): Promise<OpenedSide> {
  const { name: label, threads, perturbation } = spec
  const settings = perturbation ? PERTURBATIONS[perturbation] : {}
  if (perturbation) {
    const detail = `it is perturbed with ${formatPerturbation(perturbation)}`
    around.onIncident(buildNote(around.role, detail))
  }
  const library = await ensureDuckDBLibrary(spec, around)
  const allSettings = { threads: String(threads), ...spec.settings, ...settings }
  const how = { settings: allSettings, label, library, storage: spec.storage }
  const target = await startDuckDBTarget(around.role, how, around)
  return {
    target,
    profile: profileForDuckDBVersion(target.facts.duckdb),
    again: async (name) => ({ target: await startDuckDBTarget(name, how, around) }),
  }
}

/** DuckDB before 1.2 cannot restrict file access to a case's folder, so its profile disables files. */
function profileForDuckDBVersion(version = ''): Profile {
  if ((compareVersions(version, '1.2') ?? 0) >= 0) return duckdb
  const capabilities = [...duckdb.capabilities].filter((name) => name !== 'attach-file')
  return { ...duckdb, capabilities: new Set(capabilities) }
}

/**
 * The path of the target's DuckDB library, installed first if needed. Returns undefined for the
 * bundled one. Throws UsageError.
 */
export async function ensureDuckDBLibrary(
  { version, library }: Partial<DuckDBSpec>,
  { role, onIncident, untimed }: Pick<SideEnvironment, 'role' | 'onIncident' | 'untimed'>,
  { msMax }: { readonly msMax?: number } = {},
): Promise<string | undefined> {
  if (version === undefined) return library
  const onInstall = (folder: string) =>
    onIncident(buildNote(role, `installing DuckDB ${version} into ${folder} (first use only)`))
  const how = { versions: getDuckDBCacheFolder(), onInstall, msMax, flag: `--${role}` }
  return untimed(() => findOrInstallLibrary(version, how))
}

export function getDuckDBCacheFolder(): string {
  const caches = process.env.XDG_CACHE_HOME || join(homeDirectory(), '.cache')
  return join(caches, 'goldeneye', 'duckdb')
}

async function startDuckDBTarget(
  name: string,
  how: DuckDBSettings,
  around: SideEnvironment,
): Promise<Target> {
  const { directory, secrets, containment } = around
  const onReplaced = (death: string) => reportTargetReplaced(name, death, around.onIncident)
  const common = { name, directory, secrets, containment, onReplaced }
  const target = await openDuckDBTarget({ ...common, ...how })
  around.onOpened(() => target.close())
  return target
}

export function reportTargetReplaced(
  target: string,
  death: string,
  onIncident: (incident: TargetIncident) => void,
): void {
  onIncident({ kind: 'target-died', target, detail: death })
  onIncident({ kind: 'target-replaced', target, detail: 'a fresh process was started' })
}

/** Reference variants on which a mismatch is rerun, to check that the reference agrees with itself. */
const REFERENCE_VARIANTS: readonly (Pick<ReferenceVariant, 'what' | 'path'> & DuckDBSettings)[] = [
  {
    what: 'with two threads and insertion order not preserved',
    path: 'engine',
    settings: PERTURBATIONS.order,
  },
  { what: 'with its optimizers off', path: 'optimizer', settings: PERTURBATIONS.optimizers },
  {
    what: 'with prepared statements that it uses again',
    path: 'prepared',
    settings: {},
    reusesPrepared: true,
  },
]

export function createReferenceVariants(
  spec: DuckDBSpec,
  around: SideEnvironment,
): readonly ReferenceVariant[] {
  return REFERENCE_VARIANTS.map(({ what, path, ...how }, index) => {
    let opened: Promise<Target> | undefined
    const open = (): Promise<Target> => {
      opened ??= ensureDuckDBLibrary(spec, around).then((library) =>
        startDuckDBTarget(
          `reference-${index + 2}`,
          {
            ...how,
            settings: { ...spec.settings, ...how.settings },
            library,
            storage: spec.storage,
          },
          around,
        ),
      )
      return opened
    }
    return { what, path, open }
  })
}
