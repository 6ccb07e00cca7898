import { type Plan, type Step, statementAt } from '../../../core/plan.js'
import { LISTED } from '../../../generate/combinations/listed-plan.js'
import { changesNothing } from '../../../sql/effects.js'
import { isRead } from '../../../sql/statement-kind.js'

/** Keeps these steps of a case, and those that may set them up or show their effect. */
export function sliceCase(plan: Plan, wanted: ReadonlySet<Step>): Plan {
  const findOwner = (step: Step) =>
    step.kind === 'statement' ? step.statement.combination?.number : undefined
  const owners = new Set([...wanted].map(findOwner))
  const onlyReads = [...wanted].every(isPlainRead)
  const isNeeded = (step: Step, at: number): boolean => {
    if (wanted.has(step) || !statementAt(plan, at)) return true
    // Listed combinations own their objects and rows.
    const owner = plan.features.includes(LISTED) ? findOwner(step) : undefined
    if (owner !== undefined && !owners.has(owner)) return false
    // The query that a later one takes an OID from is a read too.
    return !(onlyReads && isPlainRead(step)) || statementAt(plan, at)?.postgres !== undefined
  }
  return { ...plan, steps: plan.steps.filter(isNeeded) }
}

export function isPlainRead(step: Step): boolean {
  if (step.kind !== 'statement') return false
  const { sql, expect = 'ok' } = step.statement
  // An error can abort a transaction.
  return expect === 'ok' && isRead(sql) && changesNothing(sql)
}
