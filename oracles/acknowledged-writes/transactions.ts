import {
  agree,
  type ClientEvent,
  findLostTransactions,
  listWrites,
  transactionsIn,
  type Verdict,
} from '../../src/building-blocks.js'
import { wrong } from './wrong.js'

/** Without a fault, a missing transaction is an isolation anomaly, and the `isolation` oracle names it. */
export function hasTransactionsUnderFaults(events: readonly ClientEvent[]): boolean {
  return (
    events.some(({ kind }) => kind === 'fault') &&
    events.some((event) => event.kind === 'note' && event.note.kind === 'transacts')
  )
}

/** Checks that every acknowledged transaction survives. Reads of a session that may lag prove no loss. */
export function judgeDurability(
  events: readonly ClientEvent[],
  mayLag: (session: string) => boolean,
): Verdict {
  const all = transactionsIn(events).filter(({ session }) => !mayLag(session))
  const acknowledged = all.filter((one) => one.end === 'committed' && listWrites(one).length > 0)
  const lost = findLostTransactions(all)
  if (!lost || acknowledged.length === 0) {
    const because = lost
      ? 'no transaction was acknowledged'
      : 'the rows could not be read afterwards'
    return { kind: 'inconclusive', because, ignored: [] }
  }
  const [first] = lost
  if (!first) return agree()
  const summary = `an acknowledged write is lost: ${lost.length} of ${acknowledged.length} transactions, the first from ${first.session}`
  const statements = first.steps.flatMap(
    ({ said }) => said?.statement.sql.replaceAll('${schema}.', '') ?? [],
  )
  return wrong(
    'lost-commit',
    { code: 'lost-write', summary },
    {
      right: `all ${acknowledged.length} acknowledged transactions`,
      found: [`${lost.length} missing, such as:`, ...statements].join('\n'),
    },
  )
}
