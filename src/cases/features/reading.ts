import type { StepRecord } from '../../core/history.js'
import type { Outcome, TransactionStatus } from '../../core/outcome.js'
import type { Plan, Step } from '../../core/plan.js'
import type { Statement } from '../../core/statement.js'
import { normalizeStatementKind } from '../../sql/known-kinds.js'
import { significantTokens, type Token } from '../../sql/lexer.js'
import { splitStatements } from '../../sql/split.js'
import { isCommitOrRollback } from '../../sql/statement-kind.js'

/** The result of running a case once on the reference. A case's features come from this and from its SQL. */
export interface Observation {
  /** The results in step order. Some are missing if the execution was aborted. */
  readonly records: readonly StepRecord[]
  /** The output of DuckDB's `EXPLAIN (FORMAT JSON)` for each statement that supports it. */
  readonly explained: readonly string[]
  /** The indexes of the steps that could not run, which have no features. */
  readonly gaps?: ReadonlySet<number>
}

/** The built-in function names, in lower case. Any other call is to a macro that the case defines. */
export type FunctionNames = ReadonlySet<string>

export interface ParsedPlanStatement {
  readonly session: string
  readonly sent: Statement
  readonly text: string
  readonly tokens: readonly Token[]
  /** The kind of statement, made only of SQL keywords; `other` if the text is not a known statement. */
  readonly kind: string
  /** Undefined if the execution did not get this far. */
  readonly outcome: Outcome | undefined
  readonly before: TransactionStatus
  readonly after: TransactionStatus
}

export function readStatements(
  plan: Plan,
  { records, gaps }: Observation,
): readonly ParsedPlanStatement[] {
  const status = new Map<string, TransactionStatus>()
  return plan.steps.flatMap((step, index) => {
    const before = status.get(step.session) ?? 'I'
    const record = records[index]
    const isFresh = step.kind === 'open' || step.kind === 'close'
    const after = isFresh ? 'I' : (record?.status ?? before)
    status.set(step.session, after)
    return gaps?.has(index) ? [] : readStep(step, record?.outcomes ?? [], { before, after })
  })
}

function readStep(
  step: Step,
  outcomes: readonly Outcome[],
  { before, after }: Pick<ParsedPlanStatement, 'before' | 'after'>,
): readonly ParsedPlanStatement[] {
  if (step.kind !== 'statement') return []
  const { session, statement: sent } = step
  const slices = splitStatements(sent.sql)
  let status = before
  return slices.map(({ text }, at) => {
    const [kind, outcome] = [normalizeStatementKind(text), outcomes[at]]
    const now = status
    status = at === slices.length - 1 ? after : deriveTransactionStatus(now, kind, outcome)
    const tokens = significantTokens(text)
    return { session, sent, text, tokens, kind, outcome, before: now, after: status }
  })
}

/** The server reports no status between the statements of one text, so this derives it. */
function deriveTransactionStatus(
  before: TransactionStatus,
  kind: string,
  outcome: Outcome | undefined,
) {
  if (formatOutcomeLabel(outcome) !== 'ok') return before
  if (kind === 'BEGIN') return 'T'
  return isCommitOrRollback(kind) ? 'I' : before
}

/** Summarizes an outcome in one word: `ok`, `timeout`, or the error class. */
export function formatOutcomeLabel(outcome: Outcome | undefined): string {
  if (outcome === undefined) return 'not reached'
  if (outcome.kind === 'error') return outcome.errorClass
  if (outcome.kind === 'unknown') return outcome.reason
  return outcome.kind === 'violation' ? 'violation' : 'ok'
}
