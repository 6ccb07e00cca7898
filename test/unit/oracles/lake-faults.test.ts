import { expect, test } from 'vitest'
import { findLostSnapshots } from '../../../oracles/lake-model/lost-snapshots.js'
import { listSnapshotChecks } from '../../../oracles/lake-model/predict.js'
import { listLakeFaultFailures } from '../../../src/compare/lake-fault-failures.js'
import { listNeededActions, parseFault } from '../../../src/core/fault-step.js'
import type { Evidence, History } from '../../../src/core/history.js'
import { planOfSessions, type Step } from '../../../src/core/plan.js'
import { absentTarget } from '../../../src/targets/absent.js'

/** One session runs these statements and faults. The last fails with `message`, if that is given. */
function buildEvidence(script: string, message?: string): Evidence {
  const lines = ["ATTACH 'ducklake:l' AS l", ...script.split('; ')]
  const given = planOfSessions(lines.map((line) => ['a', line]))
  const steps = given.steps.map((step, at): Step => {
    const fault = parseFault(lines[at] ?? '')
    return fault ? { kind: 'fault', session: 'a', fault } : step
  })
  const subject: History = {
    target: { ...absentTarget.facts, profile: 'ducklake' },
    state: [],
    records: lines.map((_, at) => ({
      stepIndex: at,
      session: 'a',
      invokedNs: 0n,
      completedNs: 0n,
      status: lines.lastIndexOf('BEGIN', at) > lines.lastIndexOf('COMMIT', at) ? 'T' : 'I',
      outcomes:
        message && at === lines.length - 1 ? [{ kind: 'error', errorClass: 'other', message }] : [],
    })),
    faults: steps.flatMap((step, stepIndex) =>
      step.kind === 'fault' && listNeededActions(step.fault)[0]
        ? { stepIndex, action: step.fault.action, nodes: [] }
        : [],
    ),
  }
  return { plan: { ...given, steps }, subject, reference: subject }
}

const STORAGE = "IO Error: Could not connect to server error for HTTP PUT to 'x'"
const CATALOG = 'TransactionContext Error: Failed to commit: Failed to execute query "ROLLBACK": '

test.each([
  [1, 'storage-outage; INSERT', STORAGE],
  [1, 'storage-outage; CREATE TABLE t AS FROM u', STORAGE],
  [0, 'storage-outage; CREATE TABLE t (k INT)', STORAGE],
  [0, 'storage-outage; INSERT', `INTERNAL Error: ${STORAGE}`],
  [0, 'storage-outage; recover; INSERT', STORAGE],
  [0, 'BEGIN; storage-outage; COMMIT', CATALOG],
  [1, 'BEGIN; kill leader; COMMIT', CATALOG],
  [1, 'kill leader; BEGIN; recover; COMMIT', CATALOG],
  [0, 'BEGIN; kill leader; INSERT', STORAGE],
  [0, 'BEGIN; kill leader; INSERT', 'Catalog Error: Table with name t does not exist!'],
  [0, 'kill leader; INSERT', CATALOG],
  [0, 'BEGIN; kill leader; COMMIT; BEGIN; COMMIT', CATALOG],
])('excuses %i steps of "%s" for %s', (count, script, message) => {
  const { plan, subject } = buildEvidence(script, message)
  expect(listLakeFaultFailures(plan, subject)).toHaveLength(count)
})

const EXPIRE = "CALL ducklake_expire_snapshots('l')"

// After each step, the listed snapshots as an id and a letter for the time. `-` is a skipped check.
test.each([
  [0, 'INSERT; kill leader', '0a; 0a 1b; 0a 1b'],
  [1, 'INSERT; kill leader', '0a; 0a 1b; 0a'],
  [1, 'INSERT; kill leader; INSERT', '0a; 0a 1b; -; 0a 1c'],
  [0, `INSERT; ${EXPIRE}; kill leader`, '0a; 0a 1b; 1b; 1b'],
  [0, `INSERT; BEGIN; ${EXPIRE}; kill follower; COMMIT`, '0a; 0a 1b; -; -; 0a 1b; 1b'],
  [1, `INSERT; ${EXPIRE}; INSERT; kill leader`, '0a; 0a 1b; 1b; 1b 2c; 1b'],
])('finds %i lost snapshots in "%s" with %s', (count, script, lists) => {
  const evidence = buildEvidence(script)
  const checks = listSnapshotChecks(evidence.plan).map((check) => {
    const list = lists.split('; ')[check.after] ?? '-'
    const rows = list.split(' ').map((one) => [...one])
    return {
      check,
      outcome: list === '-' ? undefined : { kind: 'rows' as const, columns: [], rows },
    }
  })
  expect(findLostSnapshots({ ...evidence, subject: { ...evidence.subject, checks } })).toHaveLength(
    count,
  )
})
