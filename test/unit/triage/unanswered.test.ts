import { expect, test } from 'vitest'
import { parseCase } from '../../../src/cases/case-file.js'
import type { Evidence, StepRecord } from '../../../src/core/history.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { mismatchesIn } from '../../../src/core/verdict.js'
import { unanswered } from '../../../src/execute/both-sides/unanswered.js'
import { duckdb } from '../../../src/targets/profile/duckdb.js'

const DONE: Outcome = { kind: 'done', affected: undefined }
const VIOLATION: Outcome = { kind: 'violation', what: 'a message has no place here', hex: '43' }
const LOST: Outcome = { kind: 'unknown', reason: 'connection-lost', detail: 'closed' }

const target = { name: '', version: '', profile: 'duckdb', address: '', nodes: [] }

function record(stepIndex: number, outcome: Outcome, isReopened?: boolean): StepRecord {
  const times = { invokedNs: 0n, completedNs: 0n, status: undefined }
  return { stepIndex, session: 'a', ...times, outcomes: [outcome], isReopened }
}

/** Returns the mismatches of a subject that violates the protocol, responds once, and then closes the connection. */
function found(isReopened: boolean): readonly string[] {
  const { plan } = parseCase('INSERT INTO t VALUES (1); SELECT 1; SELECT 2;', 'a.sql')
  const records = [record(0, VIOLATION, isReopened), record(1, DONE), record(2, LOST)]
  const evidence: Evidence = {
    plan,
    reference: { target, records: [0, 1, 2].map((at) => record(at, DONE)), state: [] },
    subject: { target, records, state: [] },
  }
  return mismatchesIn(unanswered.judge(evidence, duckdb)).map(({ mismatch }) => mismatch)
}

test('a crash after a protocol violation is found if the session continued on a new connection', () => {
  expect(found(true)).toEqual(['protocol', 'crash'])
  expect(found(false)).toEqual(['protocol'])
})
