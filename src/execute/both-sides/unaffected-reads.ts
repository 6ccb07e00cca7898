import { type Evidence, findTransactionSteps } from '../../core/history.js'
import {
  linkObjects,
  listStepEffects,
  listWrittenNames,
  Sources,
  type StatementEffects,
} from '../../sql/dependence.js'
import { changesNothing } from '../../sql/effects.js'
import { changesRows } from '../../sql/statement-classes.js'
import { controlsTransaction, isRead } from '../../sql/statement-kind.js'

/** These make one name stand for the rows of another. */
const LINKS = /^(?:ALTER|CREATE (?:VIEW|MACRO|FUNCTION|TRIGGER))/

/** Whether a step returned rows that are the same however much of an earlier, rejected step took effect. */
export function isUnaffectedRead(
  { plan, reference, subject }: Evidence,
  { readAt, rejectedAt }: Readonly<Record<'readAt' | 'rejectedAt', number>>,
): boolean {
  const hasRows = [reference, subject].every(({ records }) => {
    const { outcomes = [], status } = records[readAt] ?? {}
    return status === 'I' && outcomes.length === 1 && outcomes[0]?.kind === 'rows'
  })
  const [read] = listStepEffects(plan.steps[readAt])
  if (!hasRows || read?.kind !== 'SELECT' || !isRead(read.text)) return false
  // The rejection may also decide whether any transaction that was open commits.
  const starts = plan.sessions.flatMap(({ name }) => {
    const last = plan.steps
      .slice(0, rejectedAt + 1)
      .findLastIndex(({ session }) => session === name)
    const [start = last] = findTransactionSteps(reference, last)
    return last === rejectedAt || (reference.records[last]?.status ?? 'I') !== 'I' ? start : []
  })
  const doubtful = plan.steps.slice(Math.min(...starts), readAt).flatMap(listStepEffects)
  if (!doubtful.every(changesOnlyRows)) return false
  const links = linkObjects(plan.steps.flatMap(listStepEffects), (one) =>
    LINKS.test(one.kind) ? listWrittenNames(one) : [],
  )
  const { names, readsAnything } = new Sources(links).add(read.names)
  // A default advances a sequence that the write does not name.
  const affected = ['nextval', 'currval', ...doubtful.flatMap(listWrittenNames)]
  return !read.readsAnything && !readsAnything && !affected.some((name) => names.has(name))
}

function changesOnlyRows({ kind, text, writesAnything }: StatementEffects): boolean {
  return !writesAnything && (changesRows(kind) || controlsTransaction(kind) || changesNothing(text))
}
