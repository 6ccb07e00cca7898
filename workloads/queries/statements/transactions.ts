import { type Dice, reach } from '../../../src/building-blocks.js'
import { changeRows } from '../schema/definitions.js'
import { sendChange, type World } from '../world.js'
import { queryAggregates, queryRandomBlock } from './selects.js'

const STEPS_MAX = 5

/** Queries tables while they have uncommitted changes, which their statistics and indexes lack. */
export function queryUncommitted(world: World, dice: Dice): void {
  if (!world.hasTransactions || world.countStepsLeft() < STEPS_MAX) return
  reach(world, 'uncommitted-changes')
  sendChange(world, 'BEGIN')
  changeRows(world, dice)
  queryRandomBlock(world, dice)
  queryAggregates(world, dice)
  sendChange(world, 'ROLLBACK')
}
