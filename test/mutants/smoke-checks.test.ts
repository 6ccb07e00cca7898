import { afterAll, beforeAll, expect, test } from 'vitest'
import { MutantSides } from '../../bench/mutant-runs/mutant-sides.js'
import { INVESTIGATION } from '../../bench/sides.js'
import { type Plan, statementsOf } from '../../src/core/plan.js'
import { tryPlan } from '../../src/execute/both-sides/trial.js'
import { getCaseList } from '../../src/generate/combinations/sequence.js'
import type { MutantName } from '../../src/mutants/mutants.js'
import { buildSmokeChecks } from '../../workloads/smoke/smoke-checks.js'
import { typedMutations } from '../../workloads/typed-mutations/typed-mutations.js'
import { keepCombinations } from '../harness/combinations.js'
import { EVERYTHING } from '../unit/workloads/samples.js'

const SMOKE_CHECKS = buildSmokeChecks(() => true)

let mutants: MutantSides
beforeAll(async () => {
  mutants = await MutantSides.open({ nodes: 1 })
})
afterAll(() => mutants.close())

async function verdictsOn(plans: readonly Plan[], mutant?: MutantName) {
  const sides = await mutants.with(mutant)
  const kinds = new Set<string>()
  for (const plan of plans) {
    const { verdicts } = await tryPlan(plan, sides, INVESTIGATION.oracles, INVESTIGATION.settings)
    for (const { verdict } of verdicts) kinds.add(verdict.kind)
  }
  return [...kinds]
}

test('every smoke check passes on a healthy lab, and none is inconclusive', {
  tags: 'slow',
}, async () => {
  expect(await verdictsOn(SMOKE_CHECKS)).toEqual(['agree'])
})

test.each<[MutantName, string]>([
  ['except-keeps-duplicates', 'EXCEPT'],
  ['semi-join-repeats-rows', 'SEMI JOIN'],
  ['right-join-loses-rows', 'RIGHT JOIN'],
  ['not-keeps-unknown', 'WHERE NOT'],
  ['null-test-as-comparison', 'NULL IS NULL'],
  ['count-includes-null', 'count(v)'],
  ['like-ignores-case', "'Duck' LIKE"],
  ['like-ignores-escape', 'ESCAPE'],
  ['conflict-condition-ignored', 'DO UPDATE'],
  ['names-cut', 'long_name_'],
  ['cell-cut-at-1-mib', 'repeat('],
  ['error-skips-nothing', 'no_such_table; SELECT 2'],
  ['describe-executes', 'VALUES (1) RETURNING i'],
  ['explain-executes', 'EXPLAIN INSERT'],
  ['now-moves-in-batch', 'now()'],
  ['copy-in-keeps-rows-before-error', 'COPY t FROM STDIN'],
  ['lost-race-answered-ok', 'UPDATE t SET i = 3'],
  ['lost-race-answered-ok', 'SELECT i FROM u'],
  ['failed-batch-keeps-beginning', 'UPDATE t SET i = 3'],
  ['pipelined-execute-lost', 'SELECT 1; SELECT 2; SELECT 3'],
  ['failed-batch-keeps-beginning', '(i) VALUES (2)'],
  ['any-value-of-another-group', 'any_value(i)'],
  ['aborted-commit-keeps', '(i) VALUES (2)'],
  ['aborted-commit-says-commit', '(i) VALUES (2)'],
  ['stale-plan-after-ddl', 'ADD COLUMN d DATE'],
])('a smoke check detects %s', async (mutant, text) => {
  const asked = SMOKE_CHECKS.filter((plan) =>
    statementsOf(plan).some(({ sql }) => sql.includes(text)),
  )
  expect(await verdictsOn(asked, mutant)).toContain('mismatch')
})

test.each<[MutantName, string]>([
  ['update-sets-first-column', 'update-from / '],
  ['returning-shows-old-row', 'update / primary key / RETURNING'],
  ['default-as-null', 'insert-defaults / '],
  ['update-default-keeps-value', 'update-to-default / '],
  ['delete-using-ignores-condition', 'delete-using / '],
  ['merge-condition-ignored', 'MERGE with two matching branches'],
  ['merge-branches-reversed', 'MERGE with two matching branches'],
])('a basic combination detects %s', async (mutant, start) => {
  const plans = getCaseList(typedMutations, EVERYTHING).basics.flatMap(
    (plan) => keepCombinations(plan, start) ?? [],
  )
  expect(await verdictsOn(plans, mutant)).toContain('mismatch')
})
