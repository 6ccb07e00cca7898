import { expect, test } from 'vitest'
import { parseCase, printCase } from '../../../src/cases/case-file.js'
import { hasSecondLogin, requireSecondLogin } from '../../../src/config/second-login.js'
import { parseTargetSpec } from '../../../src/config/target-spec.js'
import { statementsOf } from '../../../src/core/plan.js'
import { planOf } from '../../../src/generate/sample.js'
import { tenants } from '../../../workloads/tenants/tenants.js'

const PLANS = [true, false].flatMap((isSupported) => {
  const context = { supports: () => isSupported, maxSteps: 80 }
  return Array.from({ length: 10 }, (_, seed) => planOf(tenants, context, BigInt(seed)))
})

test('a case file keeps the login of each session', () => {
  for (const plan of PLANS)
    expect(parseCase(printCase({ header: {}, plan }), 'a.sql').plan).toEqual(plan)
})

test('@tenant accepts only the second login', () => {
  expect(() => parseCase('-- @tenant 3\nSELECT 1;', 'a.sql')).toThrow(
    '"3" is not a valid value for @tenant',
  )
})

test("every query of the server's catalog or settings is filtered by the case's schema", () => {
  const listings = PLANS.flatMap(statementsOf).filter(({ sql }) =>
    /information_schema|pg_catalog|duckdb_|current_setting/.test(sql),
  )
  expect(listings.length).toBeGreaterThan(0)
  for (const { sql } of listings) expect(sql).toMatch(/ WHERE \w+ LIKE '\$\{schema\}_tenant%'$/)
})

test('each tenant has one named statement, so that the two get the same name', () => {
  for (const { steps } of PLANS) {
    const named = steps.flatMap((step) =>
      step.kind === 'statement' && step.statement.delivery === 'prepared'
        ? [`${step.session} ${step.statement.sql}`]
        : [],
    )
    expect([...new Set(named)].sort()).toEqual([
      "tenant1 SELECT '${schema}_tenant1_statement' AS marker",
      "tenant2 SELECT '${schema}_tenant2_statement' AS marker",
    ])
  }
})

test.each([
  ['lab', false],
  ['lab:tenants=2', true],
  ['lab:mutant=nan-as-null+tenant-rows-leak', true],
  ['postgres://me@127.0.0.1/db', false],
])('%s has a second login: %s', (text, expected) => {
  expect(hasSecondLogin({ subject: parseTargetSpec(text, '--subject') })).toBe(expected)
})

test('naming the workload without a second login is a usage error that says what to configure', () => {
  const subject = parseTargetSpec('lab', '--subject')
  expect(() => requireSecondLogin([tenants], { subject })).toThrow(
    expect.objectContaining({ hint: expect.stringContaining('"secondLogin"') }),
  )
})

test('--unprotected never applies to a second login', () => {
  const subject = parseTargetSpec('lab:tenants=2', '--subject')
  expect(() => requireSecondLogin([tenants], { subject, unprotected: 'db' })).toThrow(
    '--unprotected applies to only one database',
  )
})
