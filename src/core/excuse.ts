import { isDataMismatch } from './severity.js'

/** What the rules for excuses know about an observed mismatch. */
export interface ObservedKind {
  readonly kind: string
  /** The subject crashed, hung or had an internal error. */
  readonly isFatal?: boolean
}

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
  /** The recording has an intermittent bug that can cause it, and the reruns did not show it. */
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
  /** For `follows`: the id of the observation that is the cause. */
  readonly cause?: string
}

/** Whether the table allows this excuse. Only a fatal mismatch can cause another one. */
export function mayExcuse(reason: string, one: ObservedKind, cause?: ObservedKind): boolean {
  if (reason === 'follows') return cause !== undefined && (!one.isFatal || cause.isFatal === true)
  return Object.hasOwn(COVERS, reason) && COVERS[reason as ExcuseReason](one)
}
