import * as fc from 'fast-check'
import { defineWorkload, diceOf, listCoveringPlans } from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { listTypedMutations } from './list/list.js'
import { drawShortWalk, listSuiteWalks } from './walks.js'

export const typedMutations = defineWorkload({
  name: 'typed-mutations',
  summary:
    'Listed and random writes and schema changes, on many kinds of table and in overlapping transactions.',
  requires: ['schemas', 'transactions'],
  leavesOut: {
    'multi-session': 'overlapping transactions and reconnects',
    'duckdb-types': 'the types and statements that only DuckDB has',
    returning: 'RETURNING clauses',
    'on-conflict': 'upserts, keys and CHECK constraints',
  },
  features: listWorkloadFeatures('typed-mutations'),
  list: listTypedMutations,
  suitePlans: (context) => [...listCoveringPlans(context), ...listSuiteWalks(context)],
  plan: (context) => fc.nat().map((salt) => drawShortWalk(context, diceOf(salt))),
})
