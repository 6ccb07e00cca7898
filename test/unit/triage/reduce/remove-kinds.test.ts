import { expect, test } from 'vitest'
import { parseCase } from '../../../../src/cases/case-file.js'
import { removeKinds } from '../../../../src/triage/reduce/history/remove-kinds.js'
import { Search } from '../../../../src/triage/reduce/plans/search.js'
import { getStepSql } from '../../../../src/triage/reduce/plans/transactions.js'

test('the kinds that a bug does not need go with one execution each, and the failing step stays', async () => {
  const round = (at: number) =>
    `BEGIN; UPDATE t SET k = ${at}; COMMIT; DELETE FROM t WHERE k = ${at}; ALTER TABLE t ADD c${at} INT;`
  const text = `CREATE TABLE t (k INT); ${[1, 2, 3].map(round).join('\n')}
    ALTER TABLE t RENAME TO u; UPDATE u SET k = 0;`
  const needed = ['DELETE FROM t WHERE k = 2', 'ALTER TABLE t RENAME TO u']
  const search = new Search(
    parseCase(text, 'a.sql'),
    async ({ plan }) => ({
      fails: needed.every((sql) => plan.steps.map(getStepSql).includes(sql)),
    }),
    { maxExecutions: 100, shouldStop: () => false },
  )
  await removeKinds(search, 1)
  expect(search.plan.steps.map(getStepSql)).toEqual([
    'CREATE TABLE t (k INT)',
    ...[1, 2, 3].map((at) => `DELETE FROM t WHERE k = ${at}`),
    'ALTER TABLE t RENAME TO u',
    'UPDATE u SET k = 0',
  ])
  expect(search.executions).toBe(4)
})
