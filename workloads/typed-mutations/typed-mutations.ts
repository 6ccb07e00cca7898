import * as fc from 'fast-check'
import {
  addDimensionColumns,
  addStorage,
  applyDimensionsToStyle,
  chooseSqlDialect,
  type Dice,
  type Dimension,
  defineWorkload,
  diceOf,
  drawBlueprint,
  drawDimensionActions,
  drawDimensions,
  drawMigration,
  drawMove,
  drawWriteStyle,
  filterAllowedActions,
  type Language,
  listCoveringPlans,
  maybeFocusOnObjects,
  OBJECT_ACTIONS,
  type Outline,
  type Plan,
  statementAt,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { listTypedMutations } from './list/list.js'
import { listSuiteWalks } from './walk/walk.js'
import { buildWritePlan, ORDINARY_ACTIONS } from './write-plan.js'

/** More than a case needs, because a move that does not suit its table sends nothing. */
const MOVE_COUNT = 70
const SCRATCH_PERCENT = 55
/** The percentage of narrow cases in a scratch database, and without dimensions, that are migrations. */
const MIGRATION_PERCENT = 60
/** The percentage of cases whose size dimension, if they have one, uses its large sizes. */
const LARGE_PERCENT = 10
/** About how many steps a move takes. */
const STEPS_PER_MOVE = 3

export const typedMutations = defineWorkload({
  name: 'typed-mutations',
  summary:
    'Listed and random writes and schema changes, on many kinds of table and in overlapping transactions.',
  requires: ['schemas', 'transactions'],
  leavesOut: {
    'multi-session': 'overlapping transactions and reconnects',
    'duckdb-types': 'the types and statements that only DuckDB has',
    returning: 'RETURNING clauses',
    'on-conflict': 'upserts, keys and CHECK constraints',
  },
  features: listWorkloadFeatures('typed-mutations'),
  list: listTypedMutations,
  suitePlans: (context) => [...listCoveringPlans(context), ...listSuiteWalks(context)],
  plan: (context) => fc.nat().map((salt) => drawPlan(context, diceOf(salt))),
})

/** Migrations run only in a scratch database: see `canValidate`. */
function drawPlan(context: WorkloadContext, dice: Dice): Plan {
  const language = chooseSqlDialect(context)
  const dimensions = drawDimensions(language, dice)
  const outline = drawOutline(language, dimensions, dice)
  const { style } = outline
  if (dice.chance(SCRATCH_PERCENT, 100) && !dimensions.some((one) => one.avoidsScratch)) {
    const isMigration =
      style.isNarrow && dimensions.length === 0 && dice.chance(MIGRATION_PERCENT, 100)
    const chosen = isMigration ? drawMigration(language, style, dice) : outline
    const plan = buildWritePlan(context, { ...chosen, dimensions, isScratch: true }, dice)
    const loadedAt = dice.chance(1, 2) ? findFirstInsert(plan) : undefined
    const moved = addStorage(plan, { ...context, loadedAt }, dice)
    if (moved !== plan) return moved
  }
  return buildWritePlan(context, { ...outline, dimensions, isScratch: false }, dice)
}

function drawOutline(language: Language, dimensions: readonly Dimension[], dice: Dice): Outline {
  const plain = drawWriteStyle(language, filterAllowedActions(ORDINARY_ACTIONS, dimensions), dice)
  const allowsObjects = filterAllowedActions(OBJECT_ACTIONS, dimensions).length > 0
  const base = allowsObjects ? maybeFocusOnObjects(language, plain, dice) : plain
  const style = applyDimensionsToStyle(
    { ...base, size: dice.chance(LARGE_PERCENT, 100) ? 'large' : 'usual' },
    dimensions,
    dice,
  )
  const drawn = { language, style, dimensions }
  const tableCount = style.traits.has('foreign-key')
    ? 2
    : style.bulkRowCounts
      ? 1
      : 1 + dice.below(2)
  const blueprints = Array.from({ length: tableCount }, () =>
    addDimensionColumns(drawBlueprint(language, style, dice), drawn, dice),
  )
  const moves = Array.from({ length: MOVE_COUNT }, () => drawMove(style, dice))
  // The moves of the dimensions come early, so that they fit and ordinary writes follow them.
  const added = drawDimensionActions(drawn, ORDINARY_ACTIONS, dice)
  const earlyCount = Math.ceil(style.stepCount / STEPS_PER_MOVE / 2)
  for (const action of added)
    moves.splice(dice.below(earlyCount), 0, { ...drawMove(style, dice), action, isRequired: true })
  const stepCount = style.stepCount + STEPS_PER_MOVE * added.length
  return { style: { ...style, stepCount }, blueprints, moves }
}

function findFirstInsert(plan: Plan): number {
  return plan.steps.findIndex((_, at) => statementAt(plan, at)?.sql.startsWith('INSERT'))
}
