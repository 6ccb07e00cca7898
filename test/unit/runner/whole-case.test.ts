import { describe, expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import { CAPABILITIES } from '../../../src/core/profile.js'
import { statement } from '../../../src/core/statement.js'
import { findExclusiveAccessReason } from '../../../src/runner/exclusive-access.js'
import {
  findMissingCapability,
  findMissingSecret,
} from '../../../src/runner/required-capabilities.js'
import {
  findBrokenExpectation,
  findVacuousAgreement,
} from '../../../src/runner/vacuous-agreement.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'
import { DONE, evidenceOf, failed, integers } from '../oracles/evidence.js'

const planOf = (sql: string) => parseCase(sql, 'x.sql').plan

describe('which cases must run alone', () => {
  test.each([
    ['CREATE TABLE t (i INTEGER); SELECT \'ATTACH\', "DETACH" FROM t;', undefined],
    ["SET search_path = 'x'; SET SESSION TimeZone = 'UTC'; RESET search_path;", undefined],
    ['BEGIN; UPDATE t SET i = 1; COMMIT;', undefined],
    ["ATTACH ':memory:' AS x;", 'it attaches databases'],
    ['SELECT * FROM ${db:x}.t;', 'it attaches databases'],
    ['-- @batch\nSELECT 1; use x;\n-- @end', 'it changes the default database'],
    ['SET GLOBAL TimeZone = 1;', 'it changes settings'],
    ["SET SESSION memory_limit = '1GB';", 'it changes settings'],
    ['FORCE CHECKPOINT;', 'it reads state that all cases share'],
    ['SELECT count(*) FROM duckdb_databases();', 'it reads state that all cases share'],
    ['FROM information_schema.tables;', 'it reads state that all cases share'],
    ['-- @cancel a\nSELECT 1;', 'it cancels'],
    ['-- @delivery extended cancel=5\nSELECT 1;', 'it cancels'],
  ])('%j: %s', (sql, why) => expect(findExclusiveAccessReason(planOf(sql))).toBe(why))
})

describe('the capabilities and secrets that a case requires', () => {
  test.each([
    ['SELECT 1;', undefined, undefined],
    ['SELECT 1; -- a\n-- @session b\nSELECT 2;', 'multi-session', 0],
    ["SELECT 1; ATTACH ':memory:' AS x;", 'attach-memory', 1],
    ["ATTACH '${dir:lake}/x.duckdb' AS x;", 'attach-file', 0],
    ['CREATE SCHEMA s;', 'schemas', 0],
    ['SELECT 1; START TRANSACTION;', 'transactions', 1],
    ['-- @delivery copy\nSELECT 1;', 'copy-to-stdout', 0],
    ['-- @delivery extended results=binary\nSELECT 1;', 'binary-results', 0],
    [
      '-- @delivery extended params=binary\n-- @params DATE NULL\nSELECT $1;',
      'binary-parameters',
      0,
    ],
    ['-- @session a\n-- @cancel a', 'cancel', 0],
    ['INSERT INTO t VALUES (1) RETURNING i;', 'returning', 0],
    ["INSERT INTO t VALUES ('a RETURNING b');", undefined, undefined],
    ['INSERT INTO t VALUES (1) ON CONFLICT DO NOTHING;', 'on-conflict', 0],
  ])('%j requires %s at step %s', (sql, capability, stepIndex) => {
    const nothing = { ...duckdb, capabilities: new Set<never>() }
    const found = findMissingCapability(planOf(sql), nothing)
    expect(found && [found.capability, found.stepIndex]).toEqual(
      capability && [capability, stepIndex],
    )
    const everything = { ...duckdb, capabilities: new Set(CAPABILITIES) }
    expect(findMissingCapability(planOf(sql), everything)).toBeUndefined()
  })

  test('finds an unset secret, also in a parameter', () => {
    const plan = planOf("SELECT '${secret:a}';\n-- @params VARCHAR '${secret:b}'\nSELECT $1;")
    expect(findMissingSecret(plan, () => false)).toEqual({ name: 'a', stepIndex: 0 })
    expect(findMissingSecret(plan, (name) => name === 'a')).toEqual({ name: 'b', stepIndex: 1 })
    expect(findMissingSecret(plan, () => true)).toBeUndefined()
  })
})

describe('vacuous agreement', () => {
  const LATE = { kind: 'unknown', reason: 'timeout', detail: 'no answer in 5 ms' } as const
  const refusal = { ...failed('25P02'), errorClass: 'transaction' } as const
  const trialOf = (expects: Parameters<typeof statement>[1], outcome = integers('1')) => {
    const side = { answers: [{ outcomes: [DONE] }, { outcomes: [outcome] }] }
    const steps = [statement('BEGIN'), statement('FROM t', expects)]
    return { evidence: evidenceOf(side, side, steps), verdicts: [] }
  }
  const sides = { profile: duckdb }

  test('accepts an expected outcome, and any outcome if there is no expectation', () => {
    expect(findVacuousAgreement(trialOf({}, failed('42P01')), sides)).toBeUndefined()
    expect(findVacuousAgreement(trialOf({ expect: 'ok' }), sides)).toBeUndefined()
    expect(
      findVacuousAgreement(trialOf({ expect: 'other' }, failed('42P01')), sides),
    ).toBeUndefined()
  })

  test('reports an unexpected error, a missing error, and the wrong error class', () => {
    expect(findVacuousAgreement(trialOf({ expect: 'ok' }, failed('42P01')), sides)).toEqual({
      stepIndex: 1,
      because: 'expected no error, but the reference returned error other 42P01: no',
    })
    const expects = 'expected an error of class binder, but the reference returned'
    expect(findVacuousAgreement(trialOf({ expect: 'binder' }), sides)?.because).toContain(expects)
    expect(findVacuousAgreement(trialOf({ expect: 'binder' }, refusal), sides)?.because).toContain(
      expects,
    )
    const postgres = { profile: { ...duckdb, statusAfterError: 'postgres' } as const }
    expect(findVacuousAgreement(trialOf({ expect: 'binder' }, refusal), postgres)).toBeUndefined()
  })

  test('reports a statement that should succeed but fails on both sides as a mistake in the case', () => {
    expect(findBrokenExpectation(trialOf({ expect: 'ok' }, failed('42P01')))).toEqual({
      stepIndex: 1,
      because: 'expected no error, but both sides returned error other 42P01: no',
    })
    for (const fine of [
      trialOf({ expect: 'ok' }),
      trialOf({}, failed('42P01')),
      trialOf({ expect: 'ok' }, refusal),
    ])
      expect(findBrokenExpectation(fine)).toBeUndefined()
  })

  test('reports a side that does not respond', () => {
    const [answered, late] = [{ outcomes: [DONE] }, { outcomes: [LATE] }]
    const evidence = evidenceOf({ answers: [answered] }, { answers: [late] })
    expect(findVacuousAgreement({ evidence, verdicts: [] }, sides)).toEqual({
      stepIndex: 0,
      because: 'the subject did not respond: unknown (timeout): no answer in 5 ms',
    })
  })
})
