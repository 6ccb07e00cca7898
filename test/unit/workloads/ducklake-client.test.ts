import { describe, expect, test } from 'vitest'
import { settings } from '../../../oracles/settings/settings.js'
import { type Plan, statementsOf } from '../../../src/core/plan.js'
import { planOf } from '../../../src/generate/sample.js'
import { caseSeed } from '../../../src/generate/seed.js'
import { splitStatements } from '../../../src/sql/split.js'
import { ducklakeClient } from '../../../workloads/ducklake-client/ducklake-client.js'

const STEPS_MAX = 80
const PLAN_COUNT = 400
const everything = { supports: () => true, maxSteps: STEPS_MAX }
const planAt = (index: number) =>
  planOf(ducklakeClient, everything, caseSeed(7n, 'ducklake-client', index))
const plans = Array.from({ length: PLAN_COUNT }, (_, index) => planAt(index))
const texts = plans.map((plan) => statementsOf(plan).map(({ sql }) => sql))

describe('plans for the real DuckLake client', () => {
  test('a seed gives the same plans', () => {
    expect(plans.slice(0, 5).map((_, index) => planAt(index))).toEqual(plans.slice(0, 5))
  })

  test('every declared feature is reached, and no other', () => {
    const reached = new Set(plans.flatMap(({ features }) => features))
    expect([...reached].sort()).toEqual([...ducklakeClient.features].sort())
  })

  test('plans stay within the step limit', () => {
    const lengths = plans.map(({ steps }) => steps.length).sort((a, b) => a - b)
    expect(lengths[PLAN_COUNT / 2]).toBeGreaterThan(30)
    expect(lengths.at(-1)).toBeLessThanOrEqual(STEPS_MAX)
  })

  test('plans attach the lake by its secret, and contain no path or password', () => {
    for (const [first] of texts) expect(first).toMatch(/^ATTACH 'ducklake:\$\{db:lake\}' AS \$/)
    expect(JSON.stringify(texts)).not.toMatch(/\$\{dir:|\$\{secret:|postgres:|password/i)
  })

  test('oracles repeat two reads of a generated case, every read of other SQL, and no maintenance', () => {
    const some = plans.slice(0, 40)
    const listChecks = (plan: Plan) => settings.checks?.(plan, 1, true) ?? []
    const countReads = (plan: Plan) => new Set(listChecks(plan).map(({ after }) => after)).size
    const replayed = some.map((plan) => ({ ...plan, features: [] }))
    expect(Math.max(...some.map(countReads))).toBe(2)
    expect(Math.max(...replayed.map(countReads))).toBeGreaterThan(10)
    const maintains = ({ sql }: { sql: string }) =>
      /ducklake_(?:flush|merge|rewrite|expire|cleanup|delete_orphaned)_/.test(sql)
    expect(some.flatMap(statementsOf).some(maintains)).toBe(true)
    expect(replayed.flatMap(listChecks).filter(({ statement }) => maintains(statement))).toEqual([])
  })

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
