/**
 * Maps each fault that can be injected into a node to the action that undoes it. A node must be
 * killed before it is wiped or corrupted.
 */
export const UNDONE_BY = {
  kill: 'start',
  drain: 'start',
  wipe: 'start',
  pause: 'continue',
  'stop-replication': 'start-replication',
  isolate: 'reconnect',
  corrupt: 'reseed',
  restore: 'discard-restore',
  'stop-storage': 'start-storage',
} as const

export type FaultAction = keyof typeof UNDONE_BY
/** `upgrade` starts a node with a different version. `ready` succeeds if the node reports that it is ready. */
export type NodeAction =
  FaultAction | (typeof UNDONE_BY)[FaultAction] | 'upgrade' | 'backup' | 'ready'

/** The name of the separate server that `restore` creates. It is not one of the cluster's nodes. */
export const RESTORED_NODE = 'restored-copy'

/** The name under which faults of a lake's S3 storage are logged. */
export const STORAGE_NODE = 'lake-storage'

export type StorageAction = 'stop-storage' | 'start-storage'

/** What `corrupt` can do to a node's files. A foreign file comes from a different cluster. */
export const DAMAGES = [
  'corrupt-log',
  'truncated-log',
  'stale-log',
  'foreign-log',
  'corrupt-snapshot',
  'truncated-snapshot',
  'stale-snapshot',
  'foreign-snapshot',
] as const

export type Damage = (typeof DAMAGES)[number]

/** What a cluster promises, in addition to keeping acknowledged writes. */
export interface Guarantees {
  /** Whether a write is acknowledged only with a majority of the nodes. */
  readonly hasQuorum: boolean
  /** How soon writes resume after a minority of the nodes fails. Undefined if no time is promised. */
  readonly resumeWithinMs: number | undefined
  /** How long a node may keep reporting that it is ready after a fault. */
  readonly unreadyWithinMs: number
  /** How far a ready follower with local reads may be behind. Undefined if there is no limit. */
  readonly lagMsMax: number | undefined
}

/** How long goldeneye waits for a new leader, and for a restarting node, unless the target says otherwise. */
export const WAIT_LIMITS_MS = { takeover: 60_000, restart: 60_000 } as const

export type WaitLimit = keyof typeof WAIT_LIMITS_MS

/** What a node ran before and after `upgrade`. `after` is absent if the node did not report it. */
export interface VersionChange {
  readonly before: string
  readonly after?: string
}

/**
 * Controls the nodes of a cluster: either the lab's, or the user's through the commands in their
 * config file.
 */
export interface NodeControl {
  readonly nodes: readonly string[]
  readonly actions: ReadonlySet<NodeAction>
  readonly guarantees: Guarantees
  readonly waitLimitsMs?: Readonly<Partial<Record<WaitLimit, number>>>
  /** The number of writes after which the cluster compacts its log, if it is known. */
  readonly compactionAfter?: number
  /** The damages that `corrupt` supports. */
  readonly damages: readonly Damage[]
  /** Set if goldeneye started the nodes, so that they hold no user data. */
  readonly ownsNodes?: true
  /** The actions that the user has consented to. Absent if goldeneye started the nodes. */
  readonly allowed?: ReadonlySet<NodeAction>
  /** Returns the client address of a node, or of `RESTORED_NODE`. */
  readonly addressOf: (node: string) => string | undefined
  /** Returns the name of the node that clients reach at this address. */
  readonly nameAt: (address: string) => string | undefined
  /** Returns the node that accepts writes, or undefined while there is none. */
  leader(): Promise<string | undefined>
  /**
   * Resolves once the action is done, which may be before the cluster reacts to it. Throws if the
   * action fails.
   */
  act(action: NodeAction, node: string, damage?: Damage): Promise<void>
  /** Whether the node reports that it is ready for clients. */
  isReady(node: string): Promise<boolean>
  /** Returns the version that the node is running. Throws with the reason if it is unknown. */
  readVersion?(node: string): Promise<string>
  /** Returns the reason if the action must not run, because it could destroy data or prove nothing. */
  whyUnsafe?(action: NodeAction): Promise<string | undefined>
  /** Starts to observe a node before `action`. Absent if goldeneye owns the processes and so knows their state. */
  observe?(action: NodeAction, node: string, damage?: Damage): Promise<FaultObserver>
  /** Whether the node answers on a new connection. Unlike `whyUnhealthy`, this works after the run was interrupted. */
  isUp?(node: string): Promise<boolean>
  /**
   * Returns undefined once all nodes are up and have caught up with the writes acknowledged before
   * they came back. Otherwise returns the reason.
   */
  whyUnhealthy(): Promise<string | undefined>
}

/** Checks from outside that a fault command had its effect. The caller must close it. */
export interface FaultObserver {
  /** Call it after the command. Returns undefined once the effect is seen, and otherwise the reason. */
  verify(signal?: AbortSignal): Promise<string | undefined>
  close(): void
}

/** A fault that is about to be injected, or that has been repaired. */
export interface FaultState {
  readonly action: string
  readonly node: string
  readonly isRepaired: boolean
}

/** Returns the action that repairs a fault, or undefined if `action` needs no repair. */
export function findUndo(action: string): NodeAction | undefined {
  return Object.hasOwn(UNDONE_BY, action) ? UNDONE_BY[action as FaultAction] : undefined
}

/** Returns why a user's command must not run. `act` enforces this, and others ask in order to plan. */
export function explainForbiddenAction(
  action: NodeAction,
  { allowed }: Pick<NodeControl, 'allowed'> = {},
): string | undefined {
  return allowed?.has(action) === false
    ? `the "${action}" command runs only if --faults names a scenario that needs it`
    : undefined
}

/** Whether the action repairs a fault. */
export function isUndo(action: string): boolean {
  return Object.values<string>(UNDONE_BY).includes(action)
}
