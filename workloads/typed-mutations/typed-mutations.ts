import fc from 'fast-check'
import {
  addStorage,
  anySession,
  defineWorkload,
  diceOf,
  type Plan,
  planFrom,
  reach,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { createPlanState } from '../plan-state.js'
import { ALTERS } from './alters.js'
import { COPY_IN } from './copies.js'
import { ERRORS } from './errors.js'
import { INDEX_ACTIONS } from './indexes.js'
import { INSERTS } from './inserts.js'
import { chooseSqlDialect } from './language.js'
import { MERGES } from './merges.js'
import { anyMigration } from './migrations.js'
import { anyMove, type Move, type Outline } from './moves.js'
import { OBJECTS } from './objects.js'
import { READS, readByIndex, readTable } from './reads.js'
import { anyBlueprint, anySwarm, generateWeightedBoolean } from './swarm.js'
import { createTable, TABLE_ACTIONS } from './tables.js'
import { beginTransaction, canRun, finishTransaction, recordWrite } from './transactions.js'
import { UPDATES } from './updates.js'
import { pickAny, shuffle } from './values.js'
import { WAITING_WRITER } from './waiting-writers.js'
import { type Action, type Actor, listTables, type Turn, type World } from './world.js'

const ACTIONS: readonly Action[] = [
  INSERTS,
  COPY_IN,
  UPDATES,
  MERGES,
  ALTERS,
  INDEX_ACTIONS,
  TABLE_ACTIONS,
  OBJECTS,
  WAITING_WRITER,
  READS,
  ERRORS,
].flat()

/** Steps kept free for the longest move and the end of the case. */
const CLOSING_STEPS = 20
/** More than a case needs, because a move that does not suit its table sends nothing. */
const MOVE_COUNT = 70
const SCRATCH_PERCENT = 40
/** The percentage of narrow cases in a scratch database that are migrations. */
const MIGRATION_PERCENT = 50

export const typedMutations = defineWorkload({
  name: 'typed-mutations',
  summary: 'Random writes and schema changes on random tables, in overlapping transactions.',
  requires: ['multi-session', 'schemas', 'transactions'],
  leavesOut: {
    'duckdb-types': 'the types and statements that only DuckDB has',
    returning: 'RETURNING clauses',
    'on-conflict': 'upserts, keys and CHECK constraints',
  },
  features: listWorkloadFeatures('typed-mutations'),
  plan: (context) => {
    const language = chooseSqlDialect(context)
    return anySwarm(language, ACTIONS)
      .chain((swarm) =>
        fc.record({
          swarm: fc.constant(swarm),
          isScratch: generateWeightedBoolean(SCRATCH_PERCENT),
          blueprints: fc.array(anyBlueprint(language, swarm), {
            minLength: swarm.traits.has('foreign-key') ? 2 : 1,
            maxLength: 2,
          }),
          moves: fc.array(anyMove(swarm), { minLength: MOVE_COUNT, maxLength: MOVE_COUNT }),
          salt: fc.nat(),
          migration: generateWeightedBoolean(MIGRATION_PERCENT).chain((isChosen) =>
            isChosen && swarm.isNarrow ? anyMigration(language, swarm, ACTIONS) : fc.constant(null),
          ),
        }),
      )
      .map((draft) => buildPlanWithStorage(context, draft))
  },
})

interface Draft extends Outline {
  readonly isScratch: boolean
  readonly salt: number
  /** Replaces the outline, but only in a scratch database: see `canValidate`. */
  readonly migration: Outline | null
}

/**
 * Builds the plan and moves it into a scratch database if the draft asks for one. If that is not
 * possible, rebuilds it without the steps that are only safe there.
 */
function buildPlanWithStorage(context: WorkloadContext, draft: Draft): Plan {
  if (!draft.isScratch) return buildPlan(context, draft)
  const plan = buildPlan(context, { ...draft, ...draft.migration })
  const moved = addStorage(plan, context, diceOf(draft.salt + 1))
  return moved === plan ? buildPlan(context, { ...draft, isScratch: false }) : moved
}

function buildPlan(
  context: WorkloadContext,
  { swarm, blueprints, moves, isScratch, salt }: Draft,
): Plan {
  const world: World = {
    ...createPlanState(context, {
      a: 'leader',
      b: 'follower',
      ...(swarm.sessionCount > 2 && { c: 'any' }),
    }),
    nextNumber: 0,
    language: chooseSqlDialect(context),
    swarm,
    blueprints,
    isScratch,
    tables: new Map(),
    open: new Map(),
    nextKeys: new Map(),
    deletedFrom: new Set(),
    retyped: new Set(),
  }
  const dice = diceOf(salt)
  const sessions = shuffle(dice, world.script.sessions).map(({ name }) => name)
  for (const blueprint of blueprints) createTable({ world, session: 'a', dice }, blueprint)
  // Outside a scratch database, some DDL is only safe before the first delete, so some of it goes first.
  const early = isScratch
    ? []
    : moves.filter(({ action }) => action.scansRows).slice(0, dice.below(4))
  for (const move of new Set([...early, ...moves])) {
    if (world.script.steps.length >= Math.min(swarm.stepCount, context.maxSteps - CLOSING_STEPS))
      break
    applyMove({ world, session: sessions[move.sessionIndex] ?? 'a', dice: diceOf(move.salt) }, move)
  }
  for (const session of sessions) finishTransaction({ world, session, dice })
  readAllTables({ world, session: 'b', dice })
  reach(world, 'integrity-checks')
  return planFrom(world.script)
}

function applyMove(actor: Actor, { action, begins, finishes, finishesWith }: Move): void {
  const { world, session, dice } = actor
  const isBeginning = begins && !world.open.has(session)
  if (isBeginning) beginTransaction(actor)
  // Some transactions only hold a snapshot for now.
  if (isBeginning && world.swarm.sessionCount > 1 && dice.chance(1, 3)) return
  const table = pickAny(dice, listTables(actor))
  if (table) runAction({ ...actor, table }, action)
  if (finishes) finishTransaction(actor, finishesWith)
}

function runAction(turn: Turn, action: Action): void {
  const { world, dice } = turn
  const stepCount = world.script.steps.length
  if (canRun(turn, action)) action.run(turn)
  if (world.script.steps.length === stepCount) return
  reach(world, action.name)
  if (action.kind === 'read') return
  recordWrite(turn, action)
  if (dice.chance(2, 5)) readBack(turn)
}

/** Reads a changed table before later writes can hide a wrong row. */
function readBack(turn: Turn): void {
  const { world, dice } = turn
  const reader = { ...turn, session: dice.chance(1, 2) ? anySession(world, dice) : turn.session }
  const table = listTables(reader).find(({ id }) => id === turn.table.id)
  if (!table) return
  if (reader.session !== turn.session) reach(world, 'read-elsewhere')
  dice.pick([readTable, readTable, readTable, readByIndex])({ ...reader, table })
}

function readAllTables(actor: Actor): void {
  for (const table of listTables(actor)) {
    readTable({ ...actor, table })
    readByIndex({ ...actor, table })
  }
}
