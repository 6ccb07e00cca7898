import {
  agree,
  buildInconclusive,
  isSuccess,
  RESTORED_NODE,
  type Verdict,
  verdictOf,
  writesIn,
} from '../../../src/building-blocks.js'
import { buildViolation, explainUntested, type FaultHistory } from './fault-history.js'
import { describeRead, listNodeReads } from './node-reads.js'
import { findShownWrites, findWrongRows } from './served-rows.js'

const SUMMARIES = {
  missing: 'the restored backup lacks writes that were acknowledged before the backup began',
  gap: 'the restored backup is inconsistent: it has a write but lacks an earlier one',
  unwritten: 'the restored backup has a row that no client wrote',
}

/** The restored server must hold a consistent prefix of the writes, with all that were acknowledged before the backup began. */
export function judgeBackup(history: FaultHistory): Verdict {
  const { events, faults } = history
  const [backup, restore] = ['backup', 'restore'].map((name) =>
    faults.find(({ action, outcome }) => action === name && isSuccess(outcome)),
  )
  const read = listNodeReads(events).findLast(({ node }) => node === RESTORED_NODE)
  if (!backup || !restore || !read) return explainUntested(history, 'the backup was not restored')
  if (!read.rows)
    return buildInconclusive(`the restored server could not be read: ${describeRead(read)}`)
  const shown = findShownWrites(read.rows, writesIn(events))
  const found = findWrongRows(shown, backup.invokedNs).map((wrong) =>
    buildViolation({
      code: 'wrong-backup',
      variant: wrong.kind,
      summary: SUMMARIES[wrong.kind],
      reference: wrong.expected,
      subject: describeRead(read, wrong.found),
    }),
  )
  if (found.length > 0) return verdictOf(found)
  const applied = [...shown.applied.keys()].map(({ request }) => request)
  if (applied.some(({ invokedNs }) => invokedNs > restore.completedNs))
    return buildInconclusive(
      'the restored server keeps receiving new writes, which would hide an incomplete backup',
    )
  return applied.some(({ completedNs }) => completedNs < backup.invokedNs)
    ? agree()
    : buildInconclusive('no write was acknowledged before the backup')
}
