import { expect, test } from 'vitest'
import { differential } from '../../../../oracles/differential/differential.js'
import { parseCase } from '../../../../src/cases/case-file.js'
import { tryPlan } from '../../../../src/execute/both-sides/trial.js'
import { explainUnparsableCase } from '../../../../src/execute/both-sides/unreadable.js'
import { duckdb } from '../../../../src/targets/profile/duckdb.js'
import { twoDuckDBs } from '../../../unit/runner/two-duckdbs.js'

const sides = twoDuckDBs('unreadable', 1)

test.each([
  [
    'no SQL at all',
    'dear diary;\nnothing happened;\n',
    expect.stringContaining('does not take this DEAR'),
  ],
  ['one mistake among others', 'SELECT 1;\nSELEC 2;\n', undefined],
  ['statements that fail for other reasons', 'SELECT * FROM nowhere;\n', undefined],
])('a text with %s', async (_, text, why) => {
  const { reference, honest: subject, settings } = sides
  const both = { reference, subject, profile: duckdb }
  const { evidence } = await tryPlan(parseCase(text, 'a.sql').plan, both, [differential], settings)
  expect(explainUnparsableCase(evidence)).toEqual(why)
})
