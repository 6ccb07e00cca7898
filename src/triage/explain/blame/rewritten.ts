import type { Plan, Step } from '../../../core/plan.js'
import { statement } from '../../../core/statement.js'
import { findPlaceholders } from '../../../sql/placeholders.js'
import { splitStatements } from '../../../sql/split.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { isAbsent } from '../../../targets/absent.js'
import type { FoundMismatch } from '../../key/culprit.js'
import { isHypothesisConfirmed, type SimulationContext } from './diagnosis.js'
import { runProbeForValues } from './server-bugs.js'

/**
 * Returns the SQL that the subject's DuckDB received instead of the mismatching statement, provided
 * that this SQL gives the subject's result on the reference. Many servers parse each statement and
 * print it again. This is not reported as a diagnosis, which would merge findings, because each
 * wrong translation must be fixed or accepted separately. Throws TargetLost and Interrupted.
 */
export async function findRewrittenSql(
  found: FoundMismatch,
  imitation: SimulationContext,
): Promise<string | undefined> {
  const { plan, concurrent } = found.trial.evidence
  const { stepIndex = -1 } = found.mismatch
  const step = plan.steps[stepIndex]
  if (step?.kind !== 'statement' || concurrent || isAbsent(imitation.sides.reference.facts))
    return undefined
  const { sql } = step.statement
  const upToIt = (last: Step): Plan => ({
    ...plan,
    steps: [...plan.steps.slice(0, stepIndex), last],
  })
  const echo = () =>
    fetchRewrittenQuery(sql, (one) => upToIt({ ...step, statement: statement(one) }), imitation)
  const whole = statementKind(sql) === 'SELECT' ? await echo() : undefined
  const text = whole ?? (sql.includes('\n') ? undefined : extractSqlFromError(found))
  if (text === undefined || !isSafeReplacement(sql, text)) return undefined
  const imitated = upToIt({ ...step, statement: { ...step.statement, sql: text } })
  return (await isHypothesisConfirmed({ plan: imitated }, found, imitation)) ? text : undefined
}

/**
 * Extracts the SQL from the subject's error message. DuckDB quotes only the failing line, and
 * truncates a long one with `...`.
 */
function extractSqlFromError({ trial, mismatch }: FoundMismatch): string | undefined {
  const answer = trial.evidence.subject.records[mismatch.stepIndex ?? -1]?.outcomes.at(-1)
  const [, line] = (answer?.kind === 'error' && /^LINE 1: (.*)$/m.exec(answer.message)) || []
  return line?.startsWith('...') || line?.endsWith('...') ? undefined : line
}

/**
 * Gets the rewritten query from `current_query()`. DuckDB does not execute an unused CTE, so this
 * also works for a query that fails.
 */
async function fetchRewrittenQuery(
  query: string,
  planOf: (sql: string) => Plan,
  { sides, settings }: SimulationContext,
): Promise<string | undefined> {
  const echo = `SELECT current_query() FROM (WITH unread AS (${query}) SELECT 0) AS echo`
  const values = await runProbeForValues(planOf(echo), sides.subject, settings)
  return /\bWITH "?unread"? AS \((.*)\)\s*SELECT 0\)/is.exec(values.at(-1) ?? '')?.[1]
}

/**
 * The text comes from the subject and will run on the reference, so it must be a single statement
 * of the original kind that names no secret.
 */
function isSafeReplacement(sql: string, text: string): boolean {
  return (
    text !== sql &&
    splitStatements(text).length === 1 &&
    statementKind(text) === statementKind(sql) &&
    findPlaceholders(text).every(({ kind }) => kind !== 'secret')
  )
}
