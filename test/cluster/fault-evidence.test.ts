import { expect, onTestFinished, test } from 'vitest'
import { openBoth } from '../../bench/sides.js'
import { parseCase } from '../../src/cases/case-file.js'
import { describeSkippedFaults, runRequest } from '../../src/commands/run/run-request.js'
import type { Evidence } from '../../src/core/history.js'
import { ALL_VOLATILE } from '../../src/core/replicas.js'
import { findFirstMismatch, judgeWithOracles, tryPlan } from '../../src/execute/both-sides/trial.js'
import { buildTrialSettings } from '../../src/runner/build-trial-settings.js'
import { buildCaseFinishedEvent } from '../../src/runner/events/case-events.js'
import { selectOracles } from '../../src/runner/registry.js'
import { expectExit } from '../e2e/check-project.js'
import { newPlace } from '../e2e/cli.js'
import { writeFixedWorkloads } from '../e2e/fixed-workloads.js'
import { buildFaultCase } from './client-cases.js'

const ALL = ['differential', 'state', 'failover']
const UNCOMPARED = 'the oracle state did not compare the final state with a reference'

/** Runs one case, so that its evidence can be judged by different oracles. */
async function runFaults(subject: string, faults: readonly string[]) {
  const opened = await openBoth(subject)
  onTestFinished(() => opened.close())
  const lines = ['CREATE VIEW v AS SELECT 1;', ...faults.map((one) => `-- @fault ${one}`)]
  const { plan } = parseCase(lines.join('\n'), 'case')
  const { evidence } = await tryPlan(
    plan,
    opened.sides,
    selectOracles(ALL),
    buildTrialSettings(600_000),
  )
  const judge = (oracles: readonly string[], changes: Partial<Evidence> = {}) =>
    judgeWithOracles({ ...evidence, ...changes }, opened.sides, selectOracles(oracles))
  const explain = (...given: Parameters<typeof judge>) =>
    buildCaseFinishedEvent({ workload: 'case', index: 0, seed: '0' }, judge(...given), {
      elapsedMs: 0,
      newFeatures: [],
    }).faultSteps?.map(({ because }) => because)
  return { evidence, judge, explain }
}

test('a fault on a single server counts only if the final state was compared', async () => {
  const { evidence, explain } = await runFaults('lab:nodes=1', ['kill all'])
  expect(explain(ALL)).toEqual([undefined])
  expect(explain(['differential', 'failover'])).toEqual([UNCOMPARED])
  const state = [{ kind: 'unavailable', node: 'n1', reason: 'timed out' }] as const
  expect(explain(ALL, { subject: { ...evidence.subject, state } })).toEqual([
    'subject n1: timed out',
  ])
})

test('agreement between nodes is evidence only if the fault spared one of them', async () => {
  const { explain } = await runFaults('lab', ['pause n3', 'kill majority', 'kill n3'])
  expect(explain(ALL)).toEqual([undefined, undefined, undefined])
  expect(explain(['node-agreement', 'failover'])).toEqual([undefined, UNCOMPARED, UNCOMPARED])
})

test('a failed takeover is either a finding or no evidence', async () => {
  const { evidence, explain, judge } = await runFaults('lab:nodes=1', ['kill all'])
  // A real failure takes two minutes to detect.
  const failure = { code: 'no-takeover', detail: 'writes were rejected' } as const
  const faults = evidence.subject.faults?.map((one) => ({ ...one, failure }))
  const subject = { ...evidence.subject, faults }
  expect(explain(['differential', 'state'], { subject })).toEqual([
    'the oracle failover did not check that writes resumed',
  ])
  for (const plan of [evidence.plan, { ...evidence.plan, volatileColumns: [ALL_VOLATILE] }])
    expect(findFirstMismatch(judge(ALL, { plan, subject }))?.mismatch.code).toBe('no-takeover')
})

test('lost writes do not pass because their oracle was not selected', async () => {
  const place = newPlace()
  writeFixedWorkloads(place, { fixed: buildFaultCase({ schedule: 'kill-all' }) })
  const command = 'run --subject lab:nodes=1,mutant=log-end-lost --oracle failover --cases 1'
  expect(await expectExit(place, command.split(' '), 3)).toContain('checked the writes')
})

test('a run that ends before its first fault does not pass', async () => {
  const flags = '--subject lab:nodes=1 --faults kill-all --writers 2 --commits 4 --cases 1'
  expect(
    await expectExit(newPlace(), `run transactions failover ${flags}`.split(' '), 3),
  ).toContain('no case with a fault was finished')
})

test('a run names the oracles that a fault needs, and the workload that skips it', async () => {
  // Every plan with this fault has the writers that acknowledged-writes judges. The run ends after that case.
  const flags =
    '--faults split-brain --oracle acknowledged-writes --oracle differential --writers 2'
  const command = `run failover rare-statements --subject lab ${flags} --cases 1`
  const output = await expectExit(newPlace(), command.split(' '), 3)
  expect(output).toContain('the oracle failover did not check')
  expect(output).toContain('the oracle cluster-guarantees was not selected')
  expect(output).toContain('the workload rare-statements skips --faults split-brain')
})

test.each([
  [['failover', 'queries'], 'kill-leader', []],
  [['failover', 'queries'], 'kill-leader,readiness', ['queries skips --faults readiness:']],
  [['transactions', 'queries'], 'kill-leader', ['transactions skips --faults kill-leader:']],
  [[], 'split-brain', []],
])('lists what %j skip of --faults %s', (workload, faults, notes) => {
  expect(describeSkippedFaults(runRequest({ workload, faults, subject: 'lab' }))).toEqual(
    notes.map((note) => expect.stringContaining(note)),
  )
})
