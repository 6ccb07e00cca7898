import type { StepRecord } from './history.js'
import { DAMAGES, type Damage, type NodeAction, type VersionChange } from './node-control.js'
import type { Plan, Step } from './plan.js'
import type { NodeState } from './state.js'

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
 * - `recover` ends the current fault. So do the next fault and the end of the case.
 * - `use-recovered` recovers, and moves all sessions to the recovered node if it accepts writes.
 */
export const ACTIONS_WITHOUT_NODE = [
  'kill-in-commit',
  'storage-outage',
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

/** One fault on the subject, from its injection to the recovery. */
export interface FaultRecord {
  readonly stepIndex: number
  readonly action: Fault['action']
  readonly nodes: readonly { readonly name: string; readonly address: string | undefined }[]
  /** Why the fault proves nothing, such as a command that had no effect. */
  readonly unverified?: string
  readonly versions?: VersionChange
  readonly damage?: Damage
  /** Set if a damaged node did not serve its state, which is a valid reaction. */
  readonly isRefused?: true
  /** The state of an intact node, and then that of the damaged node or the restored server at the same time. */
  readonly states?: readonly NodeState[]
  /** How the cluster failed to cope with the fault. */
  readonly failure?: {
    readonly code: 'no-takeover' | 'no-recovery' | 'writes-not-resumed'
    readonly detail: string
  }
}

/** The session of the steps that `--faults` adds to a case. */
export const FAULT_SESSION = 'faults'

export function hasFaultSteps({ steps }: Pick<Plan, 'steps'>): boolean {
  return steps.some(({ kind }) => kind === 'fault')
}

/** The node commands that a fault needs. Empty for a step that only ends one. */
export function listNeededActions(fault: Fault): readonly NodeAction[] {
  if ('node' in fault) return NODE_FAULTS[fault.action]
  if (fault.action === 'storage-outage') return ['stop-storage']
  return fault.action === 'kill-in-commit' ? ['kill'] : []
}

/** Names the place in the config file where a command belongs. */
export function describeCommandSetting(action: NodeAction): string {
  return action === 'stop-storage'
    ? '"lakeStorage.faults", and a DuckLake client'
    : 'the target\'s "faults"'
}

/** Until the subject has run, a reference assumes that a fault is harmless and that a commit succeeds. */
export function getEffect({ effect, fault, session }: FaultStep): SessionEffect {
  return (
    effect ?? (fault.action === 'kill-in-commit' ? { lost: [session], commits: 1 } : { lost: [] })
  )
}

/** The sessions that lose their transaction and temporary objects in this step. */
export function listResetSessions(
  step: Step | undefined,
  record: StepRecord | undefined,
): readonly string[] {
  if (step?.kind === 'open' || step?.kind === 'close') return [step.session]
  return record?.effect?.lost ?? []
}

/** Resolves a step's choice to node names. Empty if no node fits. */
export function chooseNodes(
  choice: string,
  nodes: readonly string[],
  leader: string | undefined,
): readonly string[] {
  if (nodes.includes(choice)) return [choice]
  if (choice === 'all') return nodes
  if (choice === 'majority') return nodes.slice(0, Math.floor(nodes.length / 2) + 1)
  if (choice === 'leader') return nodes.filter((node) => node === leader)
  if (choice === 'follower') return nodes.filter((node) => node !== leader).slice(-1)
  return nodes.filter((_, index) => String(index) === choice)
}

export function printFault(fault: Fault): string {
  return 'node' in fault
    ? [fault.action, fault.node, fault.damage ?? []].flat().join(' ')
    : fault.action
}

/** Parses the value of a `@fault` directive. Returns undefined if it is malformed. */
export function parseFault(text: string): Fault | undefined {
  const [word = '', node, ...rest] = text.split(/[ \t]+/)
  const action = ACTIONS_WITHOUT_NODE.find((one) => one === word)
  if (node === undefined) return action && { action }
  const damage = DAMAGES.find((one) => one === rest.join(' '))
  if (word === 'corrupt' && damage) return { action: word, node, damage }
  const isValid = Object.hasOwn(NODE_FAULTS, word) && rest.length === 0
  return isValid ? { action: word as NodeFaultName, node } : undefined
}
