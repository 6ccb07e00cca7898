/** What can be done to a node of a cluster, and what undoes it. Whoever wipes a node has killed it before. */
export const UNDONE_BY = {
  kill: 'start',
  drain: 'start',
  wipe: 'start',
  pause: 'continue',
  'stop-replication': 'start-replication',
  isolate: 'reconnect',
} as const

export type FaultAction = keyof typeof UNDONE_BY
/** `upgrade` starts a node with another version. */
export type NodeAction = FaultAction | (typeof UNDONE_BY)[FaultAction] | 'upgrade'

/** What this program may do to the nodes of a cluster: to those of the lab, or by the commands of the user's config file. */
export interface NodeControl {
  readonly nodes: readonly string[]
  readonly actions: ReadonlySet<NodeAction>
  /** The name of the node that clients reach at this address. */
  readonly nameAt: (address: string) => string | undefined
  /** The node that takes writes; undefined while there is none. */
  leader(): Promise<string | undefined>
  /** Resolves when it is done, which says nothing about how the cluster takes it. Throws with the reason. */
  act(action: NodeAction, node: string): Promise<void>
  /** Starts to observe a node before `action`. Absent if goldeneye owns the processes and so knows their state. */
  observe?(action: NodeAction, node: string): Promise<FaultObserver>
  /** Whether the node answers on a new connection. Unlike `whyUnhealthy`, this works after the run was interrupted. */
  isUp?(node: string): Promise<boolean>
  /** Undefined once all nodes are up and have what was acknowledged when they came back; else the reason. */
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
