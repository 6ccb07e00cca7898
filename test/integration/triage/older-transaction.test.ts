import { beforeAll, expect, test } from 'vitest'
import { differential } from '../../../oracles/differential/differential.js'
import { state } from '../../../oracles/state/state.js'
import { DIAGNOSES } from '../../../src/core/diagnosis.js'
import { statement } from '../../../src/core/statement.js'
import { type Lie, mistakenTarget } from '../../unit/runner/lying-target.js'
import { twoDuckDBs } from '../../unit/runner/two-duckdbs.js'
import { createTriage } from '../../unit/triage/create-triage.js'

const two = twoDuckDBs('older', 1)
const triageText = createTriage(two)
const HONEST: Lie = () => undefined
const TABLE = 'CREATE TABLE t (a INTEGER, b INTEGER);\nINSERT INTO t VALUES (1, NULL), (1, 1);\n'
const INDEXED = 'UPDATE t SET b = 2;\nCREATE INDEX x ON t (b);'

beforeAll(async () => {
  const scope = { schema: 'goldeneye_neighbour' }
  await two.honest.reset(scope)
  const neighbour = await two.honest.open('any', scope)
  for (const sql of ['CREATE TABLE n (i INTEGER)', 'BEGIN', 'FROM n'])
    await neighbour.send(statement(sql), two.settings)
})

test.each([
  [INDEXED, 'outstanding updates'],
  ['DELETE FROM t WHERE b IS NULL;\nALTER TABLE t ALTER b SET NOT NULL;', 'NOT NULL'],
  ['DELETE FROM t WHERE b IS NULL;\nALTER TABLE t ADD PRIMARY KEY (a);', 'duplicates'],
])(
  "an error that another client's transaction causes is not a finding: %j",
  async (text, error) => {
    const { cases, doubts } = await triageText(TABLE + text, HONEST)
    expect(cases).toEqual([])
    expect(doubts).toEqual([expect.stringMatching(`transaction is open: .*${error}`)])
  },
)

test('a different error at the same statement is a finding', async () => {
  const lie: Lie = (_sql, one) =>
    one.kind === 'error' ? { ...one, message: 'the disk is full' } : undefined
  expect((await triageText(TABLE + INDEXED, lie)).causes).toBe(1)
})

test('a wrong value after such an error is still found', async () => {
  const lie: Lie = (_sql, one) => (one.kind === 'rows' ? { ...one, rows: [] } : undefined)
  expect((await triageText(`${TABLE}${INDEXED}\nSELECT 7;`, lie)).causes).toBe(1)
})

// This is a bug in DuckDB 1.5.6. Once it is fixed, the test needs a different example.
test('an UPDATE that DuckDB loses because of the open transaction is a finding with that diagnosis', async () => {
  const text = `${TABLE}UPDATE t SET b = 2;\nALTER TABLE t ALTER b TYPE BIGINT;\nSELECT b FROM t;`
  const { groups, diagnoses } = await triageText(text, HONEST)
  expect([groups, ...new Set(diagnoses)]).toEqual([1, DIAGNOSES.olderTransaction])
})

test('a wrong write before such an error is found in the end state', async () => {
  const subject = mistakenTarget(two.honest, (sql) => sql.replace('b = 2', 'b = 3'))
  expect((await triageText(TABLE + INDEXED, HONEST, subject, [differential, state])).causes).toBe(1)
})
