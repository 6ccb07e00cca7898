import * as fc from 'fast-check'
import {
  type Plan,
  quoteString,
  type SessionSpec,
  type Statement,
  type Step,
  splitStatements,
  type WorkloadContext,
} from '../../../src/building-blocks.js'
import { BAG, ORDERED } from '../read.js'
import { buildStatementStep, commit } from '../steps.js'
import { KNOWN } from '../upkeep/cleanup.js'
import type { StatementTexts } from './changes.js'
import { type CreatedTables, trackTableDefinitions, translateWriteForPostgres } from './changes.js'
import { chooseScanComparison, type Scan, scanTexts } from './scan.js'
import { deriveTableScans, listMaterializedCtes } from './scans-of.js'

type FetchMode = 'copy-binary' | 'select'

/** An endpoint without DuckDB's types gets the plans of a client with a PostgreSQL catalog. */
export function adaptPlansToEndpoint(
  plans: fc.Arbitrary<Plan>,
  context: WorkloadContext,
): fc.Arbitrary<Plan> {
  const { supports } = context
  if (supports('duckdb-types')) return plans.map((plan) => adaptPlanToEndpoint(plan, context))
  const modes: readonly FetchMode[] = supports('copy-binary')
    ? ['copy-binary', 'copy-binary', 'select']
    : ['select']
  return fc
    .tuple(plans, fc.constantFrom(...modes))
    .map(([plan, mode]) => rewritePlanForPostgres(plan, mode))
}

export function adaptPlanToEndpoint(plan: Plan, { supports, sql }: WorkloadContext): Plan {
  if (!supports('duckdb-types')) return rewritePlanForPostgres(plan, 'select')
  return sql?.abortsOnEveryError ? omitFailingProbes(plan) : plan
}

/** With PostgreSQL, the client looks for a missing table in information_schema, so no query fails. */
const ONLY_IN_DUCKDB = 'transaction-lives-after-probe'

/** A probe for a missing table would abort the commit that it belongs to. */
function omitFailingProbes(plan: Plan): Plan {
  return {
    ...plan,
    steps: plan.steps.filter(
      (step) => step.kind !== 'statement' || step.statement.expect !== 'catalog',
    ),
    features: plan.features.filter((one) => one !== ONLY_IN_DUCKDB),
  }
}

/** The sessions that read every table at the end. */
const WITNESSES = ['y', 'z']

/**
 * An open transaction and its writes so far. A read-only transaction may run on a standby, in a
 * separate session.
 */
interface Transaction {
  readonly session: string
  sql: string
}

interface Client {
  readonly plan: Plan
  readonly fetching: FetchMode
  tables: CreatedTables
  readonly open: Map<string, Transaction>
}

/**
 * Rewrites a plan for a PostgreSQL catalog. Queries become table scans that give the same result on
 * both sides, and read-only transactions go to standbys.
 */
export function rewritePlanForPostgres(plan: Plan, fetching: FetchMode): Plan {
  const client: Client = { plan, fetching, tables: new Map(), open: new Map() }
  const steps = plan.steps.flatMap((step, at) => rewriteStepForPostgres(client, step, at))
  const witnesses = plan.sessions.length > 1 ? WITNESSES : plan.sessions.map(({ name }) => name)
  const closing = witnesses.flatMap((session) => [
    buildRepeatableReadBegin(session),
    ...[...client.tables].map(([table, columns]) =>
      scanStep(client, session, {
        table,
        columns: [...columns.keys()].filter((name) => !plan.volatileColumns?.includes(name)),
        conditions: [],
      }),
    ),
    commit(session),
  ])
  const names = new Set([...steps, ...closing].map(({ session }) => session))
  for (const { name } of plan.sessions) names.delete(name)
  const readers = [...names].map((name): SessionSpec => ({ name, node: 'reader' }))
  return {
    ...plan,
    sessions: [...plan.sessions, ...readers],
    steps: [...steps, ...closing],
    features: plan.features.filter((name) => name !== ONLY_IN_DUCKDB),
  }
}

function rewriteStepForPostgres(client: Client, step: Step, at: number): readonly Step[] {
  if (step.kind !== 'statement') return [step]
  const { session, statement } = step
  const { sql, expect } = statement
  // The client's temporary table of known files is in its own DuckDB.
  if (sql.includes(KNOWN)) return []
  if (/^BEGIN\b/i.test(sql)) {
    const onlyReads = isReading(client.plan.steps.slice(at + 1), session)
    const place = onlyReads ? chooseReadSession(client, session) : session
    client.open.set(session, { session: place, sql: '' })
    return [buildRepeatableReadBegin(place)]
  }
  const transaction = client.open.get(session)
  if (ENDS.test(sql)) {
    client.open.delete(session)
    const isCommitted = /^COMMIT\b/i.test(sql) && expect === 'ok'
    if (isCommitted) client.tables = trackTableDefinitions(client.tables, transaction?.sql ?? '')
    return [{ ...step, session: transaction?.session ?? session }]
  }
  if (isRead(statement)) {
    if (transaction) return readSteps(client, transaction.session, { statement, transaction })
    const reader = chooseReadSession(client, session)
    return [
      buildRepeatableReadBegin(reader),
      ...readSteps(client, reader, { statement }),
      commit(reader),
    ]
  }
  const tables = trackTableDefinitions(client.tables, `${transaction?.sql ?? ''}${sql};`)
  if (transaction) transaction.sql += `${sql};`
  else client.tables = tables
  const texts = translateWriteForPostgres(
    { ...statement, sql: removeClientTableStatements(sql) },
    tables,
  )
  return [{ ...step, statement: { ...statement, ...texts } }]
}

