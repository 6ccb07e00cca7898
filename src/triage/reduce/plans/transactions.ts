import type { Step } from '../../../core/plan.js'
import { splitTexts } from '../../../sql/split.js'
import { isCommitOrRollback, listStatementKinds } from '../../../sql/statement-kind.js'

/** The step's SQL, or an empty string if it is not a statement. */
export function getStepSql(step: Step | undefined): string {
  return step?.kind === 'statement' ? step.statement.sql : ''
}

/** Groups the indexes of the steps: one group for each transaction, and one for each step outside of any. */
export function groupByTransaction(steps: readonly Step[]): readonly (readonly number[])[] {
  const groups: number[][] = []
  const open = new Map<string, number[]>()
  for (const [at, step] of steps.entries()) {
    const group = open.get(step.session) ?? []
    if (group.push(at) === 1) groups.push(group)
    if (step.kind === 'close') open.delete(step.session)
    for (const kind of listStatementKinds(getStepSql(step)))
      if (kind === 'BEGIN') open.set(step.session, group)
      else if (isCommitOrRollback(kind)) open.delete(step.session)
  }
  return groups
}

/** Removes each BEGIN that its session's next step commits or rolls back, together with that step. */
export function dropEmptyTransactions(steps: readonly Step[]): readonly Step[] {
  const kinds = steps.map((step) => listStatementKinds(getStepSql(step)).join())
  const empty = groupByTransaction(steps).filter(
    ([first = -1, second = -1]) =>
      kinds[first] === 'BEGIN' && isCommitOrRollback(kinds[second] ?? ''),
  )
  const dropped = new Set(empty.flat())
  return steps.filter((_, at) => !dropped.has(at))
}

export function listTexts(step: Step): readonly string[] {
  return splitTexts(getStepSql(step))
}
