import { maskParameter } from '../core/connection-secrets.js'
import { UsageError } from '../core/errors.js'
import { LAUNCHER } from '../core/launcher.js'
import type { ServerFacts } from '../core/server-facts.js'
import type { ClusterSettings } from '../core/topology.js'
import { stripUrlSecrets } from '../targets/postgres-protocol/settings/url-secrets.js'
import {
  countOf,
  type ReadSettings,
  readSettings,
  splitOnce,
  type TargetSettings,
} from './target-settings.js'

/**
 * DuckDB configurations that must not change any result. Their settings are in
 * src/runner/open-targets/duckdb-side.ts.
 */
const PERTURBATIONS = ['all', 'threads', 'order', 'optimizers', 'paths', 'vectors'] as const
export type Perturbation = (typeof PERTURBATIONS)[number]

export type TargetSpec =
  | {
      readonly kind: 'duckdb'
      readonly name: string
      readonly threads: number
      readonly perturbation?: Perturbation
      /** A DuckDB version other than the bundled one, such as `1.4.4`. */
      readonly version?: string
      /** The path of a DuckDB library, such as the user's own build. */
      readonly library?: string
      /** If set, the database is a file with this storage version, such as `v1.0.0`, instead of in memory. */
      readonly storage?: string
      /** The server's settings that change results. */
      readonly settings?: Readonly<Record<string, string>>
    }
  /** No reference: only oracles that need nothing but the subject can judge. */
  | { readonly kind: 'none'; readonly name: 'none' }
  | {
      readonly kind: 'lab'
      readonly name: string
      readonly nodes: number
      readonly mutant: string | undefined
      /** The DuckDB release that the nodes run until they are upgraded to the bundled one. */
      readonly duckdb?: string
      /** Set if the lab has a second tenant. */
      readonly tenants?: 2
    }
  | {
      readonly kind: 'pg'
      readonly name: string
      readonly url: string
      readonly profile: string | undefined
      readonly files: string | undefined
      readonly mutant?: string
      readonly cluster?: ClusterSettings
      /** Overrides what goldeneye detects. */
      readonly server?: ServerFacts
      /** The login of another tenant on the same server. */
      readonly secondLogin?: Extract<TargetSpec, { kind: 'pg' }>
    }
  | QuackSpec
  | PostgresSpec
  | LakeSpec

/** A server that speaks DuckDB's own protocol. */
export interface QuackSpec {
  readonly kind: 'quack'
  readonly name: string
  /** The address as ATTACH takes it: `quack:db.example:9494`. */
  readonly address: string
}

/** The real DuckLake client. `catalog` is the target that holds its catalog; undefined for a DuckDB file. */
export interface LakeSpec {
  readonly kind: 'ducklake'
  readonly name: string
  readonly catalog: Extract<TargetSpec, { kind: 'lab' | 'pg' | 'postgres' }> | undefined
}

type DuckDBSpec = Extract<TargetSpec, { kind: 'duckdb' }>

export interface PostgresSpec {
  readonly kind: 'postgres'
  readonly name: string
  readonly replication: (typeof REPLICATIONS)[number]
  readonly reads: (typeof POSTGRES_READS)[number]
  readonly standbys: number
  readonly directory: string | undefined
  readonly mutant: string | undefined
}

/**
 * Whether a commit waits for the standbys of a PostgreSQL that goldeneye starts (see
 * src/targets/postgres-server/cluster.ts).
 */
export const REPLICATIONS = ['async', 'sync'] as const
/**
 * `linearizable`: a read on a standby waits until the standby has caught up. `local`: every session
 * is on the primary.
 */
export const POSTGRES_READS = ['linearizable', 'local'] as const

/** More nodes than this would show nothing new. */
export const LAB_NODES_MAX = 9

const DUCKDB: TargetSettings = {
  target: 'duckdb',
  settings: {
    threads: { takes: '1..64', usual: '1' },
    perturbed: { takes: PERTURBATIONS.join('|') },
  },
  // `perturbed` without a value means all perturbations together.
  short: { perturbed: 'perturbed=all' },
}

const LAB: TargetSettings = {
  target: 'lab',
  settings: {
    mutant: { takes: `NAME (${LAUNCHER} list mutants)` },
    nodes: { takes: `1..${LAB_NODES_MAX}`, usual: '3' },
    tenants: { takes: '1..2', usual: '1' },
    duckdb: { takes: 'VERSION' },
  },
}

const POSTGRES: TargetSettings = {
  target: 'postgres',
  settings: {
    replication: { takes: REPLICATIONS.join('|'), usual: 'async' },
    reads: { takes: POSTGRES_READS.join('|'), usual: 'linearizable' },
    standbys: { takes: `1..${LAB_NODES_MAX - 1}`, usual: '2' },
    mutant: { takes: `NAME (${LAUNCHER} list mutants)` },
  },
  short: { sync: 'replication=sync', async: 'replication=async' },
}

