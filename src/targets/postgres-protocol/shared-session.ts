import { isSuccess, isTimeout, type Outcome } from '../../core/outcome.js'
import { quoteString } from '../../sql/identifiers.js'
import { OWN_PREFIX, parseOwnName } from '../own-names.js'
import { ANY_CELL, INTEGER_CELL, readShapedRows, readShapedValue } from '../result-shape.js'
import { ConnectFailure } from './connection/connect-failure.js'
import { MAY_BE_REJECTED, PgLink } from './pg-link.js'
import { pollUntil } from './poll.js'
import type { ConnectionSettings } from './settings/connection-settings.js'

/**
 * A separate timeout for these connections and their statements, because the run's deadline may
 * have passed.
 */
const CHECK_TIMEOUT_MS = 2_000
/** Another client's statement may occupy a shared connection. */
const IDENTIFY_TIMEOUT_MS = 30_000
const SECOND_LOGIN_MS = 5_000

/**
 * Outside a transaction, each statement gets a new id, in both DuckDB and PostgreSQL. The cast is
 * needed because not every server can send the id's type.
 */
const TRANSACTION_ID_SQL = 'SELECT txid_current()::VARCHAR'

/** The transaction that a new client inherits, if all clients of a server share one session. */
export type SharedTransaction =
  | { readonly kind: 'none' | 'aborted' }
  /** The server did not respond in time. It may be busy with another client's transaction. */
  | { readonly kind: 'unknown' }
  | { readonly kind: 'open'; readonly number: string | undefined }

/**
 * Detects an inherited transaction. It also compares transaction ids, because a server may track
 * the status per client.
 */
export async function detectSharedTransaction(
  settings: ConnectionSettings,
): Promise<SharedTransaction> {
  const seen = await withNewLink(settings, async (link): Promise<SharedTransaction> => {
    const { outcomes, status } = await link.run(simple('SELECT 1'), LIMITS)
    if (outcomes.some(isTimeout)) return { kind: 'unknown' }
    if (status === 'E' || !outcomes.every(isSuccess)) return { kind: 'aborted' }
    const [number, next] = [
      await link.query(TRANSACTION_ID_SQL, LIMITS),
      await link.query(TRANSACTION_ID_SQL, LIMITS),
    ].map((outcome) => readShapedValue(outcome, INTEGER_CELL))
    const isSame = number !== undefined && number === next
    return status === 'T' || isSame ? { kind: 'open', number } : { kind: 'none' }
  })
  return seen ?? { kind: 'none' }
}

/**
 * Each DuckDB connection has its own temporary database. Two instances may number theirs alike, but
 * they do not count their transactions together.
 */
const CONNECTION_SQL =
  "SELECT database_oid::VARCHAR, txid_current()::VARCHAR FROM duckdb_databases() WHERE database_name = 'temp'"
/** A pool may give two clients the same connection in turn, but not whenever they ask concurrently. */
const CONCURRENT_ROUNDS = 3

/** Whether a new client gets the DuckDB connection of `first`. It writes nothing, and opens no transaction. */
export async function sharesConnection(node: Node, first: PgLink): Promise<boolean> {
  const limits = { ...LIMITS, timeoutMs: IDENTIFY_TIMEOUT_MS }
  const identify = async (link: PgLink, sql: string) => {
    const outcome = await link.query(sql, limits)
    const [connection, transaction] =
      readShapedRows(outcome, [INTEGER_CELL, INTEGER_CELL])?.[0] ?? []
    return { connection, transaction: Number(transaction) }
  }
  const compare = async (sql: string): Promise<boolean | undefined> => {
    const before = await identify(first, sql)
    if (!before.connection) return undefined
    const opening = PgLink.open({
      ...node.settings,
      connectTimeoutMs: node.settings.connectTimeoutMs ?? SECOND_LOGIN_MS,
    })
    const isShared = await withPgLink(opening, async (second) => {
      const other = await identify(second, sql)
      if (other.connection !== before.connection) return false
      const after = await identify(first, sql)
      const steps = [other.transaction - before.transaction, after.transaction - other.transaction]
      // Inside a client's open transaction, the id does not change.
      if (!steps.every((step) => step > 0) && !steps.every((step) => step === 0)) return false
      for (let round = 0; round < CONCURRENT_ROUNDS; round += 1) {
        const [one, two] = await Promise.all([identify(first, sql), identify(second, sql)])
        if (one.connection !== two.connection) return false
      }
      return true
    })
    return isShared === true
  }
  if (ORIGINAL_SETTINGS.get(node)?.path === undefined) {
    const outcome = await first.query('SELECT 1', LIMITS)
    return outcome.kind === 'error' && /transaction is aborted/i.test(outcome.message)
  }
  const isShared = await compare(CONNECTION_SQL)
  if (isShared !== undefined) return isShared
  // The server hides its databases, but a variable belongs to one connection, too.
  const name = `${OWN_PREFIX}connection_${process.pid}`
  if (!isSuccess(await first.query(`SET VARIABLE ${name} = '1'`, limits))) return false
  const seesVariable = await compare(`SELECT getvariable('${name}'), '0'`)
  await first.query(`RESET VARIABLE ${name}`, limits)
  return seesVariable === true
}

