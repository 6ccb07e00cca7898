import { expect, test } from 'vitest'
import { planOfSessions, statementsOf } from '../../../src/core/plan.js'
import {
  joinSuspects,
  listSuspectSteps,
  type Suspect,
} from '../../../src/execute/both-sides/controls/suspects.js'

function send(...timed: readonly (readonly [atNs: bigint, sql: string])[]): Suspect {
  const plan = planOfSessions(timed.map(([, sql]) => ['a', sql]))
  const records = timed.map(([atNs], stepIndex) => ({
    stepIndex,
    session: 'a',
    outcomes: [],
    status: 'I' as const,
    invokedNs: atNs,
    completedNs: atNs,
  }))
  return { sent: { plan, records }, startedNs: 0n }
}

const WAITING = send(
  [1n, 'CREATE TABLE t (i INT)'],
  [8n, 'FROM t'],
  [9n, 'INSERT INTO t VALUES (1)'],
)
const MEANWHILE = send([2n, 'CREATE TABLE ${schema}.t (j INT)'], [3n, 'INSERT INTO t VALUES (2)'])
const SUSPECTS = [{ ...MEANWHILE, isCleared: true }, WAITING]

test('the case of a stop has the DDL that ran while its suspect was waiting, in another schema', () => {
  expect(statementsOf(joinSuspects(SUSPECTS).plan).map(({ sql }) => sql)).toEqual([
    'CREATE SCHEMA ${schema:case2}',
    "SET search_path = '${schema:case2}'",
    'CREATE TABLE t (i INT)',
    'CREATE TABLE ${schema:case2}.t (j INT)',
    'FROM t',
    'INSERT INTO t VALUES (1)',
  ])
})

test('only the writes since the nodes last worked are suspected, and what created their table', () => {
  const since = { nodes: ['n2'], workedNs: 5n }
  expect(listSuspectSteps(joinSuspects(SUSPECTS), SUSPECTS, since)).toEqual([2, 5])
  const suspect = send(
    [1n, 'CREATE TABLE other (i INT)'],
    [2n, 'CREATE TABLE u (i INT); CREATE TABLE t (i INT)'],
    [3n, 'INSERT INTO t VALUES (1)'],
    [9n, 'INSERT INTO t VALUES (2)'],
  )
  expect(listSuspectSteps(suspect.sent, [suspect], since)).toEqual([1, 3])
})
