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
  /** The names of columns that no two rows share; undefined if there are none. */
  readonly keys: readonly string[] | undefined
  rows: number
  /** What an UPDATE may set: not the key, and nothing that a constraint checks. Views have none. */
  readonly changeable: readonly string[]
}

export interface World {
  readonly script: Script
  readonly swarm: Swarm
  readonly hasTransactions: boolean
  readonly countStepsLeft: () => number
  /** Uses temporary tables, which one session alone sees, for a login that may create nothing else. */
  readonly isTemporary: boolean
  /** Tables with keys come first. */
  readonly tables: Table[]
  readonly views: Table[]
  /** Macros as forms of calls, like those of functions. */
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

export function newWorld({ supports, maxSteps }: WorkloadContext, swarm: Swarm): World {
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

/** A copy without steps, to try what may be thrown away. */
export function draftOf(world: World): World {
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

export function keep(world: World, draft: World): void {
  world.script.steps.push(...draft.script.steps)
  reach(world, ...draft.script.features)
  const replace = <One>(all: One[], by: readonly One[]) => all.splice(0, all.length, ...by)
  replace(world.tables, draft.tables)
  replace(world.views, draft.views)
  replace(world.macros, draft.macros)
  replace(world.prepared, draft.prepared)
}

export function change(world: World, sql: string): void {
  send(world.script, WRITER, statement(sql, { expect: 'ok' }))
}

/** Adds a change with random expressions, of which a few fail for some row. */
export function tryChange(world: World, sql: string): void {
  send(world.script, WRITER, statement(sql))
}

/** A few queries fail for some row. Without `compare`, the judge works out which part of the answer is determined. */
export function ask(world: World, dice: Dice, sql: string, compare?: Comparison): void {
  const session = dice.pick(world.script.sessions).name
  send(world.script, session, statement(sql, { compare }))
}

export function execute(
  world: World,
  { session, sql, compare, values }: PreparedQuery,
  dice: Dice,
): void {
  const delivery: Delivery = 'prepared'
  send(world.script, session, statement(sql, { params: values(dice), delivery, compare }))
}

/** Gives the comparison in half of the cases, so that the judge has to work it out in the other half. */
export function sometimes(dice: Dice, compare: Comparison): Comparison | undefined {
  return dice.chance(1, 2) ? compare : undefined
}

export const TOTAL: Comparison = { rows: 'ordered', because: 'ordered by a unique key' }
export const BAG: Comparison = { rows: 'bag', because: 'no ORDER BY' }
export const ONE_ROW: Comparison = { rows: 'ordered', because: 'one row' }
