import { type Outcome, TOLERATED } from '../../core/outcome.js'
import { splitStatements } from '../../sql/split.js'
import { mayChangeRows } from '../../sql/statement-classes.js'
import { isQuery, statementKind } from '../../sql/statement-kind.js'
import type { WireReply, WireStatement } from './connection/message-batch.js'

/**
 * Whether a simple query is a single statement with neither rows nor a row count, such as DDL, SET or
 * BEGIN. A real driver's statement does not count, because it tests what that driver gets.
 */
export function isSimpleCommand({ delivery, text, wire }: WireStatement): boolean {
  const kind = statementKind(text)
  if (delivery !== 'simple' || wire?.client || kind === '' || kind === 'EXECUTE') return false
  return !mayChangeRows(kind) && !isQuery(text) && splitStatements(text).length === 1
}

/** The plan did not ask for the extended protocol, so only the success or the error of the command counts. */
export function toCommandReply(reply: WireReply): WireReply {
  const simplify = ({ [TOLERATED]: _, ...outcome }: Outcome): Outcome => {
    if (outcome.kind === 'rows') return { kind: 'done', affected: undefined, tag: outcome.tag }
    const isComplete = outcome.kind === 'violation' && reply.status !== undefined
    return isComplete ? { kind: 'done', affected: undefined } : outcome
  }
  return { ...reply, outcomes: reply.outcomes.map(simplify) }
}
