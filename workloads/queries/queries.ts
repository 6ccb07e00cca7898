import fc from 'fast-check'
import {
  addStorage,
  type Dice,
  defineWorkload,
  diceOf,
  planFrom,
  statementsOf,
} from '../../src/building-blocks.js'
import { featuresOf } from '../features.js'
import { functionNames } from './functions/forms.js'
import { changeRows, createViewOrMacro } from './schema/definitions.js'
import { createTables } from './schema/tables.js'
import { sendFailingQuery } from './statements/failures.js'
import { sendPreparedQuery } from './statements/prepared.js'
import {
  queryAggregates,
  queryColumnFunctions,
  queryFunctions,
  queryMacros,
  queryRandomBlock,
  queryWholeTable,
} from './statements/selects.js'
import { querySpecialForm } from './statements/shapes.js'
import {
  queryDistinctOn,
  queryLimit,
  queryOrderBy,
  queryOrderDependentAggregate,
} from './statements/ties.js'
import { queryUncommitted } from './statements/transactions.js'
import { drawSwarm } from './swarm.js'
import { forkWorld, mergeWorld, newWorld, type World } from './world.js'

type Act = (world: World, dice: Dice) => void

/** The weight of each kind of statement in wide cases and in dense cases. */
const ACTS: readonly (readonly [wide: number, dense: number, act: Act])[] = [
  [30, 0, queryFunctions],
  [6, 20, queryColumnFunctions],
  [20, 62, queryRandomBlock],
  [10, 4, queryAggregates],
  [10, 3, querySpecialForm],
  [6, 2, sendPreparedQuery],
  [3, 1, queryOrderBy],
  [4, 1, queryLimit],
  [4, 1, queryOrderDependentAggregate],
  [3, 1, queryDistinctOn],
  [1, 0, queryMacros],
  [1, 0, queryWholeTable],
  [4, 2, changeRows],
  [0, 1, queryUncommitted],
  [2, 2, createViewOrMacro],
  [2, 0, sendFailingQuery],
]

const WIDE_ACTS = ACTS.flatMap(([weight, , act]) => Array<Act>(weight).fill(act))
const DENSE_ACTS = ACTS.flatMap(([, weight, act]) => Array<Act>(weight).fill(act))

/** Actions that later statements depend on. Guidance only rejects them if their weight is 0. */
const CHANGES: ReadonlySet<Act> = new Set([changeRows, createViewOrMacro])
/** A plan ends early after guidance rejects this many statements in a row. */
const REJECTIONS_MAX = 200
/** The resolution at which a probability is converted to an integer for `dice.chance`. */
const PRECISION = 1000

/**
 * Adds one action by rejection sampling: `wanted` gives the probability of keeping its SQL. Returns
 * false if every attempt was rejected.
 */
function addGuidedStatement(
  world: World,
  dice: Dice,
  { draw, wanted }: { readonly draw: () => Act; readonly wanted: (sql: string) => number },
): boolean {
  for (let unwanted = 0; unwanted < REJECTIONS_MAX; unwanted += 1) {
    const act = draw()
    const draft = forkWorld(world)
    act(draft, dice)
    const texts = statementsOf(planFrom(draft.script)).map(({ sql }) => sql)
    const share = wanted(texts.join('; '))
    const isKept = CHANGES.has(act)
      ? share > 0
      : dice.chance(Math.ceil(PRECISION * share), PRECISION)
    if (!isKept) continue
    mergeWorld(world, draft)
    return true
  }
  return false
}

const QUERIES_MIN = 35
const QUERIES_SPREAD = 25

export const queries = defineWorkload({
  name: 'queries',
  summary:
    'Queries over all of DuckDB’s SQL and its functions, compared as far as their results are deterministic.',
  requires: ['duckdb-types'],
  features: featuresOf('queries'),
  functions: functionNames,
  // Generate the whole plan from one seed, because drawing each part from fast-check is many times slower.
  plan: (context) =>
    fc.integer({ min: 0, max: 0x7fff_ffff }).map((salt) => {
      const dice = diceOf(salt)
      const world = newWorld(context, drawSwarm(context, dice))
      createTables(world, dice)
      const { wanted } = context
      const act = (draw: () => Act) => {
        if (wanted) return addGuidedStatement(world, dice, { draw, wanted })
        draw()(world, dice)
        return true
      }
      for (let changes = dice.below(3); changes > 0; changes -= 1) act(() => changeRows)
      const length = Math.min(QUERIES_MIN + dice.below(QUERIES_SPREAD), context.maxSteps)
      while (world.script.steps.length < length) {
        if (!act(() => dice.pick(world.swarm.isDense ? DENSE_ACTS : WIDE_ACTS))) break
      }
      const plan = planFrom(world.script)
      // Large tables gain most from compression and several row groups.
      const odds = plan.features.includes('large-table') ? 2 : 10
      return dice.chance(1, odds) ? addStorage(plan, context, dice) : plan
    }),
})
