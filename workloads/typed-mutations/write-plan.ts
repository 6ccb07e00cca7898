import {
  type Action,
  type Actor,
  applyMove,
  CHECKED_WRITES,
  chooseSqlDialect,
  createFilledTable,
  createNestedSchemas,
  createWriteWorld,
  type Dice,
  type Dimension,
  finishTransaction,
  OBJECT_ACTIONS,
  OPAQUE_COLUMNS,
  type Outline,
  type Plan,
  planFrom,
  ROW_WRITES,
  reach,
  readAllTables,
  SCHEMA_CHANGES,
  shuffle,
  TABLE_READS,
  TRIGGER_ACTIONS,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { createPlanState } from '../plan-state.js'
import { COPY_IN } from './copies.js'
import { ERRORS } from './errors.js'
import { WAITING_WRITER } from './waiting-writers.js'

export const ORDINARY_ACTIONS: readonly Action[] = [
  ROW_WRITES,
  COPY_IN,
  SCHEMA_CHANGES,
  TRIGGER_ACTIONS,
  OBJECT_ACTIONS,
  WAITING_WRITER,
  TABLE_READS,
  ERRORS,
].flat()

/** The features that make the integrity oracles send their queries. */
export const CHECK_FEATURES: readonly string[] = ['integrity-checks', CHECKED_WRITES]

/** Steps kept free for the longest move and the end of the case. */
const CLOSING_STEPS = 22
/** The same for a case that has only one table and one transaction at a time. */
const FEW_CLOSING_STEPS = 13

export interface CaseOutline extends Outline {
  readonly dimensions: readonly Dimension[]
  readonly isScratch: boolean
  /** Later writes could hide a difference between nodes, so each UPDATE or DELETE gets a new table. */
  readonly keepsEveryWrite?: boolean
}

/** Turns an outline into statements. */
export function buildWritePlan(context: WorkloadContext, outline: CaseOutline, dice: Dice): Plan {
  const { style, blueprints, moves, dimensions, isScratch } = outline
  const { script } = createPlanState(context, {
    a: 'leader',
    b: 'follower',
    ...(style.sessionCount > 2 && { c: 'any' }),
  })
  const language = chooseSqlDialect(context)
  const settings = { script, context, language, style, blueprints, isScratch }
  const world = createWriteWorld({ ...settings, schemas: createNestedSchemas(settings, 'a') })
  const sessions = shuffle(dice, world.script.sessions).map(({ name }) => name)
  for (const blueprint of outline.keepsEveryWrite ? [] : blueprints)
    createFilledTable({ world, session: 'a', dice }, blueprint)
  // Outside a scratch database, some DDL is only safe before the first delete, so some of it goes first.
  const early = isScratch
    ? []
    : moves.filter(({ action }) => action.scansRows).slice(0, dice.below(4))
  const closingSteps = outline.keepsEveryWrite ? FEW_CLOSING_STEPS : CLOSING_STEPS
  for (const move of new Set([...early, ...moves])) {
    if (world.script.steps.length >= Math.min(style.stepCount, context.maxSteps - closingSteps))
      break
    const actor = { world, session: sessions[move.sessionIndex] ?? 'a', dice }
    if (outline.keepsEveryWrite && (move.action.kind === 'change' || world.tables.size === 0))
      startNewTable(actor)
    applyMove(actor, move)
  }
  for (const session of sessions) finishTransaction({ world, session, dice })
  const lengthMax = Math.max(context.maxSteps, script.steps.length)
  readAllTables({ world, session: sessions.includes('b') ? 'b' : 'a', dice })
  // With many tables and views, the last reads may not fit.
  script.steps.splice(lengthMax)
  reach(world, ...dimensions.map(({ name }) => name))
  const isVolatile = dimensions.some(({ column }) => column === 'volatile')
  // The many tables of such a case are there for the comparison between nodes.
  if (!outline.keepsEveryWrite) reach(world, ...CHECK_FEATURES)
  return {
    ...planFrom(world.script),
    ...(isVolatile && { volatileColumns: [OPAQUE_COLUMNS.volatile.name] }),
  }
}

/** The earlier tables remain in the database, but no later move touches them. */
function startNewTable(actor: Actor): void {
  const { world, dice } = actor
  for (const session of [...world.open.keys()]) finishTransaction({ ...actor, session }, 'COMMIT')
  // Without DuckDB's catalog functions, only reads compare a table with the reference.
  if (!world.context.supports('duckdb-catalog')) readAllTables(actor)
  world.tables.clear()
  createFilledTable(actor, dice.pick(world.blueprints))
}
