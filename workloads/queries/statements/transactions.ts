import {
  type Dice,
  drawAggregateQuery,
  drawRandomQuery,
  reach,
} from '../../../src/building-blocks.js'
import { addRandomRowChange } from '../schema/definitions.js'
import { sendChange, sendQuery, type World } from '../world.js'

const STEPS_MAX = 5

/** Queries tables while they have uncommitted changes, which their statistics and indexes lack. */
export function addQueriesOnUncommittedRows(world: World, dice: Dice): void {
  if (!world.hasTransactions || world.countStepsLeft() < STEPS_MAX) return
  reach(world, 'uncommitted-changes')
  sendChange(world, 'BEGIN')
  addRandomRowChange(world, dice)
  sendQuery(world, dice, drawRandomQuery)
  sendQuery(world, dice, drawAggregateQuery)
  sendChange(world, 'ROLLBACK')
}
