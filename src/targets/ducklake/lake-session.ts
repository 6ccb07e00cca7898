import type { Outcome, Reply } from '../../model/outcome.js'
import type { Statement } from '../../model/statement.js'
import type { Limits, Session, Shell } from '../../model/target.js'

/** Rewrites the client's error messages so that the endpoint's error comes first instead of last. */
export class LakeSession implements Session {
  constructor(private readonly session: Session) {}

  get shell(): Shell | undefined {
    return this.session.shell
  }

  async send(statement: Statement, limits: Limits): Promise<Reply> {
    const reply = await this.session.send(statement, limits)
    return { ...reply, outcomes: reply.outcomes.map(moveErrorCauseFirst) }
  }

  cancel(): Promise<void> {
    return this.session.cancel()
  }

  close(): Promise<void> {
    return this.session.close()
  }
}

function moveErrorCauseFirst(outcome: Outcome): Outcome {
  return outcome.kind === 'error'
    ? { ...outcome, message: moveCauseFirst(outcome.message) }
    : outcome
}

/** DuckDB appends a native stack trace to some errors. */
const STACK = /\n+Stack Trace:[\s\S]*$/

/**
 * Formats an error as `Invalid Error: the endpoint says "no such type": Failed to ...`. It uses one
 * line, because reports show only the first.
 */
export function moveCauseFirst(message: string): string {
  const [, kind = '', said = message] = /^([A-Za-z ]+ Error: )?([\s\S]*)$/.exec(message) ?? []
  const text = said
    .replace(STACK, '')
    .replaceAll(/\s*\n\s*/g, ' ')
    .trim()
  const cause = /ERROR:\s+(.+?)(?:\s+(?:LINE \d+:|CONTEXT:|DETAIL:|HINT:).*)?$/m.exec(
    said.replace(STACK, ''),
  )?.[1]
  return cause === undefined ? `${kind}${text}` : `${kind}the endpoint says "${cause}": ${text}`
}
