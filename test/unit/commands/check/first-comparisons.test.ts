import { expect, test } from 'vitest'
import { parseCase } from '../../../../src/cases/case-file.js'
import type { CheckResult } from '../../../../src/commands/check/expectations/check-result.js'
import type { Change } from '../../../../src/commands/check/expectations/compare.js'
import type { Expectation } from '../../../../src/commands/check/expectations/expectation.js'
import { markFirstComparisons } from '../../../../src/commands/check/expectations/unrecorded.js'

const NESTED = 'SELECT a FROM (SELECT a FROM t LIMIT 1)'

test.each<[string, string, string, boolean, Change['kind']]>([
  ['a value that was never compared', NESTED, 'value:1', false, 'changed'],
  ['a value that was recorded', NESTED, 'value:1', true, 'regression'],
  ['another aspect', NESTED, 'other:tag', false, 'regression'],
  ['another query', 'SELECT a FROM t LIMIT 1', 'value:1', false, 'regression'],
])('the failing check of %s', (_, sql, name, isRecorded, expected) => {
  const section = 'step 1'
  const columns: Expectation = { section, name: 'columns', status: 'pass' }
  const result = { section, name, stepIndex: 0 } as CheckResult
  const change: Change = { kind: 'regression', section, name, result }
  const [marked] = markFirstComparisons(
    [isRecorded ? change : { ...change, lacksRecord: true }],
    { expectations: new Map([['step 1 columns', columns]]) },
    parseCase(`${sql};`, 'a.sql').plan,
  )
  expect(marked?.kind).toBe(expected)
})
