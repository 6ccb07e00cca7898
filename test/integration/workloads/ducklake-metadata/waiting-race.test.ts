import { expect, test } from 'vitest'
import type { Step } from '../../../../src/core/plan.js'
import { WAITING } from '../../../unit/workloads/ducklake-metadata/waiting-plans.js'
import { runPlan } from '../../../unit/workloads/ducklake-metadata-run.js'

/** The texts around the statements that wait, with their sessions. */
function around(steps: readonly Step[]): readonly string[] {
  const at = steps.findIndex((step) => step.kind === 'statement' && step.statement.waits)
  return steps.slice(at - 1, at + 2).map((step) => {
    if (step.kind !== 'statement') return step.kind
    const { sql, postgres = sql, waits, expect: expected } = step.statement
    const words = postgres
      .trim()
      .split(/[\s(]+/, 2)
      .join(' ')
    return `${step.session} ${words}${waits ? `, waits, ${expected}` : ''}`
  })
}

test.each(WAITING)('%s: is sent before the COMMIT and completes after it', (what, { steps }) => {
  const isKey = what.includes('key')
  expect(around(steps)).toEqual([
    'a COMMIT',
    isKey ? 'b INSERT INTO, waits, constraint' : 'b DELETE FROM, waits, transaction',
    'b ROLLBACK',
  ])
})

test.each(WAITING)(
  '%s: DuckDB, which never blocks, returns the expected outcomes',
  async (_, plan) => {
    const answers = await runPlan(plan)
    const surprises = answers.filter(
      ({ statement, error }) => (statement.expect ?? 'ok') !== (error ?? 'ok'),
    )
    expect(surprises.map(({ statement, message }) => [statement.sql, message])).toEqual([])
  },
)
