import { expect, test } from 'vitest'
import { listChanges } from '../../../../../src/commands/check/expectations/case-event.js'
import { compareResults } from '../../../../../src/commands/check/expectations/compare.js'
import { recordExpectations } from '../../../../../src/commands/check/expectations/expectation.js'
import type { CheckedRun } from '../../../../../src/commands/check/expectations/run-checks.js'
import {
  parseExpectations,
  printExpectations,
} from '../../../../../src/commands/check/expectations/suite/expectation-file.js'
import { formatStandIn } from '../../../../../src/core/catalog-query.js'
import type { Rows } from '../../../../../src/core/outcome.js'
import { statement } from '../../../../../src/core/statement.js'
import { OID } from '../../../../../src/values/types/sql-types.js'
import { evidenceOf } from '../../../oracles/evidence.js'
import { checkEvidence, checkStatement, table } from './results.js'

/** Compares a run with a recording that was written and read again. */
function compare(before: readonly CheckedRun[], now: CheckedRun): readonly string[] {
  const recorded = recordExpectations(before.map(({ results }) => results))
  const stored = parseExpectations(printExpectations(recorded, now.trial.evidence.plan), 'file')
  return listChanges(compareResults(stored, now.results), stored).map(
    ({ kind, detail }) => `${kind}: ${detail}`,
  )
}

test('a server may improve a tolerated type, but not go back to text', () => {
  const expected = table([[5]], ['HUGEINT'])
  const sentAs = (oid: number) =>
    checkStatement(expected, {
      ...expected,
      columns: [{ name: 'c0', type: { kind: 'pg', oid, modifier: -1 } }],
    })
  expect(compare([sentAs(OID.text)], sentAs(OID.numeric))).toEqual([])
  expect(compare([sentAs(OID.text)], sentAs(OID.text))).toEqual([])
  expect(compare([sentAs(OID.numeric)], sentAs(OID.text))).toEqual([
    'regression: column 1 no longer has its specific type',
  ])
})

test('a server may complete a tolerated tag, but not shorten it', () => {
  const done = (tag: string) => ({ kind: 'done', affected: undefined, tag }) as const
  const tagged = (tag: string) => checkStatement(done('DROP VIEW'), done(tag), 'DROP VIEW v')
  expect(compare([tagged('DROP')], tagged('DROP VIEW'))).toEqual([])
  expect(compare([tagged('DROP VIEW')], tagged('DROP'))).toEqual([
    'regression: the command tag no longer names the kind of object',
  ])
})

test('a stable answer to a catalog query is a snapshot, and a varying one is not', () => {
  const query = statement(formatStandIn({ call: 'psql \\d', name: 'columns' }, 0), {
    postgres: 'SELECT attnum FROM pg_attribute',
    compare: { rows: 'none', because: 'it is a stand-in' },
  })
  const side = (outcome: Rows) => ({ answers: [{ outcomes: [outcome] }] })
  const answer = (...numbers: readonly number[]) =>
    checkEvidence(
      evidenceOf(
        side(table([[0]], ['INTEGER'])),
        side(
          table(
            numbers.map((one) => [one]),
            ['INTEGER'],
          ),
        ),
        [query],
      ),
    )
  expect(compare([answer(1, 2), answer(2, 1)], answer(1, 2))).toEqual([])
  expect(compare([answer(1, 2), answer(2, 1)], answer(1))).toEqual([
    'changed: the answer differs from its snapshot',
  ])
  expect(compare([answer(1), answer(2)], answer(3))).toEqual([])
})
