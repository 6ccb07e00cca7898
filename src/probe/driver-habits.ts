import type { StepRecord } from '../model/history.js'
import { isSuccess, type Outcome } from '../model/outcome.js'

/** What a driver makes of answers, which no recording shows. Seen with its client on servers that answer otherwise. */
export interface Habits {
  /** It sends BEGIN and COMMIT only where the server's status asks for them. */
  readonly readsStatus?: true
  /** It chooses the class of an exception by the SQLSTATE. */
  readonly readsSqlstate?: true
  /** It reads a column in the format of its description, whatever it has asked for. */
  readonly readsFormat?: true
  /** It connects only if `server_version` is reported at start-up, with at least this number. */
  readonly versionMin?: number
  /** It takes the version of PostgreSQL from the answer to this statement. */
  readonly asksVersion?: string
  /** Sent first unless the server reports the time zone UTC. */
  readonly setsZone?: string
}

const PSYCOPG = { readsStatus: true, readsSqlstate: true } as const
const PGJDBC = { readsStatus: true, readsFormat: true, versionMin: 0 } as const

export const HABITS: Readonly<Record<string, Habits>> = {
  psycopg: PSYCOPG,
  asyncpg: { readsSqlstate: true, versionMin: 0 },
  SQLAlchemy: { ...PSYCOPG, asksVersion: 'select pg_catalog.version()' },
  Django: { ...PSYCOPG, versionMin: 14, setsZone: "SELECT set_config('TimeZone', 'UTC', false)" },
  pgjdbc: PGJDBC,
  HikariCP: PGJDBC,
}

/** An answer in which all that the driver does not look at is as it should be. `run drivers` reports the rest. */
export function asRead(answer: StepRecord, all: readonly StepRecord[], habits: Habits): StepRecord {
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
  // A wrong status shows where a BEGIN or the end of a transaction is left out for it.
  const isAsked = habits.readsStatus && (right.status === 'I') !== (next?.status === 'I')
  const isMisled = isAsked && (answer.status === 'I') !== (right.status === 'I')
  return { ...answer, outcomes, status: isMisled ? answer.status : right.status }
}

/** What the guard has not sent says nothing about the endpoint. */
export function isUnsent({ outcomes }: StepRecord): boolean {
  return outcomes.some((one) => one.kind === 'error' && one.errorClass === 'not-sent')
}

const SQLSTATES: Readonly<Record<string, string>> = { constraint: '23505', interrupt: '57014' }

/** What an oracle forgives and a driver does not: a refusal, and another SQLSTATE than PostgreSQL's. */
export function objection(answer: StepRecord, right: StepRecord, habits: Habits) {
  const [last, expected] = [answer.outcomes.at(-1), right.outcomes.at(-1)]
  if (isUnsent(answer) || answer.outcomes.every(isSuccess)) return undefined
  if (expected?.kind !== 'error' || last?.kind !== 'error') return 'it is not answered'
  const sqlstate = SQLSTATES[expected.errorClass]
  const isOther = habits.readsSqlstate && last.sqlstate !== sqlstate
  return isOther ? `it knows this error by the SQLSTATE ${sqlstate}` : undefined
}

export function versionObjection({ outcomes: [answer] }: StepRecord): string | undefined {
  const isRead = answer?.kind !== 'rows' || /PostgreSQL \d/.test(answer.rows[0]?.[0] ?? '')
  return isRead ? undefined : `it looks for "PostgreSQL" and a number in ${answer.rows[0]?.[0]}`
}
