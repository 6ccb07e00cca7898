import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { UsageError } from '../../core/errors.js'
import { type Failure, isInternalError, isSuccess } from '../../core/outcome.js'
import type { Capability, Profile } from '../../core/profile.js'
import { quoteString } from '../../sql/identifiers.js'
import { isDuckDBSyntaxError } from '../../sql/unsupported.js'
import { findMissingCatalog } from '../catalog-query.js'
import { getFirstCell } from '../first-cell.js'
import { readShapedValue, ZERO_LSN_CELL } from '../result-shape.js'
import { type Ask, hasFeature, type ProfileProbeConnection } from './probe-connection.js'
import { createRetryFollower } from './probe-retries.js'
import {
  allowsConcurrentSessions,
  probeBatchSemantics,
  probeStatusAfterError,
  writesOptimistically,
} from './probe-transactions.js'
import { probeCopyCapabilities, probeWireCapabilities } from './probe-wire.js'

type Found = Map<Capability, boolean>

/**
 * Runs about four dozen statements and drops what they create. Returns `base` with the detected
 * capabilities.
 */
export async function probeProfile(
  session: ProfileProbeConnection,
  base: Profile,
): Promise<Profile> {
  const { name, settle } = session
  const found: Found = new Map()
  const missingCatalog = await findMissingCatalog(name, (sql) => canReadCatalog(session, sql))
  found.set('duckdb-catalog', missingCatalog !== undefined)
  const hasTypes = await hasDuckDBTypes(session)
  found.set('duckdb-types', hasTypes)
  // An endpoint with PostgreSQL's types and none of DuckDB's gets the PostgreSQL variant of statements.
  const sql = !hasTypes && (await settle(hasLsnType)).value ? ('postgres' as const) : undefined
  const hasTransactions = await hasFeature(session, (ask) => succeed(ask, 'BEGIN', 'ROLLBACK'))
  found.set('transactions', hasTransactions)
  found.set('multi-session', !hasTransactions || (await settle(allowsConcurrentSessions)).value)
  const mayAttach = (await settle((ask) => understandsDetach(ask, name))).value
  found.set('attach-memory', mayAttach && (await attaches(session, "':memory:'", name)))
  found.set('attach-file', mayAttach && (await sharesFiles(session)))
  const hasSchemas = (await change(session, `CREATE SCHEMA ${name}`)).value
  found.set('schemas', hasSchemas)
  const batches = hasSchemas ? await probeWrites(session, found) : undefined
  if (hasTransactions)
    found.set('cursors', await hasFeature(session, (ask) => declaresCursor(ask, name)))
  await settle(checkOrder)
  const { value: status } = await settle(probeStatusAfterError)
  for (const [capability, isSupported] of await probeWireCapabilities(session, sql === 'postgres'))
    found.set(capability, isSupported)
  const capabilities = new Set(
    [...found].flatMap(([one, isSupported]) => (isSupported ? [one] : [])),
  )
  const learned = {
    ...(batches && { batches }),
    ...(sql && { sql }),
    ...(missingCatalog?.length && { missingCatalog }),
  }
  return { ...base, capabilities, statusAfterError: status, ...learned }
}

/** Adds the capabilities that need a table, and drops the probe's schema. Returns how batches are committed. */
async function probeWrites(
  session: ProfileProbeConnection,
  found: Found,
): Promise<Profile['batches']> {
  const { name, settle } = session
  const table = `${name}.probe`
  const createSchema = `CREATE SCHEMA IF NOT EXISTS ${name}`
  const creates = async (column: string): Promise<boolean> => {
    session.setSetup([createSchema])
    const { value } = await change(session, `CREATE TABLE ${table} (${column})`)
    if (value) session.setSetup([createSchema, `CREATE TABLE IF NOT EXISTS ${table} (${column})`])
    return value
  }
  const hasKeys = await creates('a INTEGER PRIMARY KEY')
  let batches: Profile['batches']
  // Tables in a lake cannot have keys.
  if (hasKeys || (await creates('a INTEGER'))) {
    // Each attempt has its own key, because the write of a failed one may have been committed.
    let key = 0
    const nextKey = (): number => ++key
    // Every DuckDB parses these clauses. If the server's does not, the cases must report that.
    const takesClause = (clause: string): Promise<boolean> =>
      hasFeature(session, async (ask) => {
        const { last } = await ask(`INSERT INTO ${table} VALUES (${nextKey()}) ${clause}`)
        return isSuccess(last) || isDuckDBSyntaxError(last)
      })
    found.set('returning', await takesClause('RETURNING a'))
    found.set('on-conflict', await takesClause('ON CONFLICT (a) DO NOTHING'))
    for (const [capability, isSupported] of await probeCopyCapabilities(session, table, nextKey))
      found.set(capability, isSupported)
    const isOptimistic = (ask: Ask) => writesOptimistically(ask, table, nextKey())
    found.set(
      'optimistic-writes',
      !!found.get('multi-session') && (await settle(isOptimistic)).value,
    )
    const inWith = (): string =>
      `WITH added AS (INSERT INTO ${table} VALUES (${nextKey()}) RETURNING a) SELECT a FROM added`
    found.set('write-in-with', await hasFeature(session, (ask) => succeed(ask, inWith())))
    if (hasKeys) batches = (await settle((ask) => probeBatchSemantics(ask, table, nextKey()))).value
    const alter = `ALTER TABLE ${table} ADD COLUMN b INTEGER, ADD COLUMN c INTEGER`
    const { value, isBuggy } = await change(session, alter)
    found.set('several-alter-actions', value || isBuggy)
  }
  session.setSetup([])
  await change(session, `DROP SCHEMA ${name} CASCADE`)
  return batches
}

