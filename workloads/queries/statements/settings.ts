import { type Dice, drawRangeJoinQuery, drawSome, reach } from '../../../src/building-blocks.js'
import { sendQuery, tryChange, type World } from '../world.js'

/** Session settings under which small tables get the operators that DuckDB uses for large ones. None may change a result. */
const SETTINGS = [
  'nested_loop_join_threshold = 0',
  'asof_loop_join_threshold = 0',
  'perfect_ht_threshold = 0',
  'dynamic_or_filter_threshold = 0',
  'ordered_aggregate_threshold = 2',
]
const RANGE_JOINS = 3

export function chooseOperators(world: World, dice: Dice): void {
  reach(world, 'operator-settings')
  for (const setting of drawSome(SETTINGS, 3, dice)) tryChange(world, `SET ${setting}`)
  if (dice.chance(1, 2)) return
  // This selects IEJoin, whose outer joins can hang or crash DuckDB 1.5.6.
  tryChange(world, 'SET merge_join_threshold = 0')
  for (let left = RANGE_JOINS; left > 0; left -= 1) sendQuery(world, dice, drawRangeJoinQuery)
  tryChange(world, 'RESET merge_join_threshold')
}
