import { isSuccess, type Outcome } from '../../model/outcome.js'
import { quoteString } from '../../sql/identifiers.js'
import { firstCell } from '../first-cell.js'
import { readOwnName } from '../own-names.js'
import { askUntil } from './agreement.js'
import { ConnectFailure } from './connection/connect-failure.js'
import { PgLink } from './pg-link.js'
import type { ConnectionSettings } from './settings/connection-settings.js'

/** For the connection and all that is asked on it: the time of the run may be over by now. */
const LOOK_MS_MAX = 2_000

/** In DuckDB and PostgreSQL each statement outside of a transaction has another number. Not every server can send its type. */
const NUMBER = 'SELECT txid_current()::VARCHAR'

/** The open transaction in which a new client finds itself, where all clients of a server share a session. */
export type SharedTransaction =
  | { readonly kind: 'none' | 'aborted' }
  | { readonly kind: 'open'; readonly number: string | undefined }

/** The status alone does not tell, because a server may keep one for each client. */
export async function sharedTransaction(settings: ConnectionSettings): Promise<SharedTransaction> {
  const seen = await onNewLink(settings, async (link): Promise<SharedTransaction> => {
    const { outcomes, status } = await link.run(simple('SELECT 1'), LIMITS)
    if (status === 'E' || !outcomes.every(isSuccess)) return { kind: 'aborted' }
    const [number, next] = [await link.query(NUMBER, LIMITS), await link.query(NUMBER, LIMITS)]
    const isSame = firstCell(number) !== undefined && firstCell(number) === firstCell(next)
    return status === 'T' || isSame ? { kind: 'open', number: firstCell(number) } : { kind: 'none' }
  })
  return seen ?? { kind: 'none' }
}

/** Gives the answer; undefined where no connection can be made. */
export function rollBackShared(settings: ConnectionSettings): Promise<Outcome | undefined> {
  return onNewLink(settings, (link) => link.query('ROLLBACK', LIMITS))
}

/** Whether an open transaction that nobody will end is in the way of all clients. It is watched for some seconds. */
export async function abandonedTransaction(
  settings: ConnectionSettings,
): Promise<SharedTransaction['kind']> {
  const first = await sharedTransaction(settings)
  if (first.kind !== 'open') return first.kind
  const { number } = first
  const isOther = (next: SharedTransaction) => next.kind !== 'open' || next.number !== number
  const last = await askUntil(() => sharedTransaction(settings), isOther)
  return last.kind === 'open' && isOther(last) ? 'none' : last.kind
}

/** The two settings that every session of goldeneye changes, as the first connection to an endpoint has found them. */
interface FoundSettings {
  readonly path: string | undefined
  readonly zone: string | undefined
}

/** What each open node has to set back. A later run of the same process may find other settings, or another server. */
const FOUND = new Map<Node, FoundSettings>()

type Node = { readonly address: string; readonly settings: ConnectionSettings }
type Ask = (sql: string) => Promise<Outcome>

/** Reads the settings before goldeneye changes any. An open node of the same address may have changed them already. */
export async function noteSettings(node: Node, ask: Ask): Promise<void> {
  const earlier = () => [...FOUND].find(([{ address }]) => address === node.address)?.[1]
  const found = earlier() ?? (await readSettings(ask))
  FOUND.set(node, earlier() ?? found)
}

async function readSettings(ask: Ask): Promise<FoundSettings> {
  const path = await settingOf('search_path', ask)
  const zone = path === undefined ? undefined : await settingOf('TimeZone', ask)
  // A killed run may have left its own.
  return { path: isOwn(path) ? '' : path, zone }
}

export function forgetSettings(node: Node): void {
  FOUND.delete(node)
}

/** Sets back what a new client finds of goldeneye's settings, where all clients share them. The time zone is needed until the end. */
export async function restoreSettings(node: Node, isEnd: boolean): Promise<void> {
  const { path, zone } = FOUND.get(node) ?? {}
  if (path === undefined) return
  await onNewLink(node.settings, async (link) => {
    const ask: Ask = (sql) => link.query(sql, LIMITS)
    const now = await settingOf('search_path', ask)
    // DuckDB moves a session to `main` when its current schema is dropped.
    if (isOwn(now) || (now === 'main' && path !== now))
      await ask(`SET search_path = ${quoteString(path)}`)
    if (isEnd && zone && (await settingOf('TimeZone', ask)) !== zone)
      await ask(`SET TimeZone = ${quoteString(zone)}`)
  })
}

function isOwn(path = ''): boolean {
  return path.split(/[".,\s]/).some((name) => readOwnName(name) !== undefined)
}

/** Without its catalog, DuckDB finds no function once the default database is detached. */
async function settingOf(name: string, ask: Ask): Promise<string | undefined> {
  const answer = await ask(`SELECT system.main.current_setting('${name}')`)
  // Some endpoints send an empty text as NULL.
  return answer.kind === 'rows' ? (firstCell(answer) ?? '') : undefined
}

const LIMITS = { timeoutMs: LOOK_MS_MAX, cancelGraceMs: 0 }

const simple = (text: string) => ({ text, delivery: 'simple', parameters: [] }) as const

/** The connection is not set up, because an aborted transaction would refuse that, too. */
function onNewLink<T>(settings: ConnectionSettings, act: (link: PgLink) => Promise<T>) {
  return onLink(PgLink.open({ ...settings, over: AbortSignal.timeout(LOOK_MS_MAX) }), act)
}

/** Uses a connection and closes it. Undefined where it cannot be made. */
export async function onLink<T>(opening: Promise<PgLink>, act: (link: PgLink) => Promise<T>) {
  try {
    const link = await opening
    return await act(link).finally(() => link.close())
  } catch (error) {
    if (error instanceof ConnectFailure) return undefined
    throw error
  }
}
