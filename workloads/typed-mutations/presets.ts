import * as fc from 'fast-check'
import {
  defineWorkload,
  diceOf,
  drawWalk,
  FAMILIES,
  type OperationFamily,
  type Workload,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { listSessionValues, listVolatileValues } from './list/input-combinations.js'
import { defineList } from './list/list.js'
import { listRareForms } from './list/rare-forms.js'
import { listSizes } from './list/sizes.js'
import { WRITES } from './walks.js'

export const replication = defineWorkload({
  name: 'replication',
  summary:
    'Writes whose effect depends on more than their text: clocks, random values, session state, row order and failed statements.',
  requires: ['replicas', 'multi-session', 'schemas', 'transactions'],
  features: listWorkloadFeatures('replication'),
  partOf: 'typed-mutations',
  list: defineList(listVolatileValues, listSessionValues),
  plan: focusOn([FAMILIES.sessions], ['volatile-column', 'temporary-table']),
})

export const rareStatements = defineWorkload({
  name: 'rare-statements',
  summary:
    'Statements that applications seldom send: PREPARE, EXPLAIN, variables, old COPY syntax and more.',
  requires: ['schemas', 'transactions', 'on-conflict', 'duckdb-types', 'duckdb-catalog'],
  features: listWorkloadFeatures('rare-statements'),
  partOf: 'typed-mutations',
  list: defineList(listRareForms),
  plan: focusOn([FAMILIES.sessions, FAMILIES.objects], ['merge-shorthand', 'temporary-object']),
})

const listLargeWrites = defineList(listSizes)

export const largeWrites = defineWorkload({
  name: 'large-writes',
  summary:
    'Writes with the largest sizes: values, rows, parameters, columns, COPY data and transactions.',
  isLarge: true,
  requires: ['schemas'],
  features: listWorkloadFeatures('large-writes'),
  partOf: 'typed-mutations',
  list: listLargeWrites,
  plan: (context) =>
    fc.nat().map((seed) => diceOf(seed).pick(listLargeWrites(context).listRest(seed))()),
})

/** A short walk that has only writes and these families, and only these optional parts. */
function focusOn(focus: readonly OperationFamily[], traits: readonly string[]): Workload['plan'] {
  const families = [
    WRITES,
    ...focus.map((one) => ({ ...one, weight: WRITES.weight, isFixed: true })),
  ]
  const hasTrait = (trait: string): boolean => traits.includes(trait)
  return (context) =>
    fc.nat().map((seed) =>
      drawWalk(context, diceOf(seed), {
        families,
        hasTrait,
        privacy: 'shared',
        stepCount: context.maxSteps,
      }),
    )
}
