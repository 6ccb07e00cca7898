import {
  type Dice,
  identifierName,
  type Numbering,
  quoteString,
  reach,
  type Script,
  statement,
  type Turn,
  type Walker,
  type WalkTable,
} from '../../src/building-blocks.js'
import { ANY_ORDER } from '../plan-state.js'

/** The lake's name in a plan. Each side attaches its own lake under it. */
export const LAKE = '${db:lake}'

/** Session variables that hold a snapshot's id or time. Unlike a literal id, they stay valid when a case is reduced. */
export interface Bookmark {
  readonly variable: string
  readonly unit: 'VERSION' | 'TIMESTAMP'
  readonly tables: readonly WalkTable[]
}

/** A plain database stands for the lake in the walk's model. Where they differ, later statements only fail. */
export interface LakeState extends Numbering {
  readonly walker: Walker
  readonly script: Script
  /** The features that this case may use. */
  readonly enabled: ReadonlySet<string>
  lastChange?: string
  /** The maintenance operations since the last other change. Repeating one would mostly do nothing. */
  readonly maintained: Set<string>
  /** They belong to session `a`. */
  bookmarks: readonly Bookmark[]
}

export interface LakeActor {
  readonly world: LakeState
  readonly session: string
  readonly dice: Dice
}

/** One session's turn to act on one table. */
export interface LakeTurn extends LakeActor, Turn {}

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
  world.walker.episode.add(session, statement(sql, isUnordered ? { compare: ANY_ORDER } : {}))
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

/** The names of a table and its schema, as string literals. */
export function quoteNames({
  name,
  prefix,
}: WalkTable): Readonly<Record<'schema' | 'name', string>> {
  const schema = prefix.slice(`${LAKE}.`.length, -1)
  return {
    schema: quoteString(schema),
    name: quoteString(identifierName(name.slice(prefix.length))),
  }
}
