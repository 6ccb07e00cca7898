import { describe, expect, test } from 'vitest'
import { settings } from '../../../oracles/settings/settings.js'
import { type Plan, statementsOf } from '../../../src/core/plan.js'
import { splitStatements } from '../../../src/sql/split.js'
import { ducklakeClient } from '../../../workloads/ducklake-client/ducklake-client.js'
import {
  listForeignSchemas,
  testFeatures,
  testStatementKinds,
} from '../../unit/workloads/plan-rules.js'
import {
  checkOnGrowingSample,
  EVERYTHING,
  listSql,
  sampleOf,
} from '../../unit/workloads/samples.js'

const PLAN_COUNT = 100
const sample = sampleOf(ducklakeClient)
const plans = sample.take(PLAN_COUNT)
const texts = plans.map(listSql)

describe('plans for the real DuckLake client', () => {
  testStatementKinds(ducklakeClient)
  testFeatures(ducklakeClient)

  test('a seed gives the same plans', () => {
    expect(sampleOf(ducklakeClient, { ...EVERYTHING }).take(5)).toEqual(plans.slice(0, 5))
  })

  test.each([/^BEGIN\nCREATE SCHEMA/m, /^DROP SCHEMA .* CASCADE/m, /'per_thread_output', true/])(
    'cases contain %s',
    (form) => {
      expect(sample.findMissingForms([form])).toEqual([])
    },
  )

  test('every schema belongs to its case, even without the guard', () => {
    expect(plans.flatMap(listForeignSchemas)).toEqual([])
  })

  test('plans stay within the step limit', () => {
    const lengths = plans.map(({ steps }) => steps.length).sort((a, b) => a - b)
    expect(lengths[PLAN_COUNT / 2]).toBeGreaterThan(30)
    expect(lengths.at(-1)).toBeLessThanOrEqual(EVERYTHING.maxSteps)
  })

  test('plans attach the lake by its secret, and contain no path or password', () => {
    for (const [first] of texts) expect(first).toMatch(/^ATTACH 'ducklake:\$\{db:lake\}' AS \$/)
    expect(JSON.stringify(texts)).not.toMatch(/\$\{dir:|\$\{secret:|postgres:|password/i)
  })

  test('oracles repeat two reads of a generated case, every read of other SQL, and no maintenance', () =>
    checkOnGrowingSample(40, (count) => {
      const some = sample.take(count)
      const listChecks = (plan: Plan) => settings.checks?.(plan, 1, true) ?? []
      const countReads = (plan: Plan) => new Set(listChecks(plan).map(({ after }) => after)).size
      const replayed = some.map((plan) => ({ ...plan, features: [] }))
      expect(Math.max(...some.map(countReads))).toBe(2)
      expect(Math.max(...replayed.map(countReads))).toBeGreaterThan(10)
      const maintains = ({ sql }: { sql: string }) =>
        /ducklake_(?:flush|merge|rewrite|expire|cleanup|delete_orphaned)_/.test(sql)
      expect(some.flatMap(statementsOf).some(maintains)).toBe(true)
      expect(replayed.flatMap(listChecks).filter(({ statement }) => maintains(statement))).toEqual(
        [],
      )
    }))

  test('each step is one statement', () => {
    const several = texts.flat().filter((sql) => splitStatements(sql).length !== 1)
    expect(several).toEqual([])
  })

  test('no transaction is left open or nested', () => {
    for (const plan of plans) {
      const open = new Set<string>()
      for (const step of plan.steps) {
        const sql = step.kind === 'statement' ? step.statement.sql : ''
        if (sql === 'BEGIN') {
          expect(open.has(step.session)).toBe(false)
          open.add(step.session)
        } else if (/^(?:COMMIT|ROLLBACK)$/.test(sql)) expect(open.delete(step.session)).toBe(true)
      }
      expect(open.size).toBe(0)
    }
  })

  test('every read declares how its rows are compared', () => {
    const reads = plans
      .flatMap(statementsOf)
      .filter(({ sql }) => /^SELECT \*|^SELECT count/.test(sql))
    expect(reads.length).toBeGreaterThan(PLAN_COUNT)
    expect(reads.filter(({ compare }) => compare === undefined)).toEqual([])
  })
})
