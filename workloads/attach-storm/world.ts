import {
  type Dice,
  type Statement,
  send,
  statement,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import {
  pickMatchingSession as anySessionIn,
  createPlanState,
  type PlanState,
} from '../plan-state.js'

export interface AttachedDatabase {
  /** The name inside `${db:...}`. */
  readonly alias: string
  /** The file's name inside `${dir:files}`; undefined for a database in memory. */
  readonly file: string | undefined
  readonly readOnly: boolean
  readonly tables: string[]
}

interface AttachSessionState {
  /** The alias that USE made the default; undefined if that is the schema of the case. */
  home: string | undefined
  /** The aliases and files that the open transaction uses. `wrote` is the one database that it has written to. */
  touched: Set<string>
  wrote: string | undefined
}

export interface AttachPlanState extends PlanState {
  readonly attached: Map<string, AttachedDatabase>
  /** The tables in each file, attached or not. Files that the plan has not attached yet are absent. */
  readonly files: Map<string, string[]>
  readonly sessions: Map<string, AttachSessionState>
}

export const AT_HOME = 'the schema of the case'

export function createAttachPlanState(context: WorkloadContext): AttachPlanState {
  return {
    ...createPlanState(context, { a: 'leader', b: 'follower', c: 'any', d: 'any' }),
    attached: new Map(),
    files: new Map(),
    sessions: new Map(),
  }
}

export function getSessionState(world: AttachPlanState, session: string): AttachSessionState {
  const state = world.sessions.get(session) ?? {
    home: undefined,
    touched: new Set(),
    wrote: undefined,
  }
  world.sessions.set(session, state)
  return state
}

export function addStatement(world: AttachPlanState, session: string, what: Statement): void {
  send(world.script, session, what)
}

export function buildSucceedingStatement(sql: string): Statement {
  return statement(sql, { expect: 'ok' })
}

/**
 * Whether the session's default database was detached. Almost every statement then fails to bind
 * until the default is reset.
 */
export function isStranded(world: AttachPlanState, session: string): boolean {
  const { home } = getSessionState(world, session)
  return home !== undefined && !world.attached.has(home)
}

export function pickUsableSession(
  world: AttachPlanState,
  dice: Dice,
  states: readonly string[] = ['idle'],
): string | undefined {
  return anySessionIn(world, dice, states, (name) => !isStranded(world, name))
}

export function pickAttachedDatabase(
  world: AttachPlanState,
  dice: Dice,
): AttachedDatabase | undefined {
  const all = [...world.attached.values()]
  return all.length === 0 ? undefined : dice.pick(all)
}

export function isHeld(world: AttachPlanState, alias: string): boolean {
  return [...world.sessions.values()].some(({ touched }) => touched.has(alias))
}
