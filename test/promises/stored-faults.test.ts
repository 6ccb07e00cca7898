import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { assert, expect, test } from 'vitest'
import { repairFaults } from '../../src/commands/run/recover.js'
import { buildResumeRequest, runToResume } from '../../src/commands/run/resume.js'
import { listSmokeChecks, runRequest } from '../../src/commands/run/run-request.js'
import { loadConfig } from '../../src/config/config.js'
import { summarizeRun } from '../../src/report/summary.js'
import { selectWorkloads } from '../../src/runner/registry.js'
import { lab } from '../../src/targets/profile/lab.js'
import { storedCopy, storedPath, storedText } from './stored.js'

test('reads every fault setting, and maxLag as maxReadyLag', () => {
  expect(loadConfig(storedPath('ba236bae/faults/everything.config.json'))).toEqual(
    JSON.parse(storedText('ba236bae/faults/everything.json').replace('"maxLag"', '"maxReadyLag"')),
  )
})

test('resuming a killed run repairs the fault in its journal', async () => {
  const folder = storedCopy('ba236bae/faults')
  const flags = { resume: join(folder, 'killed'), config: join(folder, 'faults.json') }
  writeFileSync(
    flags.config,
    storedText('ba236bae/faults/faults.json').replaceAll('touch ', `touch '${folder}'/`),
  )
  const killed = runToResume(flags)
  assert(killed)
  expect(killed.summary.unrepaired).toEqual([{ action: 'kill', node: 'n1', isRepaired: false }])
  const { resumed } = await repairFaults(buildResumeRequest(killed, flags))
  assert(resumed)
  expect(existsSync(join(folder, 'started-n1'))).toBe(true)
  expect(summarizeRun(resumed.events).unrepaired).toEqual([])
})

test('a resumed default run keeps its smoke checks and the workloads of its log', () => {
  const flags = { resume: storedPath('ba236bae/default-run') }
  const killed = runToResume(flags)
  assert(killed)
  const request = buildResumeRequest(killed, flags)
  expect(listSmokeChecks(request, lab)).not.toEqual([])
  expect(request.workloads).toEqual(selectWorkloads(killed.started.workloads))
  // As in any default run, only two workloads get the faults.
  const { workloads } = runRequest({ ...request.flags, faults: 'kill-all' }, killed)
  expect(
    workloads.filter((one) => !request.workloads.includes(one)).map(({ name }) => name),
  ).toEqual(['typed-mutations', 'failover'])
  expect(() => buildResumeRequest(killed, { ...flags, oracle: ['state'] })).toThrow(
    'expected oracles',
  )
})
