import { expect, test } from 'vitest'
import { listAllowedActions } from '../../../src/core/fault-consent.js'
import { listRepairs } from '../../../src/triage/confirm/stopped-node.js'

const actions = new Set(['kill', 'start', 'wipe'] as const)
const wipes = (...call: Parameters<typeof listRepairs>) =>
  listRepairs(...call).some((repair) => repair.includes('wipe'))

test("a user's stopped node gets only the faults that were requested", () => {
  const request = (...names: string[]) => ({ actions, allowed: listAllowedActions(names) })
  expect(listRepairs(request(), 1)).toEqual([])
  expect(listRepairs(request('kill-leader'), 1)).toEqual([['kill', 'start']])
  expect(wipes(request('rebuild-follower'), 1)).toBe(true)
  expect(wipes({ actions }, 1)).toBe(true)
})

test('several stopped nodes are never wiped', () => {
  expect(wipes({ actions }, 2)).toBe(false)
})
