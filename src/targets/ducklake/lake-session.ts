import type { Outcome, Reply } from '../../core/outcome.js'
import type { Statement } from '../../core/statement.js'
import type { Limits, Session, Shell } from '../../core/target.js'
import type { LakeStorage } from './s3/lake-storage.js'

/** A session of the client, whose results do not depend on where the data files are, and whose errors start with their cause. */
export class LakeSession implements Session {
  constructor(
    private readonly session: Session,
    private readonly storage?: LakeStorage,
  ) {}

  get shell(): Shell | undefined {
    return this.session.shell
  }

  async send(statement: Statement, limits: Limits): Promise<Reply> {
    const reply = await this.session.send(statement, limits)
    const outcomes = reply.outcomes.map((one) => normalizeOutcome(one, this.storage))
    for (const one of outcomes) this.storage?.throwIfFailed(one)
    return { ...reply, outcomes }
  }

  cancel(): Promise<void> {
    return this.session.cancel()
  }

  close(): Promise<void> {
    return this.session.close()
  }
}

function normalizeOutcome(outcome: Outcome, storage: LakeStorage | undefined): Outcome {
  if (outcome.kind === 'error')
    return {
      ...outcome,
      message: moveCauseFirst(storage?.maskKeys(outcome.message) ?? outcome.message),
    }
  if (outcome.kind !== 'rows' || !storage) return outcome
  const rows = outcome.rows.map((row) => row.map((cell) => cell && storage.restorePaths(cell)))
  return { ...outcome, rows }
}

/** DuckDB appends a native stack trace to some errors. */
const STACK = /(?<!\n)\n+Stack Trace:[\s\S]*$/

/**
 * Formats an error as `Invalid Error: the endpoint says "no such type": Failed to ...`. It uses one
 * line, because reports show only the first.
 */
export function moveCauseFirst(message: string): string {
  const [, kind = '', body = message] = /^([A-Za-z ]+ Error: )?([\s\S]*)$/.exec(message) ?? []
  const text = body
    .replace(STACK, '')
    .replaceAll(/(?<!\s)\s*\n\s*/g, ' ')
    .trim()
  const cause = /ERROR:\s+(.+?)(?:(?<!\s)\s+(?:LINE \d+:|CONTEXT:|DETAIL:|HINT:).*)?$/m.exec(
    body.replace(STACK, ''),
  )?.[1]
  return cause === undefined ? `${kind}${text}` : `${kind}the endpoint says "${cause}": ${text}`
}
