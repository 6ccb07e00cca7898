import {
  type Comparison,
  type Delivery,
  type Dice,
  newScript,
  type Parameter,
  reach,
  type Script,
  type SessionSpec,
  send,
  statement,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import type { Named } from './expressions.js'
import type { Form } from './functions/forms.js'
import type { Swarm } from './swarm.js'

const SESSIONS: readonly SessionSpec[] = [
  { name: 'a', node: 'leader' },
  { name: 'b', node: 'follower' },
]

/** A column of a table, view or subquery. Its `sql` is its name. */
export type Column = Named

export interface Table {
  readonly name: string
  columns: readonly Column[]
  /** The names of the columns that form a unique key, or undefined if there is no key. */
  readonly keys: readonly string[] | undefined
  rows: number
  /** The columns that an UPDATE may set, which excludes keys and constrained columns. Empty for views. */
  readonly changeable: readonly string[]
}

export interface World {
  readonly script: Script
  readonly swarm: Swarm
  readonly hasTransactions: boolean
  readonly countStepsLeft: () => number
  /** Whether the plan uses temporary tables in a single session, because the login cannot create schemas. */
  readonly isTemporary: boolean
  /** Tables with keys come first. */
  readonly tables: Table[]
  readonly views: Table[]
  /** Macro signatures, in the same format as function overloads. */
  readonly macros: Form[]
  /** Queries with parameters, which are executed again after the tables have changed. */
  readonly prepared: PreparedQuery[]
}

interface PreparedQuery {
  readonly session: string
  readonly sql: string
  readonly compare: Comparison | undefined
  readonly values: (dice: Dice) => readonly Parameter[]
}

const WRITER = 'a'

export function createQueryWorld({ supports, maxSteps }: WorkloadContext, swarm: Swarm): World {
  const isTemporary = !supports('schemas')
  const isAlone = isTemporary || !supports('multi-session')
  const script = newScript(isAlone ? SESSIONS.slice(0, 1) : SESSIONS)
  return {
    script,
    swarm,
    hasTransactions: supports('transactions'),
    countStepsLeft: () => maxSteps - script.steps.length,
    isTemporary,
    tables: [],
    views: [],
    macros: [],
    prepared: [],
  }
}

/** Copies the world without its steps, so that an action can be tried and then discarded or merged. */
export function forkWorld(world: World): World {
  const copies = (tables: readonly Table[]) => tables.map((table) => ({ ...table }))
  return {
    ...world,
    script: { ...world.script, steps: [], features: new Set() },
    tables: copies(world.tables),
    views: copies(world.views),
    macros: [...world.macros],
    prepared: [...world.prepared],
  }
}

export function mergeWorld(world: World, draft: World): void {
  world.script.steps.push(...draft.script.steps)
  reach(world, ...draft.script.features)
  const replace = <One>(all: One[], by: readonly One[]) => all.splice(0, all.length, ...by)
  replace(world.tables, draft.tables)
  replace(world.views, draft.views)
  replace(world.macros, draft.macros)
  replace(world.prepared, draft.prepared)
}

export function sendChange(world: World, sql: string): void {
  send(world.script, WRITER, statement(sql, { expect: 'ok' }))
}

/** Adds a write or DDL statement that is allowed to fail, because it contains random expressions. */
export function tryChange(world: World, sql: string): void {
  send(world.script, WRITER, statement(sql))
}

/**
 * Adds a query on a random session. The query is allowed to fail. Without `compare`, the judge
 * infers which parts of the result are deterministic.
 */
export function sendRead(world: World, dice: Dice, sql: string, compare?: Comparison): void {
  const session = dice.pick(world.script.sessions).name
  send(world.script, session, statement(sql, { compare }))
}

export function addPreparedExecution(
  world: World,
  { session, sql, compare, values }: PreparedQuery,
  dice: Dice,
): void {
  const delivery: Delivery = 'prepared'
  send(world.script, session, statement(sql, { params: values(dice), delivery, compare }))
}

/** Omits the comparison half of the time, to exercise the judge's own inference. */
export function maybeOmitComparison(dice: Dice, compare: Comparison): Comparison | undefined {
  return dice.chance(1, 2) ? compare : undefined
}

export const TOTAL: Comparison = { rows: 'ordered', because: 'ordered by a unique key' }
export const BAG: Comparison = { rows: 'bag', because: 'no ORDER BY' }
export const ONE_ROW: Comparison = { rows: 'ordered', because: 'one row' }
