import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { ConnectFailure } from '../../../src/targets/postgres-protocol/connection/connect-failure.js'
import { ConnectionThrottle } from '../../../src/targets/postgres-protocol/connection/connection-throttle.js'

/** A login that fails if another is in progress, as when both change the server's catalog. */
function touchyLogin(): () => Promise<string> {
  let busy = 0
  return async () => {
    busy += 1
    const isDisturbed = busy > 1
    await setImmediate()
    const hasOthers = busy > 1
    busy -= 1
    if (isDisturbed || hasOthers) throw new ConnectFailure('write-write conflict', 'try again')
    return 'in'
  }
}

test('logs in one client at a time after concurrent logins conflict', async () => {
  const openings = new ConnectionThrottle()
  const login = touchyLogin()
  await openings.open(login)
  const all = Array.from({ length: 5 }, () => openings.open(login))
  expect(await Promise.all(all)).toEqual(['in', 'in', 'in', 'in', 'in'])
})

test('does not retry a rejection that no concurrent login could have caused', async () => {
  const openings = new ConnectionThrottle()
  await openings.open(async () => 'in')
  let times = 0
  const refused = async () => {
    times += 1
    throw new ConnectFailure('the password is wrong', 'check it')
  }
  await expect(openings.open(refused)).rejects.toThrow('the password is wrong')
  expect(times).toBe(1)
})
