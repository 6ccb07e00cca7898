import { expect, test } from 'vitest'
import { formatCheckId } from '../../../../../src/commands/check/expectations/check-result.js'
import { compareResults } from '../../../../../src/commands/check/expectations/compare.js'
import { listStartupChecks } from '../../../../../src/commands/check/expectations/startup-checks.js'
import { statementsOf } from '../../../../../src/core/plan.js'
import { generic } from '../../../../../src/targets/profile/generic.js'
import { buildSmokeChecks } from '../../../../../workloads/smoke/smoke-checks.js'

const RECORDED = { server_version: '16.0', standard_conforming_strings: 'on' }
const SMOKE = buildSmokeChecks(() => true).filter(
  (plan) => statementsOf(plan)[0]?.protocolTest?.name !== 'login-settings',
)

function listChecks(parameters: Record<string, string>) {
  const profile = { ...generic, reported: new Map(Object.entries(parameters)) }
  return SMOKE.flatMap((plan) => listStartupChecks(plan, profile))
}

test.each([
  [{ ...RECORDED, server_version: '16.1', TimeZone: 'UTC' }, []],
  [{ standard_conforming_strings: 'on' }, ['reports:server_version']],
  [{ ...RECORDED, standard_conforming_strings: 'off' }, ['reports:standard_conforming_strings:on']],
])('a server that now reports %j has the regressions %j', (parameters, expected) => {
  const recorded = listChecks(RECORDED).map((one) => ({ ...one, status: 'pass' as const }))
  expect(recorded).toHaveLength(2)
  const changes = compareResults(
    new Map(recorded.map((one) => [formatCheckId(one), one])),
    new Map(listChecks(parameters).map((one) => [formatCheckId(one), one])),
  )
  expect(changes.map(({ kind, name }) => `${kind} ${name}`)).toEqual(
    expected.map((name) => `regression ${name}`),
  )
})
