import type { WorkloadContext } from '../../core/workload.js'
import { type FamilyList, isSupportedCombination } from '../combinations/case-list.js'
import { type Combination, type Family, toStep } from '../combinations/combination.js'
import { nameCombination } from '../combinations/listed-plan.js'
import type { Carried } from './cargo.js'

type Chosen = FamilyList['chosen']

/** Lists the combinations of some families that can go through a fault. */
export function listCarried(
  families: readonly Family[],
  context: WorkloadContext,
): readonly Carried[] {
  return families.flatMap(({ name, combinations }) =>
    combinations
      .filter((one) => canCarry(one, context))
      .map((one) => ({ ...one, family: name, isBasic: false })),
  )
}

/** The basics, and the common operations in autocommit, whose pairs a fault can split. */
export function filterBasics(chosen: Chosen): readonly Family[] {
  return chosen.map(({ family, basics }) => ({
    ...family,
    combinations: family.combinations.filter((one) => basics.has(one) || isCommon(one)),
  }))
}

export function removeRepeats(all: readonly Carried[]): readonly Carried[] {
  return [...new Map(all.map((one) => [nameCombination(one), one])).values()]
}

function isCommon({ parts }: Combination): boolean {
  return parts.every((one) => one.isCommon) && parts.some(({ name }) => name === 'autocommit')
}

/** A fault decides itself which node a case uses. Idle time would only delay it. */
function canCarry(one: Combination, context: WorkloadContext): boolean {
  if (one.needsScratch || !isSupportedCombination(one, context)) return false
  const steps = one.write(0)?.lines.map((line) => toStep(line))
  const isExcluded = steps?.some(
    (step) => step.session === 'peer' || (step.kind === 'statement' && step.statement.wire?.idleMs),
  )
  return isExcluded === false
}
