import {
  type Actor,
  reach,
  send,
  statement,
  type WriteTable,
  type WriteWorld,
} from '../../src/building-blocks.js'
import { ANY_ORDER } from '../plan-state.js'

/** The lake's name in a plan. Each side attaches its own lake under it. */
export const LAKE = '${db:lake}'

/** Session variables that hold a snapshot's id or time. Unlike a literal id, they stay valid when a case is reduced. */
export interface Bookmark {
  readonly variable: string
  readonly unit: 'VERSION' | 'TIMESTAMP'
  readonly tables: readonly WriteTable[]
}

/** The generator's estimate of the lake. It can be wrong after a rejected statement, which only makes later statements fail. */
export interface LakeState extends WriteWorld {
  /** The features that this case may use. */
  readonly enabled: ReadonlySet<string>
  lastChange?: string
  /** The maintenance operations since the last other change. Repeating one would mostly do nothing. */
  readonly maintained: Set<string>
  readonly schemas: string[]
  /** They belong to session `a`. */
  bookmarks: readonly Bookmark[]
}

export interface LakeActor extends Actor {
  readonly world: LakeState
}

/** One session's turn to act on one table. */
export interface LakeTurn extends LakeActor {
  readonly table: WriteTable
}

/** Actions by feature name. An action that does not fit the state sends nothing. */
export type Actions = Readonly<Record<string, (turn: LakeTurn) => void>>

export function runAction(actions: Actions, feature: string, turn: LakeTurn): void {
  const { steps } = turn.world.script
  const stepCount = steps.length
  actions[feature]?.(turn)
  if (steps.length > stepCount) reach(turn.world, feature)
}

export function emitStatement(
  { world, session }: Pick<LakeTurn, 'world' | 'session'>,
  sql: string,
): void {
  const isUnordered = sql.startsWith('SELECT') && !sql.includes('ORDER BY')
  send(world.script, session, statement(sql, isUnordered ? { compare: ANY_ORDER } : {}))
}

/** Decides whether to use an optional feature here. */
export function shouldUseFeature(
  { world, dice }: Pick<LakeTurn, 'world' | 'dice'>,
  feature: string,
): boolean {
  const isUsed = world.enabled.has(feature) && dice.chance(1, 2)
  if (isUsed) reach(world, feature)
  return isUsed
}

/** The name of a table's schema, without the lake. */
export function getSchemaName({ schema = '' }: WriteTable): string {
  return schema.slice(`${LAKE}.`.length)
}
