import type { FeatureKind } from '../../../../workloads/smoke/examples/feature.js'
import type { MismatchKind } from '../../../core/verdict.js'
import type { ProbeReportHeader } from '../report.js'

/**
 * `refused`: a clean error without side effects. `refused badly`: the wrong error, a lost session,
 * or a change despite the error.
 */
export const BEHAVIOURS = ['same', 'differs', 'refused', 'refused badly', 'not asked'] as const

export type FeatureBehaviour = (typeof BEHAVIOURS)[number]

/** The names to show. Contract files and JSON reports store the keys. */
export const BEHAVIOUR_LABELS: Readonly<Record<FeatureBehaviour, string>> = {
  same: 'same',
  differs: 'differs',
  refused: 'rejected',
  'refused badly': 'unclean rejection',
  'not asked': 'not tested',
}

export interface FeatureResult {
  readonly kind: FeatureKind
  readonly name: string
  readonly behaviour: FeatureBehaviour
  readonly example?: string
  readonly differsIn?: MismatchKind | 'effect'
  /** One sentence: the difference, what is wrong with a rejection, or why the feature was not tested. */
  readonly because?: string
  /** `because` without the particulars of the feature, if it has any. Features are grouped by it. */
  readonly cause?: string
  readonly error?: string
  readonly reference?: string
  readonly subject?: string
}

export interface ContractReport extends ProbeReportHeader {
  readonly goldeneye: 'contract report 1'
  readonly features: readonly FeatureResult[]
  readonly ended?: string
}

export type BehaviourDetails = Omit<FeatureResult, 'kind' | 'name' | 'example'>

export type BehaviourCounts = Readonly<Record<FeatureBehaviour, number>>

export function countBehaviours(features: readonly FeatureResult[]): BehaviourCounts {
  const counts = { same: 0, differs: 0, refused: 0, 'refused badly': 0, 'not asked': 0 }
  for (const { behaviour } of features) counts[behaviour] += 1
  return counts
}
