import * as fc from 'fast-check'
import {
  ATTACH,
  defineWorkload,
  diceOf,
  drawWalk,
  FAMILIES,
  STORAGE,
} from '../../src/building-blocks.js'
import { listWorkloadFeatures } from '../features.js'
import { attachStormWithSessions } from './at-once/concurrent-storm.js'
import { listAttachStorm } from './list.js'

const { writes, tables, reads, databases } = FAMILIES

const STORM = {
  privacy: 'shared',
  opening: [ATTACH, ATTACH],
  families: [
    { ...writes, weight: 5 },
    { ...tables, isFixed: true },
    { ...reads, isFixed: true },
    { operations: [...databases.operations, STORAGE], weight: 15, isFixed: true },
  ],
  hasTrait: (trait: string) => trait === 'reconnect' || trait === 'attach-read-only',
} as const

export const attachStorm = defineWorkload({
  name: 'attach-storm',
  atOnce: attachStormWithSessions,
  summary: 'Many sessions attach, use and detach the same databases while others commit.',
  requires: ['schemas', 'transactions', 'attach-memory', 'duckdb-catalog'],
  leavesOut: { 'multi-session': 'databases that another session uses, and connection pools' },
  features: listWorkloadFeatures('attach-storm'),
  list: listAttachStorm,
  plan: (context) =>
    fc
      .nat()
      .map((seed) => drawWalk(context, diceOf(seed), { ...STORM, stepCount: context.maxSteps })),
})
