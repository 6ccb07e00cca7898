import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { UsageError } from '../../core/errors.js'
import { isInternalError, isSuccess, type Outcome, readLeniently } from '../../core/outcome.js'
import type { Capability, Profile } from '../../core/profile.js'
import { statement } from '../../core/statement.js'
import { quoteString } from '../../sql/identifiers.js'
import { findMissingCatalog } from '../catalog-query.js'
import { getFirstCell } from '../first-cell.js'
import { readShapedValue, ZERO_LSN_CELL } from '../result-shape.js'
import type { ProfileProbeConnection } from './probe-connection.js'
import { probeCopyCapabilities, probeWireCapabilities } from './probe-wire.js'

/**
 * Runs about four dozen statements and drops what they create. Returns `base` with the detected
 * capabilities.
 */
export async function probeProfile(
  session: ProfileProbeConnection,
  base: Profile,
): Promise<Profile> {
  const { name } = session
  const found = new Map<Capability, boolean>()
  const can = async (...statements: readonly string[]) => tryStatements(session, statements)
  // An internal error is a bug in a feature that exists. The feature stays on, so that a case reports it.
  const has = async (...statements: readonly string[]) =>
    tryStatements(session, statements, (outcome) => isSuccess(outcome) || isInternalError(outcome))
  const missingCatalog = await findMissingCatalog(name, has)
  found.set('duckdb-catalog', missingCatalog !== undefined)
  // Cast to text, because a server may have a type but fail to send it. That should be a finding,
  // not a reason to skip the type.
  const hasTypes = await anySucceeds(has, [
    'SELECT 1::HUGEINT::VARCHAR',
    'SELECT 1::UTINYINT::VARCHAR',
    "SELECT {'a': [1, 2]}::VARCHAR",
  ])
  found.set('duckdb-types', hasTypes)
  // An endpoint with PostgreSQL's types and none of DuckDB's gets the PostgreSQL variant of statements.
  const sql = !hasTypes && (await hasLsnType(session)) ? ('postgres' as const) : undefined
  found.set('transactions', await has('BEGIN', 'ROLLBACK'))
  const hasSessions = !found.get('transactions') || (await allowsConcurrentSessions(session))
  found.set('multi-session', hasSessions)
  const mayAttach = await understandsDetach(session)
  const hasAttach = mayAttach && (await can(`ATTACH ':memory:' AS ${name}`))
  // Some servers understand only one form of DETACH. Either is enough to clean up.
  const hasDetach =
    hasAttach && ((await can(`DETACH ${name}`)) || (await can(`DETACH DATABASE ${name}`)))
  found.set('attach-memory', hasDetach)
  found.set('attach-file', mayAttach && (await sharesFiles(session)))
  const hasSchemas = await can(`CREATE SCHEMA ${name}`)
  found.set('schemas', hasSchemas)
  let batches: Profile['batches']
  if (hasSchemas) {
    const table = `${name}.probe`
    const hasKeys = await can(`CREATE TABLE ${table} (a INTEGER PRIMARY KEY)`)
    // Tables in a lake cannot have keys.
    const hasTable = hasKeys || (await can(`CREATE TABLE ${table} (a INTEGER)`))
    const takes = async (sql: string) => hasTable && (await has(`INSERT INTO ${table} ${sql}`))
    found.set('returning', await takes('VALUES (1) RETURNING a'))
    found.set('on-conflict', await takes('VALUES (1) ON CONFLICT (a) DO NOTHING'))
    for (const [capability, isSupported] of hasTable
      ? await probeCopyCapabilities(session, table)
      : [])
      found.set(capability, isSupported)
    found.set(
      'optimistic-writes',
      hasTable && hasSessions && (await writesOptimistically(session, table)),
    )
    const write = `WITH added AS (INSERT INTO ${table} VALUES (6) RETURNING a) SELECT a FROM added`
    found.set('write-in-with', hasTable && (await has(write)))
    batches = hasKeys ? await probeBatchSemantics(session, table) : undefined
    const alter = `ALTER TABLE ${table} ADD COLUMN b INTEGER, ADD COLUMN c INTEGER`
    found.set('several-alter-actions', hasTable && (await has(alter)))
    await can(`DROP SCHEMA ${name} CASCADE`)
  }
  if (found.get('transactions')) {
    found.set('cursors', await has('BEGIN', `DECLARE ${name} CURSOR FOR SELECT 1`))
    await can('ROLLBACK')
  }
  await checkOrder(session)
  const status = await probeStatusAfterError(session)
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

/**
 * Throws UsageError if the endpoint returns an earlier statement's result, which makes comparison
 * impossible.
 */
async function checkOrder(session: ProfileProbeConnection): Promise<void> {
  for (const marker of MARKERS) {
    const { outcomes } = await session.ask(statement(`SELECT '${marker}' AS marker`))
    const [answer] = outcomes
    const actual = getFirstCell(answer)
    const isOther = answer?.kind === 'rows' || answer?.kind === 'done'
    if (isOther && actual !== marker)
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
async function understandsDetach({ ask, name }: ProfileProbeConnection): Promise<boolean> {
  for (const verb of ['DETACH DATABASE IF EXISTS', 'DETACH', 'DETACH DATABASE']) {
    const last = (await ask(statement(`${verb} ${name}`))).outcomes.at(-1)
    if (isSuccess(last)) return true
    if (last?.kind === 'error' && ['binder', 'catalog'].includes(last.errorClass)) return true
  }
  return false
}

async function hasLsnType(session: ProfileProbeConnection): Promise<boolean> {
  const { outcomes } = await session.ask(statement("SELECT '0/0'::pg_lsn"))
  return outcomes.some((outcome) => readShapedValue(outcome, ZERO_LSN_CELL) !== undefined)
}

const MARKERS = ['goldeneye 1', 'goldeneye 2']

/** Whether any of the queries succeeds. A server with its own parser may know only some of the types. */
async function anySucceeds(
  can: (sql: string) => Promise<boolean>,
  questions: readonly string[],
): Promise<boolean> {
  for (const question of questions) if (await can(question)) return true
  return false
}

async function tryStatements(
  session: ProfileProbeConnection,
  statements: readonly string[],
  isAccepted: (outcome: Outcome | undefined) => boolean = isSuccess,
): Promise<boolean> {
  for (const sql of statements) {
    const { outcomes } = await session.ask(statement(sql))
    if (!outcomes.map(readLeniently).every(isAccepted)) return false
  }
  return true
}

/**
 * Whether a compile error in a transaction leaves it alive, as DuckDB does, or fails it, as PostgreSQL does.
 * The next statement decides, because the status byte may be the server's bug.
 */
async function probeStatusAfterError(
  session: ProfileProbeConnection,
): Promise<Profile['statusAfterError']> {
  await session.ask(statement('BEGIN'))
  await session.ask(statement('SELECT goldeneye_no_such_column'))
  // A server may answer SELECT 1 without its engine.
  const { outcomes } = await session.ask(statement('SELECT 1 + 1 AS n'))
  await session.ask(statement('ROLLBACK'))
  return readLeniently(outcomes[0])?.kind === 'error' ? 'postgres' : 'duckdb'
}

/**
 * Detects whether the first statement of a simple query is kept when the second fails. Undefined if
 * inconclusive.
 */
async function probeBatchSemantics(
  session: ProfileProbeConnection,
  table: string,
): Promise<Profile['batches']> {
  const insert = `INSERT INTO ${table} VALUES (2)`
  await session.ask(statement(`${insert}; ${insert}`))
  const { outcomes } = await session.ask(statement(`SELECT count(*) FROM ${table} WHERE a = 2`))
  const count = getFirstCell(outcomes.at(-1))
  return count === '1' ? 'each' : count === '0' ? 'transaction' : undefined
}

/** If `SELECT 1` has not returned after this time, it is blocked by the other session. */
const READ_TIMEOUT_MS = 10_000

/** Returns false if an open transaction blocks all other sessions, as with a pool of one connection. */
async function allowsConcurrentSessions(session: ProfileProbeConnection): Promise<boolean> {
  const read = statement('SELECT 1')
  // Connect the second session before the transaction begins, because its setup would block, too.
  await session.askBeside(read, READ_TIMEOUT_MS)
  await session.ask(statement('BEGIN'))
  await session.ask(read)
  const last = (await session.askBeside(read, READ_TIMEOUT_MS)).outcomes.at(-1)
  await session.ask(statement('ROLLBACK'))
  return last?.kind !== 'unknown' || last.reason !== 'timeout'
}

/** If the second writer of a key has not returned after this time, it is blocked by the first. */
const WRITE_TIMEOUT_MS = 1500

/** Whether writing the same key as an open transaction succeeds or fails immediately instead of blocking. */
async function writesOptimistically(
  session: ProfileProbeConnection,
  table: string,
): Promise<boolean> {
  const insert = statement(`INSERT INTO ${table} VALUES (3)`)
  await session.ask(statement('BEGIN'))
  await session.ask(insert)
  const second = await session.askBeside(insert, WRITE_TIMEOUT_MS)
  await session.ask(statement('ROLLBACK'))
  return second.outcomes.every(({ kind }) => kind !== 'unknown')
}

/** Whether this process can see a database file that the endpoint creates. */
async function sharesFiles(session: ProfileProbeConnection): Promise<boolean> {
  if (session.files?.kind !== 'shared' || !existsSync(session.files.directory)) return false
  const directory = join(session.files.directory, session.name)
  const file = join(directory, 'probe.duckdb')
  mkdirSync(directory, { recursive: true })
  try {
    const name = `${session.name}_file`
    const statements = [`ATTACH ${quoteString(file)} AS ${name}`, `DETACH ${name}`]
    return (await tryStatements(session, statements)) && existsSync(file)
  } finally {
    rmSync(directory, { recursive: true, force: true })
  }
}
