import { setTimeout as pause } from 'node:timers/promises'
import { isSuccess } from '../../../core/outcome.js'
import { type NodeState, ROWS_KEY } from '../../../core/state.js'
import { type Statement, statement } from '../../../core/statement.js'
import type { Limits, Scope, Target } from '../../../core/target.js'

/** How much of a case a node has received. Each level includes the ones before it. */
const RECEIPTS = ['nothing', 'objects', 'rows'] as const

export type Receipt = (typeof RECEIPTS)[number]

export function isAtLeast(one: Receipt, other: Receipt): boolean {
  return RECEIPTS.indexOf(one) >= RECEIPTS.indexOf(other)
}

/** Undefined if the node could not be read. */
export function readReceipt(state: NodeState): Receipt | undefined {
  const objects = (state.replica ?? (state.kind === 'state' ? state : undefined))?.objects
  if (!objects) return undefined
  const hasRows = [...objects].some(
    ([key, digest]) => key.startsWith(ROWS_KEY) && Number.parseInt(digest, 10) > 0,
  )
  return hasRows ? 'rows' : objects.size > 0 ? 'objects' : 'nothing'
}

/** A node through which writes have reached others. */
export interface Route {
  /** The `Scope.turn` that selects it. */
  readonly turn: number | undefined
  /** What each other node has received, by address. */
  readonly receipts: Map<string, Receipt>
}

export interface ControlOptions {
  readonly scope: Scope
  readonly limits: Limits
  /** How long a node gets in all, because a backlog can exceed the declared lag. */
  readonly patienceMs: number
}

/** A server that occasionally skips a write has not stopped. */
const WRITES_MIN = 2
const PAUSE_MS = 250

/**
 * Creates a table with one row until the other nodes have received what they did before. Returns those that never do,
 * or undefined if the control says nothing, because a write failed or a node could not be read. Throws TargetLost and Interrupted.
 */
export async function findStoppedNodes(
  target: Target,
  { turn, receipts }: Route,
  { scope: given, limits, patienceMs }: ControlOptions,
): Promise<readonly string[] | undefined> {
  const scope = { ...given, turn }
  const untilMs = performance.now() + patienceMs
  await target.reset(scope)
  try {
    for (let writes = 1; ; writes += 1) {
      if (!(await writeRow(target, scope, { table: `control_${writes}`, limits }))) return undefined
      const [home, ...others] = await target.state(scope, { expected: [], signal: limits.signal })
      if (!home || readReceipt(home) !== 'rows' || !others.every(readReceipt)) return undefined
      const behind = others.filter(
        (one) => !isAtLeast(readReceipt(one) ?? 'nothing', receipts.get(one.node) ?? 'nothing'),
      )
      if (behind.length === 0 || (writes >= WRITES_MIN && performance.now() >= untilMs))
        return behind.map(({ node }) => node)
      await pause(writes * PAUSE_MS)
    }
  } finally {
    await target.clean(scope)
  }
}

export function listControlWrites(table: string): readonly Statement[] {
  return [
    statement(`CREATE TABLE \${schema}.${table} (k INTEGER PRIMARY KEY)`),
    statement(`INSERT INTO \${schema}.${table} VALUES (1)`),
  ]
}

async function writeRow(
  target: Target,
  scope: Scope,
  { table, limits }: { readonly table: string; readonly limits: Limits },
): Promise<boolean> {
  const session = await target.open('leader', scope)
  try {
    for (const write of listControlWrites(table))
      if (!(await session.send(write, limits)).outcomes.every(isSuccess)) return false
    return true
  } finally {
    await session.close()
  }
}
