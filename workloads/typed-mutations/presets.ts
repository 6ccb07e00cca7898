import * as fc from 'fast-check'
import {
  addDimensionColumns,
  applyDimensionsToStyle,
  chooseSqlDialect,
  type Dice,
  type Dimension,
  defineWorkload,
  diceOf,
  drawBlueprint,
  drawMove,
  drawWriteStyle,
  filterAllowedActions,
  OBJECT_ACTIONS,
  type Plan,
  RARE_FORMS,
  resolveActions,
  SESSION_VALUES,
  SIZES,
  shuffle,
  VOLATILE_DEFAULT,
  VOLATILE_VALUES,
  VOLATILE_WRITE,
  type WorkloadContext,
  type WriteStyle,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { listSessionValues, listVolatileValues } from './list/input-combinations.js'
import { defineList } from './list/list.js'
import { listRareForms } from './list/rare-forms.js'
import { listSizes } from './list/sizes.js'
import { buildWritePlan, type CaseOutline, CHECK_FEATURES, ORDINARY_ACTIONS } from './write-plan.js'

/** A `typed-mutations` case that always has certain dimensions, and consists mostly of their moves. */
interface Preset extends Pick<CaseOutline, 'dimensions' | 'keepsEveryWrite'> {
  /** The moves that every case starts with. */
  readonly first?: Dimension['actions']
  /** The names of the ordinary actions to mix in. */
  readonly ordinary: readonly string[]
  readonly style: Partial<WriteStyle>
}

export const replication = defineWorkload({
  name: 'replication',
  summary:
    'Writes whose effect depends on more than their text: clocks, random values, session state, row order and failed statements.',
  requires: ['replicas', 'multi-session', 'schemas', 'transactions'],
  features: listWorkloadFeatures('replication'),
  partOf: 'typed-mutations',
  list: defineList(listVolatileValues, listSessionValues),
  plan: generatePreset((dice, { supports }) =>
    buildReplicationPreset(supports('on-conflict') && dice.chance(2, 3)),
  ),
})

function buildReplicationPreset(hasKeys: boolean): Preset {
  return {
    dimensions: [VOLATILE_VALUES, SESSION_VALUES],
    first: [{ ...VOLATILE_WRITE, weight: 1 }, VOLATILE_DEFAULT],
    // A server that replicates row changes instead of statements needs a separate rule for each of these.
    ordinary: ['truncate', 'truncate', 'update', 'update', 'delete', 'insert-select', 'add-column'],
    keepsEveryWrite: true,
    style: { traits: new Set(hasKeys ? ['primary-key'] : []), readBackPercent: 0 },
  }
}

export const rareStatements = defineWorkload({
  name: 'rare-statements',
  summary:
    'Statements that applications seldom send: PREPARE, EXPLAIN, variables, old COPY syntax and more.',
  requires: ['schemas', 'transactions', 'on-conflict', 'duckdb-types', 'duckdb-catalog'],
  features: listWorkloadFeatures('rare-statements'),
  partOf: 'typed-mutations',
  list: defineList(listRareForms),
  plan: generatePreset(() => ({
    dimensions: [RARE_FORMS],
    ordinary: ['merge-shorthand', 'index', ...OBJECT_ACTIONS.map(({ name }) => name)],
    style: {},
  })),
})

export const largeWrites = defineWorkload({
  name: 'large-writes',
  summary:
    'Writes with the largest sizes: values, rows, parameters, columns, COPY data and transactions.',
  isLarge: true,
  requires: ['schemas'],
  features: listWorkloadFeatures('large-writes'),
  partOf: 'typed-mutations',
  list: defineList(listSizes),
  plan: generatePreset((dice, context) => buildLargePreset(dice.pick(SIZES), context)),
})

function buildLargePreset(dimension: Dimension, { hasExtremeSizes }: WorkloadContext): Preset {
  return {
    dimensions: [dimension],
    ordinary: ['update'],
    style: { size: hasExtremeSizes ? 'extreme' : 'large', beginPercent: 0, traits: new Set() },
  }
}

function generatePreset(
  draw: (dice: Dice, context: WorkloadContext) => Preset,
): (context: WorkloadContext) => fc.Arbitrary<Plan> {
  return (context) =>
    fc.nat().map((salt) => {
      const dice = diceOf(salt)
      const outline = drawOutline(draw(dice, context), context, dice)
      return keepOwnFeatures(buildWritePlan(context, outline, dice), outline)
    })
}

/** A preset claims to cover its dimensions and moves, but not the types and clauses that it happens to draw. */
function keepOwnFeatures(plan: Plan, { dimensions, moves }: CaseOutline): Plan {
  const own = [...dimensions, ...moves.map(({ action }) => action)].map(({ name }) => name)
  const kept = new Set([...own, ...CHECK_FEATURES])
  return { ...plan, features: plan.features.filter((name) => kept.has(name)) }
}

function drawOutline(preset: Preset, context: WorkloadContext, dice: Dice): CaseOutline {
  const { dimensions, first = [], ordinary, keepsEveryWrite } = preset
  const language = chooseSqlDialect(context)
  const base = {
    ...drawWriteStyle(language, filterAllowedActions(ORDINARY_ACTIONS, dimensions), dice),
    isSmall: true,
    sessionCount: 2,
    beginPercent: 10,
    stepCount: context.maxSteps,
    ...preset.style,
  }
  const style = applyDimensionsToStyle(base, dimensions, dice)
  const rest = [...dimensions.flatMap(({ actions }) => actions), ...ordinary]
  const actions = [
    ...resolveActions(first, ORDINARY_ACTIONS, language),
    ...shuffle(dice, resolveActions(rest, ORDINARY_ACTIONS, language)),
  ]
  const blueprints = Array.from({ length: keepsEveryWrite ? 4 : 1 }, () =>
    addDimensionColumns(
      drawBlueprint(language, style, dice),
      { language, style, dimensions },
      dice,
    ),
  )
  const moves = actions.map((action) => ({
    ...drawMove(style, dice),
    action,
    isRequired: true,
    finishes: true,
    finishesWith: 'COMMIT' as const,
  }))
  return { style, blueprints, moves, dimensions, keepsEveryWrite, isScratch: false }
}
