import { isSuccess, type Outcome } from '../../model/outcome.js'
import { quoteString } from '../../sql/identifiers.js'
import { firstCell } from '../first-cell.js'
import { OWN_PREFIX } from '../own-names.js'
import { askUntil } from './agreement.js'
import { ConnectFailure } from './connection/connect-failure.js'
import { PgLink } from './pg-link.js'
import { addressOf, type ConnectionSettings } from './settings/connection-settings.js'

/** For the connection and all that is asked on it: the time of the run may be over by now. */
const LOOK_MS_MAX = 2_000

/** In DuckDB and PostgreSQL each statement outside of a transaction has another number. */
const NUMBER = 'SELECT txid_current()'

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
  /** Whether a new client has ever found goldeneye's search path. Then all clients share the settings. */
  isShared?: true
}

/** By address, because a later connection may find what goldeneye has set. */
const FOUND = new Map<string, FoundSettings>()

/** Reads the settings before goldeneye changes any. A server may close the connection at that. */
export async function noteSettings(settings: ConnectionSettings, link: PgLink): Promise<void> {
  const address = addressOf(settings)
  if (FOUND.has(address)) return
  const path = await settingOf('search_path', link)
  const zone = path === undefined ? undefined : await settingOf('TimeZone', link)
  // A killed run may have left its own.
  if (!FOUND.has(address)) FOUND.set(address, { path: isOwn(path) ? '' : path, zone })
}

/** Sets the search path back where all clients share it. The time zone is needed until the end. */
export async function restoreSettings(settings: ConnectionSettings, isEnd: boolean): Promise<void> {
  const found = FOUND.get(addressOf(settings))
  if (found?.path === undefined) return
  const { path, zone } = found
  await onNewLink(settings, async (link) => {
    if (isOwn(await settingOf('search_path', link))) {
      found.isShared = true
      await link.query(`SET search_path = ${quoteString(path)}`, LIMITS)
    }
    if (isEnd && found.isShared && zone)
      await link.query(`SET TimeZone = ${quoteString(zone)}`, LIMITS)
  })
}

function isOwn(path: string | undefined): boolean {
  return path?.includes(OWN_PREFIX) === true
}

/** Without its catalog, DuckDB finds no function once the default database is detached. */
async function settingOf(name: string, link: PgLink): Promise<string | undefined> {
  const answer = await link.query(`SELECT system.main.current_setting('${name}')`, LIMITS)
  // Some endpoints send an empty text as NULL.
  return answer.kind === 'rows' ? (firstCell(answer) ?? '') : undefined
}

const LIMITS = { timeoutMs: LOOK_MS_MAX, cancelGraceMs: 0 }

const simple = (text: string) => ({ text, delivery: 'simple', parameters: [] }) as const

/** The connection is not set up, because an aborted transaction would refuse that, too. */
async function onNewLink<T>(
  settings: ConnectionSettings,
  act: (link: PgLink) => Promise<T>,
): Promise<T | undefined> {
  try {
    const link = await PgLink.open({ ...settings, over: AbortSignal.timeout(LOOK_MS_MAX) })
    try {
      return await act(link)
    } finally {
      await link.close()
    }
  } catch (error) {
    if (error instanceof ConnectFailure) return undefined
    throw error
  }
}
