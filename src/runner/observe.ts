import type { FunctionNames, Observation } from '../cases/features/reading.js'
import type { StepRecord } from '../core/history.js'
import type { Reply } from '../core/outcome.js'
import type { Plan } from '../core/plan.js'
import { type Statement, statement } from '../core/statement.js'
import type { Limits, Scope, Session, Target } from '../core/target.js'
import { executePlan } from '../execute/execute.js'
import { readDdl } from '../sql/ddl/read-ddl.js'
import { takeRequiredParameters } from '../sql/parameters.js'
import { splitStatements } from '../sql/split.js'
import { isSelectOrDml } from '../sql/statement-classes.js'
import { statementKind } from '../sql/statement-kind.js'
import { overrideTargetSessions } from './with-sessions.js'

export interface ObserveSettings {
  readonly timeoutMs: number
  readonly nowNs: () => bigint
  readonly nextScope: () => Scope
}

/** An observation, and the case's duration in milliseconds excluding goldeneye's own queries. */
export interface TimedObservation extends Observation {
  readonly ms: number
}

/**
 * Runs a plan once on the reference, and reads DuckDB's query plan for each statement right before the statement is
 * sent. Throws TargetLost, and UsageError for a secret that is not set.
 */
export async function observePlan(
  plan: Plan,
  target: Target,
  settings: ObserveSettings,
): Promise<TimedObservation> {
  const explainer = new Explainer(settings.nowNs)
  const startedNs = settings.nowNs()
  const { records } = await executePlan(plan, explainer.around(target), {
    scope: settings.nextScope(),
    limits: { timeoutMs: settings.timeoutMs },
    nowNs: settings.nowNs,
    readState: false,
  })
  const ms = Number(settings.nowNs() - startedNs - explainer.spentNs) / 1e6
  return { records: dropRecordsAfterCrash(records), explained: explainer.explained, ms }
}

/** Drops the records after a crash, because they say nothing about the case. */
function dropRecordsAfterCrash(records: readonly StepRecord[]): readonly StepRecord[] {
  const crashAt = records.findIndex(({ outcomes }) =>
    outcomes.some((outcome) => outcome.kind === 'unknown' && outcome.reason === 'crash'),
  )
  return crashAt < 0 ? records : records.slice(0, crashAt + 1)
}

/**
 * Measures a plan's duration in milliseconds, without sending any extra queries. Throws the same
 * errors as observePlan.
 */
export async function measurePlanDurationMs(
  plan: Plan,
  target: Target,
  { timeoutMs, nowNs, nextScope }: ObserveSettings,
): Promise<number> {
  const startedNs = nowNs()
  const limits = { timeoutMs }
  await executePlan(plan, target, { scope: nextScope(), limits, nowNs, readState: false })
  return Number(nowNs() - startedNs) / 1e6
}

const FUNCTIONS = 'SELECT DISTINCT lower(function_name) FROM duckdb_functions() WHERE internal'

export async function queryFunctionNames(
  target: Target,
  { timeoutMs, nextScope }: ObserveSettings,
): Promise<FunctionNames> {
  const scope = nextScope()
  await target.reset(scope)
  try {
    const session = await target.open('any', scope)
    const { outcomes } = await session.send(statement(FUNCTIONS), { timeoutMs })
    const rows = outcomes[0]?.kind === 'rows' ? outcomes[0].rows : []
    return new Set(rows.flatMap(([name]) => name ?? []))
  } finally {
    await target.clean(scope)
  }
}

class Explainer {
  readonly explained: string[] = []
  /**
   * The SQL texts already explained. Each is explained once, however often and in whichever
   * protocol mode it is sent.
   */
  private readonly asked = new Set<string>()
  spentNs = 0n

  constructor(private readonly nowNs: () => bigint) {}

  around(target: Target): Target {
    return overrideTargetSessions(target, (session) => this.session(session))
  }

  private session(session: Session): Session {
    let status: Reply['status'] = 'I'
    const send = async (one: Statement, limits: Limits): Promise<Reply> => {
      const failed = await this.before(one, { session, limits, status })
      const reply = failed ?? (await session.send(one, limits))
      status = reply.status
      await this.after(one, { session, limits, status })
      return reply
    }
    return { send, cancel: () => session.cancel(), close: () => session.close() }
  }

  /**
   * Explains a single statement right before it is sent. If the EXPLAIN aborts the transaction,
   * planning the statement would have failed the same way, so that error is returned as the
   * statement's reply.
   */
  private async before(one: Statement, at: ExplainContext): Promise<Reply | undefined> {
    const texts = this.newTexts(one)
    if (texts.length !== 1 || isBatch(one) || at.status === 'E') return undefined
    const reply = await this.explain(texts[0] as string, one, at)
    return reply.status === at.status ? undefined : reply
  }

  /**
   * Explains the statements of a batch after it has run, because later statements may need objects
   * that earlier ones create.
   */
  private async after(one: Statement, at: ExplainContext): Promise<void> {
    if (!isBatch(one) || at.status !== 'I') return
    for (const text of this.newTexts(one)) await this.explain(text, one, at)
  }

  private newTexts(one: Statement): readonly string[] {
    return listExplainableTexts(one).filter((text) => !this.asked.has(text))
  }

  private async explain(
    text: string,
    one: Statement,
    { session, limits }: ExplainContext,
  ): Promise<Reply> {
    const startedNs = this.nowNs()
    this.asked.add(text)
    const params = takeRequiredParameters(text, one.params)
    const delivery = params.length === 0 ? 'simple' : 'extended'
    const asked = statement(`EXPLAIN (FORMAT JSON) ${text}`, { params, delivery })
    const reply = await session.send(asked, limits)
    const [outcome] = reply.outcomes
    const plan = outcome?.kind === 'rows' ? outcome.rows[0]?.[1] : undefined
    if (plan) this.explained.push(plan)
    this.spentNs += this.nowNs() - startedNs
    return reply
  }
}

interface ExplainContext {
  readonly session: Session
  readonly limits: Limits
  readonly status: Reply['status']
}

function isBatch({ sql }: Statement): boolean {
  return splitStatements(sql).length > 1
}

function listExplainableTexts({ sql, wire }: Statement): readonly string[] {
  if (wire?.describeOnly) return []
  const texts = splitStatements(sql).map(({ text }) => text)
  return texts.filter((text) => {
    const kind = statementKind(text)
    return isSelectOrDml(kind) || (kind === 'CREATE TABLE' && readDdl(text)?.query !== undefined)
  })
}
