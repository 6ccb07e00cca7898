import { type Dice, reach, send, statement } from '../../src/building-blocks.js'
import { ANY_ORDER, type PlanState } from '../plan-state.js'
import type { LakeColumn } from './column-types.js'

/** The lake's name in a plan. Each side attaches its own lake under it. */
export const LAKE = '${db:lake}'

/** Every table has an integer column `k`, which is not unique. */
export interface LakeTable {
  readonly id: number
  readonly schema: string
  readonly name: string
  readonly columns: readonly LakeColumn[]
}

/** Session variables that hold a snapshot's id or time. Unlike a literal id, they stay valid when a case is reduced. */
export interface Bookmark {
  readonly variable: string
  readonly unit: 'VERSION' | 'TIMESTAMP'
  readonly tables: readonly LakeTable[]
}

/** The generator's estimate of the lake. It can be wrong after a rejected statement, which only makes later statements fail. */
export interface LakeState extends PlanState {
  /** The features that this case may use. */
  readonly enabled: ReadonlySet<string>
  tables: readonly LakeTable[]
  readonly transactions: Map<
    string,
    { readonly base: readonly LakeTable[]; tables: readonly LakeTable[] }
  >
  lastChange?: string
  readonly schemas: string[]
  /** They belong to session `a`. */
  bookmarks: readonly Bookmark[]
}

/** One session's turn to act on one table. */
export interface Turn {
  readonly state: LakeState
  readonly session: string
  readonly table: LakeTable
  readonly dice: Dice
}

/** Actions by feature name. An action that does not fit the state sends nothing. */
export type Actions = Readonly<Record<string, (turn: Turn) => void>>

export function runAction(actions: Actions, feature: string, turn: Turn): void {
  const { steps } = turn.state.script
  const stepCount = steps.length
  actions[feature]?.(turn)
  if (steps.length > stepCount) reach(turn.state, feature)
}

export function emitStatement(
  { state, session }: Pick<Turn, 'state' | 'session'>,
  sql: string,
): void {
  const isUnordered = sql.startsWith('SELECT') && !sql.includes('ORDER BY')
  send(state.script, session, statement(sql, isUnordered ? { compare: ANY_ORDER } : {}))
}

/** Decides whether to use an optional feature here. */
export function shouldUseFeature(
  { state, dice }: Pick<Turn, 'state' | 'dice'>,
  feature: string,
): boolean {
  const isUsed = state.enabled.has(feature) && dice.chance(1, 2)
  if (isUsed) reach(state, feature)
  return isUsed
}

export function listTables({
  state,
  session,
}: Pick<Turn, 'state' | 'session'>): readonly LakeTable[] {
  return (state.transactions.get(session) ?? state).tables
}

/** Replaces, adds or removes a table in the session's view. */
export function replaceTable(
  { state, session }: Pick<Turn, 'state' | 'session'>,
  old: LakeTable | undefined,
  ...added: readonly LakeTable[]
): void {
  const view = state.transactions.get(session) ?? state
  view.tables = [...view.tables.filter((table) => table !== old), ...added]
}

export function qualifyTableName({ schema, name }: Pick<LakeTable, 'schema' | 'name'>): string {
  return `${LAKE}.${schema}.${name}`
}
