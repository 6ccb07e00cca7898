import { expect, test } from 'vitest'
import { differential } from '../../../../oracles/differential/differential.js'
import { formatStandIn } from '../../../../src/core/catalog-query.js'
import { statementsOf } from '../../../../src/core/plan.js'
import { statement } from '../../../../src/core/statement.js'
import { buildCaseFinishedEvent } from '../../../../src/runner/events/case-events.js'
import { RejectedCalls } from '../../../../src/runner/refusals/rejected-calls.js'
import { generic } from '../../../../src/targets/profile/generic.js'
import { evidenceOf, failed, integers } from '../../oracles/evidence.js'

const query = (call: string, name: string) =>
  statement(formatStandIn({ call, name }, 0), { postgres: `SELECT '${call} ${name}'` })
const STATEMENTS = [query('psql \\dt', 'list'), query('psql \\d', 'oid'), query('psql \\d', 'keys')]
const [OK, REJECTED] = [{ outcomes: [integers('1')] }, { outcomes: [failed('42883')] }]
const EVIDENCE = evidenceOf(
  { answers: [OK, OK, OK] },
  { answers: [REJECTED, OK, REJECTED] },
  STATEMENTS,
)

test('a client command is dropped only if the server has answered none of its queries', () => {
  const calls = new RejectedCalls()
  calls.learn(EVIDENCE)
  expect(statementsOf(calls.removeFrom(EVIDENCE.plan))).toEqual(STATEMENTS.slice(1))
})

test('a rejected catalog query counts as skipped, and not also as not compared', () => {
  const verdicts = [{ oracle: differential, verdict: differential.judge(EVIDENCE, generic) }]
  const { skipped = [], ignored = [] } = buildCaseFinishedEvent(
    { workload: 'w', index: 0, seed: '0' },
    { evidence: EVIDENCE, verdicts },
    { elapsedMs: 0, newFeatures: [] },
  )
  const steps = ignored.filter(({ extent }) => extent === 'statement').map((one) => one.stepIndex)
  expect(skipped).toHaveLength(2)
  expect(steps.filter((at) => at !== 1)).toEqual([])
})
