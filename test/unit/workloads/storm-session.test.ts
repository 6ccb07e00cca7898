import { expect, test } from 'vitest'
import type { Reply } from '../../../src/core/outcome.js'
import { stormSession } from '../../../workloads/attach-storm/at-once/session.js'

const DONE: Reply = { outcomes: [{ kind: 'done', affected: undefined }], status: 'I' }
const AWAY: Reply = {
  outcomes: [{ kind: 'unknown', reason: 'connection-lost', detail: 'refused', isSent: false }],
  status: undefined,
}

/** Returns the ATTACH and DETACH statements of a session for which the given connection attempts fail. */
function changesWhere(isRefused: (attempt: number) => boolean, more = {}): readonly string[] {
  const shared = new Map<unknown, unknown>()
  const share = <T>(make: () => T): T => {
    if (!shared.has(make)) shared.set(make, make())
    return shared.get(make) as T
  }
  const args = { number: 1, cycles: 2, ...more }
  const client = stormSession.start({ session: 's1', args, share })
  const changes: string[] = []
  let attempts = 0
  let next = client.next(DONE)
  while (!next.done) {
    const request = next.value
    if (request.kind === 'send')
      changes.push(...(/^(?:AT|DE)TACH/.exec(request.statement.sql) ?? []))
    const isAway = request.kind === 'open' && isRefused(++attempts)
    next = client.next(isAway ? AWAY : DONE)
  }
  return changes
}

test('a session still detaches its database if some connection attempts fail', () => {
  const whole = ['ATTACH', 'DETACH', 'ATTACH', 'DETACH']
  expect(changesWhere(() => false)).toEqual(whole)
  expect(changesWhere((attempt) => attempt === 3 || attempt === 4)).toEqual(whole)
  expect(changesWhere((attempt) => attempt === 2)).toEqual(['ATTACH', 'DETACH'])
  expect(changesWhere((attempt) => attempt > 1)).toEqual(['ATTACH'])
})

test('a session that yields starts no cycle after a failed login, but still detaches', () => {
  const count = (yields: boolean) => changesWhere((attempt) => attempt === 2, { cycles: 4, yields })
  expect(count(true)).toEqual(['ATTACH', 'DETACH'])
  expect(count(false)).toHaveLength(6)
})