/**
 * Removes the statements on a temporary table that a migrating client keeps in its local DuckDB.
 * The lake is empty then, so neither side needs them.
 */
function removeClientTableStatements(sql: string): string {
  if (!sql.includes(CLIENT_TABLE)) return sql
  const parts = splitStatements(sql).filter(({ text }) => !text.includes(CLIENT_TABLE))
  return `${parts.map(({ text }) => text).join(';')};`
}

const CLIENT_TABLE = '__ducklake_partial_max_migration'

/** Returns the session for reads: a standby session, unless `session` is on the leader. */
function chooseReadSession({ plan }: Client, session: string): string {
  const node = plan.sessions.find(({ name }) => name === session)?.node
  return node === 'follower' || node === 'any' ? `${session}r` : session
}

const ENDS = /^(?:COMMIT|ROLLBACK)\b/i

/** Each transaction of the client reads one snapshot. DuckDB always does so; PostgreSQL needs REPEATABLE READ. */
function buildRepeatableReadBegin(session: string): Step {
  const postgres = 'BEGIN TRANSACTION ISOLATION LEVEL REPEATABLE READ'
  return buildStatementStep(session, 'BEGIN TRANSACTION', { postgres })
}

/**
 * Whether `steps` finish the session's transaction with only reads, and with no other session's
 * step in between.
 */
function isReading(steps: readonly Step[], session: string): boolean {
  const end = steps.findIndex((step) => step.session !== session || !isReadStep(step))
  const last = steps[end]
  const isEnd = last?.kind === 'statement' && ENDS.test(last.statement.sql)
  return end > 0 && isEnd && last.session === session
}

function isReadStep(step: Step): boolean {
  return step.kind === 'statement' && isRead(step.statement)
}

function isRead({ sql, compare }: Statement): boolean {
  return compare !== undefined && /^\s*(?:SELECT|WITH)\b/i.test(sql)
}

const PROBE = /^\s*SELECT NULL(?: AS \w+)? FROM "\$\{schema:lake\}"\.(\w+) LIMIT 1;?\s*$/

/** Queries that are sent to the server unchanged: the newest snapshot, and the NOW() consistency check. */
const WHOLE =
  /^SELECT (?:snapshot_id, [\w, ]+ FROM \S+ WHERE snapshot_id = \(|COUNT\(DISTINCT moment\))/

/**
 * Turns a query into one scan per table, because the client joins and aggregates locally. The
 * client looks a table up before first reading it.
 */
function readSteps(
  client: Client,
  session: string,
  { statement, transaction }: { statement: Statement; transaction?: Transaction },
): readonly Step[] {
  const { sql, params, expect } = statement
  if (params.length > 0) return [{ kind: 'statement', session, statement }]
  const whole = (text: string) => buildFetchStep(client, session, { sql: text.replace(/;$/, '') })
  if (WHOLE.test(sql)) return [whole(sql)]
  const table = PROBE.exec(sql)?.[1]
  const lookup =
    table === undefined
      ? []
      : [buildStatementStep(session, buildColumnLookupSql(table), { compare: ORDERED })]
  if (expect === 'catalog') return lookup
  const tables = trackTableDefinitions(client.tables, transaction?.sql ?? '')
  const scans = deriveTableScans(sql, tables).map((scan) =>
    scanStep({ ...client, tables }, session, scan),
  )
  return [...lookup, ...listMaterializedCtes(sql).map(whole), ...scans]
}

function buildColumnLookupSql(table: string): string {
  return `SELECT column_name::VARCHAR AS name, is_nullable::VARCHAR AS nullable FROM information_schema.columns \
WHERE table_schema = '\${schema:lake}' AND table_name = ${quoteString(table)} ORDER BY ordinal_position`
}

function scanStep(client: Client, session: string, scan: Scan): Step {
  const compare = chooseScanComparison(scan, client.tables)
  return buildFetchStep(client, session, { ...scanTexts(scan, client.tables), compare })
}

function buildFetchStep(
  { fetching }: Client,
  session: string,
  asked: StatementTexts & Partial<Statement>,
) {
  const copy = { delivery: 'copy', wire: { results: 'binary' } } as const
  const how = fetching === 'select' ? {} : copy
  return buildStatementStep(session, asked.sql, { compare: BAG, ...asked, ...how })
}
