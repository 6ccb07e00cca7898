import { quoteString } from '../../sql/identifiers.js'
import { getFirstCell } from '../first-cell.js'
import { MAY_BE_REJECTED } from './pg-link.js'
import { describeFailureReason, type PgNode } from './pg-node.js'
import { pollUntil } from './poll.js'

/**
 * Delays between checks of a lagging standby. Their sum, about 16 seconds, is the longest lag that
 * is tolerated.
 */
const REPLAY_WAITS_MS = [1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1000, 2000, 4000, 8000]

/**
 * Waits until a PostgreSQL standby has replayed everything that its primary has flushed so far.
 * Returns the reason if it does not catch up, or if it is ahead, which means that it has diverged
 * from the primary.
 */
export async function waitForReplay(standby: PgNode, primary: PgNode): Promise<string | undefined> {
  const replayed = await standby.query('SELECT pg_last_wal_replay_lsn()', {
    expects: MAY_BE_REJECTED,
  })
  const flushed = await primary.query('SELECT pg_current_wal_flush_lsn()', {
    expects: MAY_BE_REJECTED,
  })
  const [before, position] = [getFirstCell(replayed), getFirstCell(flushed)]
  if (before === undefined)
    return `cannot read the WAL position of the standby: ${describeFailureReason(replayed)}`
  if (position === undefined)
    return `cannot read the WAL position of the primary: ${describeFailureReason(flushed)}`
  if (parseWalPosition(before) > parseWalPosition(position))
    return `the standby is at ${before}, ahead of its primary at ${position}`
  const question = `SELECT pg_last_wal_replay_lsn() >= ${quoteString(position)}::pg_lsn`
  const answer = await pollUntil(
    () => standby.query(question, { expects: MAY_BE_REJECTED }),
    (shown) => shown.kind !== 'rows' || getFirstCell(shown) === 't',
    REPLAY_WAITS_MS,
  )
  if (answer.kind !== 'rows') return describeFailureReason(answer)
  return getFirstCell(answer) === 't' ? undefined : `the standby has not replayed ${position}`
}

/** Parses a WAL position: `1/A0` is 0x1000000A0. */
function parseWalPosition(position: string): bigint {
  const [high = '0', low = '0'] = position.split('/')
  return (BigInt(`0x${high}`) << 32n) + BigInt(`0x${low}`)
}
