import type { Dice, QueryType } from '../../src/building-blocks.js'
import {
  anySession,
  createQueryDraft,
  type Draft,
  type Form,
  newScript,
  type Operand,
  type ParameterizedQuery,
  type QueryKind,
  type QuerySchema,
  type QuerySwarm,
  type QueryTable,
  reach,
  type Script,
  type SessionSpec,
  send,
  statement,
  type WorkloadContext,
} from '../../src/building-blocks.js'

const SESSIONS: readonly SessionSpec[] = [
  { name: 'a', node: 'leader' },
  { name: 'b', node: 'follower' },
]

export interface Table extends QueryTable {
  columns: readonly Operand[]
  rows: number
  /** The columns that an UPDATE may set, which excludes keys and constrained columns. */
  changeable: readonly string[]
  readonly hasIndex: boolean
}

export interface World extends QuerySchema {
  readonly script: Script

  readonly context: WorkloadContext
  readonly domains: Map<string, Domain>
  readonly files: QueryTable[]
  readonly countStepsLeft: () => number
  /** Whether the plan uses temporary tables in a single session, because the login cannot create schemas. */
  readonly isTemporary: boolean
  /** Tables with keys come first. */
  readonly tables: Table[]
  readonly views: QueryTable[]
  /** Macro signatures, in the same format as function overloads. */
  readonly macros: Form[]
  /** Queries with parameters, which are executed again after the tables have changed. */
  readonly prepared: PreparedQuery[]
}

interface PreparedQuery extends ParameterizedQuery {
  readonly session: string
}

export const WRITER = 'a'

export function createQueryWorld(
  context: WorkloadContext,
  swarm: QuerySwarm,
  hasOneSession: boolean,
): World {
  const { supports, maxSteps } = context
  const isTemporary = !supports('schemas')
  const isAlone = hasOneSession || isTemporary || !supports('multi-session')
  const script = newScript(isAlone ? SESSIONS.slice(0, 1) : SESSIONS)
  return {
    script,
    swarm,
    context,
    domains: new Map(),
    files: [],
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
    views: [...world.views],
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

/** Adds a query on a random session. The query is allowed to fail. */
export function sendQuery(world: World, dice: Dice, kind: QueryKind): void {
  const query = kind(startDraft(world, dice))
  if (!query) return
  send(world.script, anySession(world, dice), statement(query.sql, { compare: query.compare }))
}

export function startDraft(world: World, dice: Dice): Draft {
  return createQueryDraft(
    { ...world, tables: [...world.tables, ...world.files, ...world.files] },
    dice,
    world.script.features,
  )
}

/** The values of one type in a case. All tables share them, so that joins and filters find rows. */
export interface Domain {
  readonly type: QueryType
  readonly hasEdges: boolean
  /** The values without casts. */
  readonly literals: readonly string[]
  /** The values with casts. */
  readonly values: readonly string[]
}
