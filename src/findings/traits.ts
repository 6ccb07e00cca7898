import { type Plan, statementsOf } from '../model/plan.js'
import { featuresOfCase, tellingIn, withoutTypes } from './identity/case-features.js'
import { type DifferenceKey, isOfAnyStatement } from './identity/difference-key.js'
import { WriteKind } from './identity/write-kind.js'
import type { Finding } from './investigate/finding.js'
import { computedOf, familyOf, faultsOf, type Look, UNREDUCED, wrongTypeOf } from './looks.js'

/** What is known of a finding, also from the log of another process. */
export interface FoundCase extends Pick<Finding, 'id' | 'status' | 'case'> {
  readonly reduction?: { readonly minimal: boolean }
  readonly attribution?: { readonly diagnosis?: string; readonly rewritten?: string }
  readonly write?: { readonly stepIndex: number }
}

export type Features = ReadonlySet<string>

export const FLEETING: Features = new Set(['fleeting'])

export type Traits = ReturnType<typeof traitsOf>

/** What the smallest case of a finding says of its cause. */
export function traitsOf(finding: FoundCase, key: DifferenceKey) {
  const { plan } = finding.case
  const features = featuresOf(finding)
  const needs = features.has(UNREDUCED) ? featuresOf(finding, -1) : neededOf(features)
  // The reference gives the same answer to a rewritten text, so nothing is wrong with how its type is sent.
  const type = !finding.attribution?.rewritten && wrongTypeOf(key)
  const write = writeOf(finding)
  const isOnlyCount = key.kind === 'affected-rows' && !finding.write && !isFleeting(finding)
  const family = isOnlyCount ? `family: ${key.kind}` : familyOf(key)
  // Statements with the same features may fail for different reasons, so errors are joined by their messages.
  const isError = family === 'family: outcome' && key.change?.startsWith('an error: ')
  return {
    ...{ finding, key, features, needs, type, write },
    // Where the statement does not matter, what it has in common with an earlier one does not either.
    family: (!(isOfAnyStatement(key) || isError) || isFleeting(finding)) && family,
    refusals: key.kind === 'outcome' ? refusalsOf(plan, needs) : [],
    // A server has separate code for each delivery of a type, so each may have its own fault.
    sent: type && isOfType(plan, key, needs) && `${type} ${[...deliveriesIn(needs)]}`,
    computed: finding.reduction?.minimal === true && computedOf(key, needs),
    faults: [
      ...faultsOf(plan, key, finding.attribution?.diagnosis),
      // diagnosis.ts cannot find this in an end state: if it leaves out the ROLLBACK, closing the session rolls back.
      write?.kind === 'ROLLBACK' && 'an earlier ROLLBACK has no effect',
    ],
  }
}

/** The kinds of the statements in the step that fails, as far as the case needs them. */
function refusalsOf(plan: Plan, needs: Features): readonly Look[] {
  return [...featuresOfCase(lastStepOf(plan))]
    .filter((one) => one.startsWith('statement:') && needs.has(one))
    .map((one) => `fails at ${one}`)
}

export function lastStepOf(plan: Plan): Plan {
  return { ...plan, steps: plan.steps.slice(-1) }
}

/** The statements after a wrong write only read its rows, so their features say nothing of the cause. */
function writeOf({ write, reduction, case: { plan } }: FoundCase) {
  if (!write) return undefined
  const isMinimal = reduction?.minimal === true
  const { kind, needs: all, plan: upToIt } = new WriteKind(plan, write.stepIndex, isMinimal)
  // A case that was not reduced has its deliveries by chance.
  const needs = new Set([...all].filter((one) => isMinimal || !one.startsWith('delivery:')))
  const features = featuresOfCase(upToIt)
  const isPlain = tellingIn(features).length === 0
  // Where a plain write goes wrong only after a CREATE TABLE and two more steps, the number of writes matters, and not their text.
  const isByCount = isPlain && isMinimal && write.stepIndex > 2
  return { kind, look: `write: ${kind}`, needs, features, isPlain, isByCount }
}

/** Without what a case needs to have rows, unless nothing else is there. */
function neededOf(features: Features): Features {
  const telling = tellingIn(features)
  return telling.length > 0 ? new Set(telling) : features
}

/** Whether a wrong value needs nothing but its type, and perhaps a way to send it. */
function isOfType(plan: Plan, key: DifferenceKey, needs: Features): boolean {
  const others = tellingIn(needs).filter((one) => !one.startsWith('delivery:'))
  const [only, ...more] = statementsOf(plan)
  const isAlone = key.kind === 'value' && only?.params.length === 0 && more.length === 0
  // The word MAP or UNION in the name of a type is a feature, too.
  const isType = (one: string) => one.startsWith('type:') || needs.has(`type:${one}`)
  return isAlone && others.length > 0 && others.every(isType)
}

export function deliveriesIn(features: Features): Features {
  return new Set([...features].filter((one) => one.startsWith('delivery:')))
}

/**
 * A case that did not become small in time has its columns by chance, and a wrong spelling of one type must not explain its lost
 * rows. It is like another such case that has all features of its last step.
 */
function featuresOf(finding: FoundCase, fromStep = 0): Features {
  if (isFleeting(finding)) return FLEETING
  const { plan } = finding.case
  const all = featuresOfCase({ ...plan, steps: plan.steps.slice(fromStep) })
  if (finding.reduction?.minimal !== false) return all
  return new Set([...withoutTypes(all), UNREDUCED])
}

/** A flaky or concurrent case is seldom reduced to its end, and its mismatch is in another statement each time. */
export function isFleeting({ reduction, status, case: { plan } }: FoundCase): boolean {
  return !reduction?.minimal && (status === 'flaky' || plan.clients !== undefined)
}
