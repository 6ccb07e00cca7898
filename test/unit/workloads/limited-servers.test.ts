import { expect, test } from 'vitest'
import { type Plan, statementsOf } from '../../../src/core/plan.js'
import type { Capability } from '../../../src/core/profile.js'
import type { Workload } from '../../../src/core/workload.js'
import { planOfCase } from '../../../src/generate/sample.js'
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

test.each([types, queries])('$name has one session on a server that allows no more', (workload) => {
  for (const { sessions } of drawPlans(workload, ['multi-session']))
    expect(sessions).toHaveLength(1)
})

test('ducklake-metadata commits at NOW(), which a server may reject', () => {
  const statements = drawPlans(ducklakeMetadata, []).flatMap(statementsOf)
  expect(statements.some(({ sql, mayReject }) => mayReject && /\bNOW\(\)/i.test(sql))).toBe(true)
})
