import { expect, test } from 'vitest'
import type { Plan } from '../../src/core/plan.js'
import { planOfCase } from '../../src/generate/sample.js'
import { ducklakeClient } from '../../workloads/ducklake-client/ducklake-client.js'
import { Sample } from '../unit/workloads/samples.js'

/** The search stops at the first match, so the limit costs time only if the test fails. */
const CASES_MAX = 1500
const CONTEXT = { supports: () => true, maxSteps: 80 }

const plans = new Sample((index) => planOfCase(ducklakeClient, CONTEXT, { seed: 1n, index }))

function printSteps({ steps }: Plan): string {
  return steps
    .map((step) => `${step.session} ${step.kind === 'statement' ? step.statement.sql : ''}`)
    .join('\n')
}

// These are the triggers of the mutants in lab.test.ts.
test.each([
  ['writes a data file', /INSERT .* FROM generate_series/],
  ['reads the catalog', /INSERT .* FROM generate_series[\s\S]*ducklake_snapshot_changes/],
  ['passes ten snapshots', /^(?!.*BEGIN)(?:.*?INSERT){10}/s],
  ['races two commits', /a BEGIN\na INSERT .*\nb INSERT .*\na COMMIT/],
  ['reads a snapshot by its time', /AT \(TIMESTAMP/],
])('some generated case %s', (_, pattern) => {
  const hasTrigger = (index: number) => pattern.test(printSteps(plans.at(index)))
  expect([...Array(CASES_MAX).keys()].some(hasTrigger)).toBe(true)
})
