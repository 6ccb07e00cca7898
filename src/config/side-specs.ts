import type { NodeCommands } from '../targets/postgres-protocol/command-control.js'
import type { SqlHooks } from '../targets/postgres-protocol/hooks/sql-hooks.js'
import type { LakeStorageConfig } from './lake-storage.js'
import type { TargetSpec } from './target-spec.js'

export interface SideSpecs {
  readonly reference: TargetSpec
  readonly subject: TargetSpec
  /** Findings that this target also has do not fail the run. */
  readonly baseline?: TargetSpec
  /**
   * Whether no reference was specified. For an endpoint, the reference is then the DuckDB version
   * that it runs.
   */
  readonly isReferenceOpen?: boolean
  /** Set if the reference's results are stored, so a failed download must not change its version. */
  readonly isRecording?: boolean
  /** The server's settings as a suite has recorded them. By default, the reference takes the current ones. */
  readonly recordedSettings?: Readonly<Record<string, string>>
  readonly passwords: ReadonlyMap<TargetSpec, string>
  readonly extensionDirectory?: string
  readonly lakeStorage?: LakeStorageConfig
  readonly unprotected?: string
  /** For each side, the database that the user declared disposable. */
  readonly scratch?: Readonly<Partial<Record<'reference' | 'subject' | 'baseline', string>>>
  /** Whether cases that crash the reference are sent to servers. */
  readonly sendsCrashes?: boolean
  /** Set by commands that do not need to know whether the server can cancel. */
  readonly skipsCancelProbe?: boolean
  /** How statements without rows are sent, as a suite has recorded it. By default, a probe decides. */
  readonly commands?: 'as-planned' | 'extended'
  /** How long to wait for a URL endpoint, at the start and whenever it goes down. */
  readonly waitMs?: number
  readonly restart?: string
  /** A file or a command. */
  readonly serverLog?: string
  /** Kept out of the target spec, which is logged, because commands may contain secrets. */
  readonly faults?: NodeCommands
  /** Kept out of the target spec for the same reason. */
  readonly hooks?: Readonly<Partial<Record<'subject' | 'baseline', SqlHooks>>>
}
