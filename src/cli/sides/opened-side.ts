import type { TargetSpec } from '../../config/target-spec.js'
import type { Profile } from '../../model/profile.js'
import type { ProcessUsage, Target } from '../../model/target.js'
import type { SecretSource } from '../../targets/binder.js'
import type { ContainmentRules } from '../../targets/containment/containment.js'
import type { NodeCommands } from '../../targets/postgres-protocol/command-control.js'
import type { DuckDBWithin } from '../../targets/postgres-protocol/duckdb-within.js'
import type { EndpointCare } from '../../targets/postgres-protocol/endpoint-care.js'
import type { PgTargetOptions } from '../../targets/postgres-protocol/pg-target.js'
import type { ConnectionSettings } from '../../targets/postgres-protocol/settings/connection-settings.js'

export interface TargetIncident {
  readonly kind: 'target-died' | 'target-replaced' | 'node-killed' | 'node-restarted' | 'other'
  readonly target: string
  readonly detail: string
}

export interface OpenedSide {
  readonly endpoints?: readonly ConnectionSettings[]
  readonly target: Target
  readonly profile: Profile
  readonly duckdb?: DuckDBWithin
  /** Another target like this one, with processes and connections of its own to the same endpoints. */
  readonly again: (name: string) => Promise<{ readonly target: Target }>
}

export interface SideEnvironment {
  /** `own-version`: DuckDB by itself in the version of the subject. */
  readonly role: 'reference' | 'subject' | 'baseline' | 'own-version'
  readonly directory: string
  readonly secrets: SecretSource
  readonly containment: ContainmentRules
  readonly unprotected: string | undefined
  /** The database of this side that the user declared disposable. */
  readonly scratch?: string
  readonly skipsCancelProbe?: boolean
  readonly passwords: ReadonlyMap<TargetSpec, string>
  readonly extensionDirectory: string | undefined
  /** Set for an endpoint that goldeneye has started: where it finds copies of the user's files. */
  readonly copies?: string
  readonly usage?: () => ProcessUsage | undefined
  readonly control?: PgTargetOptions['control']
  /** The user's commands for the nodes of the endpoint. */
  readonly faults: NodeCommands | undefined
  /** Called as soon as something is open, with the function that closes it. */
  readonly onOpened: (close: () => Promise<void>) => void
  readonly onIncident: (incident: TargetIncident) => void
  /** Reports something that the user must act on, even with --quiet. */
  readonly onWarning: (warning: string) => void
  /** Does work for which the time of the run stands still, such as a download. */
  readonly untimed: <T>(work: () => Promise<T>) => Promise<T>
  /** What to do about an endpoint besides recording its answers, for example when it stops answering. */
  readonly care?: Partial<EndpointCare>
  readonly onSecret: (secret: string) => void
}
