import { setImmediate as nextTurn } from 'node:timers/promises'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { TargetLost } from '../../../src/core/errors.js'
import { AutomaticWorkers } from '../../../src/runner/loop/automatic-workers.js'
import { runPipeline } from '../../../src/runner/loop/run-loop.js'
import { createFixedWorkers } from '../../../src/runner/loop/workers.js'
import { absentProfile, absentTarget } from '../../../src/targets/absent.js'

const SIDES = { reference: absentTarget, subject: absentTarget, profile: absentProfile }
const openLanes = async (count: number) => Array.from({ length: count }, () => SIDES)

interface Scripted {
  readonly kind: 'passes' | 'fails' | 'exclusive' | 'rerun' | 'lost'
  readonly turns: number
}

/** Runs scripted cases. `run` asserts that it has the targets for itself. */
function runScripted(cases: readonly Scripted[], workers: number, logged: number[]) {
  const source = cases.entries()
  let running = 0
  return runPipeline<[number, Scripted], boolean>({
    source,
    run: async ([index, { kind }]) => {
      expect(running).toBe(0)
      if (kind === 'lost') throw new TargetLost('subject', 'it stopped')
      logged.push(index)
    },
    concurrency: {
      workers: createFixedWorkers(workers, openLanes),
      mayShare: ([, { kind }]) => kind !== 'exclusive',
      takeAlong: () => source.next().value,
      execute: async ([, { kind, turns }]) => {
        expect(kind).not.toBe('exclusive')
        running += 1
        expect(running).toBeLessThanOrEqual(workers)
        for (let turn = 0; turn < turns; turn += 1) await nextTurn()
        running -= 1
        return kind === 'rerun' || kind === 'lost' ? undefined : kind === 'passes'
      },
      isPassing: (isPassing) => isPassing,
      reportPassing: ([index]) => logged.push(index),
      onRunning: () => undefined,
    },
  })
}

test('every case is logged once and in order, for any number of workers', async () => {
  const kind = fc.constantFrom('passes', 'passes', 'fails', 'exclusive', 'rerun' as const)
  const cases = fc.array(fc.record({ kind, turns: fc.nat(3) }), { maxLength: 30, size: 'max' })
  await fc.assert(
    fc.property(cases, fc.integer({ min: 1, max: 4 }), async (all, workers) => {
      const logged: number[] = []
      expect(await runScripted(all, workers, logged)).toMatchObject({ kind: 'budget' })
      expect(logged).toEqual([...all.keys()])
    }),
  )
})

test('a case that passed is logged even if an earlier case loses the target', async () => {
  const logged: number[] = []
  const cases = [
    { kind: 'lost', turns: 3 },
    { kind: 'passes', turns: 1 },
  ] as const
  await expect(runScripted(cases, 2, logged)).rejects.toThrow(TargetLost)
  expect(logged).toEqual([1])
})

test('a signal stops the loop, closes the source, and finishes the policy', async () => {
  const stop = new AbortController()
  const calls: string[] = []
  async function* generateCases() {
    try {
      yield* [1, 2, 3]
    } finally {
      calls.push('closed')
    }
  }
  const end = await runPipeline({
    source: generateCases(),
    signal: stop.signal,
    run: async (one) => {
      calls.push(`case ${one}`)
      stop.abort()
    },
    finish: async () => void calls.push('finished'),
  })
  expect(end).toEqual({ kind: 'interrupted' })
  expect(calls).toEqual(['case 1', 'closed', 'finished'])
})

test('triage runs when it is due, and after the last case', async () => {
  const calls: string[] = []
  let waiting = 0
  await runPipeline({
    source: [1, 2, 3],
    run: async (one) => {
      calls.push(`case ${one}`)
      waiting += 1
    },
    triage: {
      isDue: () => waiting === 2 && calls.length === 2,
      next: async () => {
        if (waiting === 0) return false
        waiting -= 1
        return calls.push('triage') > 0
      },
      mayOverrun: () => false,
    },
  })
  expect(calls).toEqual(['case 1', 'case 2', 'triage', 'case 3', 'triage', 'triage'])
})

/** Workers on a simulated machine. `work` simulates seconds of passing cases under the given load. */
function simulateMachine(open = openLanes, connectionsMax: number | 'shared' = Infinity) {
  const load = { elapsedMs: 0, ownMs: 0, idleMs: 0 }
  const workers = new AutomaticWorkers(
    open,
    connectionsMax === 'shared' ? undefined : async (wanted) => Math.min(wanted, connectionsMax),
    () => ({ ...load }),
  )
  const work = async (seconds: number, ownShare: number, idleCores: number) => {
    for (let second = 0; second < seconds; second += 1)
      await workers.measure(async () => {
        load.elapsedMs += 1_000
        load.ownMs += ownShare * 1_000
        load.idleMs += idleCores * 1_000
      })
    return workers.count
  }
  return { workers, work }
}

test.each([
  ['a remote server', 0.05, 3, 16],
  ['a local server and spare cores', 0.3, 3, 4],
  ['a busy machine', 0.05, 0.2, 1],
  ['a busy event loop', 0.6, 3, 1],
])('automatic workers with %s', async (_, ownShare, idleCores, expected) => {
  expect(await simulateMachine().work(60, ownShare, idleCores)).toBe(expected)
})

test('after a mismatch, automatic workers return to one and wait twice as long', async () => {
  const { workers, work } = simulateMachine()
  expect(await work(3, 0.3, 2)).toBe(2)
  workers.backOff()
  expect([await work(5, 0.3, 2), await work(1, 0.3, 2)]).toEqual([1, 2])
})

test.each([
  [100, 16],
  [60, 6],
  [10, 4],
])('with room for %i connections, waiting cases get %i workers', async (connections, expected) => {
  expect(await simulateMachine(openLanes, connections).work(60, 0.05, 3)).toBe(expected)
})

test('a server that others use gets four workers at most, however long the cases wait', async () => {
  const { workers, work } = simulateMachine(openLanes, 'shared')
  expect([await work(60, 0.05, 3), workers.mostUsed]).toEqual([4, 4])
})

test('automatic workers stay below a count whose connections were refused', async () => {
  const { workers, work } = simulateMachine(async (count) => {
    if (count > 1) throw new TargetLost('subject', 'too many connections')
    return [SIDES]
  })
  await work(3, 0.1, 2)
  expect(await workers.openLanes()).toHaveLength(1)
  expect(await work(60, 0.1, 2)).toBe(1)
})
