import { expect, test } from 'vitest'
import { Interrupted, TargetLost } from '../../../../src/core/errors.js'
import type { Target } from '../../../../src/core/target.js'
import { ReconnectingTarget } from '../../../../src/execute/both-sides/reconnecting-target.js'
import { AWAY_MS_MAX } from '../../../../src/targets/retry-until-back.js'
import { twoDuckDBs } from '../../../unit/runner/two-duckdbs.js'

const both = twoDuckDBs('patient', 1)

/** Wraps a target so that it is unreachable for the first few attempts. */
function away(target: Target, times: number): Target {
  let left = times
  return {
    facts: target.facts,
    reset: async (scope) => {
      left -= 1
      if (left >= 0) throw new TargetLost('subject', 'Nothing listens.')
      await target.reset(scope)
    },
    open: (...where) => target.open(...where),
    state: (scope) => target.state(scope),
    clean: (scope) => target.clean(scope),
    close: () => target.close(),
  }
}

/** Builds a PatientTarget with a fake clock, so that its waits take no real time. */
function patient(target: Target, signal = new AbortController().signal, restartsAt = 'doubt') {
  const notices: string[] = []
  let nowMs = 0
  const waited = new ReconnectingTarget(target, {
    nowMs: () => nowMs,
    pause: async (ms) => {
      nowMs += ms
    },
    signal,
    onAway: ({ reason }) => notices.push(`away: ${reason}`),
    onGone: () => notices.push('gone'),
    restart: async (trouble) => trouble === restartsAt && notices.push('restart') > 0,
  })
  return { waited, notices, elapsedMs: () => nowMs }
}

test('a target that recovers causes a pause and one restart', async () => {
  const scope = both.settings.nextScope()
  const { waited, notices } = patient(away(both.honest, 3))
  await waited.reset(scope)
  expect(notices).toEqual(['away: Nothing listens', 'restart'])
  await waited.clean(scope)
})

test('a target that stays unreachable is given up, and later calls do not wait', async () => {
  const { waited, notices, elapsedMs } = patient(away(both.honest, Number.POSITIVE_INFINITY))
  await expect(waited.reset(both.settings.nextScope())).rejects.toThrow(TargetLost)
  const waitedMs = elapsedMs()
  expect(waitedMs).toBeGreaterThan(AWAY_MS_MAX)
  await expect(waited.reset(both.settings.nextScope())).rejects.toThrow(TargetLost)
  expect(elapsedMs()).toBe(waitedMs)
  expect(notices).toEqual(['away: Nothing listens', 'restart', 'gone'])
})

test('a target that is restarted after the first timeout gets a second timeout', async () => {
  const never = away(both.honest, Number.POSITIVE_INFINITY)
  const { waited, notices, elapsedMs } = patient(never, undefined, 'stays')
  waited.isSuspect = true
  await expect(waited.reset(both.settings.nextScope())).rejects.toThrow(TargetLost)
  expect(elapsedMs()).toBeGreaterThan(2 * AWAY_MS_MAX)
  expect(notices).toEqual(['away: Nothing listens', 'restart', 'gone'])
})

test('a listening target is not restarted unless a statement got no response', async () => {
  const { waited, notices } = patient(
    away(both.honest, Number.POSITIVE_INFINITY),
    undefined,
    'stays',
  )
  await expect(waited.reset(both.settings.nextScope())).rejects.toThrow(TargetLost)
  expect(notices).toEqual(['away: Nothing listens', 'gone'])
})

test('there is no wait after the run has ended', async () => {
  const { waited } = patient(away(both.honest, 1), AbortSignal.abort())
  await expect(waited.reset(both.settings.nextScope())).rejects.toThrow(Interrupted)
})
