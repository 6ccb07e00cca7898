import { appendAll } from '../../core/long-lists.js'
import { statementKind } from '../../sql/statement-kind.js'
import { findInsertRowRanges } from '../../sql/values-rows.js'
import type { WireMessage } from '../../wire/server/frame-reader.js'
import {
  buildCommandComplete,
  buildEmptyMessage,
  buildParameterDescription,
  buildReadyForQuery,
  isError,
} from '../../wire/server/messages.js'
import { defineRequestMutant, type ProxyMutant } from './fault.js'
import type { ClientRequest, ProxiedConnection } from './requests.js'

/** Fakes the success tag of a statement that the server did not execute. */
export function fakeTag(sql: string): string {
  const kind = statementKind(sql)
  if (kind === 'INSERT') return `INSERT 0 ${findInsertRowRanges(sql).length}`
  return kind === 'UPDATE' || kind === 'DELETE' ? `${kind} 1` : kind
}

/**
 * Fakes successful responses for the rest of a request. `alreadySent` is what the server has
 * returned so far.
 */
export function fakeSuccess(
  { frames, statements, isSimple }: ClientRequest,
  alreadySent: readonly WireMessage[],
): readonly WireMessage[] {
  const done = alreadySent.filter(({ type }) => type === 'C').length
  const tags = statements.slice(done).map(({ sql }) => buildCommandComplete(fakeTag(sql)))
  if (isSimple) return tags
  const answered = alreadySent.filter(({ type }) => '123nTCsI'.includes(type)).length
  return frames.slice(answered).flatMap((frame) => fakeResponse(frame, tags))
}

/** Fakes the response to one message. An Execute consumes the next of `tags`. */
function fakeResponse({ type, body }: WireMessage, tags: WireMessage[]): readonly WireMessage[] {
  switch (type) {
    case 'P':
      return [buildEmptyMessage('1')]
    case 'B':
      return [buildEmptyMessage('2')]
    case 'D':
      return body[0] === STATEMENT
        ? [buildParameterDescription([]), buildEmptyMessage('n')]
        : [buildEmptyMessage('n')]
    case 'E':
      return tags.splice(0, 1)
    case 'C':
      return [buildEmptyMessage('3')]
    default:
      return []
  }
}

const STATEMENT = 'S'.charCodeAt(0)

/**
 * Defines a mutant that acknowledges some statements without executing them. `before` counts the
 * transaction's earlier statements, including BEGIN.
 */
export function defineLostStatementMutant(
  summary: string,
  isLost: (sql: string, connection: ProxiedConnection, before: number) => boolean,
): ProxyMutant {
  return defineRequestMutant(summary, () => () => async (request, connection) => {
    const { statements, isSimple } = request
    const lost = statements.map(
      ({ sql }, at) =>
        connection.status !== 'E' && isLost(sql, connection, connection.done.length + at + 1),
    )
    if (lost.length > 0 && !lost.includes(false))
      return [...fakeSuccess(request, []), buildReadyForQuery(connection.status)]
    if (!isSimple || !lost.includes(true)) return connection.exchange(request.frames)
    const answer: WireMessage[] = []
    for (const [at, { sql }] of statements.entries()) {
      const alreadySent = lost[at]
        ? [buildCommandComplete(fakeTag(sql))]
        : (await connection.ask(sql)).slice(0, -1)
      appendAll(answer, alreadySent)
      if (alreadySent.some(isError)) break
    }
    return [...answer, buildReadyForQuery(connection.status)]
  })
}
