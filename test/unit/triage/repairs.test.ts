import { expect, test } from 'vitest'
import { listRepairs } from '../../../src/triage/confirm/stopped-node.js'

const actions = new Set(['kill', 'start', 'wipe'] as const)
const wipes = (...call: Parameters<typeof listRepairs>) =>
  listRepairs(...call).some((repair) => repair.includes('wipe'))

test("a user's stopped node is restarted, but keeps its data unless a rebuild was requested", () => {
  expect(listRepairs({ actions }, 1)).toEqual([['kill', 'start']])
  expect(wipes({ actions, allowsRebuild: true }, 1)).toBe(true)
  expect(wipes({ actions, ownsNodes: true }, 1)).toBe(true)
})

test('several stopped nodes are never wiped', () => {
  expect(wipes({ actions, allowsRebuild: true, ownsNodes: true }, 2)).toBe(false)
})
