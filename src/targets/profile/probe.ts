import { existsSync, mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { UsageError } from '../../model/errors.js'
import { isSuccess, type Reply } from '../../model/outcome.js'
import type { Capability, Profile } from '../../model/profile.js'
import { type Statement, statement } from '../../model/statement.js'
import { quoteString } from '../../sql/identifiers.js'
import type { FilesDirectory } from '../binder.js'
import { catalogQuery } from '../catalog-query.js'
import { firstCell } from '../first-cell.js'
import { copyCapabilities, wireCapabilities } from './probe-wire.js'

/** What a probe needs: a connection of its own, a name that nobody else uses, and where files may be put. */
export interface ProfileProbeConnection {
  /** Sends one statement. Where `timeoutMs` is left out, the connection has a limit of its own. */
  readonly ask: (question: Statement, timeoutMs?: number) => Promise<Reply>
  /** A statement on a second connection. */
  readonly askBeside: (question: Statement, timeoutMs: number) => Promise<Reply>
  /** A name that starts with `goldeneye_`, for a schema and a database that are made and dropped again. */
  readonly name: string
  readonly files: FilesDirectory | undefined
  /** Sends no cancel request, and assumes that the server supports them. */
  readonly skipsCancel?: boolean
}

/** Tries three dozen statements, and drops what they make. Returns `base` with the capabilities that were found. */
export async function probeProfile(
  session: ProfileProbeConnection,
  base: Profile,
): Promise<Profile> {
  const { name } = session
  const found = new Map<Capability, boolean>()
  const can = async (...statements: readonly string[]) => succeeds(session, statements)
  found.set('duckdb-catalog', await can(catalogQuery(name)))
  // As text, because a server that has a type may still fail to send it. That is a finding, and no reason to leave it out.
  const hasTypes = await anyOf(can, [
    'SELECT 1::HUGEINT::VARCHAR',
    'SELECT 1::UTINYINT::VARCHAR',
    "SELECT {'a': [1, 2]}::VARCHAR",
  ])
  found.set('duckdb-types', hasTypes)
  // An endpoint that has no types of DuckDB's, but one of PostgreSQL's, gets the PostgreSQL form of statements.
  const sql = !hasTypes && (await can("SELECT '0/0'::pg_lsn")) ? ('postgres' as const) : undefined
  found.set('transactions', await can('BEGIN', 'ROLLBACK'))
  const hasSessions = !found.get('transactions') || (await answersBeside(session))
  found.set('multi-session', hasSessions)
  const hasAttach = await can(`ATTACH ':memory:' AS ${name}`, `DETACH ${name}`)
  found.set('attach-memory', hasAttach)
  // Some servers attach a database, but understand only this form of DETACH.
  if (!hasAttach) await can(`DETACH DATABASE ${name}`)
  found.set('attach-file', await sharesFiles(session))
  const hasSchemas = await can(`CREATE SCHEMA ${name}`)
  found.set('schemas', hasSchemas)
  let batches: Profile['batches']
  if (hasSchemas) {
    const table = `${name}.probe`
    const hasKeys = await can(`CREATE TABLE ${table} (a INTEGER PRIMARY KEY)`)
    // A lake has tables, and no keys.
    const hasTable = hasKeys || (await can(`CREATE TABLE ${table} (a INTEGER)`))
    const takes = async (sql: string) => hasTable && (await can(`INSERT INTO ${table} ${sql}`))
    found.set('returning', await takes('VALUES (1) RETURNING a'))
    found.set('on-conflict', await takes('VALUES (1) ON CONFLICT (a) DO NOTHING'))
    for (const [capability, isThere] of hasTable ? await copyCapabilities(session, table) : [])
      found.set(capability, isThere)
    found.set(
      'optimistic-writes',
      hasTable && hasSessions && (await writesOptimistically(session, table)),
    )
    batches = hasKeys ? await batchesOf(session, table) : undefined
    await can(`DROP SCHEMA ${name} CASCADE`)
  }
  await checkOrder(session)
  const status = await statusAfterError(session)
  for (const [capability, isThere] of await wireCapabilities(session, sql === 'postgres'))
    found.set(capability, isThere)
  const capabilities = new Set([...found].flatMap(([one, isThere]) => (isThere ? [one] : [])))
  const learned = { ...(batches && { batches }), ...(sql && { sql }) }
  return { ...base, capabilities, statusAfterError: status, ...learned }
}

/** Throws UsageError for an endpoint that gives the answer to an earlier statement: nothing can be compared then. */
async function checkOrder(session: ProfileProbeConnection): Promise<void> {
  for (const marker of MARKERS) {
    const { outcomes } = await session.ask(statement(`SELECT '${marker}' AS marker`))
    const [answer] = outcomes
    const said = firstCell(answer)
    const isOther = answer?.kind === 'rows' || answer?.kind === 'done'
    if (isOther && said !== marker)
      throw new UsageError(
        `The endpoint answers one statement late: SELECT '${marker}' got the answer to a statement before it.`,
        'Look for a message that it sends twice, or not at all, after one of the first questions.',
      )
  }
}

const MARKERS = ['goldeneye 1', 'goldeneye 2']

/** Tries several types, because a server with a parser of its own may know only some of them. */
async function anyOf(
  can: (sql: string) => Promise<boolean>,
  questions: readonly string[],
): Promise<boolean> {
  for (const question of questions) if (await can(question)) return true
  return false
}

async function succeeds(
  session: ProfileProbeConnection,
  statements: readonly string[],
): Promise<boolean> {
  for (const sql of statements) {
    const { outcomes } = await session.ask(statement(sql))
    if (!outcomes.every(isSuccess)) return false
  }
  return true
}

/** Whether a compile error in a transaction leaves it alive, as DuckDB does, or fails it, as PostgreSQL does. */
async function statusAfterError(
  session: ProfileProbeConnection,
): Promise<Profile['statusAfterError']> {
  await session.ask(statement('BEGIN'))
  const { status } = await session.ask(statement('SELECT goldeneye_no_such_column'))
  await session.ask(statement('ROLLBACK'))
  return status === 'E' ? 'postgres' : 'duckdb'
}

/** Whether the first statement of a simple query stays when the second fails; undefined where that cannot be seen. */
async function batchesOf(
  session: ProfileProbeConnection,
  table: string,
): Promise<Profile['batches']> {
  const insert = `INSERT INTO ${table} VALUES (2)`
  await session.ask(statement(`${insert}; ${insert}`))
  const { outcomes } = await session.ask(statement(`SELECT count(*) FROM ${table} WHERE a = 2`))
  const count = firstCell(outcomes.at(-1))
  return count === '1' ? 'each' : count === '0' ? 'transaction' : undefined
}

/** Where `SELECT 1` has no answer after this time, it is waiting for the other session. */
const READ_TIMEOUT_MS = 10_000

/** False where an open transaction keeps all other sessions waiting, as with a pool of one connection. */
async function answersBeside(session: ProfileProbeConnection): Promise<boolean> {
  const read = statement('SELECT 1')
  // The second session connects before the transaction begins, because its set-up would wait as well.
  await session.askBeside(read, READ_TIMEOUT_MS)
  await session.ask(statement('BEGIN'))
  await session.ask(read)
  const last = (await session.askBeside(read, READ_TIMEOUT_MS)).outcomes.at(-1)
  await session.ask(statement('ROLLBACK'))
  return last?.kind !== 'unknown' || last.reason !== 'timeout'
}

/** Where the second writer of a key has no answer after this time, it is waiting for the first. */
const WRITE_TIMEOUT_MS = 1500

/** Whether a transaction that writes the same key as another open one is answered at once, with success or an error. */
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

/** Whether this process sees a database file that the endpoint makes. */
async function sharesFiles(session: ProfileProbeConnection): Promise<boolean> {
  if (session.files?.kind !== 'shared' || !existsSync(session.files.directory)) return false
  const directory = join(session.files.directory, session.name)
  const file = join(directory, 'probe.duckdb')
  mkdirSync(directory, { recursive: true })
  try {
    const name = `${session.name}_file`
    const statements = [`ATTACH ${quoteString(file)} AS ${name}`, `DETACH ${name}`]
    return (await succeeds(session, statements)) && existsSync(file)
  } finally {
    rmSync(directory, { recursive: true, force: true })
  }
}
