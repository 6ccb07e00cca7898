import type { Assertion } from './assertion.js'
import type { Check } from './check.js'
import type { Gap } from './gap.js'
import { buildStateGap } from './gap.js'
import type { Evidence, History } from './history.js'
import type { MismatchCode, MismatchFacts } from './mismatch-code.js'
import { LOCATION, type MismatchLocation } from './mismatch-location.js'
import type { Plan } from './plan.js'
import type { Evaluate, Prediction } from './prediction.js'
import type { Capability, Profile } from './profile.js'

/** The kinds of mismatch. The kind is part of a finding's id. */
export const MISMATCH_KINDS = [
  'outcome',
  'error-class',
  'column-names',
  'type',
  'row-count',
  'value',
  'order',
  'affected-rows',
  'status',
  'tag',
  'protocol',
  'crash',
  'server-report',
  'state',
  'nodes',
  'lost-commit',
  'double-commit',
  'stray-commit',
  'stale-read',
  'invariant',
  'hang',
  'leak',
  'stall',
  'tenant-leak',
] as const

export type MismatchKind = (typeof MISMATCH_KINDS)[number]

/** A gap as an oracle reports it. A custom oracle may omit the reason and the extent. */
export type Ignored = Pick<Gap, 'what' | 'because'> & Partial<Gap>

export interface Mismatch {
  readonly kind: 'mismatch'
  readonly mismatch: MismatchKind
  /** The anomaly, which every built-in oracle sets. A mismatch without a code is identified by its summary. */
  readonly code?: MismatchCode
  readonly facts?: MismatchFacts
  /** The step with the mismatch. Undefined for a mismatch in the final state. */
  readonly stepIndex: number | undefined
  /** One sentence that says what differs. */
  readonly summary: string
  /** The two values in canonical text with their types, ready to print. */
  readonly reference: string
  readonly subject: string
  readonly ignored: readonly Ignored[]
  readonly [LOCATION]?: MismatchLocation
  /** Further mismatches that are independent of this one. */
  readonly others?: readonly Mismatch[]
}

export interface Agree {
  readonly kind: 'agree'
  readonly ignored: readonly Ignored[]
}

export interface Inconclusive {
  readonly kind: 'inconclusive'
  readonly because: string
  readonly stepIndex?: number
  /** The oracle checked a part of the case, and found no mismatch there. */
  readonly isPartial?: boolean
  /** The case's SQL is beyond what the oracle can judge. */
  readonly isOutOfScope?: boolean
  readonly ignored: readonly Ignored[]
}

export type Verdict = Agree | Mismatch | Inconclusive

/** The members that any oracle may have, built-in or custom. */
export interface BaseOracle {
  readonly name: string
  readonly summary: string
  /**
   * The capabilities that the subject needs. If one is missing, the oracle is skipped and the
   * report says so.
   */
  readonly requires?: readonly Capability[]
  /** The oracle needs only the subject's history, so it also works without a reference. */
  readonly judgesSubjectAlone?: boolean
  /** A mismatch that it also finds in the reference's history is a DuckDB bug, reported as upstream. Needs `judgesSubjectAlone`. */
  readonly reportsUpstream?: boolean
  /**
   * The oracle predicts the reference's results. If the run has a reference, it is used only when
   * the user selects it.
   */
  readonly standsForReference?: boolean
  /** A custom oracle receives values as the server sent them, instead of decoded to text. */
  readonly readsBytes?: boolean
  /** The oracle compares final states. If no oracle does, the state queries are skipped. */
  readonly readsState?: boolean
  /**
   * Returns the queries to send at the end of the plan and at up to `checkpointsMax` points in
   * between. `isAlone` means that there is no reference, so the oracle may check more.
   */
  checks?(plan: Plan, checkpointsMax: number, isAlone?: boolean): readonly Check[]
  /** The checks are made from the plan's statements, so `askInPlan` is called for the reduced case. */
  readonly checksFollowPlan?: boolean
  /**
   * The checks run on the reference only if the subject's results alone are a mismatch. Both sides
   * are then judged again.
   */
  readonly asksSubjectFirst?: boolean
  /**
   * Computes the expected results, which are stored in the history. Not called for plans with
   * clients or for replay windows.
   */
  predict?(plan: Plan, history: History, evaluate: Evaluate): Promise<readonly Prediction[]>
  /**
   * A canary may corrupt nothing that this oracle judges, so a missed canary does not mean that the
   * oracle is broken.
   */
  readonly mayMissCanary?: boolean
  /** The oracle depends on timing, so a mismatch is a finding only if it reproduces in every run. */
  readonly needsRepetition?: boolean
  /**
   * Returns plans that end with one of the checks as an ordinary statement, so that the case file
   * shows it. The simplest plan comes first. `mismatch` is the one to show, by default the first.
   */
  askInPlan?(evidence: Evidence, mismatch?: Mismatch): readonly Plan[]
  /** Whether there is anything to judge. If not, the case counts neither as agreement nor as inconclusive. */
  appliesTo?(evidence: Evidence, profile: Profile): boolean
  judge(evidence: Evidence, profile: Profile): Verdict
  /** Lists everything that `judge` compares, including what passes and what follows from an earlier mismatch. */
  listAssertions?(evidence: Evidence, profile: Profile): readonly Assertion<Mismatch>[]
}

