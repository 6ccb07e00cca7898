import { expect, test } from 'vitest'
import { statementsOf } from '../../../../src/core/plan.js'
import { isSignificant, tokenize } from '../../../../src/sql/lexer.js'
import { checkSettingStatement } from '../../../../src/targets/containment/settings.js'
import { buildSmokeChecks } from '../../../../workloads/smoke/smoke-checks.js'

test('no smoke check changes a global setting if the server drops the SESSION keyword', () => {
  const texts = buildSmokeChecks(() => true).flatMap((plan) => statementsOf(plan))
  const scoped = texts.map(({ sql }) => sql).filter((sql) => /^(?:RE)?SET SESSION /.test(sql))
  expect(scoped).not.toEqual([])
  for (const sql of scoped) {
    const tokens = tokenize(sql.replace(' SESSION', '')).filter(isSignificant)
    expect(checkSettingStatement(tokens), sql).toBeUndefined()
  }
})
