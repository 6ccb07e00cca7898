import { agree, isSuccess, type Verdict, writesIn } from '../../../src/building-blocks.js'
import {
  buildViolation,
  explainUntested,
  type FaultHistory,
  hasLinearizableReads,
} from './fault-history.js'
import { describeRead, listNodeReads } from './node-reads.js'
import { findShownWrites, findWrongRows } from './served-rows.js'

const PROBLEMS = {
  missing: 'acknowledged writes are missing',
  gap: 'it has a write but lacks an earlier one',
  unwritten: 'it returns a row that no client wrote',
}

/** A node with damaged files may refuse to start, reject reads, or reseed itself. Whatever it serves must be right. */
export function judgeDamagedStorage(history: FaultHistory): Verdict {
  const { events, faults } = history
  const fault = faults.find(({ action, outcome }) => action === 'corrupt' && isSuccess(outcome))
  const reads = listNodeReads(events).filter(
    ({ node, invokedNs }) => fault && node === fault.node && invokedNs > fault.completedNs,
  )
  if (!fault || reads.length === 0)
    return explainUntested(
      history,
      'no follower could be restarted and read directly, so none was damaged',
    )
  const writes = writesIn(events)
  for (const read of reads) {
    const requiredNs = hasLinearizableReads(history) ? read.invokedNs : undefined
    const [wrong] = read.rows ? findWrongRows(findShownWrites(read.rows, writes), requiredNs) : []
    if (!wrong) continue
    const damage = fault.damage ?? 'damaged-file'
    return buildViolation({
      code: 'damaged-node-serves',
      variant: damage,
      summary: `${read.node} serves wrong data after starting with a ${damage.replace('-', ' ')}: ${PROBLEMS[wrong.kind]}`,
      reference: `the node refuses to serve, or returns ${wrong.expected}`,
      subject: describeRead(read, wrong.found),
    })
  }
  return agree()
}
