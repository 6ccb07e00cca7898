import {
  type Dice,
  defineWorkload,
  type ErrorClass,
  freshNumber,
  planFrom,
  reach,
  statement,
  story,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import type { LogicalStatement } from './logical.js'
import { drawProtocolModes, PROTOCOL_MODES } from './modes.js'
import {
  sendInModes,
  sendInOneTransaction,
  sendInSeparateTransactions,
  sendOne,
} from './sending.js'
import {
  buildOrderedTableRead,
  buildSelectStarRead,
  drawLogicalRead,
  drawLogicalWrite,
  drawReadBatch,
} from './statements.js'
import {
  addRandomTableDdl,
  addStatement,
  countStepsLeft,
  createDeliveryPlanState,
  type DeliveryPlanState,
} from './world.js'

const FAILING: readonly (readonly [ErrorClass, LogicalStatement['kind'], string])[] = [
  ['parser', 'write', 'SELEC 1'],
  ['parser', 'write', "SELECT 'open"],
  ['binder', 'read', 'SELECT no_such_column AS x FROM t'],
  ['binder', 'read', 'SELECT sum(k) AS x FROM t WHERE sum(k) > 1'],
  ['catalog', 'read', 'SELECT 1 AS one FROM no_such_table'],
  ['catalog', 'read', 'SELECT no_such_function(k) AS x FROM t'],
  ['catalog', 'write', 'CREATE TABLE t (i INTEGER)'],
  ['conversion', 'read', "SELECT 'x'::INTEGER AS x"],
  [
    'conversion',
    'read',
    "SELECT CASE WHEN k < 3 THEN '1' ELSE 'x' END::INTEGER AS x FROM t ORDER BY k",
  ],
  ['out-of-range', 'read', 'SELECT 127::TINYINT + 1::TINYINT AS x'],
  ['out-of-range', 'read', 'SELECT (k + 2147483640)::INTEGER + 9::INTEGER AS x FROM t ORDER BY k'],
  ['constraint', 'write', 'INSERT INTO t (k) VALUES (5000), (1)'],
  ['constraint', 'write', 'INSERT INTO t (k) VALUES (NULL)'],
  ['constraint', 'returning', 'INSERT INTO t (k) VALUES (5000), (1) RETURNING k'],
]

/** Draws a statement that fails the same way in every protocol mode and leaves the table unchanged. */
function drawFailure(world: DeliveryPlanState, dice: Dice): LogicalStatement {
  const [expect, kind, text] = dice.pick(FAILING)
  reach(world, `fails-${expect}`)
  return { kind, text: () => text, expect }
}

/** Steps reserved for the final read. */
const CLOSING_STEPS = 1
const WAYS_MAX = 12
const WAYS_MIN = 4

export const deliveries = defineWorkload({
  name: 'deliveries',
  summary: 'The same statement in every protocol mode; all results must match.',
  requires: ['schemas', 'transactions', 'returning', 'duckdb-types'],
  features: listWorkloadFeatures('deliveries'),
  plan: (context) =>
    story<DeliveryPlanState>({
      begin: (dice) => createDeliveryPlanState(context, dice),
      intents: [
        { weight: 10, act: readInManyWays },
        { weight: 4, act: readInTransaction },
        { weight: 4, act: readBatch },
        { weight: 4, act: readAfterChange },
        { weight: 5, act: writeInManyWays },
        { weight: 4, act: addFailureInManyModes },
        { weight: 2, act: addFailureInTransaction },
      ],
      length: { min: 3, max: 10 },
      full: (world) => countStepsLeft(world, CLOSING_STEPS) < WAYS_MIN * 2,
      end: (world) => {
        addStatement(world, statement(`SELECT count(*) AS row_count FROM ${world.table.name}`))
        return planFrom(world.script)
      },
    }),
})

/** Draws as many protocol modes as fit into the plan. Each takes `each` steps, after `before` setup steps. */
function drawModesThatFit(world: DeliveryPlanState, logical: LogicalStatement, fit: Fit) {
  const { dice, each = 1, before = 0, inside } = fit
  const most = Math.floor((countStepsLeft(world, CLOSING_STEPS) - before - EXTRA_MODE_STEPS) / each)
  const count = Math.max(1, Math.min(WAYS_MIN + dice.below(WAYS_MAX - WAYS_MIN), most))
  return drawProtocolModes(logical, { context: world.context, dice, count, inside })
}

/**
 * Steps reserved for modes that need extra ones: two for a reconnect, and one for a statement that
 * is sent twice.
 */
const EXTRA_MODE_STEPS = 3

interface Fit {
  readonly dice: Dice
  readonly each?: number
  readonly before?: number
  readonly inside?: boolean
}

function readInManyWays(world: DeliveryPlanState, dice: Dice): void {
  const logical = drawLogicalRead(world, dice)
  sendInModes(world, logical, { ways: drawModesThatFit(world, logical, { dice }), dice })
}

function readInTransaction(world: DeliveryPlanState, dice: Dice): void {
  const logical = drawLogicalRead(world, dice)
  const sent = drawModesThatFit(world, logical, { dice, before: 2, inside: true })
  sendInOneTransaction(world, logical, { ways: sent, dice })
}

function readBatch(world: DeliveryPlanState, dice: Dice): void {
  const logical = drawReadBatch(world, dice)
  sendInModes(world, logical, { ways: drawModesThatFit(world, logical, { dice }), dice })
}

const STEPS_OF_CHANGE = 7

/**
 * Runs a named statement before and after DDL on its table. The results may differ, so the two runs
 * get different `same` names.
 */
function readAfterChange(world: DeliveryPlanState, dice: Dice): void {
  if (countStepsLeft(world, CLOSING_STEPS) < STEPS_OF_CHANGE + WAYS_MIN) return
  reach(world, 'named-after-ddl')
  const named = PROTOCOL_MODES.filter(({ feature }) => feature === 'named')
  sendInModes(world, buildSelectStarRead(world), { ways: named, dice })
  addRandomTableDdl(world, dice)
  const again = buildSelectStarRead(world)
  const [first, ...others] = drawModesThatFit(world, again, { dice, before: 1 })
  const same = `q${freshNumber(world)}`
  for (const way of [first, ...named, ...others]) {
    if (way) sendOne(world, again, { way, same, dice })
  }
}

function writeInManyWays(world: DeliveryPlanState, dice: Dice): void {
  const logical = drawLogicalWrite(world, dice)
  if (!logical) return
  const sent = drawModesThatFit(world, logical, { dice, each: 4, inside: true })
  sendInSeparateTransactions(world, logical, {
    ways: sent,
    // The read fails too if the write has aborted the transaction.
    look: { ...buildOrderedTableRead(world), expect: undefined },
    dice,
  })
}

function addFailureInManyModes(world: DeliveryPlanState, dice: Dice): void {
  const logical = drawFailure(world, dice)
  sendInModes(world, logical, { ways: drawModesThatFit(world, logical, { dice }), dice })
}

function addFailureInTransaction(world: DeliveryPlanState, dice: Dice): void {
  const logical = drawFailure(world, dice)
  reach(world, 'fails-inside-transaction')
  sendInSeparateTransactions(world, logical, {
    ways: drawModesThatFit(world, logical, { dice, each: 3, inside: true }),
    dice,
  })
}
