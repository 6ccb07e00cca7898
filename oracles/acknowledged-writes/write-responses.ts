import {
  type AnsweredWrite,
  describeOutcome,
  describeRow,
  listViolations,
  type Mismatch,
  type Row,
} from '../../src/building-blocks.js'
import { buildWriteMismatch } from './write-mismatch.js'

export function listWriteViolations(write: AnsweredWrite): readonly Mismatch[] {
  return listViolations(write.outcome).map(({ what, facts: violation }) =>
    buildWriteMismatch(
      'protocol',
      {
        code: 'invalid-write-response',
        facts: { detail: what, violation },
        summary: violation?.text ?? what,
      },
      { right: 'a valid answer', found: what, write },
    ),
  )
}

/** Detects a write that got a different write's count, rows or error. */
export function checkWriteResponse(write: AnsweredWrite): Mismatch | undefined {
  const { session, expected, outcome, end } = write
  if (end === 'unknown' || !outcome || outcome.kind === 'violation') return undefined
  if (end === 'refused' && write.request.rejection === 'declared') return undefined
  const found = outcome.kind === 'error' ? outcome.message : describeOutcome(outcome)
  if (expected.kind === 'violates') {
    if (end === 'refused') return undefined
    const summary = `a write that violates a constraint was acknowledged: session ${session}`
    return buildWriteMismatch(
      'outcome',
      { code: 'missing-error', summary },
      { right: 'a constraint error', found, write },
    )
  }
  if (end === 'refused') {
    if (outcome.kind !== 'error' || outcome.errorClass !== 'constraint') return undefined
    const summary = `a valid write was rejected with a constraint error: session ${session}`
    return buildWriteMismatch(
      'outcome',
      { code: 'unexpected-error', summary },
      { right: 'the write succeeds', found, write },
    )
  }
  // A count that contradicts the returned rows is reported as a violation.
  const isMiscounted = listViolations(outcome).some(
    ({ facts }) => facts?.code === 'wrong-row-count',
  )
  // Check rows first: a swapped response has both wrong rows and a swapped count, but the counts
  // may be equal by chance.
  return checkReturningRows(write) ?? (isMiscounted ? undefined : checkAffectedRows(write))
}

/** Whether the right response depends on the session's earlier writes, unlike that of a successful INSERT. */
export function dependsOnStoredRows({ expected, end }: AnsweredWrite): boolean {
  if (expected.kind !== 'changes' || end !== 'done') return true
  return expected.rows.length === 0 || expected.rows.some(({ before }) => before !== null)
}

/** Returns the affected-row count that the endpoint reported, if any. */
function getReportedRowCount({ outcome }: AnsweredWrite): number | undefined {
  if (outcome?.kind === 'rows') return outcome.count ?? outcome.rows.length
  return outcome?.kind === 'done' ? outcome.affected : undefined
}

function checkAffectedRows(write: AnsweredWrite): Mismatch | undefined {
  const { session, expected } = write
  const reported = getReportedRowCount(write)
  if (expected.kind !== 'changes' || reported === undefined || reported === expected.rows.length)
    return undefined
  const summary = `a write returned the wrong row count: session ${session}`
  return buildWriteMismatch(
    'affected-rows',
    { code: 'wrong-affected-rows', summary },
    {
      right: describeOutcome({ kind: 'done', affected: expected.rows.length }),
      found: describeOutcome({ kind: 'done', affected: reported }),
      write,
    },
  )
}

function checkReturningRows(write: AnsweredWrite): Mismatch | undefined {
  const { session, expected, outcome } = write
  if (expected.kind !== 'changes' || !expected.returns) return undefined
  const right = expected.rows.map(({ key, before, after }): Row => [key, after ?? before])
  const actual = outcome?.kind === 'rows' ? outcome.rows : []
  if (formatSortedRows(right) === formatSortedRows(actual)) return undefined
  const summary = `RETURNING did not return the rows that the statement wrote: session ${session}`
  const found = outcome?.kind === 'done' ? 'no result set' : formatSortedRows(actual) || 'no rows'
  const code = outcome?.kind === 'done' ? 'missing-result-set' : 'wrong-value'
  return buildWriteMismatch(
    'value',
    { code, summary },
    { right: formatSortedRows(right), found, write },
  )
}

/** Sorts the rows, because RETURNING has no defined order. */
function formatSortedRows(rows: readonly Row[]): string {
  return rows.map(describeRow).sort().join('\n')
}
