import { expect, test } from 'vitest'
import { parseCase } from '../../../../src/cases/case-file.js'
import { LOCATION } from '../../../../src/core/mismatch-location.js'
import { generateLineageSlices } from '../../../../src/triage/reduce/history/lineage.js'
import { getStepSql } from '../../../../src/triage/reduce/plans/transactions.js'

/** Each line says which guess is the first to have it. The fourth has all steps before the read. */
const SCRIPT = [
  '4 CREATE TABLE a (k INT)',
  '4 INSERT INTO a VALUES (0)',
  '4 DROP TABLE a',
  '1 CREATE TABLE source (k INT)',
  '1 CREATE TABLE a AS FROM source',
  '1 DROP TABLE source',
  '3 CREATE TABLE source (other INT)',
  '3 PREPARE p AS INSERT INTO source VALUES (1)',
  '3 EXECUTE p',
  '4 INSERT INTO a VALUES (error)',
  '4 BEGIN',
  '4 DELETE FROM a',
  '4 ROLLBACK',
  '1 ALTER TABLE a RENAME TO b',
  '2 CREATE TABLE a (k INT)',
  '1 CREATE TABLE IF NOT EXISTS b (other INT)',
  '2 INSERT INTO a VALUES (2)',
  '4 SELECT * FROM b',
  '1 BEGIN',
  '1 DELETE FROM b WHERE k = 1',
  '1 COMMIT',
  '- DROP TABLE b',
]

function listGuesses(mismatch: object): readonly (readonly string[])[] {
  const { plan } = parseCase(SCRIPT.map((line) => `${line.slice(2)};`).join('\n'), 'a.sql')
  const records = SCRIPT.map((line) => ({
    outcomes: [{ kind: line.includes('error') ? 'error' : 'done' }],
  }))
  const evidence = { plan, reference: { records } } as never
  return [...generateLineageSlices(evidence, mismatch as never)].map((one) => one.map(getStepSql))
}

const listUpTo = (guess: number) =>
  SCRIPT.filter((line) => Number(line[0]) <= guess).map((line) => line.slice(2))

test('the guesses follow a table through its names, and end where it was read', () => {
  const guesses = listGuesses({ facts: { name: '${schema}.b' }, [LOCATION]: { point: 21 } })
  expect(guesses[0]).toEqual(listUpTo(1))
  expect(guesses[1]).toEqual(expect.arrayContaining(listUpTo(2)))
  expect(guesses.slice(2)).toEqual([listUpTo(3), listUpTo(4)])
})

test('a mismatch of a step keeps that step last', () => {
  expect(listGuesses({ stepIndex: 21 })[0]).toEqual([...listUpTo(1), 'DROP TABLE b'])
})