async function succeed(ask: Ask, ...statements: readonly string[]): Promise<boolean> {
  for (const sql of statements) if (!isSuccess((await ask(sql)).last)) return false
  return true
}

/** Sends a statement that creates or removes an object. A failed attempt may have done so. */
function change({ settle }: ProfileProbeConnection, sql: string) {
  const followRetry = createRetryFollower(sql)
  return settle(async (ask) => {
    let isDone = false
    const expects = (error: Failure): boolean => {
      isDone = isSuccess(followRetry(error))
      return isDone
    }
    const { last } = await ask(sql, { expects })
    if (last?.kind === 'unknown') followRetry(last)
    return isDone || isSuccess(last)
  })
}

/** A part of the catalog that keeps failing is left out, so that the other parts can be compared. An internal error is left to the cases. */
async function canReadCatalog({ settle }: ProfileProbeConnection, sql: string): Promise<boolean> {
  const { value: last } = await settle(async (ask) => (await ask(sql)).last)
  return isSuccess(last) || isInternalError(last)
}

/**
 * A server with its own parser may know only some of the types. The values are cast to text, because a
 * server may have a type but fail to send it. That should be a finding, not a reason to skip the type.
 */
async function hasDuckDBTypes(session: ProfileProbeConnection): Promise<boolean> {
  for (const value of ['1::HUGEINT', '1::UTINYINT', "{'a': [1, 2]}"])
    if (await hasFeature(session, (ask) => succeed(ask, `SELECT ${value}::VARCHAR`))) return true
  return false
}

async function hasLsnType(ask: Ask): Promise<boolean> {
  const { outcomes } = await ask("SELECT '0/0'::pg_lsn")
  return outcomes.some((outcome) => readShapedValue(outcome, ZERO_LSN_CELL) !== undefined)
}

async function declaresCursor(ask: Ask, name: string): Promise<boolean> {
  const isDeclared = await succeed(ask, 'BEGIN', `DECLARE ${name} CURSOR FOR SELECT 1`)
  // Some servers end a transaction at an error, and then reject this.
  await ask('ROLLBACK', { expects: ({ errorClass }) => errorClass === 'transaction' })
  return isDeclared
}

const MARKERS = ['goldeneye 1', 'goldeneye 2']

/**
 * Throws UsageError if the endpoint returns an earlier statement's result, which makes comparison
 * impossible.
 */
async function checkOrder(ask: Ask): Promise<void> {
  for (const marker of MARKERS) {
    const [answer] = (await ask(`SELECT '${marker}' AS marker`)).outcomes
    if (isSuccess(answer) && getFirstCell(answer) !== marker)
      throw new UsageError(
        `The server's responses are out of sync: SELECT '${marker}' returned the result of an earlier statement.`,
        'Look for a duplicate or missing protocol message in its responses to the first queries.',
      )
  }
}

/**
 * Detaches a database that does not exist, so that nothing is attached to a server that cannot remove
 * it again. A server that passes DETACH on to DuckDB either succeeds or reports the missing database.
 */
async function understandsDetach(ask: Ask, name: string): Promise<boolean> {
  const isMissing = ({ errorClass }: Failure) => ['binder', 'catalog'].includes(errorClass)
  for (const verb of ['DETACH DATABASE IF EXISTS', 'DETACH', 'DETACH DATABASE']) {
    const { last } = await ask(`${verb} ${name}`, { expects: isMissing })
    if (isSuccess(last) || (last?.kind === 'error' && isMissing(last))) return true
  }
  return false
}

/** Cases may attach databases only if they can be detached, even if DETACH merely has a bug. */
async function attaches(
  session: ProfileProbeConnection,
  path: string,
  alias: string,
): Promise<boolean> {
  const { value, isBuggy } = await change(session, `ATTACH ${path} AS ${alias}`)
  if (!value) return isBuggy
  session.setSetup([`ATTACH IF NOT EXISTS ${path} AS ${alias}`])
  // Some servers understand only one form of DETACH. Either is enough to clean up.
  const isDetached =
    (await change(session, `DETACH ${alias}`)).value ||
    (await change(session, `DETACH DATABASE ${alias}`)).value
  session.setSetup([])
  return isDetached
}

/** Whether this process can see a database file that the endpoint creates. */
async function sharesFiles(session: ProfileProbeConnection): Promise<boolean> {
  if (session.files?.kind !== 'shared' || !existsSync(session.files.directory)) return false
  const directory = join(session.files.directory, session.name)
  const file = join(directory, 'probe.duckdb')
  mkdirSync(directory, { recursive: true })
  try {
    // A server on another machine cannot open this path, which is neither a missing feature nor a bug.
    const settle: ProfileProbeConnection['settle'] = (question) =>
      session.settle((ask) =>
        question((sent, options) =>
          ask(sent, {
            expects: (error) => !!options?.expects?.(error) || error.message.includes(file),
          }),
        ),
      )
    const alias = `${session.name}_file`
    return (await attaches({ ...session, settle }, quoteString(file), alias)) && existsSync(file)
  } finally {
    rmSync(directory, { recursive: true, force: true })
  }
}
