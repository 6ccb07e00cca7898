import type { LakeStorageConfig } from '../../config/lake-storage.js'
import type { TargetSpec } from '../../config/target-spec.js'
import type { Profile } from '../../core/profile.js'
import type { ProcessUsage, Target } from '../../core/target.js'
import type { OnActed } from '../../mutants/mutants.js'
import type { SecretSource } from '../../targets/binder.js'
import type { ContainmentRules } from '../../targets/containment/rules.js'
import type { NodeCommands } from '../../targets/postgres-protocol/command-control.js'
import type { EmbeddedDuckDB } from '../../targets/postgres-protocol/embedded-duckdb.js'
import type { EndpointHooks } from '../../targets/postgres-protocol/endpoint-hooks.js'
import type { PgTargetOptions } from '../../targets/postgres-protocol/pg-target-options.js'
import type { ConnectionSettings } from '../../targets/postgres-protocol/settings/connection-settings.js'

export interface TargetIncident {
  readonly kind:
    | 'target-died'
    | 'target-replaced'
    | 'node-killed'
    | 'node-restarted'
    | 'crashed'
    | 'other'
  readonly target: string
  readonly detail: string
  /** The DuckDB version that could not be installed as the reference. */
  readonly unavailableDuckDB?: string
}

export interface OpenedSide {
  readonly endpoints?: readonly ConnectionSettings[]
  readonly target: Target
  readonly profile: Profile
  readonly duckdb?: EmbeddedDuckDB
  /** Opens a second target for the same endpoints, with its own processes and connections. */
  readonly again: (name: string) => Promise<{ readonly target: Target }>
}

export interface SideEnvironment {
  /** `own-version` is standalone DuckDB in the version that the subject runs. `control` is the DuckLake client on a healthy server. */
  readonly role: 'reference' | 'subject' | 'baseline' | 'own-version' | 'control'
  readonly directory: string
  readonly secrets: SecretSource
  readonly containment: ContainmentRules
  readonly unprotected: string | undefined
  /** The database of this side that the user declared disposable. */
  readonly scratch?: string
  readonly hooks?: PgTargetOptions['hooks']
  readonly skipsCancelProbe?: boolean
  /** How statements without rows are sent, as a suite has recorded it. By default, a probe decides. */
  readonly commands?: 'as-planned' | 'extended'
  readonly passwords: ReadonlyMap<TargetSpec, string>
  readonly extensionDirectory: string | undefined
  readonly lakeStorage?: LakeStorageConfig
  /** For an endpoint that goldeneye started: the folder with copies of the user's files. */
  readonly copies?: string
  readonly usage?: () => ProcessUsage | undefined
  readonly control?: PgTargetOptions['control']
  /** Puts a proxy in front of an endpoint, and returns the settings that reach it. */
  readonly route?: (endpoint: ConnectionSettings) => Promise<ConnectionSettings>
  /** The user's fault injection commands for the endpoint's nodes. */
  readonly faults: NodeCommands | undefined
  /** Registers a close function. Call it as soon as a resource is open. */
  readonly onOpened: (close: () => Promise<void>) => void
  readonly onActed?: OnActed
  readonly onIncident: (incident: TargetIncident) => void
  /** Reports something that the user must act on, even with --quiet. */
  readonly onWarning: (warning: string) => void
  /** Runs work, such as a download, with the run's time limit paused. */
  readonly untimed: <T>(work: () => Promise<T>) => Promise<T>
  /** Settings and callbacks for endpoint trouble, such as an endpoint that stops responding. */
  readonly care?: Partial<EndpointHooks<ConnectionSettings>>
  readonly onSecret: (secret: string) => void
}
