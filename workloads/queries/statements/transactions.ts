import { type Dice, reach } from '../../../src/building-blocks.js'
import { addRandomRowChange } from '../schema/definitions.js'
import { sendChange, type World } from '../world.js'
import { addAggregateQuery, addRandomQuery } from './selects.js'

const STEPS_MAX = 5

/** Queries tables while they have uncommitted changes, which their statistics and indexes lack. */
export function addQueriesOnUncommittedRows(world: World, dice: Dice): void {
  if (!world.hasTransactions || world.countStepsLeft() < STEPS_MAX) return
  reach(world, 'uncommitted-changes')
  sendChange(world, 'BEGIN')
  addRandomRowChange(world, dice)
  addRandomQuery(world, dice)
  addAggregateQuery(world, dice)
  sendChange(world, 'ROLLBACK')
}
