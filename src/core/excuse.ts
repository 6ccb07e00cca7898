import { isDataMismatch } from './severity.js'

/** What the rules for excuses know about an observed mismatch. */
export interface ObservedKind {
  readonly kind: string
  /** The subject crashed, hung or had an internal error. */
  readonly isFatal?: boolean
}

/** Where a mismatch is, and what is wrong there. */
export interface ObservedResult {
  readonly stepIndex?: number
  /** For a state, a hash of each object that differs. */
  readonly objects?: readonly string[]
  /** Hashes of the place and of the wrong result. */
  readonly place?: string
  readonly digest?: string
}

/** Where a bug can cause wrong data: in the results of these steps, and in these objects. An absent list has all. */
export interface Damage {
  readonly steps?: readonly number[]
  readonly objects?: readonly string[]
}

/**
 * The result that an excuse predicts. It covers no other.
 *
 * - `result`: one wrong result at one place. Without a digest, the reference has several results there.
 * - `damage`: any wrong data that a recorded bug can cause.
 * - `unstated`: an older event log did not say.
 */
export type Prediction =
  | ({ readonly kind: 'result' } & Pick<ObservedResult, 'place' | 'digest'>)
  | ({ readonly kind: 'damage' } & Damage)
  | { readonly kind: 'unstated' }

const isAny = (): boolean => true
const isNotFatal = ({ isFatal }: ObservedKind): boolean => !isFatal
const isNotData = ({ kind }: ObservedKind): boolean => !isDataMismatch(kind)

/** The reasons why a mismatch does not fail a command, and the mismatches that each may excuse. */
const COVERS = {
  /** A known difference covers it. */
  known: isAny,
  /** The suite has recorded this failure. */
  recorded: isAny,
  /** A fix has uncovered it, and the recording without the fixed statement had it. */
  exposed: isAny,
  /** The suite's format could not record it. */
  unrecorded: isAny,
  /** The baseline has it too. */
  baseline: isAny,
  /** The server's own DuckDB version gives this result. */
  version: isAny,
  /** DuckDB or the DuckLake client has the bug without the server. */
  upstream: isAny,
  /** The reference does not agree with itself. */
  'reference-varies': (one) => isNotFatal(one) && one.kind !== 'nodes',
  /** One side does not support a statement, and the mismatch is gone once the reference skips it too. */
  unsupported: isNotFatal,
  /** A session could not log in, and the case ran again. */
  'failed-login': (one) => isNotFatal(one) || one.kind === 'crash',
  /** Other cases or a shortened timeout disturbed the execution, and the case ran again without them. */
  disturbed: (one) => isNotFatal(one) || one.kind === 'hang',
  /** Timing or a restart can cause it, and the reruns did not show it. */
  'not-reproduced': isNotData,
  /** The recording has an intermittent bug that can cause it, and the reruns did not confirm it. */
  flaky: isNotFatal,
  /** The run ended before the baseline was asked. The exit code is 3. */
  undecided: isAny,
  /** It is a consequence or a recurrence of another mismatch. This holds only if that one is excused. */
  follows: isAny,
} satisfies Record<string, (one: ObservedKind) => boolean>

export type ExcuseReason = keyof typeof COVERS

export const EXCUSE_REASONS = Object.keys(COVERS) as readonly ExcuseReason[]

export interface Excuse {
  readonly reason: ExcuseReason
  /** The known difference, check, finding or experiment that shows it. */
  readonly evidence: string
  /** By default, the result of the mismatch that the evidence was gathered for. */
  readonly predicts?: Prediction
  /** For `follows`: the id of the observation that is the cause. */
  readonly cause?: string
}

/** Whether the table allows this excuse. Only a fatal mismatch can cause another one. */
export function mayExcuse(reason: string, one: ObservedKind, cause?: ObservedKind): boolean {
  if (reason === 'follows') return cause !== undefined && (!one.isFatal || cause.isFatal === true)
  return Object.hasOwn(COVERS, reason) && COVERS[reason as ExcuseReason](one)
}

interface StatedExcuse {
  readonly reason: string
  readonly predicts: Prediction
}

/** Whether an excuse is allowed for this mismatch, and predicts its result. */
export function covers(
  { reason, predicts }: StatedExcuse,
  one: ObservedKind & ObservedResult,
  cause?: ObservedKind,
): boolean {
  if (!mayExcuse(reason, one, cause)) return false
  if (predicts.kind === 'unstated') return true
  if (predicts.kind === 'damage') return reason === 'flaky' && isWithin(predicts, one)
  // That reruns lack a wrong result says nothing about its cause.
  if (reason === 'flaky' && isDataMismatch(one.kind)) return false
  return predicts.place === one.place && (predicts.digest ?? one.digest) === one.digest
}

/** Wrong data that has neither a step nor objects may be in any object. */
export function isWithin(damage: Damage, { stepIndex, objects = [] }: ObservedResult): boolean {
  if (stepIndex !== undefined) return damage.steps?.includes(stepIndex) ?? true
  if (!damage.objects) return true
  return objects.length > 0 && objects.every((one) => damage.objects?.includes(one))
}
