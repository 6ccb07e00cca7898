import { type Plan, statementAt } from './plan.js'
import { statement } from './statement.js'

/** The session name for statements that goldeneye itself appends to a case. */
export const OWN_SESSION = 'goldeneye'

/**
 * A server may crash shortly after it responds. This statement is sent after a pause, so that such
 * a crash always shows up at this step.
 */
export const LIVENESS_CHECK = "SELECT 'alive after half a second'"
export const LIVENESS_PAUSE_MS = 500

export function isLivenessCheck(plan: Plan, stepIndex: number | undefined): boolean {
  return statementAt(plan, stepIndex)?.sql === LIVENESS_CHECK
}

/**
 * Returns the first `stepCount` steps, followed by the liveness check in the session of their last
 * statement. Undefined if those steps contain no statement, or if the plan has concurrent clients.
 */
export function truncateWithLivenessCheck(plan: Plan, stepCount: number): Plan | undefined {
  const last = plan.steps[findPreviousStatementIndex(plan, stepCount) ?? -1]
  if (!last || plan.clients) return undefined
  const { session } = last
  const check = { kind: 'statement', session, statement: statement(LIVENESS_CHECK) } as const
  return { ...plan, steps: [...plan.steps.slice(0, stepCount), check] }
}

/**
 * For a step that goldeneye appended, returns the index of the preceding statement, which is blamed
 * for a crash.
 */
export function findBlamedStatement(plan: Plan, stepIndex = -1): number | undefined {
  const isOwn = isLivenessCheck(plan, stepIndex) || plan.steps[stepIndex]?.session === OWN_SESSION
  return isOwn ? findPreviousStatementIndex(plan, stepIndex) : undefined
}

function findPreviousStatementIndex({ steps }: Plan, stepIndex: number): number | undefined {
  const at = steps.slice(0, stepIndex).findLastIndex(({ kind }) => kind === 'statement')
  return at < 0 ? undefined : at
}
