import { defineWorkload, planFrom, story, type WorkloadContext } from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { createPlanState, type PlanState } from '../plan-state.js'
import { deleteAcrossGroups, updateAgain, updateMany, writeLongText } from './writes.js'

const ACT_STEPS_MAX = 8

type Intents = Parameters<typeof story<PlanState>>[0]['intents']

export const largeWrites = defineWorkload({
  name: 'large-writes',
  summary:
    'Writes of 100 000 rows or a megabyte, and rows rewritten a thousand times, read back on a different node.',
  isLarge: true,
  requires: ['multi-session', 'schemas'],
  features: listWorkloadFeatures('large-writes'),
  plan: (context) =>
    generateWrites(context, 2, [
      { weight: 2, act: updateMany },
      { weight: 1, act: deleteAcrossGroups },
      { weight: 2, act: updateAgain },
      { weight: 2, act: writeLongText },
    ]),
  firstPlan: (context) =>
    generateWrites(context, 1, [
      { weight: 1, act: updateMany },
      { weight: 1, act: writeLongText },
    ]),
})

function generateWrites(context: WorkloadContext, countMax: number, intents: Intents) {
  return story<PlanState>({
    // One session writes, and the other one reads the same tables on another node.
    begin: () => createPlanState(context, { a: 'leader', b: 'reader' }),
    intents,
    length: { min: 1, max: countMax },
    full: ({ script }) => script.steps.length >= context.maxSteps - ACT_STEPS_MAX,
    end: ({ script }) => planFrom(script),
  })
}
