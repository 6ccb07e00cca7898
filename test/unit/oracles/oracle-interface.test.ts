import { expect, test } from 'vitest'
import { ORACLES } from '../../../src/runner/registry.js'

/** The members that only built-in oracles have. */
const SWITCHES = [
  'judgesTenants',
  'readsLog',
  'needsReferenceChecks',
  'hasFixedChecks',
  'judgeEachStep',
]

test('no public member of Oracle serves a single built-in oracle', () => {
  const members = ORACLES.flatMap((oracle) => Object.keys(oracle))
  const usedOnce = members.filter((name) => members.indexOf(name) === members.lastIndexOf(name))
  expect(usedOnce.filter((name) => !SWITCHES.includes(name))).toEqual([])
})
