import * as fc from 'fast-check'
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
  drawOperatorQuery,
  drawOrderByQuery,
  drawOrderDependentAggregate,
  drawQuerySwarm,
  drawRandomQuery,
  drawScanQuery,
  drawSpecialFormQuery,
  drawWholeTableQuery,
  listFunctionNames,
  type Plan,
  planFrom,
  type QueryKind,
  statementsOf,
  UNUSUAL_NAMES,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { alterColumn } from './data/alters.js'
import { createViewOrMacro } from './data/definitions.js'
import { copyToParquet } from './data/parquet.js'
import { addRandomRowChange, addSharedWrite } from './data/row-changes.js'
import { createTables } from './data/tables.js'
import { buildInventoryPlans } from './inventory/inventory.js'
import { sendFailingQuery } from './statements/failures.js'
import { sendPreparedQuery } from './statements/prepared.js'
import { chooseOperators } from './statements/settings.js'
import { addQueriesOnUncommittedRows } from './statements/transactions.js'
import { createQueryWorld, forkWorld, mergeWorld, sendQuery, type World } from './world.js'

type Act = (world: World, dice: Dice) => void

function read(kind: QueryKind): Act {
  return (world, dice) => sendQuery(world, dice, kind)
}

/** The weight of each kind of statement in wide cases and in dense cases. */
const ACTS: readonly (readonly [wide: number, dense: number, act: Act])[] = [
  [30, 0, read((draft) => drawFunctionCallQuery(draft, UNUSUAL_NAMES))],
  [8, 16, read(drawColumnFunctionQuery)],
  [12, 14, read(drawScanQuery)],
  [12, 16, read(drawOperatorQuery)],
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
  [2, 1, addRandomRowChange],
  [1, 1, addSharedWrite],
  [1, 1, alterColumn],
  [1, 1, addQueriesOnUncommittedRows],
  [2, 2, createViewOrMacro],
  [2, 0, sendFailingQuery],
]

const WIDE_ACTS = ACTS.flatMap(([weight, , act]) => Array<Act>(weight).fill(act))
const DENSE_ACTS = ACTS.flatMap(([, weight, act]) => Array<Act>(weight).fill(act))

const TABLE_CHANGES = [addRandomRowChange, addRandomRowChange, addSharedWrite, alterColumn]
/** Actions that later statements depend on. Guidance only rejects them if their weight is 0. */
const CHANGES: ReadonlySet<Act> = new Set([...TABLE_CHANGES, createViewOrMacro])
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

/** The share of a stored case's steps that is reserved for storage steps. */
const STORAGE_SHARE = 0.3
const QUERIES_MIN = 45
const QUERIES_SPREAD = 25

export const queries = defineWorkload({
  name: 'queries',
  summary:
    'Queries over all of DuckDB’s SQL and its functions, compared as far as their results are deterministic.',
  requires: ['duckdb-types'],
  features: listWorkloadFeatures('queries'),
  functions: listFunctionNames,
  suitePlans: buildInventoryPlans,
  // Generate the whole plan from one seed, because drawing each part from fast-check is many times slower.
  plan: (context) =>
    fc.integer({ min: 0, max: 0x7fff_ffff }).map((salt) => drawPlan(context, salt)),
})

function drawPlan(context: WorkloadContext, salt: number): Plan {
  const dice = diceOf(salt)
  const { supports, wanted, maxSteps } = context
  const hasFiles = supports('attach-file') && dice.chance(1, 5)
  const hasSettings = dice.chance(1, 4)
  // A setting belongs to one session, and a file to one node.
  const world = createQueryWorld(context, drawQuerySwarm(context, dice), hasFiles || hasSettings)
  const act = (draw: () => Act) => {
    if (wanted) return addGuidedStatement(world, dice, { draw, wanted })
    draw()(world, dice)
    return true
  }
  createTables(world, dice)
  for (let changes = dice.below(4); changes > 0; changes -= 1) act(() => dice.pick(TABLE_CHANGES))
  if (hasFiles) for (const table of world.tables.slice(0, 2)) copyToParquet(world, table, dice)
  const loadedAt = world.script.steps.length - 1
  if (hasSettings) act(() => chooseOperators)
  // Large tables gain most from compression and several row groups.
  const isStored = !hasFiles && dice.chance(world.script.features.has('large-table') ? 6 : 1, 8)
  const length = Math.min(
    QUERIES_MIN + dice.below(QUERIES_SPREAD),
    maxSteps * (isStored ? 1 - STORAGE_SHARE : 1),
  )
  while (world.script.steps.length < length) {
    if (!act(() => dice.pick(world.swarm.isDense ? DENSE_ACTS : WIDE_ACTS))) break
  }
  const plan = planFrom(world.script)

  return isStored ? addStorage(plan, { ...context, loadedAt }, dice) : plan
}
