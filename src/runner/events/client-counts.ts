import { type AnsweredWrite, writesIn } from '../../compare/answered-writes.js'
import { describeOutcome } from '../../compare/describe.js'
import { attemptsOf, newestOrder, ordersIn } from '../../compare/serial/attempts.js'
import { countStatements } from '../../compare/waits.js'
import type { ClientEvent } from '../../core/client.js'
import { clip, firstLine } from '../../core/clip.js'
import type { Concurrent } from '../../core/history.js'
import { isSuccess, type Outcome } from '../../core/outcome.js'
import { CLIENT_STATEMENTS } from '../../report/case-tables.js'
import type { CountedReason } from '../../report/events.js'
import { statementKind } from '../../sql/statement-kind.js'

export function countClientActivity({ plan, clients }: Concurrent): readonly CountedReason[] {
  const events = clients.flat()
  const attempts = clients.flatMap(attemptsOf)
  const order = newestOrder(ordersIn(events))
  const committedKeys = new Set(order?.commits.map(({ key }) => key))
  const counted: CountedReason[] = [
    { what: 'clients', because: 'started', count: plan.clients?.length ?? 0 },
    ...(attempts.length > 0
      ? [{ what: 'clients', because: 'transactions', count: attempts.length }]
      : []),
    { ...CLIENT_STATEMENTS, count: countStatements(events) },
  ]
  const count = (what: string, because: string) => {
    const known = counted.find((one) => one.what === what && one.because === because)
    if (known) known.count += 1
    else counted.push({ what, because, count: 1 })
  }
  for (const { write, end } of attempts) {
    if (!write) continue
    if (end === 'committed') count('commits', 'acknowledged')
    if (end !== 'unknown') continue
    const became = committedKeys.has(write.key) ? 'done' : 'not done'
    count('commits', `with unknown outcome (${order ? `found ${became}` : 'not verified'})`)
  }
  for (const { what, because } of events.flatMap(listEventFacts)) count(what, because)
  const writes = writesIn(events)
  for (const write of writes) count('writes', describeWriteResult(write))
  for (const { what, because } of listConnectionResults(events, writes)) count(what, because)
  return counted
}

function describeWriteResult({ end, expected, outcome, request }: AnsweredWrite): string {
  if (end === 'done') return 'acknowledged'
  if (end === 'refused' && expected.kind === 'violates')
    return 'refused (they violate a constraint)'
  // A write without its own outcome was skipped because of the last failure in its pipeline.
  const last = outcome ?? request.outcomes.findLast((one) => !isSuccess(one))
  const because = last ? summarizeFailure(last) : 'no answer'
  return `${end === 'unknown' ? 'with unknown outcome' : end} (${because})`
}

/**
 * Counts connection attempts by outcome, and the failed statements of those sessions other than
 * announced writes.
 */
function listConnectionResults(
  events: readonly ClientEvent[],
  writes: readonly AnsweredWrite[],
): readonly CountedOnce[] {
  const announced = new Set(writes.map(({ request }) => request))
  // A node with an injected fault refuses connections, which does not mean that the endpoint is at
  // its connection limit.
  const hasFaults = events.some(({ kind }) => kind === 'fault')
  const connections = hasFaults ? 'connections around faults' : 'connections'
  const connecting = new Set(
    events.flatMap((event) => (event.kind === 'connection' ? [event.session] : [])),
  )
  return events.flatMap((event): readonly CountedOnce[] => {
    if (event.kind === 'note' || event.kind === 'fault') return []
    if (!connecting.has(event.session)) return []
    if (event.kind === 'connection') {
      const { outcome } = event
      const because = isSuccess(outcome) ? 'opened' : `not opened (${summarizeFailure(outcome)})`
      return [{ what: connections, because }]
    }
    // A statement without `expect` only probes what the endpoint supports.
    if (event.statement.expect === undefined) return []
    const failed = event.outcomes.find((outcome) => !isSuccess(outcome))
    if (!failed || announced.has(event)) return []
    return [
      {
        what: 'not done',
        because: `${statementKind(event.statement.sql)} (${summarizeFailure(failed)})`,
      },
    ]
  })
}

type CountedOnce = Pick<CountedReason, 'what' | 'because'>

/**
 * Summarizes a failure, with placeholders and numbers masked. The address of an unresponsive
 * endpoint is kept, because there may be several.
 */
export function summarizeFailure(outcome: Outcome): string {
  const sqlstate = outcome.kind === 'error' ? `${outcome.sqlstate ?? 'no SQLSTATE'}: ` : ''
  const message = outcome.kind === 'unknown' ? outcome.detail : formatOutcomeMessage(outcome)
  const numbers = outcome.kind === 'unknown' ? /(?<![\w.:-])\d+(?![\w.:-]*\w)/g : /\b\d+\b/g
  const template = message.replaceAll(/\$\{[^{}]*\}/g, '_').replaceAll(numbers, 'n')
  return clip(`${sqlstate}${template}`.replace(/\.$/, ''), SHOWN_MAX)
}

function formatOutcomeMessage(outcome: Outcome): string {
  return firstLine(outcome.kind === 'error' ? outcome.message : describeOutcome(outcome))
}

const SHOWN_MAX = 160

function listEventFacts(event: ClientEvent): readonly CountedOnce[] {
  if (event.kind === 'fault') {
    const { action, outcome } = event
    return [
      {
        what: 'faults',
        because: isSuccess(outcome) ? action : `${action}: ${summarizeFailure(outcome)}`,
      },
    ]
  }
  return event.kind === 'note' && event.note.kind === 'fact' ? [event.note] : []
}
