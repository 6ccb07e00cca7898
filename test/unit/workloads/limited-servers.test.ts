import { expect, test } from 'vitest'
import {
  listCombinations,
  type Plan,
  statementsOf,
  usesOneConnection,
} from '../../../src/core/plan.js'
import type { Capability } from '../../../src/core/profile.js'
import type { Workload } from '../../../src/core/workload.js'
import { getCaseList } from '../../../src/generate/combinations/sequence.js'
import { planOfCase } from '../../../src/generate/sample.js'
import { WORKLOADS } from '../../../src/runner/registry.js'
import { MAIN_WORKLOADS } from '../../../src/runner/tracks.js'
import { statementKind } from '../../../src/sql/statement-kind.js'
import { ducklakeMetadata } from '../../../workloads/ducklake-metadata/ducklake-metadata.js'
import { queries } from '../../../workloads/queries/queries.js'
import { types } from '../../../workloads/types/types.js'

function drawPlans(workload: Workload, missing: readonly Capability[]): readonly Plan[] {
  const lacks = [...missing, 'ducklake-client', 'attach-file']
  const context = { supports: (one: Capability) => !lacks.includes(one), maxSteps: 80 }
  return Array.from({ length: 12 }, (_, index) =>
    planOfCase(workload, context, { seed: 1n, index }),
  )
}

test.each([types, queries])(
  '$name creates only temporary objects for a read-only login',
  (workload) => {
    const texts = drawPlans(workload, ['schemas', 'attach-memory'])
      .flatMap(statementsOf)
      .map(({ sql }) => sql)
    expect(texts.map((sql) => statementKind(sql))).toContain('SELECT')
    const created = texts.filter((sql) =>
      /^CREATE (?:TABLE|VIEW|MACRO|SCHEMA)/.test(statementKind(sql)),
    )
    expect(created.filter((sql) => !/\bTEMP(?:ORARY)?\b/i.test(sql))).toEqual([])
  },
)

const ALONE = ['multi-session', 'replicas', 'second-login', 'ducklake-client']
const alone = { supports: (one: Capability) => !ALONE.includes(one), maxSteps: 80 }
const aloneOnPostgres = {
  ...alone,
  supports: (one: Capability) => alone.supports(one) && !/^(?:duckdb|attach)-/.test(one),
}

test.each(WORKLOADS.filter(({ requires }) => requires.every(alone.supports)))(
  '$name uses one connection on a server that allows no more',
  (workload) => {
    for (const context of [alone, aloneOnPostgres]) {
      if (!workload.requires.every(context.supports)) continue
      const length = getCaseList(workload, context).basics.length + 40
      for (let index = 0; index < length; index += 1) {
        const plan = planOfCase(workload, context, { seed: 1n, index })
        expect(usesOneConnection(plan), `case ${index}`).toBe(true)
        expect(plan.steps.filter(({ session }) => session !== plan.sessions[0]?.name)).toEqual([])
      }
    }
  },
)

test.each(WORKLOADS.filter(({ name }) => MAIN_WORKLOADS.includes(name)))(
  'with one session, $name keeps most of its basics, and names the others',
  (workload) => {
    const { basics, unsupported } = getCaseList(workload, alone)
    const countAll = (plans: readonly Plan[]) =>
      plans.flatMap((one) => [...listCombinations(one)]).length
    const all = countAll(
      getCaseList(workload, {
        ...alone,
        supports: (one) => one === 'multi-session' || alone.supports(one),
      }).basics,
    )
    expect(workload.requires.every(alone.supports)).toBe(true)
    expect(countAll(basics) + unsupported.length).toBeGreaterThanOrEqual(all)
    expect(unsupported.length).toBeLessThan(all / 3)
  },
)

test('ducklake-metadata commits at NOW(), which a server may reject', () => {
  const statements = drawPlans(ducklakeMetadata, []).flatMap(statementsOf)
  expect(statements.some(({ sql, mayReject }) => mayReject && /\bNOW\(\)/i.test(sql))).toBe(true)
})
