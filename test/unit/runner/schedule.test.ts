import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Workload } from '../../../src/core/workload.js'
import { buildCaseKey, Schedule } from '../../../src/runner/schedule.js'

const workload = (name: string, isShownOnce: boolean): Workload => ({
  name,
  summary: '',
  requires: [],
  features: [],
  ...(isShownOnce && { isShownOnce }),
  plan: () => fc.constant({ sessions: [], steps: [], features: [] }),
})

const workloads = fc
  .array(fc.boolean(), { minLength: 1, maxLength: 20 })
  .map((once) => once.map((isShownOnce, at) => workload(`w${at}`, isShownOnce)))

const keys = (schedule: Schedule) => schedule.take(1_000).map(({ id }) => buildCaseKey(id))

test('the shards cover each case exactly once, whether they are numbered from 0 or from 1', () =>
  fc.assert(
    fc.property(
      workloads,
      fc.nat(100),
      fc.integer({ min: 1, max: 12 }),
      fc.nat(1),
      (all, cases, of, first) => {
        const shards = Array.from({ length: of }, (_, at) =>
          keys(new Schedule(all, 1n, cases, { shard: { part: at + first, of } })),
        )
        expect(shards.flat().toSorted()).toEqual(keys(new Schedule(all, 1n, cases)).toSorted())
      },
    ),
  ))

test('each shard gets cases of every workload', () => {
  const all = Array.from({ length: 8 }, (_, at) => workload(`w${at}`, false))
  const own = new Schedule(all, 1n, 64, { shard: { part: 3, of: 8 } }).take(64)
  expect(new Set(own.map(({ id }) => id.workload)).size).toBe(8)
})

test('skips finished cases', () => {
  const all = [workload('a', false), workload('b', false)]
  const rest = new Schedule(all, 1n, 5, { finished: new Set(['a 0', 'b 1']) })
  expect(keys(rest)).toEqual(['b 0', 'a 1', 'a 2'])
})
