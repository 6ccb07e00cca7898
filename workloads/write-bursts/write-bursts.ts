import * as fc from 'fast-check'
import {
  defineWorkload,
  growWithIndex,
  type Plan,
  type Workload,
  type WorkloadContext,
} from '../../src/building-blocks.js'
import { stormClock } from '../attach-storm/at-once/clock.js'
import { computeBurstSize, planOfBurst, READERS } from './burst.js'
import { burstReader, burstWatcher } from './readers.js'
import { buildTableSetupSql } from './texts.js'
import { burstWriter } from './writer.js'

/** The number of writes per session. */
const WRITES = 25
/**
 * The pause after a read. It grows with the number of sessions, because reads then return more rows
 * and take longer.
 */
const PAUSE_MS = 50
const PAUSE_MS_PER_SESSION = 5

const bursts: Workload = {
  name: 'write-bursts',
  summary:
    'Many sessions commit small transactions concurrently, and every write is accounted for.',
  requires: ['multi-session', 'schemas'],
  features: [],
  programs: [burstWriter, burstWatcher, burstReader, stormClock],
  ...growWithIndex((context, scale) =>
    fc.nat().map((seed) => planOf(seed, context, Math.floor(scale * WRITES))),
  ),
}

export const writeBursts = defineWorkload({ ...bursts, atOnce: defineWorkload(bursts) })

function planOf(seed: number, context: WorkloadContext, writesEach: number): Plan {
  const { supports } = context
  const size = computeBurstSize(context, writesEach)
  const keys = supports('on-conflict')
  const can = { keys, returning: supports('returning'), binary: supports('binary-parameters') }
  const waitMs = PAUSE_MS + size.sessions * PAUSE_MS_PER_SESSION
  return planOfBurst({
    ...size,
    creation: buildTableSetupSql({ hasKeys: keys }),
    writer: (number, writes) => ({
      program: burstWriter.name,
      args: { number, seed: seed + number, writes, ...can },
    }),
    watcher: () => ({ program: burstWatcher.name, args: { writers: size.sessions, waitMs } }),
    reader: () => ({ program: burstReader.name, args: { readers: READERS } }),
    readsEachNode: true,
  })
}
