import type { Evidence } from './history.js'
import type { Profile } from './profile.js'
import type { BaseOracle, Oracle as BuiltInOracle, Verdict } from './verdict.js'

/** Judges evidence. An oracle is a pure function: the same evidence gives the same verdict, and nothing is sent. */
export interface Oracle extends BaseOracle {
  // Earlier releases exported these switches of built-in oracles, so programs may still set them.
  /** @deprecated Internal to goldeneye. */
  readonly judgesTenants?: BuiltInOracle['judgesTenants']
  /** @deprecated Internal to goldeneye. */
  readonly readsLog?: BuiltInOracle['readsLog']
  /** @deprecated Internal to goldeneye. */
  readonly needsReferenceChecks?: BuiltInOracle['needsReferenceChecks']
  /** @deprecated Internal to goldeneye. */
  readonly hasFixedChecks?: BuiltInOracle['hasFixedChecks']
  /** @deprecated Internal to goldeneye. */
  judgeEachStep?(evidence: Evidence, profile: Profile): readonly Verdict[]
}
