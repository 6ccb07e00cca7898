import { questionIn } from '../../compare/oracle-query-header.js'
import type { Reply } from '../../core/outcome.js'
import { shortHash } from '../../core/short-hash.js'
import { type Statement, statement } from '../../core/statement.js'
import type { Limits, Session, Target } from '../../core/target.js'
import { statementKind } from '../../sql/statement-kind.js'
import { overrideTargetSessions } from '../with-sessions.js'

interface PlanNode {
  readonly name: string
  readonly children: readonly PlanNode[]
  readonly extra_info: Readonly<Record<string, unknown>>
}

/**
 * Extracts the operator tree from EXPLAIN (FORMAT json) output, without names or literals.
 * Undefined if the text is not a plan.
 */
export function extractOperatorTree(explained: string): string | undefined {
  try {
    const [tree] = JSON.parse(explained) as PlanNode[]
    return tree && formatOperatorTree(tree)
  } catch {
    return undefined
  }
}

function formatOperatorTree({ name, children, extra_info: info }: PlanNode): string {
  const join = info['Join Type'] ? ` ${info['Join Type']}` : ''
  return `${name}${join}(${children.map(formatOperatorTree).join()})`
}

/** Long enough to distinguish several thousand plans. */
const HASH_LENGTH = 10

export class QueryPlans {
  private readonly bySql = new Map<string, string>()

  /** Returns the hash of a query's plan, if there is one, and forgets it to keep memory bounded. */
  take(sql: string): string | undefined {
    const plan = this.bySql.get(sql)
    this.bySql.delete(sql)
    return plan
  }

  around(target: Target): Target {
    return overrideTargetSessions(target, (session) => this.session(session))
  }

  private session(session: Session): Session {
    const send = async (one: Statement, limits: Limits): Promise<Reply> => {
      const reply = await session.send(one, limits)
      if (isExplainable(one, reply) && !this.bySql.has(one.sql)) {
        const asked = statement(`EXPLAIN (FORMAT json) ${one.sql}`)
        const [outcome] = (await session.send(asked, limits)).outcomes
        const text = outcome?.kind === 'rows' ? outcome.rows[0]?.[1] : undefined
        const plan = text ? extractOperatorTree(text) : undefined
        if (plan) this.bySql.set(one.sql, hashOf(plan))
      }
      return reply
    }
    return {
      shell: session.shell,
      send,
      cancel: () => session.cancel(),
      close: () => session.close(),
    }
  }
}

/**
 * Only single queries outside transactions qualify, because a failed EXPLAIN would abort the case's
 * transaction.
 */
function isExplainable({ sql, params, wire }: Statement, { outcomes, status }: Reply): boolean {
  if (params.length > 0 || wire?.describeOnly || status === 'T' || status === 'E') return false
  const [only, ...others] = outcomes
  if (only?.kind !== 'rows' || others.length > 0 || questionIn(sql)) return false
  return statementKind(sql) === 'SELECT'
}

function hashOf(plan: string): string {
  return shortHash(plan, HASH_LENGTH)
}
