import { expect, test } from 'vitest'
import { faultsSchema } from '../../../src/config/faults.js'
import { listScenarioActions } from '../../../src/core/fault-consent.js'
import { listFaultFlags } from '../../../src/report/fault-flags.js'
import { SCHEDULES } from '../../../workloads/failover/schedules.js'

test.each(Object.entries(SCHEDULES))('%s allows the commands that it needs', (name, { needs }) => {
  expect(listScenarioActions(name)).toEqual(needs)
})

test.each([
  ['-- @fault rebuild n2', 'rebuild-follower'],
  ['-- @fault kill all\n-- @fault recover\n-- @fault drain 0', 'kill-all,rolling-restart'],
  ['-- @fault kill-in-commit', 'coordinator-loss'],
  ['-- @client a faults {"schedule":"split-brain"}', 'split-brain'],
  [
    '-- @client a faults {"series":"kill-leader+long pause-follower"}',
    'kill-leader,pause-follower',
  ],
  ['-- @client a faults {}', 'kill-leader'],
])('a printed command for %j has --faults %s, except on the lab', (lines, names) => {
  const cases = [`-- goldeneye case 1\n-- @session a\nSELECT 1;\n${lines}\n`]
  expect(listFaultFlags(cases, ['--subject', 'db'])).toEqual(['--faults', names])
  expect(listFaultFlags(cases, ['--subject', 'lab:nodes=3'])).toEqual([])
})

test.each([
  ['kill-leader', true],
  ['rebuild-follower', false],
  ['corrupt-follower', false],
])('the config file can allow %s: %s', (name, isValid) => {
  expect(faultsSchema.safeParse({ nodes: { n1: 'a:1' }, allow: [name] }).success).toBe(isValid)
})
