import { defineWorkload, planFrom, story } from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { createPlanState, type PlanState } from '../plan-state.js'
import { deleteAcrossGroups, updateAgain, updateMany, writeLongText } from './writes.js'

const ACT_STEPS_MAX = 8

export const largeWrites = defineWorkload({
  name: 'large-writes',
  summary:
    'Writes of 100 000 rows or a megabyte, and rows rewritten a thousand times, read back on a different node.',
  isLarge: true,
  requires: ['multi-session', 'schemas'],
  features: listWorkloadFeatures('large-writes'),
  plan: (context) =>
    story<PlanState>({
      // One session writes, and the other one reads the same tables on another node.
      begin: () => createPlanState(context, { a: 'leader', b: 'reader' }),
      intents: [
        { weight: 2, act: updateMany },
        { weight: 1, act: deleteAcrossGroups },
        { weight: 2, act: updateAgain },
        { weight: 2, act: writeLongText },
      ],
      length: { min: 1, max: 2 },
      full: ({ script }) => script.steps.length >= context.maxSteps - ACT_STEPS_MAX,
      end: ({ script }) => planFrom(script),
    }),
})
