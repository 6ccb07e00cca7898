/**
 * Maps each fault that can be injected into a node to the action that undoes it. A node must be
 * killed before it is wiped.
 */
export const UNDONE_BY = {
  kill: 'start',
  drain: 'start',
  wipe: 'start',
  pause: 'continue',
  'stop-replication': 'start-replication',
  isolate: 'reconnect',
} as const

export type FaultAction = keyof typeof UNDONE_BY
/** `upgrade` starts a node with a different version. */
export type NodeAction = FaultAction | (typeof UNDONE_BY)[FaultAction] | 'upgrade'

/**
 * Controls the nodes of a cluster: either the lab's, or the user's through the commands in their
 * config file.
 */
export interface NodeControl {
  readonly nodes: readonly string[]
  readonly actions: ReadonlySet<NodeAction>
  /** Returns the name of the node that clients reach at this address. */
  readonly nameAt: (address: string) => string | undefined
  /** Returns the node that accepts writes, or undefined while there is none. */
  leader(): Promise<string | undefined>
  /**
   * Resolves once the action is done, which may be before the cluster reacts to it. Throws if the
   * action fails.
   */
  act(action: NodeAction, node: string): Promise<void>
  /** Starts to observe a node before `action`. Absent if goldeneye owns the processes and so knows their state. */
  observe?(action: NodeAction, node: string): Promise<FaultObserver>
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
