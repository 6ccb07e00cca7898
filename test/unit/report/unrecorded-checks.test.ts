import { expect, test } from 'vitest'
import type { CheckCounts } from '../../../src/report/checks/check-events.js'
import { decideExitCode } from '../../../src/report/decide.js'
import type { EventBody } from '../../../src/report/events.js'
import { explainInconclusiveRun } from '../../../src/report/inconclusive-run.js'
import { summarizeRun } from '../../../src/report/summary.js'
import { buildChecks } from './html/runs.js'
import { finishedCase, numbered, started } from './synthetic-run.js'

/** Summarizes the log of a job, or the merged logs of a shard that ran several times. */
function summarize(attempts: readonly Partial<CheckCounts>[], name = 'queries/000') {
  const checks = attempts
    .flatMap((counts) => buildChecks({ passed: 1, unrecorded: 0, exposed: 0, ...counts }))
    .map((one): EventBody => (one.type === 'case-checked' ? { ...one, name } : one))
  return summarizeRun(numbered([started, finishedCase(1), ...checks]))
}

test.each<[Partial<CheckCounts>[], number]>([
  [[{}], 0],
  [[{ unrecorded: 1 }], 3],
  [[{ unrecorded: 1, regression: 1 }], 1],
  [[{ unrecorded: 1 }, {}], 3],
  [[{ regression: 1 }, { unrecorded: 1 }], 1],
])('the results %j of one case give exit code %i', (attempts, exitCode) => {
  expect(decideExitCode(summarize(attempts), { kind: 'budget' })).toMatchObject({ exitCode })
})

test('the advice names --faults if an update would otherwise keep the case', () => {
  const advise = (name: string) =>
    explainInconclusiveRun(summarize([{ unrecorded: 1 }], name))?.next
  expect(advise('queries/000')).toMatch(/check --update$/)
  expect(advise('faults/failover')).toMatch(/check --update and the same --faults$/)
})
