import {
  anySession,
  type Delivery,
  type Dice,
  drawParameterizedQuery,
  reach,
  send,
  statement,
} from '../../../src/building-blocks.js'
import { startDraft, type World } from '../world.js'
/** Executes a new prepared query, or re-executes an earlier one whose tables may have changed since. */
export function sendPreparedQuery(world: World, dice: Dice): void {
  const known =
    world.prepared.length > 0 && dice.chance(1, 2) ? dice.pick(world.prepared) : undefined
  if (known) reach(world, 'prepared-again')
  else reach(world, 'parameters')
  const query = known ?? {
    ...drawParameterizedQuery(startDraft(world, dice)),
    session: anySession(world, dice),
  }
  if (!known) world.prepared.push(query)
  addPreparedExecution(world, query, dice)
}

function addPreparedExecution(
  world: World,
  { session, sql, compare, values }: World['prepared'][number],
  dice: Dice,
): void {
  const delivery: Delivery = 'prepared'
  send(world.script, session, statement(sql, { params: values(dice), delivery, compare }))
}
