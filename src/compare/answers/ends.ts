import type { Evidence, History } from '../../core/history.js'
import { hasUnknownCommit, isSuccess, type Outcome } from '../../core/outcome.js'
import { type Plan, statementAt } from '../../core/plan.js'
import { splitStatements } from '../../sql/split.js'
import { endsTransaction, statementKind } from '../../sql/statement-kind.js'
import { findErrorInRows } from '../error-in-rows.js'

/** What a client learns about a step's effect. A `failure` has none. */
export type End = 'success' | 'failure' | 'unclear'

export function readEnd(plan: Plan, { records }: History, stepIndex: number): End {
  const sent = statementAt(plan, stepIndex)
  if (!sent) return 'success'
  const outcomes = records[stepIndex]?.outcomes ?? []
  const { length } = splitStatements(sent.sql)
  const isDone = (one: Outcome): boolean => isSuccess(one) && findErrorInRows(one) === undefined
  if (outcomes.length >= length && outcomes.every(isDone)) return 'success'
  // A batch or a sequence of messages may fail after a part of it was committed.
  const isPlain = !sent.wire || (sent.wire.client !== undefined && sent.delivery === 'simple')
  const isWhole = length === 1 && outcomes.length === 1 && isPlain
  return isWhole && isCleanFailure(outcomes[0]) ? 'failure' : 'unclear'
}

/** SQLSTATE classes 08 and 57 are lost connections and interruptions, which may come after the commit. */
function isCleanFailure(outcome: Outcome | undefined): boolean {
  return (
    outcome?.kind === 'error' &&
    !outcome.isUnread &&
    !hasUnknownCommit(outcome) &&
    !['internal', 'crash', 'interrupt'].includes(outcome.errorClass) &&
    !/^(?:08|57)/.test(outcome.sqlstate ?? '')
  )
}

/** Whether the same statements of a step succeeded on both sides. */
export function hasSameEnds({ plan, reference, subject }: Evidence, stepIndex: number): boolean {
  const [left, right] = [reference, subject].map((side) => {
    const outcomes = side.records[stepIndex]?.outcomes ?? []
    const isDone = readEnd(plan, side, stepIndex) === 'success'
    return isDone || outcomes.filter(isSuccess).length
  })
  return left === right
}

/** Groups the steps as the client sees them: from a BEGIN that succeeded to its COMMIT or ROLLBACK, or else alone. */
export function groupByTransaction({ plan, subject }: Evidence): readonly (readonly number[])[] {
  const groups: number[][] = []
  const open = new Map<string, number[]>()
  for (const [stepIndex, step] of plan.steps.entries()) {
    if (step.kind === 'close') open.delete(step.session)
    if (step.kind !== 'statement') continue
    const group = open.get(step.session) ?? []
    if (group.push(stepIndex) === 1) groups.push(group)
    const outcomes = subject.records[stepIndex]?.outcomes ?? []
    for (const [at, { text }] of splitStatements(step.statement.sql).entries()) {
      const isBegun = statementKind(text) === 'BEGIN' && isSuccess(outcomes[at])
      if (isBegun) open.set(step.session, group)
      else if (endsTransaction(text) && outcomes[at]) open.delete(step.session)
    }
  }
  return groups
}
