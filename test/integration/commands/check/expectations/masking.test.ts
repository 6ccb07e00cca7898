import { expect, test } from 'vitest'
import { parseCase } from '../../../../../src/cases/case-file.js'
import {
  compareResults,
  isRegression,
} from '../../../../../src/commands/check/expectations/compare.js'
import { recordSuite } from '../../../../../src/commands/check/expectations/record-suite.js'
import { runChecks } from '../../../../../src/commands/check/expectations/run-checks.js'
import type { RecordedCase } from '../../../../../src/commands/check/expectations/suite/suite-folder.js'
import { listCombinations, type Plan, statementsOf } from '../../../../../src/core/plan.js'
import type { Target } from '../../../../../src/core/target.js'
import { labelSteps } from '../../../../../src/generate/combinations/listed-plan.js'
import { Refusals } from '../../../../../src/runner/refusals/refusals.js'
import { lyingTarget, mistakenTarget } from '../../../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../../../unit/runner/two-duckdbs.js'
import { createContext } from './record-and-check.js'

const two = twoDuckDBs('masking', 1)
const parse = (text: string): Plan => parseCase(text, 'case').plan
const listSql = ({ plan }: RecordedCase) => statementsOf(plan).map(({ sql }) => sql)

function record(plans: readonly Plan[], subject: Target, refusals?: Refusals) {
  const cases = plans.map((plan, index) => ({
    name: `a/${index}`,
    id: { workload: 'a', seed: '1', index },
    origin: 'generated' as const,
    plan,
  }))
  return recordSuite(cases, { ...createContext(two, subject), runs: 2, refusals }, () => undefined)
}

async function listRegressed(cases: readonly RecordedCase[], subject: Target) {
  const names: string[] = []
  for (const { name, plan, expectations } of cases) {
    const { results } = await runChecks(plan, createContext(two, subject))
    if (compareResults(expectations, results).some(isRegression)) names.push(name)
  }
  return names
}

test('a query that fails for one expression does not mask the others', async () => {
  const old = mistakenTarget(two.honest, (sql) => sql.replace('upper(', 'no_such_function('))
  const plan = parse(`CREATE TABLE t AS SELECT 'Ab' AS s; SELECT 1 AS n;
    SELECT lower(s) AS a, upper(s) AS b, length(s) AS c FROM t WHERE s <> '';`)
  const cases = await record([plan], old)
  expect(cases.map(listSql)).toEqual([
    statementsOf(plan).map(({ sql }) => sql),
    [
      "CREATE TABLE t AS SELECT 'Ab' AS s",
      "SELECT lower(s) AS a, length(s) AS c FROM t WHERE s <> ''",
    ],
  ])
  expect(await listRegressed(cases, old)).toEqual([])
  const worse = mistakenTarget(old, (sql) => sql.replace('lower(', 'trim('))
  expect(await listRegressed(cases, worse)).toEqual(['a/0-part2'])
})

test('a failing variation does not mask its plain form, which is added only if it passes', async () => {
  const plan = parse('SELECT 700 AS n;')
  const steps = plan.steps.map((step) =>
    step.kind === 'statement'
      ? {
          ...step,
          statement: {
            ...step.statement,
            spelling: ['leading-comment' as const],
            varied: { names: ['leading-comment'] },
          },
        }
      : step,
  )
  const error = { kind: 'error', errorClass: 'parser', message: 'no' } as const
  const old = lyingTarget(two.honest, (sql) => (sql.startsWith('/*') ? error : undefined))
  const cases = await record([{ ...plan, steps }], old)
  const worse = mistakenTarget(old, (sql) => sql.replace('700', '701'))
  expect(await listRegressed(cases, old)).toEqual([])
  expect(await listRegressed(cases, worse)).toEqual(['a/0-part2'])
  expect(
    await record(
      [{ ...plan, steps }],
      lyingTarget(two.honest, () => error),
    ),
  ).toHaveLength(1)
  expect(await record([{ ...plan, steps }], two.honest)).toHaveLength(1)
})

test('a batch that is sent as single statements stays in the suite with its effect', async () => {
  const batch = 'BEGIN; INSERT INTO t VALUES (1); COMMIT'
  const simple = parse('CREATE TABLE t (i INTEGER); SELECT 0; SELECT i FROM t;')
  const steps = simple.steps.map((step, at) =>
    at === 1 && step.kind === 'statement'
      ? { ...step, statement: { ...step.statement, sql: batch } }
      : step,
  )
  const plan = { ...simple, steps: labelSteps(steps, { name: 'batch', family: 'f', number: 1 }) }
  const refusals = new Refusals([{ needs: ['delivery:simple of several'], because: 'they fail' }])
  const losing = mistakenTarget(two.honest, (sql) => sql.replace('; COMMIT', '; ROLLBACK'))
  const cases = await record([plan, plan], losing, refusals)
  expect(
    cases.map((one) => [
      one.name,
      listSql(one).includes(batch),
      [...listCombinations(one.plan).keys()][0]?.name,
    ]),
  ).toEqual([
    ['a/0', false, 'batch as simple queries'],
    ['a/0-part2', true, 'batch'],
    ['a/1', false, 'batch as simple queries'],
  ])
  const checks = [...(cases[1]?.expectations.values() ?? [])]
  expect(checks.filter(({ status }) => status === 'fail').map(({ section }) => section)).toContain(
    'state',
  )
  const again = new Refusals([{ needs: ['delivery:simple of several'], because: 'they fail' }])
  expect(await listRegressed(await record([plan], two.honest, again), losing)).toEqual([
    'a/0-part2',
  ])
})
