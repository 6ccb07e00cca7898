import { begin, type Dice, finish, freshNumber, reach } from '../../src/building-blocks.js'
import { buildStatementForMode, type LogicalStatement } from './logical.js'
import type { NamedDelivery } from './modes.js'
import {
  addStatement,
  type DeliveryPlanState,
  HOME,
  pickOtherSession,
  reconnectSession,
} from './world.js'

/**
 * Sends a statement in each of the given protocol modes. The steps share one `same` name, so all
 * results must agree.
 */
export function sendInModes(
  world: DeliveryPlanState,
  logical: LogicalStatement,
  sent: DeliveryPlan,
): void {
  const same = sent.same ?? generateQueryName(world)
  for (const way of sent.ways) sendOne(world, logical, { way, same, dice: sent.dice })
}

interface DeliveryPlan {
  readonly ways: readonly NamedDelivery[]
  readonly dice: Dice
  readonly same?: string
}

function generateQueryName(world: DeliveryPlanState): string {
  return `q${freshNumber(world)}`
}

interface SingleSend {
  readonly way: NamedDelivery
  readonly same: string
  readonly dice: Dice
}

/** Sends a statement in one protocol mode, which may call for a repeat, another session or a reconnect. */
export function sendOne(
  world: DeliveryPlanState,
  logical: LogicalStatement,
  { way, same, dice }: SingleSend,
): void {
  reach(world, way.feature)
  const what = buildStatementForMode(logical, way.sending, same)
  if (way.place === 'reconnected') reconnectSession(world)
  const session = way.place === 'elsewhere' ? pickOtherSession(world, dice) : HOME
  addStatement(world, what, session)
  if (way.twice) addStatement(world, what, session)
}

/** Sends a read in all modes within one transaction, so that they see the same state. */
export function sendInOneTransaction(
  world: DeliveryPlanState,
  logical: LogicalStatement,
  sent: DeliveryPlan,
): void {
  reach(world, 'inside-transaction')
  begin(world.script, HOME)
  sendInModes(world, logical, sent)
  finish(world.script, HOME, 'ROLLBACK')
}

/** For each mode, sends the statement in a separate transaction, reads its changes, and rolls back. */
export function sendInSeparateTransactions(
  world: DeliveryPlanState,
  logical: LogicalStatement,
  sent: WriteDeliveryPlan,
): void {
  const [same, after] = [generateQueryName(world), generateQueryName(world)]
  for (const way of sent.ways.filter(({ twice }) => !twice)) {
    begin(world.script, HOME)
    sendOne(world, logical, { way, same, dice: sent.dice })
    if (sent.look)
      addStatement(world, buildStatementForMode(sent.look, { delivery: 'simple' }, after))
    finish(world.script, HOME, 'ROLLBACK')
  }
}

interface WriteDeliveryPlan extends DeliveryPlan {
  /** The read that follows the write. Its result must be the same in every mode. */
  readonly look?: LogicalStatement
}
