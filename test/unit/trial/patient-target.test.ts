import { expect, test } from 'vitest'
import { Interrupted, TargetLost } from '../../../src/model/errors.js'
import type { Target } from '../../../src/model/target.js'
import { AWAY_MS_MAX } from '../../../src/targets/retry-until-back.js'
import { PatientTarget } from '../../../src/trial/patient-target.js'
import { twoDuckDBs } from '../runner/two-duckdbs.js'

const both = twoDuckDBs('patient')

/** A real target that is away when it is asked the first few times. */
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

/** Waits in no time. */
function patient(target: Target, signal = new AbortController().signal, restartsAt = 'doubt') {
  const said: string[] = []
  let nowMs = 0
  const waited = new PatientTarget(target, {
    nowMs: () => nowMs,
    pause: async (ms) => {
      nowMs += ms
    },
    signal,
    onAway: ({ reason }) => said.push(`away: ${reason}`),
    onGone: () => said.push('gone'),
    restart: async (trouble) => trouble === restartsAt && said.push('restart') > 0,
  })
  return { waited, said, elapsedMs: () => nowMs }
}

test('a target that comes back costs a pause, and one restart', async () => {
  const scope = both.settings.nextScope()
  const { waited, said } = patient(away(both.honest, 3))
  await waited.reset(scope)
  expect(said).toEqual(['away: Nothing listens', 'restart'])
  await waited.clean(scope)
})

test('one that stays away is lost for good, and nobody waits again', async () => {
  const { waited, said, elapsedMs } = patient(away(both.honest, Number.POSITIVE_INFINITY))
  await expect(waited.reset(both.settings.nextScope())).rejects.toThrow(TargetLost)
  const waitedMs = elapsedMs()
  expect(waitedMs).toBeGreaterThan(AWAY_MS_MAX)
  await expect(waited.reset(both.settings.nextScope())).rejects.toThrow(TargetLost)
  expect(elapsedMs()).toBe(waitedMs)
  expect(said).toEqual(['away: Nothing listens', 'restart', 'gone'])
})

test('one that is restarted only when it has stayed away is waited for once more', async () => {
  const never = away(both.honest, Number.POSITIVE_INFINITY)
  const { waited, said, elapsedMs } = patient(never, undefined, 'stays')
  waited.isSuspect = true
  await expect(waited.reset(both.settings.nextScope())).rejects.toThrow(TargetLost)
  expect(elapsedMs()).toBeGreaterThan(2 * AWAY_MS_MAX)
  expect(said).toEqual(['away: Nothing listens', 'restart', 'gone'])
})

test('one that listens is not restarted unless it has left a statement without an answer', async () => {
  const { waited, said } = patient(away(both.honest, Number.POSITIVE_INFINITY), undefined, 'stays')
  await expect(waited.reset(both.settings.nextScope())).rejects.toThrow(TargetLost)
  expect(said).toEqual(['away: Nothing listens', 'gone'])
})

test('when the time of the run is over, nobody waits', async () => {
  const { waited } = patient(away(both.honest, 1), AbortSignal.abort())
  await expect(waited.reset(both.settings.nextScope())).rejects.toThrow(Interrupted)
})
