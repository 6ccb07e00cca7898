import {
  type Dice,
  defineWorkload,
  freshNumber,
  reach,
  type Statement,
  story,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { addLongNameScenario, addTemporaryTableScenario } from './others.js'
import { DRIVERS, loadRecording } from './recordings.js'
import { randomizeRecordedValues } from './values.js'
import {
  addDriverStatement,
  buildConnectionPlan,
  createDriverPlanState,
  type DriverPlanState,
  finishWithTableRead,
  isSupportedByEndpoint,
} from './world.js'

/** Steps reserved for the longest action and the final read. */
const CLOSING_STEPS = 14

/** Replays one recorded driver action, with fresh keys and random values. */
function replayAction(world: DriverPlanState, dice: Dice): void {
  const { context, recording } = world
  const [action, all] = dice.pick([...recording.actions])
  if (!all.every((one) => isPossible(one, context))) return
  reach(world, action, recording.driver.name.split(' ')[0] ?? '')
  const first = 100 * freshNumber(world)
  for (const one of all) addDriverStatement(world, randomizeRecordedValues(one, first, dice))
}

function isPossible(one: Statement, { supports }: WorkloadContext): boolean {
  const { delivery, wire, copyData } = one
  const needs = [
    wire?.cancelAfterMs !== undefined && 'cancel',
    wire?.fetchRows !== undefined && 'portals',
    wire?.parameters && 'binary-parameters',
    (wire?.results ?? wire?.formats) && 'binary-results',
    delivery === 'copy' && 'copy-to-stdout',
    copyData && ('hex' in copyData ? 'copy-from-stdin-binary' : 'copy-from-stdin'),
  ] as const
  return needs.every((need) => !need || supports(need)) && isSupportedByEndpoint(one, supports)
}

export const drivers = defineWorkload({
  name: 'drivers',
  summary: 'Recorded protocol messages of drivers and frameworks, starting with their first query.',
  requires: ['schemas', 'transactions'],
  features: listWorkloadFeatures('drivers'),
  suitePlans: (context) => DRIVERS.map((name) => buildConnectionPlan(loadRecording(name), context)),
  plan: (context) =>
    story<DriverPlanState>({
      begin: (dice) => createDriverPlanState(context, loadRecording(dice.pick(DRIVERS)), dice),
      intents: [
        { weight: 8, act: replayAction },
        { weight: 1, act: addTemporaryTableScenario },
        { weight: 1, act: addLongNameScenario },
      ],
      length: { min: 4, max: 8 },
      full: ({ script }) => script.steps.length >= context.maxSteps - CLOSING_STEPS,
      end: finishWithTableRead,
    }),
})
