import { expect, test } from 'vitest'
import { parseCase } from '../../../../src/cases/case-file.js'
import { LOCATION } from '../../../../src/core/mismatch-location.js'
import { generateStateSlices } from '../../../../src/triage/reduce/plans/state-slice.js'
import { getStepSql } from '../../../../src/triage/reduce/plans/transactions.js'

/** The first guess has the lines marked 1, and the second adds those marked 2. */
const SCRIPT = [
  '1 CREATE SEQUENCE ids',
  "1 CREATE TABLE parent (k INT DEFAULT nextval('ids') PRIMARY KEY)",
  '1 CREATE TABLE draft (k INT REFERENCES parent)',
  '1 CREATE TABLE source (k INT)',
  '- CREATE TABLE noise (k INT)',
  '- CREATE INDEX by_noise ON noise (k)',
  '1 INSERT INTO parent DEFAULT VALUES',
  '1 INSERT INTO source VALUES (1)',
  '1 INSERT INTO draft FROM source',
  '1 ALTER TABLE draft RENAME TO "Fees"',
  '1 CREATE UNIQUE INDEX by_key ON fees (k)',
  '- DELETE FROM source',
  '- BEGIN',
  '- INSERT INTO noise FROM fees',
  '- COMMIT',
  '1 BEGIN',
  '1 DELETE FROM fees WHERE k = 5',
  '1 ROLLBACK',
  '2 DELETE FROM fees WHERE k = 6',
  '1 DELETE FROM fees WHERE k = 7',
  '- FROM fees',
]

test('a state mismatch starts from the statements that its row and its table depend on', () => {
  const select = (marks: RegExp) =>
    SCRIPT.filter((line) => marks.test(line)).map((line) => line.slice(2))
  const { steps } = parseCase(`${select(/^/).join(';\n')};`, 'case').plan
  const mismatch = { facts: { name: '${schema}.Fees' }, [LOCATION]: { row: ['7'] } }
  const guesses = [...generateStateSlices(steps, mismatch)].map((one) => one.map(getStepSql))
  expect(guesses).toEqual([select(/^1/), select(/^[12]/)])
})
