import { locateDamage } from '../../../compare/damage.js'
import { type Damage, isWithin } from '../../../core/excuse.js'
import { type Plan, statementAt } from '../../../core/plan.js'
import { isDataMismatch } from '../../../core/severity.js'
import type { Oracle } from '../../../core/verdict.js'
import { readEffects } from '../../../sql/effects.js'
import {
  CONFIRMATION_RUNS,
  type Doubt,
  type FailureRate,
  findDoubt,
} from '../../../triage/confirm/reruns.js'
import {
  type CheckFailure,
  type CheckResult,
  formatCheckId,
  hasWrongData,
  isAnomaly,
  isFatal,
  parseStepIndex,
} from './check-result.js'
import { type Change, compareResults, isRegression } from './compare.js'
import type { CaseVerdict } from './compare-run.js'
import { digestFailure } from './expectation.js'
import type { ExpectedCase } from './expected-case.js'
import { Instability } from './instability.js'
import { isTimed, isTimingFault, isUnforeseenError } from './timing.js'

/** Enough to tell "always" from a recorded rate of 4 in 9. */
const RATE_RERUNS = 24
/** For a line without a rate: the lowest that a default recording can have seen. A rise above it is only `unrecorded`. */
const ASSUMED_RATE: FailureRate = { failed: 1, runs: 9 }
/** One random result can be far more likely than the others, so two reruns would often agree by chance. */
const SAME_RESULT_RERUNS = 16
/** The recorded result may be one of many. No question takes more reruns. */
export const RERUNS_MAX = 64
/** A failure that was intermittent elsewhere may have occurred in every recorded run by chance. */
const DOUBTFUL_FIX_RERUNS = 12

/** A change that counts only if the reruns confirm it. */
export interface Suspect {
  readonly change: Change
  readonly doubt: Doubt
  readonly runsMax: number
  /** Unless it has `isShownBy`, a rerun shows it by having a suspect with the same key. */
  readonly key?: string
  readonly isShownBy?: (rerun: CaseVerdict) => boolean
  /** What explains a regression that is not confirmed. */
  readonly excuse?: Pick<Change, 'evidence' | 'damage'>
}

/** Says what would confirm each regression of one execution. Of several suspects for one change, any does. */
export function suspectRegressions(
  { changes }: CaseVerdict,
  expected: ExpectedCase,
  oracles: readonly Oracle[],
): readonly Suspect[] {
  const regressions = changes.filter(isRegression)
  const faults = regressions.filter(({ result }) => result && isTimingFault(result, expected))
  const own = Instability.of(expected.expectations)
  return regressions.flatMap((change): Suspect | readonly Suspect[] => {
    const { result } = change
    const key = formatCheckId(change)
    const suspect = { change, key, runsMax: CONFIRMATION_RUNS }
    // A timing fault also keeps the other checks of its step from executing.
    const fault = faults.find((one) => (result ? one === change : isSameStep(one, change)))
    const { timedRuns: runs } = expected
    if (fault && runs !== undefined) {
      const evidence = `it is not clearly more frequent than in the ${runs} recorded runs`
      const rate = { doubt: { failed: 0, runs }, runsMax: RATE_RERUNS, excuse: { evidence } }
      return { change, key: formatCheckId(fault), ...rate }
    }
    if (!result?.failure) return { ...suspect, doubt: 'timing' }
    if (isFatal(result.failure) || isUnforeseenError(result, expected))
      return { ...suspect, doubt: undefined }
    if (isVariant(result, expected)) return suspectVariant(change, result.failure)
    if (hasWrongData(result.failure)) return { ...suspect, ...doubtData(result, own, expected) }
    const oracle = oracles.find(({ name }) => name === result.oracle)
    return { ...suspect, ...doubtResponse(result, { own, oracle }, expected) }
  })
}

function isSameStep(one: Change, other: Change): boolean {
  return parseStepIndex(one) !== undefined && parseStepIndex(one) === parseStepIndex(other)
}

/** Wrong data counts the first time, unless this case's own recording has a bug that damages the same objects. */
function doubtData(
  result: CheckResult,
  own: Instability,
  { plan, expectations }: ExpectedCase,
): Pick<Suspect, 'doubt' | 'excuse'> {
  if (plan.clients) {
    // The clients share their tables, and no recording has every anomaly that one bug can cause.
    const hasOldBug = [...expectations.values()].some(
      (one) => isAnomaly(one) && isDataMismatch(one.name.replace(/[/:].*/, '')),
    )
    return { doubt: hasOldBug ? 'chance' : undefined, excuse: { damage: {} } }
  }
  const damage = findRandomDamage(plan, own.listRandomSteps(result))
  return { doubt: isWithin(damage, result) ? 'timing' : undefined, excuse: { damage } }
}

