import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Evidence } from '../../../src/core/history.js'
import { listDroppedCommits } from '../../../src/execute/dropped-commits.js'

const { plan } = parseCase('BEGIN; COMMIT; SELECT 1; BEGIN; COMMIT;', 'commits.sql')
const LOST = [{ kind: 'unknown', reason: 'connection-lost', detail: 'closed' }]

/** Both COMMITs lose their connection. Returns the steps at which that is reported. */
function listReportedSteps(faultSteps: readonly number[]) {
  const records = plan.steps.map(({ session }, stepIndex) => ({
    stepIndex,
    session,
    outcomes: [{ kind: 'done' }],
    ...([1, 4].includes(stepIndex) && { lostOutcomes: LOST }),
  }))
  const steps = plan.steps.map((step, at) => (faultSteps.includes(at) ? { kind: 'fault' } : step))
  return listDroppedCommits({
    plan: { ...plan, steps },
    subject: { records },
  } as unknown as Evidence).map((lost) => lost.records.at(-1)?.stepIndex)
}

test('a fault excuses a COMMIT that is dropped after it, but not one before it', () => {
  expect(listReportedSteps([])).toEqual([1, 4])
  expect(listReportedSteps([2])).toEqual([1])
})
