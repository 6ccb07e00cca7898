import { setTimeout as pause } from 'node:timers/promises'
import { Interrupted } from '../../core/errors.js'
import type { Plan } from '../../core/plan.js'
import { listReplicas } from '../../core/replicas.js'
import type { NodeState } from '../../core/state.js'
import { dropRows, usesSecrets } from '../secret-rows.js'
import type { SessionContext } from './lost-sessions.js'

const RETRY_MS = 200

export interface CopyContext extends SessionContext {
  readonly plan: Plan
}

interface CopyRequest {
  /** The names of an intact node, and of the server that must equal it. */
  readonly names: readonly [string, string]
  readonly mayLag: boolean
  /** How long to keep trying while one of them cannot be read. */
  readonly withinMs: number
}

/** Reads the case's rows and catalog on two servers, in the middle of the case. Throws Interrupted. */
export async function readCopy(
  { names, mayLag, withinMs }: CopyRequest,
  { plan, sessions: { target, scope }, limits, stateOptions }: CopyContext,
): Promise<readonly NodeState[]> {
  const addresses = names.flatMap((name) => target.control?.addressOf(name) ?? [])
  const options = { ...stateOptions, expected: [], servers: { addresses, mayLag } }
  const untilMs = performance.now() + withinMs
  for (;;) {
    if (limits.signal?.aborted) throw new Interrupted()
    const states = await target.state(scope, options)
    if (explainUnread(states) === undefined || performance.now() > untilMs)
      return states
        .map((state, at) => ({ ...state, node: names[at] ?? state.node }))
        .map((state) => (usesSecrets(plan) ? dropRows(state) : state))
    await pause(RETRY_MS)
  }
}

/** Returns undefined if every server was read. */
export function explainUnread(states: readonly NodeState[]): string | undefined {
  const unread = states.filter((one) => one.kind === 'unavailable').find(({ replica }) => !replica)
  return unread && `${unread.node}: ${unread.reason}`
}

/** Two empty states agree whatever the server does. */
export function explainEmpty(states: readonly NodeState[]): string | undefined {
  const hasObjects = listReplicas(states).some(({ objects }) => objects.size > 0)
  return hasObjects ? undefined : 'the case had no objects to compare at that step'
}