/** A bug that strikes these steps at random can strike any other that uses only their objects. */
function findRandomDamage(plan: Plan, struck: readonly number[]): Damage {
  if (struck.length === 0) return { steps: [], objects: [] }
  const effects = plan.steps.map((_, at) => readEffects(statementAt(plan, at)?.sql ?? ''))
  const written = new Set(effects.flatMap(({ writes }) => writes.map(({ name }) => name)))
  const damaged = new Set(struck.flatMap((at) => [...(effects[at]?.names ?? [])]))
  const intact = written.difference(damaged)
  return {
    steps: effects.flatMap(({ names }, at) => (intact.isDisjointFrom(names) ? at : [])),
    objects: [],
  }
}

/** An intermittent bug strikes different statements in each run, so some recurrence is counted for the whole case. */
function doubtResponse(
  result: CheckResult,
  { own, oracle }: { readonly own: Instability; readonly oracle: Oracle | undefined },
  { plan, instability }: ExpectedCase,
): Pick<Suspect, 'doubt' | 'key'> {
  const mayCancel = plan.steps.some(
    (_, at) =>
      at <= (result.stepIndex ?? at) && statementAt(plan, at)?.wire?.cancelAfterMs !== undefined,
  )
  if (mayCancel || own.listRandomSteps(result).length > 0) return { doubt: 'timing' }
  if (instability.listRandomSteps(result).length > 0) return { doubt: 'timing', key: 'random' }
  const doubt = findDoubt(oracle, plan.clients !== undefined || instability.includes(result))
  return plan.clients || doubt === 'timing' ? { doubt } : { doubt, key: 'case' }
}

/** Whether only the hash of the result differs, and results with this symptom varied elsewhere in the suite. */
function isVariant(result: CheckResult, { expectations, instability }: ExpectedCase): boolean {
  const id = formatCheckId(result)
  const recorded = expectations.get(id)
  if (!recorded || !instability.varies(result)) return false
  // A random column explains other values in it, but no lost row and no other wrong column.
  const parts =
    recorded.parts && new Map([...recorded.parts.keys()].map((part) => [part, undefined]))
  const withoutHashes = { ...recorded, digest: undefined, values: undefined, parts }
  return !compareResults(new Map([[id, withoutHashes]]), new Map([[id, result]])).some(isRegression)
}

/**
 * An old bug can give random wrong results, such as struct fields in hash order, and some of its checks have the
 * same result in every recorded run by chance. The reruns must then have both the recorded result and another one.
 */
function suspectVariant(change: Change, failure: CheckFailure): readonly Suspect[] {
  const id = formatCheckId(change)
  const read = ({ run }: CaseVerdict) => run.results.get(id)?.failure
  const isChanged = ({ changes }: CaseVerdict) => changes.some((one) => formatCheckId(one) === id)
  const ask = (runsMax: number, isShownBy: Suspect['isShownBy']): Suspect => ({
    change,
    doubt: 'timing',
    runsMax,
    isShownBy,
    excuse: { damage: locateDamage(failure.all) },
  })
  const isSame = (again?: CheckFailure) =>
    !!again && digestFailure(again) === digestFailure(failure)
  return [
    ask(SAME_RESULT_RERUNS, (one) => isSame(read(one))),
    ask(RERUNS_MAX, (one) => !read(one) || isChanged(one)),
    ask(RERUNS_MAX, (one) => !read(one) || !isChanged(one)),
  ]
}

/** An unstable check that has failed is a regression if it now fails clearly more often. */
export function suspectRates({ run }: CaseVerdict, expected: ExpectedCase): readonly Suspect[] {
  return [...run.results].flatMap(([id, result]): Suspect | [] => {
    const { status, rate } = expected.expectations.get(id) ?? {}
    if (!result.failure || status !== 'unstable') return []
    const { section, name } = result
    return {
      change: { kind: rate ? 'regression' : 'unrecorded', section, name, result },
      doubt: rate ?? ASSUMED_RATE,
      runsMax: RATE_RERUNS,
      isShownBy: (one) => one.run.results.get(id)?.failure !== undefined,
    }
  })
}

/** A fixed, changed or exposed check must be the same in every rerun, so that an unchanged server needs no new recording. */
export function suspectFixes(
  { changes }: CaseVerdict,
  { plan, expectations, instability }: ExpectedCase,
): readonly Suspect[] {
  const identify = (one: Change): string =>
    `${one.kind} ${formatCheckId(one)} ${one.result?.snapshot}`
  const fixes = changes.filter(({ kind }) => ['fixed', 'changed', 'exposed'].includes(kind))
  return fixes.map((change) => {
    const mayRecur = isTimed(plan) || instability.mayRecur(expectations.get(formatCheckId(change)))
    return {
      change,
      doubt: 'timing',
      runsMax: mayRecur ? DOUBTFUL_FIX_RERUNS : CONFIRMATION_RUNS,
      isShownBy: (rerun) => rerun.changes.some((one) => identify(one) === identify(change)),
    }
  })
}