/**
 * Judges evidence. An oracle is a pure function: the same evidence gives the same verdict, and
 * nothing is sent. Each switch below serves one built-in oracle, so the package's `Oracle`
 * (custom-oracle.ts) does not offer it. Avoid adding more.
 */
export interface Oracle extends BaseOracle {
  /** The oracle also judges plans with two logins, which have no reference and no single final state. */
  readonly judgesTenants?: boolean
  /** The oracle judges the server's log, and is skipped if no log is monitored. */
  readonly readsLog?: boolean
  /** With `asksSubjectFirst`: whether the reference's results could change the verdict. Default: only after a mismatch. */
  readonly needsReferenceChecks?: (evidence: Evidence) => boolean
  /**
   * The checks contain none of the plan's expressions. Other checks could crash DuckDB, so a server
   * gets them only after the reference has survived them, even with `asksSubjectFirst`.
   */
  readonly hasFixedChecks?: boolean
  /** For the oracle that compares both sides step by step: a verdict for every step, even after a mismatch. */
  judgeEachStep?(evidence: Evidence, profile: Profile): readonly Verdict[]
}

export function agree(ignored: readonly Ignored[] = []): Agree {
  return { kind: 'agree', ignored }
}

/** Lists what an oracle did not compare. An entry without an extent counts for its step, or else for the case. */
export function listGaps({ ignored }: Verdict): readonly Gap[] {
  return ignored.map((one) => ({
    ...one,
    reason: one.reason ?? 'other',
    extent: one.extent ?? (one.stepIndex === undefined ? 'case' : 'statement'),
  }))
}

export function mismatchesIn(verdict: Verdict): readonly Mismatch[] {
  if (verdict.kind !== 'mismatch') return []
  const { others = [], ...first } = verdict
  if (others.length === 0) return [verdict]
  return [first, ...others]
}

/**
 * Combines an oracle's mismatches, given in step order, into one verdict. Returns `agree` if there
 * are none.
 */
export function verdictOf(
  mismatches: readonly Mismatch[],
  ignored: readonly Ignored[] = [],
): Mismatch | Agree {
  const [first, ...others] = mismatches
  if (!first) return agree(ignored)
  return { ...first, ignored, ...(others.length > 0 && { others }) }
}

/** The `reference` of a race in which a statement failed that succeeds in any order. */
export const ALL_SUCCEED = 'all succeed'

/** The oracle whose mismatches are about the whole server. */
export const OUTAGE_ORACLE = 'no-outage'

/** The oracle that compares the subject's tables and catalog with the reference's. */
export const STATE_ORACLE = 'state'

/** The oracle that compares the nodes of a cluster with each other. */
export const NODE_ORACLE = 'node-agreement'

/** The oracle that reports a failed takeover or recovery. */
export const FAILOVER_ORACLE = 'failover'

/** The oracle that compares a damaged node or a restored backup with an intact node. */
export const GUARANTEES_ORACLE = 'cluster-guarantees'

/** Whether an oracle only compares the subject's servers with each other in this trial. No wrong result explains their difference. */
export function comparesServers({ name }: Oracle, { subject }: Evidence): boolean {
  return name === NODE_ORACLE || (name === GUARANTEES_ORACLE && subject.faults !== undefined)
}

export function buildInconclusive(because: string, ignored: readonly Ignored[] = []): Inconclusive {
  return { kind: 'inconclusive', because, ignored }
}

/** The verdict for a case whose state cannot be compared. */
export function buildUndecidedState({
  reason,
  because,
}: Pick<Gap, 'reason' | 'because'>): Inconclusive {
  return buildInconclusive(because, [buildStateGap(reason, because)])
}

/** The verdict for a step that cannot be judged. `others` are its narrower gaps. */
export function buildUndecidedStep(gap: Gap, others: readonly Gap[] = []): Inconclusive {
  return { ...buildInconclusive(gap.because, [...others, gap]), stepIndex: gap.stepIndex }
}
