import type { NodeControl } from '../../core/node-control.js'
import type { Failure } from '../../core/outcome.js'
import type { Profile } from '../../core/profile.js'
import type { ProcessUsage, Target } from '../../core/target.js'
import type { ClusterSettings } from '../../core/topology.js'
import type { StatementReader } from '../../sql/names/statement-facts.js'
import type { FilesDirectory, SecretSource } from '../binder.js'
import type { ContainmentRules } from '../containment/rules.js'
import type { ProbeRetries } from '../profile/probe-retries.js'
import type { EndpointCheck } from './check-endpoint.js'
import type { ClusterLag } from './cluster/cluster-lag.js'
import type { StateReader } from './cluster/state-reader.js'
import type { ClusterLayout, ClusterNodes } from './cluster-nodes.js'
import type { CopyGuard } from './copy-guard.js'
import type { EmbeddedDuckDB } from './embedded-duckdb.js'
import type { SqlHooks } from './hooks/sql-hooks.js'
import type { CatchUp } from './pg-session.js'
import type { ConnectionSettings } from './settings/connection-settings.js'

/** What a command has learned about the time that a cluster's nodes take to agree. */
export interface ClusterKnowledge {
  readonly lag: ClusterLag
  readonly states: StateReader
}

export interface PgTargetOptions {
  readonly name: string
  /** One or several endpoints of one cluster. */
  readonly endpoints: readonly ConnectionSettings[]
  /** A profile or its name. With `generic`, the endpoint is probed and PgTarget.profile holds the result. */
  readonly profile: Profile | string
  /** The folder that `${dir:x}` resolves to. If undefined, no database files are attached. */
  readonly files: FilesDirectory | undefined
  readonly secrets?: SecretSource
  /** What plans may do outside their own schemas. Defaults to the rules for a shared server. */
  readonly containment?: ContainmentRules
  /** How long a canceled statement may take to stop before the connection is closed. Defaults to 1000. */
  readonly cancelGraceMs?: number
  /** The name of the objects that probing creates and drops. Defaults to `goldeneye_probe_<pid>`. */
  readonly probeName?: string
  /** Reports the servers' resource usage, if this process started them. */
  readonly usage?: () => ProcessUsage | undefined
  /** Creates the control that injects faults into the nodes. */
  readonly control?: (nodes: ClusterNodes) => NodeControl
  /** Awaited before each statement, if nodes may lag and the plan must not see stale data. */
  readonly catchUp?: CatchUp
  /** Set for a shared endpoint, which is checked before anything is created there. */
  readonly check?: EndpointCheck
  readonly cluster?: ClusterSettings
  /** That of another target on the same endpoints. */
  readonly knowledge?: ClusterKnowledge
  readonly hooks?: SqlHooks
  /** The database that the user declared disposable. */
  readonly scratch?: string
  /** Set if the command does not need to know whether the server can cancel. */
  readonly skipsCancelProbe?: boolean
  /** How statements without rows are sent, as a suite has recorded it. By default, a probe decides. */
  readonly commands?: 'as-planned' | 'extended'
  /** Called with a description of each failure that the probe retried. */
  /** `isLasting` is set for a limitation that every command would meet. */
  readonly onNote?: (detail: string, isLasting?: boolean) => void
}

/** The options, plus what was learned from the endpoint. */
export type OpenedOptions = PgTargetOptions & {
  readonly profile: Profile
  readonly layout: ClusterLayout
  readonly probeName: string
  readonly version: string
  readonly reported: Target['reported']
  readonly duckdb: EmbeddedDuckDB | undefined
  readonly server: Target['facts']['server']
  readonly reader: StatementReader
  readonly probe: ProbeRetries
  /** Unset if any COPY may be sent. */
  readonly copies: CopyGuard | undefined
  readonly containment: ContainmentRules
  /** The endpoint's error if case schemas cannot be created. */
  readonly noSchema: Failure | undefined
  /** The endpoint's error for CREATE SCHEMA as a simple query, if the extended protocol works. */
  readonly commandError: Failure | undefined
  /** Whether the endpoint created the schema despite that error. */
  readonly isCreated: boolean
  /** Whether the database is a DuckDB file that outlives the run. */
  readonly isInFile: boolean
}
