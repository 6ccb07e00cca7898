import type { ViolationFacts } from './outcome.js'
import { PROTOCOL_TEST_CODES } from './protocol-test.js'
import type { ExpectedAndActual, ObjectSummary, OutcomeSummary } from './symptom.js'

/**
 * The anomalies that the built-in oracles report. Event logs and expectations store these codes, so a code is never renamed or
 * reused. Program logic reads a mismatch's code and facts; its summary is only for people.
 */
export const MISMATCH_CODES = [
  // The outcome of a statement.
  'unexpected-error',
  'missing-error',
  'unexpected-result-set',
  'missing-result-set',
  'missing-results',
  'truncated-by-cancel',
  'wrong-outcome',
  // Errors.
  'wrong-error-class',
  'unexpected-internal-error',
  'sqlstate-internal',
  'sqlstate-unsupported',
  'sqlstate-shared',
  'sqlstate-missing',
  'sqlstate-inconsistent',
  // Columns and rows.
  'wrong-column-count',
  'wrong-column-name',
  'wrong-column-type',
  'wrong-type-modifier',
  'wrong-type-size',
  'lost-precision',
  'wrong-row-count',
  'wrong-value',
  'wrong-varying-value',
  'wrong-order',
  'wrong-affected-rows',
  // The protocol.
  'wrong-tag',
  'wrong-status',
  'protocol-violation',
  'unrequested-binary',
  'misdescribed-format',
  'late-responses',
  ...PROTOCOL_TEST_CODES,
  // Crashes and hangs.
  'no-response',
  'endless-response',
  'process-died',
  'database-invalidated',
  'connect-failed',
  'connection-closed',
  'outage-exit',
  'outage-disconnect',
  'outage-freeze',
  'outage-invalidated',
  'internal-error',
  'server-report',
  // The final state and DuckLake catalogs.
  'wrong-final-state',
  'nodes-diverge',
  'node-unreadable',
  'node-stopped',
  'database-missing',
  'database-unexpected',
  'database-lists-diverge',
  'pooled-statements-race',
  'catalog-invariant',
  'catalog-table-missing',
  'lake-model',
  'wrong-introspection',
  // Queries that must agree with each other.
  'filter-count',
  'where-partition',
  'having-partition',
  'distinct-partition',
  'aggregate-partition',
  'constant-folding',
  'constraint-violated',
  'index-differs-from-scan',
  'pruned-differs-from-scan',
  'setting-changes-result',
  'setting-causes-error',
  // Concurrent writes.
  'lost-write',
  'duplicate-write',
  'rejected-write-visible',
  'unwritten-value',
  'unwritten-state',
  'own-write-invisible',
  'stale-read',
  'duplicate-counter-value',
  'real-time-order',
  'invalid-write-response',
  // Isolation anomalies.
  'aborted-read',
  'lost-update',
  'vanished-write',
  'intermediate-read',
  'non-repeatable-read',
  'wrong-sum',
  'non-monotonic-read',
  'dirty-write',
  'circular-information-flow',
  'read-skew',
  'long-fork',
  'write-skew',
  // Database files.
  'reopen-failed',
  'stored-table-unreadable',
  'stored-rows-changed',
  // DuckLake commits.
  'moved-commit',
  'duplicate-snapshot',
  'broken-commit-order',
  'uncommitted-read',
  'failed-commit-acknowledged',
  'race-without-winner',
  'race-error-not-retryable',
  'race-sqlstate',
  'copy-rejected',
  // Sessions, resources and availability.
  'session-state-inherited',
  'session-state-not-discarded',
  'session-state-lost',
  'session-object-exists',
  'tenant-state-visible',
  'tenants-share-database',
  'resource-leak',
  'stall',
  'no-recovery',
  'no-takeover',
  'writes-not-resumed',
  'writes-resume-late',
  'minority-write',
  'ready-node-unavailable',
  'ready-node-wrong',
  'damaged-node-serves',
  'wrong-backup',
] as const

export type MismatchCode = (typeof MISMATCH_CODES)[number]

/** Whether an error is right except for its SQLSTATE. */
export function isAboutSqlstate(code: MismatchCode | undefined): boolean {
  return (
    code === 'sqlstate-internal' ||
    code === 'sqlstate-unsupported' ||
    code === 'sqlstate-shared' ||
    code === 'race-sqlstate'
  )
}

