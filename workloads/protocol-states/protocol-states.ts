import {
  anySession,
  type Dice,
  defineWorkload,
  planFrom,
  reach,
  story,
} from '../../src/building-blocks.js'
import { featuresOf } from '../features.js'
import type { PlanState } from '../plan-state.js'
import { cancelIdle, cancelRunning } from './cancels.js'
import { describeInTransaction, describeSequence, describeSideEffects } from './describing.js'
import {
  namedAfterChange,
  namedAfterError,
  namedAfterWrite,
  namedInTwoSessions,
  namedTooEarly,
  namedWithOtherValues,
} from './named.js'
import { abandonPortal, pagesInTransaction } from './portals.js'
import {
  compileError,
  failedTransaction,
  leaveTransaction,
  readsAroundError,
  transactionInPipeline,
  twoStatements,
  writesAroundError,
} from './transactions.js'
import { addStatement, drawProtocolMode, newWorld, readWholeTable } from './world.js'

const NOTHING = ['', ' ', ';', ' ; ; ', '-- only a comment', '/* only a comment */', ';-- x\n;']

function emptyText(world: PlanState, dice: Dice): void {
  const session = anySession(world, dice)
  const inside = dice.chance(1, 3)
  reach(world, inside ? 'empty-in-transaction' : 'empty')
  if (inside) addStatement(world, session, 'BEGIN', { expect: 'ok' })
  addStatement(world, session, dice.pick(NOTHING), drawProtocolMode(world, dice))
  if (inside) addStatement(world, session, 'COMMIT', { expect: 'ok' })
}

/** Empty statements and comments between other statements. They produce no result. */
function emptyBetween(world: PlanState, dice: Dice): void {
  reach(world, 'empty-between')
  const text = dice.pick([
    'SELECT 1 AS one;; SELECT 2 AS two;',
    '/* before */ SELECT 1 AS one; -- between\nSELECT 2 AS two -- after',
    ';SELECT 1 AS one; /* nothing */ ; SELECT 2 AS two',
  ])
  const delivery = dice.pick(['simple', 'pipeline'] as const)
  addStatement(world, anySession(world, dice), text, { delivery, expect: 'ok' })
}

/** Steps reserved for the longest scenario and the final reads. */
const CLOSING_STEPS = 12

export const protocolStates = defineWorkload({
  name: 'protocol-states',
  summary:
    'Errors, cancels, abandoned portals and half-sent transactions, and the session state after each.',
  // The SQL is valid in PostgreSQL, too, because the workload tests PostgreSQL's protocol.
  requires: ['multi-session', 'schemas', 'transactions', 'returning'],
  features: featuresOf('protocol-states'),
  plan: (context) =>
    story<PlanState>({
      begin: () => newWorld(context),
      intents: [
        { weight: 6, act: readsAroundError },
        { weight: 6, act: writesAroundError },
        { weight: 6, act: transactionInPipeline },
        { weight: 5, act: twoStatements },
        { weight: 6, act: failedTransaction },
        { weight: 4, act: compileError },
        { weight: 2, act: leaveTransaction },
        { weight: 1, act: cancelRunning },
        { weight: 3, act: cancelIdle },
        { weight: 5, act: abandonPortal },
        { weight: 3, act: pagesInTransaction },
        { weight: 4, act: describeSideEffects },
        { weight: 2, act: describeSequence },
        { weight: 2, act: describeInTransaction },
        { weight: 3, act: namedAfterError },
        { weight: 3, act: namedAfterWrite },
        { weight: 3, act: namedWithOtherValues },
        { weight: 3, act: namedAfterChange },
        { weight: 2, act: namedTooEarly },
        { weight: 4, act: namedInTwoSessions },
        { weight: 3, act: emptyText },
        { weight: 2, act: emptyBetween },
      ],
      length: { min: 5, max: 14 },
      full: ({ script }) => script.steps.length >= context.maxSteps - CLOSING_STEPS,
      end: (world) => {
        for (const { name } of world.script.sessions) readWholeTable(world, name)
        return planFrom(world.script)
      },
    }),
})
