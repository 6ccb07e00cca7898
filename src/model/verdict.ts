import type { Check } from './check.js'
import type { Evidence, History } from './history.js'
import type { MismatchCode, MismatchFacts } from './mismatch-code.js'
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
] as const

export type MismatchKind = (typeof MISMATCH_KINDS)[number]

/** A difference or a check that an oracle ignored, and why. */
export interface Ignored {
  readonly what: string
  readonly because: string
}

export interface Mismatch {
  readonly kind: 'mismatch'
  readonly mismatch: MismatchKind
  /** The anomaly, which every built-in oracle sets. A mismatch without a code is identified by its summary. */
  readonly code?: MismatchCode
  readonly facts?: MismatchFacts
  /** The step with the mismatch; undefined for a mismatch in the end state. */
  readonly stepIndex: number | undefined
  /** One sentence that says what differs. */
  readonly summary: string
  /** The two values in canonical text with their types, ready to print. */
  readonly reference: string
  readonly subject: string
  readonly ignored: readonly Ignored[]
  /** Further mismatches that do not follow from this one, in the order of their steps. */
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
  readonly ignored: readonly Ignored[]
}

export type Verdict = Agree | Mismatch | Inconclusive

/** Judges evidence. An oracle is a pure function: the same evidence gives the same verdict, and nothing is sent. */
export interface Oracle {
  readonly name: string
  readonly summary: string
  /** What the subject must support for this oracle. Without it the oracle is not used, and the report says so. */
  readonly requires?: readonly Capability[]
  /** The oracle needs only the subject's history, so it also works without a reference. */
  readonly judgesSubjectAlone?: boolean
  /** A mismatch that it also finds in the reference's history is a DuckDB bug, reported as upstream. Needs `judgesSubjectAlone`. */
  readonly reportsUpstream?: boolean
  /** It works out what a reference would answer. Beside a reference it is used only if the user names it. */
  readonly standsForReference?: boolean
  /** An oracle of the user gets answers as they were sent, in place of values as text. */
  readonly readsBytes?: boolean
  /** It judges what the server logs. Where no log is followed, it is not used. */
  readonly readsLog?: boolean
  /** It compares end states. Where no oracle does, they are not read, which saves queries. */
  readonly readsState?: boolean
  /** At the end, and at most `checkpointsMax` places in the middle. Without a reference an oracle may ask more. */
  checks?(plan: Plan, checkpointsMax: number, isAlone?: boolean): readonly Check[]
  /** The checks are made from the plan's statements, so `askInPlan` is called for the reduced case. */
  readonly checksFollowPlan?: boolean
  /** The reference is asked only where the subject's answers are a mismatch; then both are judged once more. */
  readonly asksSubjectFirst?: boolean
  /** What the answers should have been, as part of the history. Not called for plans with clients or windows. */
  predict?(plan: Plan, history: History, evaluate: Evaluate): Promise<readonly Prediction[]>
  /** It may judge nothing that a canary corrupts, so that a missed one proves nothing about it. */
  readonly mayMissCanary?: boolean
  /** It depends on time, so a mismatch is a finding only if it shows in every run. */
  readonly needsRepetition?: boolean
  /** Plans that end with a check as a statement, so that whoever runs the case sees it; the simplest first. */
  askInPlan?(evidence: Evidence): readonly Plan[]
  /** Whether there is anything to judge. If not, the case counts neither as agreement nor as inconclusive. */
  appliesTo?(evidence: Evidence, profile: Profile): boolean
  judge(evidence: Evidence, profile: Profile): Verdict
  /** For the oracle that compares both sides step by step: a verdict for every step, even after a mismatch. */
  judgeEachStep?(evidence: Evidence, profile: Profile): readonly Verdict[]
}

export function agree(ignored: readonly Ignored[] = []): Agree {
  return { kind: 'agree', ignored }
}

export function mismatchesIn(verdict: Verdict): readonly Mismatch[] {
  if (verdict.kind !== 'mismatch') return []
  const { others = [], ...first } = verdict
  if (others.length === 0) return [verdict]
  const all = SPLIT.get(verdict) ?? [first, ...others]
  SPLIT.set(verdict, all)
  return all
}

/** Each call must give the same objects, because the evidence of a mismatch is kept by its identity. */
const SPLIT = new WeakMap<Mismatch, readonly Mismatch[]>()

/** One verdict for all mismatches of an oracle, which are in the order of their steps; agreement where there is none. */
export function verdictOf(
  mismatches: readonly Mismatch[],
  ignored: readonly Ignored[] = [],
): Mismatch | Agree {
  const [first, ...others] = mismatches
  if (!first) return agree(ignored)
  return { ...first, ignored, ...(others.length > 0 && { others }) }
}

/** The oracle whose mismatches are about the whole server. */
export const OUTAGE_ORACLE = 'no-outage'
