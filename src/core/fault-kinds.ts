import type { Damage, NodeAction } from './node-control.js'

/** The faults that a step can inject into nodes, with the commands that each one runs. */
export const NODE_FAULTS = {
  kill: ['kill'],
  drain: ['drain'],
  pause: ['pause'],
  isolate: ['isolate'],
  rebuild: ['kill', 'wipe'],
  upgrade: ['upgrade'],
  corrupt: ['kill', 'start', 'corrupt', 'reseed'],
  backup: ['backup', 'restore'],
} as const satisfies Readonly<Record<string, readonly NodeAction[]>>

export type NodeFaultName = keyof typeof NODE_FAULTS

/**
 * - `kill-in-commit` commits the session's transaction, and kills its node meanwhile.
 * - `storage-outage` stops the S3 storage of a DuckLake client.
 * - `fill-log` prolongs the current fault, and writes until the cluster has compacted its log.
 * - `drop-sessions` reconnects all other sessions. The current fault continues.
 * - `start-recovery` starts to end the current fault, while the sessions go on through the other nodes.
 * - `recover` ends any current fault, and reads the state. The next fault and the end of the case also end it.
 * - `use-recovered` recovers, and moves all sessions to the recovered node if it accepts writes.
 */
export const ACTIONS_WITHOUT_NODE = [
  'kill-in-commit',
  'storage-outage',
  'fill-log',
  'drop-sessions',
  'start-recovery',
  'recover',
  'use-recovered',
] as const

export type Fault =
  | {
      readonly action: NodeFaultName
      /** `leader`, `follower`, `majority`, `all`, a node's name or its zero-based index. */
      readonly node: string
      /** For `corrupt`. If the target does not support it, it applies another one. */
      readonly damage?: Damage
    }
  | { readonly action: (typeof ACTIONS_WITHOUT_NODE)[number] }

/** What a fault did to the subject's sessions. The reference has no nodes, and only repeats this. */
export interface SessionEffect {
  /** The sessions that reconnected. They keep their settings, and lose everything else. */
  readonly lost: readonly string[]
  /** How often `kill-in-commit` committed its transaction. */
  readonly commits?: number
  /** Set if one more COMMIT got no answer, so that it may have been applied. */
  readonly hasUnknownCommit?: boolean
}

export interface FaultStep {
  readonly kind: 'fault'
  readonly session: string
  readonly fault: Fault
  /** Taken from the subject's latest execution. Case files do not store it. */
  readonly effect?: SessionEffect
}
