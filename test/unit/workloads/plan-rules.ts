import { expect, test } from 'vitest'
import { type Plan, statementsOf } from '../../../src/core/plan.js'
import { CAPABILITIES } from '../../../src/core/profile.js'
import type { Workload } from '../../../src/core/workload.js'
import { listStatementKinds } from '../../../src/sql/statement-kind.js'
import { checkOnGrowingSample, EVERYTHING, listSql, printSql, sampleOf } from './samples.js'
import { STATEMENT_KINDS } from './statement-kinds.js'

const PLAN_COUNT = 100
const BARE = { supports: () => false, maxSteps: 60 }

export function listKinds(plan: Plan): readonly string[] {
  return listSql(plan).flatMap(listStatementKinds)
}

/** The statements that create or drop a schema without a placeholder in its name. */
export function listForeignSchemas(plan: Plan): readonly string[] {
  const statements = printSql(plan).match(/^(?:CREATE|DROP) (?:OR REPLACE )?SCHEMA .*/gm) ?? []
  return statements.filter((sql) => !/ \$\{(?:schema|db)\b/.test(sql))
}

export function testStatementKinds(workload: Workload): void {
  test('every kind of statement is generated', () => {
    const kinds = STATEMENT_KINDS[workload.name] ?? []
    expect(kinds, 'list them in statement-kinds.ts').not.toEqual([])
    expect(sampleOf(workload).findMissing(kinds, listKinds)).toEqual([])
  })
}

export function testFeatures(workload: Workload, context = EVERYTHING): void {
  test('every declared feature is reached, and no other', () => {
    const sample = sampleOf(workload, context)
    const list = ({ features }: Plan) => {
      expect(features.filter((name) => !workload.features.includes(name))).toEqual([])
      return features
    }
    for (const plan of sample.take(30)) list(plan)
    expect(sample.findMissing(workload.features, list)).toEqual([])
  })
}

/** The rules for the plans of a sequential workload that runs on any server. */
export function testSequentialPlans(workload: Workload): void {
  const sample = sampleOf(workload)

  testStatementKinds(workload)
  testFeatures(workload)

  test('a seed gives the same plans', () => {
    const again = sampleOf(workload, { ...EVERYTHING })
    expect(JSON.stringify(again.take(10))).toBe(JSON.stringify(sample.take(10)))
  })

  test('plans are long enough and stay within the step limit', () => {
    const lengths = listLengths(sample.take(PLAN_COUNT))
    expect(lengths[PLAN_COUNT / 2]).toBeGreaterThanOrEqual(20)
    expect(lengths.at(-1)).toBeLessThanOrEqual(EVERYTHING.maxSteps)
  })

  test('every session is declared, and a simple query carries no parameters', () => {
    for (const plan of sample.take(PLAN_COUNT)) {
      const names = plan.sessions.map(({ name }) => name)
      expect(plan.steps.filter(({ session }) => !names.includes(session))).toEqual([])
      const simple = statementsOf(plan).filter(({ delivery }) => delivery === 'simple')
      expect(simple.every(({ params }) => params.length === 0)).toBe(true)
    }
  })

  test('without any capability there are still plans, and they name no file', async () => {
    await checkOnGrowingSample(20, (count) => {
      const plans = sampleOf(workload, BARE).take(count)
      const lengths = listLengths(plans)
      // A plan may be short by chance, but fewer than one in twenty are.
      expect(lengths[count / 20 - 1]).toBeGreaterThan(10)
      expect(lengths[0]).toBeGreaterThan(0)
      expect(lengths.at(-1)).toBeLessThanOrEqual(BARE.maxSteps)
      expect(JSON.stringify(plans)).not.toContain('${dir:')
    })
    expect(CAPABILITIES).toEqual(expect.arrayContaining([...workload.requires]))
  })
}

function listLengths(plans: readonly Plan[]): readonly number[] {
  return plans.map(({ steps }) => steps.length).sort((a, b) => a - b)
}
