import fc from 'fast-check'
import {
  addStorage,
  type Dice,
  defineWorkload,
  diceOf,
  drawAggregateQuery,
  drawColumnFunctionQuery,
  drawDistinctOnQuery,
  drawFunctionCallQuery,
  drawLimitQuery,
  drawMacroQuery,
  drawOrderByQuery,
  drawOrderDependentAggregate,
  drawQuerySwarm,
  drawRandomQuery,
  drawSpecialFormQuery,
  drawWholeTableQuery,
  listFunctionNames,
  planFrom,
  type QueryKind,
  statementsOf,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { UNUSUAL_NAMES } from '../unusual-names.js'
import { addRandomRowChange, createViewOrMacro } from './schema/definitions.js'
import { createTables } from './schema/tables.js'
import { sendFailingQuery } from './statements/failures.js'
import { sendPreparedQuery } from './statements/prepared.js'
import { addQueriesOnUncommittedRows } from './statements/transactions.js'
import { createQueryWorld, forkWorld, mergeWorld, sendQuery, type World } from './world.js'

type Act = (world: World, dice: Dice) => void

function read(kind: QueryKind): Act {
  return (world, dice) => sendQuery(world, dice, kind)
}

/** The weight of each kind of statement in wide cases and in dense cases. */
const ACTS: readonly (readonly [wide: number, dense: number, act: Act])[] = [
  [30, 0, read((draft) => drawFunctionCallQuery(draft, UNUSUAL_NAMES))],
  [6, 20, read(drawColumnFunctionQuery)],
  [20, 62, read(drawRandomQuery)],
  [10, 4, read(drawAggregateQuery)],
  [10, 3, read(drawSpecialFormQuery)],
  [6, 2, sendPreparedQuery],
  [3, 1, read(drawOrderByQuery)],
  [4, 1, read(drawLimitQuery)],
  [4, 1, read(drawOrderDependentAggregate)],
  [3, 1, read(drawDistinctOnQuery)],
  [1, 0, read(drawMacroQuery)],
  [1, 0, read(drawWholeTableQuery)],
  [4, 2, addRandomRowChange],
  [0, 1, addQueriesOnUncommittedRows],
  [2, 2, createViewOrMacro],
  [2, 0, sendFailingQuery],
]

const WIDE_ACTS = ACTS.flatMap(([weight, , act]) => Array<Act>(weight).fill(act))
const DENSE_ACTS = ACTS.flatMap(([, weight, act]) => Array<Act>(weight).fill(act))

/** Actions that later statements depend on. Guidance only rejects them if their weight is 0. */
const CHANGES: ReadonlySet<Act> = new Set([addRandomRowChange, createViewOrMacro])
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
  features: listWorkloadFeatures('queries'),
  functions: listFunctionNames,
  // Generate the whole plan from one seed, because drawing each part from fast-check is many times slower.
  plan: (context) =>
    fc.integer({ min: 0, max: 0x7fff_ffff }).map((salt) => {
      const dice = diceOf(salt)
      const world = createQueryWorld(context, drawQuerySwarm(context, dice))
      createTables(world, dice)
      const { wanted } = context
      const act = (draw: () => Act) => {
        if (wanted) return addGuidedStatement(world, dice, { draw, wanted })
        draw()(world, dice)
        return true
      }
      for (let changes = dice.below(3); changes > 0; changes -= 1) act(() => addRandomRowChange)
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
