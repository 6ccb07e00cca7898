import { expect, test } from 'vitest'
import { agree, defineOracle, type Oracle } from '../../../src/index.js'
import { ORACLES } from '../../../src/runner/registry.js'

const RELEASED_SWITCHES = {
  judgesTenants: true,
  readsLog: true,
  needsReferenceChecks: ({ plan }) => plan.steps.length > 0,
  hasFixedChecks: true,
  judgeEachStep: ({ plan }) => plan.steps.map(() => agree()),
} satisfies Partial<Oracle>

test('a custom oracle may still set the switches that earlier releases exported', () => {
  const oracle = defineOracle({
    name: 'own',
    summary: '',
    judge: () => agree(),
    ...RELEASED_SWITCHES,
  })
  expect(oracle).toMatchObject(RELEASED_SWITCHES)
})

test('no other member of Oracle serves a single built-in oracle', () => {
  const members = ORACLES.flatMap((oracle) => Object.keys(oracle))
  const usedOnce = members.filter((name) => members.indexOf(name) === members.lastIndexOf(name))
  expect(usedOnce.filter((name) => !(name in RELEASED_SWITCHES))).toEqual([])
})