/** Returns the ROLLBACK's outcome, or undefined if the connection fails. */
export function rollBackSharedSession(settings: ConnectionSettings): Promise<Outcome | undefined> {
  return withNewLink(settings, (link) => link.query('ROLLBACK', LIMITS))
}

/**
 * Detects an abandoned transaction that blocks all clients, by checking that it stays open for
 * several seconds.
 */
export async function detectAbandonedTransaction(
  settings: ConnectionSettings,
): Promise<SharedTransaction['kind']> {
  const first = await detectSharedTransaction(settings)
  if (first.kind !== 'open') return first.kind
  const { number } = first
  const isOther = (next: SharedTransaction) => next.kind !== 'open' || next.number !== number
  const last = await pollUntil(() => detectSharedTransaction(settings), isOther)
  return last.kind === 'open' && isOther(last) ? 'none' : last.kind
}

/**
 * The original values of the two settings that every goldeneye session changes, as seen by the
 * first connection.
 */
interface OriginalSettings {
  readonly path: string | undefined
  readonly zone: string | undefined
}

/**
 * The settings that each open node must restore. They are per node, because a later run in this
 * process may find different settings or a different server.
 */
const ORIGINAL_SETTINGS = new Map<Node, OriginalSettings>()

type Node = { readonly address: string; readonly settings: ConnectionSettings }
type Ask = (sql: string) => Promise<Outcome>

/**
 * Saves the settings before goldeneye changes them. Reuses the values of an open node with the same
 * address, which may have changed them already.
 */
export async function saveOriginalSettings(node: Node, ask: Ask): Promise<void> {
  const earlier = () =>
    [...ORIGINAL_SETTINGS].find(([{ address }]) => address === node.address)?.[1]
  const found = earlier() ?? (await readSettings(ask))
  ORIGINAL_SETTINGS.set(node, earlier() ?? found)
}

async function readSettings(ask: Ask): Promise<OriginalSettings> {
  const path = await queryCurrentSetting('search_path', ask)
  const zone = path === undefined ? undefined : await queryCurrentSetting('TimeZone', ask)
  // A killed run may have left its own search path behind.
  return { path: isOwn(path) ? '' : path, zone }
}

/**
 * The statements that return a session to the search path that new clients had before the run. RESET
 * comes first, because a server that ignores the SET would stay in a database that is then detached.
 */
export function buildSearchPathReset(node: Node): readonly string[] {
  const path = ORIGINAL_SETTINGS.get(node)?.path
  return ['RESET search_path', ...(path ? [`SET search_path = ${quoteString(path)}`] : [])]
}

export function forgetSettings(node: Node): void {
  ORIGINAL_SETTINGS.delete(node)
}

/**
 * Restores the original settings if a new client sees goldeneye's, which happens when clients share
 * a session. The time zone is restored only at the end. Returns false if the login fails.
 */
export async function restoreSettings(node: Node, isEnd: boolean): Promise<boolean> {
  const { path, zone } = ORIGINAL_SETTINGS.get(node) ?? {}
  if (path === undefined) return true
  const isRestored = await withNewLink(node.settings, async (link) => {
    const ask: Ask = (sql) => link.query(sql, LIMITS)
    const now = await queryCurrentSetting('search_path', ask)
    // DuckDB moves a session to `main` when its current schema is dropped.
    if (isOwn(now) || (now === 'main' && path !== now))
      await ask(`SET search_path = ${quoteString(path)}`)
    if (isEnd && zone && (await queryCurrentSetting('TimeZone', ask)) !== zone)
      await ask(`SET TimeZone = ${quoteString(zone)}`)
    return true
  })
  return isRestored ?? false
}

function isOwn(path = ''): boolean {
  return path.split(/[".,\s]/).some((name) => parseOwnName(name) !== undefined)
}

/**
 * Qualifies the function, because DuckDB resolves no unqualified function once the default database
 * is detached.
 */
async function queryCurrentSetting(name: string, ask: Ask): Promise<string | undefined> {
  const answer = await ask(`SELECT system.main.current_setting('${name}')`)
  // Some endpoints send an empty string as NULL.
  return readShapedValue(answer, ANY_CELL)
}

const LIMITS = {
  timeoutMs: CHECK_TIMEOUT_MS,
  cancelGraceMs: 0,
  expects: [...MAY_BE_REJECTED, 'timeout'],
} as const

const simple = (text: string) => ({ text, delivery: 'simple', parameters: [] }) as const

/** Skips session setup, which would fail in an aborted transaction. */
function withNewLink<T>(settings: ConnectionSettings, act: (link: PgLink) => Promise<T>) {
  return withPgLink(PgLink.open({ ...settings, over: AbortSignal.timeout(CHECK_TIMEOUT_MS) }), act)
}

/** Runs `act` on a connection and closes it. Returns undefined if the connection fails. */
export async function withPgLink<T>(opening: Promise<PgLink>, act: (link: PgLink) => Promise<T>) {
  try {
    const link = await opening
    return await act(link).finally(() => link.close())
  } catch (error) {
    if (error instanceof ConnectFailure) return undefined
    throw error
  }
}