/** The variable parts of a mismatch, as data. Its code determines which of them are set. */
export interface MismatchFacts {
  /** Subdivides the code, and contains no value of the case: an invariant's id, a leaked resource, a kind of object. */
  readonly variant?: string
  /** The column, object, operation or injected fault that the mismatch is about. */
  readonly name?: string
  /** Text that identifies the mismatch further, such as a server's error message. */
  readonly detail?: string
  /** A count, command tag, column name, type, error class, SQLSTATE, transaction status or format. */
  readonly expected?: string
  readonly actual?: string
  /** The reference's name for the type of the column. */
  readonly type?: string
  /** The one cell that differs, in canonical text. Long values are excerpted around the difference, and `null` is SQL NULL. */
  readonly cell?: { readonly expected: string | null; readonly actual: string | null }
  /** Set for each side that is a single outcome. */
  readonly outcomes?: Partial<ExpectedAndActual<OutcomeSummary>>
  /** For a final state, the objects that differ, in the same order on both sides. */
  readonly objects?: ExpectedAndActual<readonly ObjectSummary[]>
  readonly violation?: ViolationFacts
  /** For a wrong write, set if its table exists on one side only. */
  readonly tablePresence?: 'missing' | 'unexpected'
  /** For a regression, what the recorded server returned, such as `SQLSTATE 23505`. */
  readonly previous?: string
  /** If several cases lost their connections at once: the name and the last statement of each. */
  readonly inFlight?: readonly string[]
  /** The printed cells of one wrong row. Absent if the row is too long for a headline. */
  readonly expectedRow?: readonly string[]
  readonly actualRow?: readonly string[]
  /** The texts to show for `reference` and `subject`, if those are unclear, as when they print the string 'NULL' like SQL NULL. */
  readonly sides?: readonly string[]
  /** The kinds of operation that preceded the mismatch. They distinguish bugs with the same symptom. */
  readonly operations?: readonly string[]
  /** Row counts that contradict each other. */
  readonly counts?: readonly string[]
  /** The two nodes whose final states differ. */
  readonly nodes?: readonly string[]
  /** For each of `nodes`, the other nodes that have the same. */
  readonly alikeNodes?: readonly (readonly string[])[]
  /** For a final state, what the wrong side has, compared with the right one. */
  readonly effect?: DataEffect
  /** Set if only a digest or an oracle's query shows the mismatch: no row that was read plainly is wrong. */
  readonly isQueryOnly?: boolean
  /** Set if a final state equals the reference's, and is wrong only because the server's responses claimed this. */
  readonly despite?: ResponseClaim
  /** For a node that has stopped, the steps that write, from the last one that is known to have reached it. */
  readonly suspectSteps?: readonly number[]
  /** For a node that has stopped, the first step whose effect it lacks. */
  readonly missedStep?: number
  /** The statements of concurrent clients that name a wrong row, each with its session and node. */
  readonly touches?: readonly string[]
  /** In a series of faults, the round after which the data first differed: `round 2 (kill n3)`. */
  readonly round?: string
  /** The two protocol modes in which the subject gave different results for one statement. */
  readonly modes?: readonly string[]
  /** The commit from which concurrent writers diverge from their serial replay, and the summary of that difference alone. */
  readonly divergence?: {
    readonly snapshot: number
    readonly writer?: string
    readonly summary: string
  }
  /** Set if the expected result follows from a rule of PostgreSQL, and standalone DuckDB cannot confirm it. */
  readonly postgresRule?: PostgresRule
}

export const DATA_EFFECTS = ['missing', 'extra', 'changed'] as const

export type ResponseClaim = (typeof RESPONSE_CLAIMS)[number]

export const RESPONSE_CLAIMS = ['failed-statement', 'failed-transaction', 'success'] as const

export type DataEffect = (typeof DATA_EFFECTS)[number]

export const POSTGRES_RULES = [
  'command-tag',
  'transaction-status',
  'batch',
  'copy',
  'type-oid',
  'value-format',
  'sqlstate',
  'message-flow',
  'translated-sql',
] as const

export type PostgresRule = (typeof POSTGRES_RULES)[number]

/** What went wrong, independent of any wording. */
export interface Anomaly {
  readonly code: MismatchCode
  readonly facts?: MismatchFacts
}

/** A mismatch from an oracle or an event log. That of a custom oracle may have no code, and that of a later version an unknown one. */
export interface AnyMismatch {
  readonly mismatch?: string
  readonly summary: string
  readonly reference?: string
  readonly subject?: string
  readonly code?: string
  readonly facts?: MismatchFacts
}

const CODES: ReadonlySet<unknown> = new Set(MISMATCH_CODES)

export function isMismatchCode(code: unknown): code is MismatchCode {
  return CODES.has(code)
}

/**
 * A stable name for the type of anomaly, without values, names or wording of the case: `lost-update`, `catalog-invariant:S1`. A
 * mismatch without a code is named by its kind.
 */
export function getAnomalyName({
  mismatch,
  code,
  facts,
}: AnyMismatch & { readonly mismatch: string }): string {
  if (!isMismatchCode(code)) return mismatch
  return facts?.variant === undefined ? code : `${code}:${facts.variant}`
}
