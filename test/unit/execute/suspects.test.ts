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

test('only the writes since the nodes last worked are suspected', () => {
  const since = { nodes: ['n2'], workedNs: 5n }
  expect(listSuspectSteps(joinSuspects(SUSPECTS), SUSPECTS, since)).toEqual([5])
})

test('so is the earlier statement that created what the stopped node lacks', () => {
  const node = (name: string, ...tables: string[]) =>
    ({
      node: name,
      kind: 'state',
      objects: new Map(tables.map((one) => [`table:s.${one}`, ''])),
    }) as const
  const suspect = {
    ...send(
      [1n, 'CREATE TABLE kept (i INT)'],
      [2n, 'CREATE TABLE t (i INT)'],
      [3n, 'INSERT INTO t VALUES (1)'],
      [9n, 'INSERT INTO t VALUES (2)'],
    ),
    state: [node('n1', 'kept', 't'), node('n2', 'kept')],
  }
  const since = { nodes: ['n2'], workedNs: 5n }
  expect(listSuspectSteps(suspect.sent, [suspect], since)).toEqual([1, 3])
})