/** Reads `duckdb@1.4.4`, `duckdb:path/to/libduckdb.so`, `lab:mutant=NAME,nodes=5`, `postgres:sync`, `quack:host:port`, `ducklake:lab` or a URL. */
export function parseTargetSpec(text: string, flag: string): TargetSpec {
  if (/^postgres(ql)?:\/\//i.test(text))
    return {
      kind: 'pg',
      name: stripUrlSecrets(text),
      url: text,
      profile: undefined,
      files: undefined,
    }
  const [kind, rest = ''] = splitOnce(text, ':')
  if (kind.startsWith('duckdb@')) return parseVersionSpec(kind.slice('duckdb@'.length), rest, flag)
  switch (kind) {
    case 'none':
      return parseNoneSpec(text, flag)
    case 'duckdb':
      return LIBRARY.test(rest) ? parseLibrarySpec(rest, flag) : parseDuckDBSpec(rest, flag)
    case 'lab': {
      const read = readSettings(rest, flag, LAB)
      const { name, given } = read
      const tenants = countOf(read, 'tenants', LAB) === 2 && { tenants: 2 as const }
      return {
        kind,
        name,
        nodes: countOf(read, 'nodes', LAB),
        mutant: given.mutant,
        ...tenants,
        ...(given.duckdb && { duckdb: given.duckdb }),
      }
    }
    case 'postgres':
      return buildPostgresSpec(readSettings(rest, flag, POSTGRES))
    case 'quack':
      return parseQuackSpec(text, flag)
    case 'ducklake':
      return buildLakeSpec(rest === '' ? undefined : parseTargetSpec(rest, flag), flag)
    default:
      throw new UsageError(
        `${flag} "${maskParameter('dbname', stripUrlSecrets(text))}" is not a target${flag === '--baseline' ? ' or the folder of a run' : ''}`,
        `use duckdb, lab, lab:mutant=NAME, postgres, postgres:sync, duckdb@1.4.4, a URL such as postgres://user@host:5432/db, or a name from the config file`,
      )
  }
}

function parseNoneSpec(text: string, flag: string): TargetSpec {
  if (text === 'none' && flag === '--reference') return { kind: 'none', name: 'none' }
  throw new UsageError(
    `${flag} "${text}" is not a target`,
    'none is valid only as --reference none; name a server or a different target',
  )
}

function parseDuckDBSpec(text: string, flag: string): DuckDBSpec {
  const read = readSettings(text, flag, DUCKDB)
  const perturbation = PERTURBATIONS.find((known) => known === read.given.perturbed)
  return {
    kind: 'duckdb',
    name: read.name,
    threads: countOf(read, 'threads', DUCKDB),
    ...(perturbation && { perturbation }),
  }
}

function parseVersionSpec(version: string, rest: string, flag: string): TargetSpec {
  if (!/^\d+\.\d+\.\d+$/.test(version))
    throw new UsageError(
      `${flag} "duckdb@${version}" is not a DuckDB version`,
      'write all three numbers, as in duckdb@1.4.4',
    )
  const spec = parseDuckDBSpec(rest, flag)
  return { ...spec, name: spec.name.replace('duckdb', `duckdb@${version}`), version }
}

/** Converts a DuckDB version or library path to a target name. Any other text is returned unchanged. */
export function toDuckDBTargetName(text: string): string {
  if (/^v?\d+(?:\.\d+)*$/.test(text)) return `duckdb@${text.replace('v', '')}`
  const isLibrary = !text.includes('://') && /[/\\]|\.(?:so|dylib)(?:\.[\d.]+)?$/.test(text)
  return isLibrary && !text.startsWith('duckdb:') ? `duckdb:${text}` : text
}

/** Settings may follow the path: `path/to/libduckdb.so,threads=2`. */
const LIBRARY =
  /^(?<library>[^,]*[/\\][^,]*|[^,=]+\.(?:so|dylib)(?:\.[\d.]+)?)(?:,(?<settings>.*))?$/

function parseLibrarySpec(text: string, flag: string): TargetSpec {
  const { library = '', settings = '' } = LIBRARY.exec(text)?.groups ?? {}
  const spec = parseDuckDBSpec(settings, flag)
  const rest = splitOnce(spec.name, ':')[1]
  const name = `duckdb:${library}${rest === undefined ? '' : `,${rest}`}`
  return { ...spec, name, library }
}

export const QUACK_ADDRESS =
  /^quack:(?:\/\/)?(?:[\w.-]+|\[[\da-f:]+\])(?::\d+)?(?:\?sslmode=(?:disable|require))?$/i

function parseQuackSpec(address: string, flag: string): QuackSpec {
  if (QUACK_ADDRESS.test(address)) return { kind: 'quack', name: address, address }
  throw new UsageError(
    `${flag} is not a valid Quack address`,
    'write quack:host:port or quack:host:port?sslmode=disable, and export the token as GOLDENEYE_QUACK_TOKEN',
  )
}

/** Whether the target is an external server, which others run and may also use. */
export function isExternalServer({ kind }: TargetSpec): boolean {
  return kind === 'pg' || kind === 'quack'
}

function buildPostgresSpec(read: ReadSettings): PostgresSpec {
  const { replication, reads, mutant } = read.given
  return {
    kind: 'postgres',
    name: read.name,
    replication: REPLICATIONS.find((known) => known === replication) ?? 'async',
    reads: POSTGRES_READS.find((known) => known === reads) ?? 'linearizable',
    standbys: countOf(read, 'standbys', POSTGRES),
    directory: undefined,
    mutant,
  }
}

/**
 * Returns the catalog's target in `ducklake:lab`, an empty string for `ducklake`, and undefined for
 * other targets.
 */
export function extractLakeCatalogTarget(text: string): string | undefined {
  const [kind, rest = ''] = splitOnce(text, ':')
  return kind === 'ducklake' ? rest : undefined
}

/** `ducklake:duckdb` is the same as `ducklake`. Throws UsageError. */
export function buildLakeSpec(catalog: TargetSpec | undefined, flag: string): LakeSpec {
  switch (catalog?.kind) {
    case undefined:
    case 'duckdb':
      return { kind: 'ducklake', name: 'ducklake', catalog: undefined }
    case 'lab':
    case 'pg':
    case 'postgres':
      return { kind: 'ducklake', name: `ducklake:${catalog.name}`, catalog }
    default:
      throw new UsageError(
        `${flag}: a DuckLake catalog cannot be stored in ${catalog?.name}`,
        'use ducklake for a DuckDB file, ducklake:lab, ducklake:postgres or ducklake:postgres://...',
      )
  }
}
