import { parseCatalogQuery } from '../core/catalog-query.js'
import type { StepRecord } from '../core/history.js'
import { LIVENESS_CHECK } from '../core/liveness-check.js'
import type { Plan } from '../core/plan.js'
import type { Statement } from '../core/statement.js'
import { applySpelling } from '../sql/spelling.js'
import type { AllowedRowsFinder } from './allowed-rows.js'
import type { Checks } from './checks.js'
import type { PostgresEmulation } from './dialect-session.js'
import type { OpenSessions } from './open-sessions.js'
import { switchesDatabase, withholdOutsideScratch } from './scratch-only.js'

/** The rest of a batch that pauses is sent again, so batches are kept short. */
const STEPS_MAX = 64
const SQL_LENGTH_MAX = 1 << 18

interface LookaheadOptions extends PostgresEmulation {
  readonly sessions: OpenSessions
  readonly checks: Checks
  /** Whether a step must not run ahead of the executor. */
  readonly isStop: (stepIndex: number) => boolean
  readonly allowedRows?: AllowedRowsFinder
}

/**
 * Announces upcoming steps and checks, so that a target can run them as one batch. A batch ends
 * wherever a result decides what is sent next.
 */
export class Lookahead {
  /** The statements of the current batch as they are sent, by step. */
  private readonly spelled = new Map<number, Statement>()

  constructor(
    private readonly plan: Plan,
    private readonly options: LookaheadOptions,
  ) {}

  /** Starts a batch at the step that follows `records`, unless that step is part of the current one. */
  announceAfter(records: readonly StepRecord[]): void {
    const first = records.length
    if (this.spelled.has(first)) return
    this.spelled.clear()
    let length = 0
    for (let at = first; at < first + STEPS_MAX && length < SQL_LENGTH_MAX; at += 1) {
      if (!this.announceStep(at, records)) return
      length += this.spelled.get(at)?.sql.length ?? 0
    }
  }

  /** An announced step may have run already, so it can no longer be withheld. */
  isAnnounced(stepIndex: number): boolean {
    return this.spelled.has(stepIndex)
  }

  /** Returns a step's statement as it is sent. The target recognizes an announced one by its identity. */
  spell(stepIndex: number, statement: Statement): Statement {
    return this.spelled.get(stepIndex) ?? applySpelling(statement)
  }

  /** Returns whether the batch can go on. */
  private announceStep(at: number, records: readonly StepRecord[]): boolean {
    const { plan, options } = this
    const { sessions, checks, allowedRows } = options
    const step = plan.steps[at]
    const session = step && sessions.get(step.session)
    if (step?.kind !== 'statement' || !session?.session.announce) return false
    const { statement } = step
    if (statement.sql === LIVENESS_CHECK || parseCatalogQuery(statement)) return false
    if (
      options.isStop(at) ||
      withholdOutsideScratch(plan, at, { records, facts: sessions.target.facts })
    )
      return false
    const spelled = applySpelling(statement)
    this.spelled.set(at, spelled)
    if (!session.announce(spelled, options)) return false
    if (switchesDatabase(statement.sql) || allowedRows?.mayAsk(statement)) return false
    return checks.announce(at, sessions) && !plan.clients?.some((client) => client.at === at + 1)
  }
}
