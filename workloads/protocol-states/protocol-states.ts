import {
  anySession,
  type Dice,
  defineWorkload,
  type Plan,
  planFrom,
  ROUTINE_TESTS,
  reach,
  story,
  toStep,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import type { PlanState } from '../plan-state.js'
import { addIdleSessionCancel, addRunningQueryCancel } from './cancels.js'
import { describeInTransaction, describeSequence, describeSideEffects } from './describing.js'
import {
  addPrepareBeforeTableExists,
  addPreparedInTwoSessions,
  addPreparedRerunAfterDdl,
  addPreparedRerunAfterError,
  addPreparedRerunAfterWrite,
  addPreparedRerunWithNewParams,
} from './named.js'
import { abandonPortal, addPagedReadInTransaction } from './portals.js'
import {
  addAbortedTransaction,
  addBatchWithFailure,
  addCompileErrorInTransaction,
  addDisconnectInTransaction,
  addPipelinedTransaction,
  addReadsAroundError,
  addWritesAroundError,
} from './transactions.js'
import { addStatement, createProtocolPlanState, drawProtocolMode, readWholeTable } from './world.js'

const NOTHING = ['', ' ', ';', ' ; ; ', '-- only a comment', '/* only a comment */', ';-- x\n;']

function addEmptyQuery(world: PlanState, dice: Dice): void {
  const session = anySession(world, dice)
  const inside = dice.chance(1, 3)
  reach(world, inside ? 'empty-in-transaction' : 'empty')
  if (inside) addStatement(world, session, 'BEGIN', { expect: 'ok' })
  addStatement(world, session, dice.pick(NOTHING), drawProtocolMode(world, dice))
  if (inside) addStatement(world, session, 'COMMIT', { expect: 'ok' })
}

/** Empty statements and comments between other statements. They produce no result. */
function addBatchWithEmptyStatements(world: PlanState, dice: Dice): void {
  reach(world, 'empty-between')
  const text = dice.pick([
    'SELECT 1 AS one;; SELECT 2 AS two;',
    '/* before */ SELECT 1 AS one; -- between\nSELECT 2 AS two -- after',
    ';SELECT 1 AS one; /* nothing */ ; SELECT 2 AS two',
  ])
  const delivery = dice.pick(['simple', 'pipeline'] as const)
  addStatement(world, anySession(world, dice), text, { delivery, expect: 'ok' })
}

const QUERY = toStep('SELECT 1 AS one')

/** Gives every suite a CancelRequest, whatever its seed. */
const IDLE_CANCEL: Plan = {
  sessions: [{ name: 'a', node: 'any' }],
  steps: [QUERY, { kind: 'cancel', session: 'a' }, QUERY],
  features: ['cancel-idle'],
}

/** Steps reserved for the longest scenario and the final reads. */
const CLOSING_STEPS = 12

export const protocolStates = defineWorkload({
  name: 'protocol-states',
  summary:
    'Errors, cancels, abandoned portals and half-sent transactions, and the session state after each.',
  // The SQL is valid in PostgreSQL, too, because the workload tests PostgreSQL's protocol.
  requires: ['schemas', 'transactions', 'returning'],
  features: listWorkloadFeatures('protocol-states'),
  suitePlans: ({ supports }) => (supports('cancel') ? [IDLE_CANCEL] : []),
  plan: (context) =>
    story<PlanState>({
      begin: () => createProtocolPlanState(context),
      intents: [
        { weight: 6, act: addReadsAroundError },
        { weight: 6, act: addWritesAroundError },
        { weight: 6, act: addPipelinedTransaction },
        { weight: 5, act: addBatchWithFailure },
        { weight: 6, act: addAbortedTransaction },
        { weight: 4, act: addCompileErrorInTransaction },
        { weight: 2, act: addDisconnectInTransaction },
        { weight: 1, act: addRunningQueryCancel },
        { weight: 3, act: addIdleSessionCancel },
        { weight: 5, act: abandonPortal },
        { weight: 3, act: addPagedReadInTransaction },
        { weight: 4, act: describeSideEffects },
        { weight: 2, act: describeSequence },
        { weight: 2, act: describeInTransaction },
        { weight: 3, act: addPreparedRerunAfterError },
        { weight: 3, act: addPreparedRerunAfterWrite },
        { weight: 3, act: addPreparedRerunWithNewParams },
        { weight: 3, act: addPreparedRerunAfterDdl },
        { weight: 2, act: addPrepareBeforeTableExists },
        { weight: 4, act: addPreparedInTwoSessions },
        { weight: 3, act: addEmptyQuery },
        { weight: 2, act: addBatchWithEmptyStatements },
      ],
      length: { min: 5, max: 14 },
      full: ({ script }) => script.steps.length >= context.maxSteps - CLOSING_STEPS,
      end: (world, dice) => {
        const protocolTest = { kind: 'valid', name: dice.pick(ROUTINE_TESTS) } as const
        for (const [at, { name }] of world.script.sessions.entries())
          readWholeTable(world, name, at === 0 ? { protocolTest } : {})
        return planFrom(world.script)
      },
    }),
})
