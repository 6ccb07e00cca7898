import type { StepRecord } from '../../core/history.js'
import { isNotSent, isSuccess, type Outcome } from '../../core/outcome.js'

/**
 * How a driver interprets responses, which a recording cannot show. Observed by running it against
 * servers that deviate.
 */
export interface DriverTraits {
  /** The driver sends BEGIN and COMMIT depending on the server's transaction status. */
  readonly readsStatus?: true
  /** The driver chooses the exception class by SQLSTATE. */
  readonly readsSqlstate?: true
  /** The driver decodes a column in the described format, whichever format it requested. */
  readonly readsFormat?: true
  /** The driver connects only if the server reports a `server_version` of at least this number at startup. */
  readonly versionMin?: number
  /** The driver reads PostgreSQL's version from the result of this statement. */
  readonly asksVersion?: string
  /** Sent first unless the server reports the time zone UTC. */
  readonly setsZone?: string
}

const PSYCOPG = { readsStatus: true, readsSqlstate: true } as const
const PGJDBC = { readsStatus: true, readsFormat: true, versionMin: 0 } as const

export const DRIVER_TRAITS: Readonly<Record<string, DriverTraits>> = {
  psycopg: PSYCOPG,
  asyncpg: { readsSqlstate: true, versionMin: 0 },
  SQLAlchemy: { ...PSYCOPG, asksVersion: 'select pg_catalog.version()' },
  Django: { ...PSYCOPG, versionMin: 14, setsZone: "SELECT set_config('TimeZone', 'UTC', false)" },
  pgjdbc: PGJDBC,
  HikariCP: PGJDBC,
}

/**
 * Replaces the parts of a response that the driver ignores with the expected ones. `run drivers`
 * still reports them.
 */
export function maskPartsDriverIgnores(
  answer: StepRecord,
  all: readonly StepRecord[],
  habits: DriverTraits,
): StepRecord {
  const [right = answer, next] = all.slice(answer.stepIndex)
  if (isUnsent(answer)) return right
  const outcomes = answer.outcomes.map((one, at): Outcome => {
    const expected = right.outcomes[at]
    if (expected?.kind === 'done' && isSuccess(one)) return expected
    if (expected?.kind === 'error' && one.kind === 'error') return expected
    if (expected?.kind !== 'rows' || one.kind !== 'rows') return one
    const columns = one.columns.map(({ name, type }) => ({
      name,
      type: type.kind === 'pg' && habits.readsFormat ? { ...type, isUnasked: undefined } : type,
    }))
    return { ...one, columns, tag: undefined, count: undefined }
  })
  // A wrong status matters only if it makes the driver skip a BEGIN, COMMIT or ROLLBACK.
  const isAsked = habits.readsStatus && (right.status === 'I') !== (next?.status === 'I')
  const isMisled = isAsked && (answer.status === 'I') !== (right.status === 'I')
  return { ...answer, outcomes, status: isMisled ? answer.status : right.status }
}

/** Whether the guard blocked the statement, which says nothing about the endpoint. */
export function isUnsent({ outcomes }: StepRecord): boolean {
  return outcomes.some(isNotSent)
}

const SQLSTATES: Readonly<Record<string, string>> = { constraint: '23505', interrupt: '57014' }

/**
 * Finds failures that an oracle tolerates but a driver does not: a rejected statement, or a
 * SQLSTATE that differs from PostgreSQL's.
 */
export function findDriverFailure(answer: StepRecord, right: StepRecord, habits: DriverTraits) {
  const [last, expected] = [answer.outcomes.at(-1), right.outcomes.at(-1)]
  if (isUnsent(answer) || answer.outcomes.every(isSuccess)) return undefined
  if (expected?.kind !== 'error' || last?.kind !== 'error')
    return 'the server does not return the expected response'
  const sqlstate = SQLSTATES[expected.errorClass]
  const isOther = habits.readsSqlstate && last.sqlstate !== sqlstate
  return isOther ? `the driver recognizes this error by SQLSTATE ${sqlstate}` : undefined
}

export function findVersionFailure({ outcomes: [answer] }: StepRecord): string | undefined {
  const isRead = answer?.kind !== 'rows' || /PostgreSQL \d/.test(answer.rows[0]?.[0] ?? '')
  return isRead
    ? undefined
    : `the driver expects "PostgreSQL" and a version number, got ${answer.rows[0]?.[0]}`
}
