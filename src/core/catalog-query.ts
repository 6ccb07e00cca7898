import { firstLine } from './clip.js'
import type { Evidence } from './history.js'
import { type Failure, isInternalError } from './outcome.js'
import { type Plan, statementAt } from './plan.js'
import type { Statement } from './statement.js'

/**
 * Identifies a client's recorded query of PostgreSQL's catalog. The query is the statement's
 * `postgres` text. Its `sql` is a stand-in for DuckDB, so the results of the two are never compared.
 */
export interface CatalogQuery {
  /** The client and its call, such as `psql \d`. */
  readonly call: string
  /** Which of the call's queries this is, such as `columns`. */
  readonly name: string
  /** The table or view that the call describes. Undefined if it lists the schema. */
  readonly table?: string
}

/** Stands for the first cell that the call's `oid` query returned. */
export const OID_PLACEHOLDER = '${oid}'

/** The second cell of a stand-in's result. It is a value because the reducer renames columns. */
export const STAND_IN = 'stand-in'

const HEADER = /^-- catalog query ([\w-]+) of (\S+ \S+)(?: for (.+))?\n/

/** Builds the stand-in for a catalog query, with a comment that `parseCatalogQuery` reads. */
export function formatStandIn(
  { call, name, table }: CatalogQuery,
  parameterCount: number,
  kind: 'SELECT' | 'SET' = 'SELECT',
): string {
  const parameters = Array.from({ length: parameterCount }, (_, at) => `, $${at + 1}`).join('')
  const about = table === undefined ? '' : ` for "${table}"`
  const sql = kind === 'SET' ? 'SET VARIABLE stand_in = 0' : `SELECT 0, '${STAND_IN}'${parameters}`
  return `-- catalog query ${name} of ${call}${about}\n${sql}`
}

/** Undefined for any other statement. */
export function parseCatalogQuery(statement: Statement | undefined): CatalogQuery | undefined {
  if (statement?.postgres === undefined) return undefined
  const [, name, call, quoted] = HEADER.exec(statement.sql) ?? []
  return name && call ? { call, name, table: quoted?.slice(1, -1) } : undefined
}

/**
 * Returns the subject's error if a step is a catalog query that was rejected or not sent. Servers
 * emulate different parts of the catalog, so only an internal error is a mismatch.
 */
export function findCatalogRejection(
  { plan, subject }: Evidence,
  stepIndex: number,
): Failure | undefined {
  const last = subject.records[stepIndex]?.outcomes.at(-1)
  const isRejected =
    last?.kind === 'error' && last.errorClass !== 'internal' && !isInternalError(last)
  return isRejected && parseCatalogQuery(statementAt(plan, stepIndex)) ? last : undefined
}

/** Gives the reason for each catalog query that the subject rejected, and that is therefore not tested. */
export function listCatalogRejections(evidence: Evidence) {
  return evidence.plan.steps.flatMap((_, stepIndex) => {
    const error = findCatalogRejection(evidence, stepIndex)
    const query = error && parseCatalogQuery(statementAt(evidence.plan, stepIndex))
    if (!query || error.errorClass === 'not-sent') return []
    const because = `the server rejects the ${query.name} query of ${query.call}: ${firstLine(error.message)}`
    return [{ what: 'statement', because, count: 1 }]
  })
}

/** Returns a step's SQL for display. For a catalog query or an imitated driver, that is what the server got, not the stand-in. */
export function getShownSql(plan: Plan, stepIndex: number | undefined): string {
  const statement = statementAt(plan, stepIndex)
  const { session } = plan.steps[stepIndex ?? -1] ?? {}
  const isDriver = plan.sessions.some(({ name, driver }) => name === session && driver)
  return (
    ((isDriver || parseCatalogQuery(statement)) && statement?.postgres) || (statement?.sql ?? '')
  )
}
