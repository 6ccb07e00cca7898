import {
  type ClientCall,
  defineProgram,
  isSuccess,
  readArguments,
  statement,
} from '../../../src/building-blocks.js'
import {
  type Client,
  type ClientRoutine,
  runRoutineUntil,
  sendCheckedQuery,
  sendOrThrow,
  waitMilliseconds,
  withConnection,
} from './client-routines.js'
import { newStorm, type Storm } from './storm.js'
import { buildSessionDatabaseSql, buildSessionStateQuery, type PlaceTexts } from './texts.js'

const DEFAULTS = {
  /** Makes this session's names and values unique across all phases. */
  number: 0,
  /** The number of times that the session connects. */
  cycles: 1,
  startMs: 0,
  pauseMs: 0,
  /**
   * Before reconnecting, wait until this many sessions have finished the same cycle. 0 disables the
   * barrier.
   */
  meets: 0,
  /** If the endpoint is unreachable, retry until the phase ends. */
  patient: false,
  /** Stop once any login fails, to leave a full server to its other clients. */
  yields: false,
  /** Leave the last database attached. */
  keeps: false,
  schemas: false,
  files: false,
}

type SessionArgs = typeof DEFAULTS

const BARRIER_POLL_MS = 20
const RETRY_MS = 500
/** The maximum number of attempts to reconnect and drop what the session created. */
const CLEANUP_ATTEMPTS_MAX = 5
/** Both PostgreSQL and DuckDB know these time zones. */
const ZONES = 12

export const stormSession = defineProgram({
  name: 'storm-session',
  summary: 'Repeatedly connects, attaches a database, uses it, detaches it and disconnects.',
  connects: true,
  // Other oracles judge its waits and missing objects.
  expects: ['timeout', 'catalog', 'binder'],
  read: (args) => readArguments('storm-session', args, DEFAULTS),
  start: runStormSession,
})

function* runStormSession(args: SessionArgs, { share }: ClientCall): Client {
  const storm = share(newStorm)
  if (storm.isAway) return
  const isOver = () => storm.isOver
  const held: HeldPlace = { place: undefined }
  yield* waitMilliseconds(args.startMs)
  for (let cycle = 0; cycle < args.cycles && !isOver(); cycle += 1) {
    if (cycle > 0) yield* waitMilliseconds(args.pauseMs)
    if (cycle > 0) yield* waitAtBarrier(storm, args.meets * cycle)
    if (isOver() || (args.yields && storm.isFull)) break
    let isLoggedIn = false
    const onConnected = () => {
      isLoggedIn = true
      storm.connected += 1
      return runRoutineUntil(isOver, runCycle(args, cycle, { storm, held }))
    }
    yield* withConnection(onConnected)
    while (args.patient && storm.connected === 0 && !isOver()) {
      yield* waitMilliseconds(RETRY_MS)
      yield* withConnection(onConnected)
    }
    storm.isFull ||= args.yields && !isLoggedIn
    storm.arrived += 1
  }
  if (!args.keeps) yield* detachHeldWithRetries(held, isOver)
  storm.ended += 1
}

function* waitAtBarrier(storm: Storm, count: number): ClientRoutine<void> {
  while (storm.arrived < count && !storm.isOver && !storm.isFull)
    yield* waitMilliseconds(BARRIER_POLL_MS)
}

interface HeldPlace {
  place: PlaceTexts | undefined
}

interface Visited {
  readonly storm: Storm
  readonly held: HeldPlace
}

function* detachHeldDatabase(held: HeldPlace): ClientRoutine<void> {
  const { place } = held
  held.place = undefined
  if (place) yield* sendOrThrow(place.detach)
}

/**
 * Drops the session's last database, which would otherwise look like a leak. A retry may reach a
 * node that is still up.
 */
function* detachHeldWithRetries(held: HeldPlace, isOver: () => boolean): ClientRoutine<void> {
  for (let left = CLEANUP_ATTEMPTS_MAX; left > 0 && held.place && !isOver(); left -= 1) {
    yield* withConnection(() => detachHeldDatabase(held))
    if (held.place) yield* waitMilliseconds(RETRY_MS)
  }
}

/**
 * The work of one connection. A session cannot detach the database that it is using, so the next
 * connection does that.
 */
function* runCycle(
  args: SessionArgs,
  cycle: number,
  { storm, held }: Visited,
): ClientRoutine<void> {
  const { number } = args
  const place = buildCycleDatabaseSql(args, cycle)
  const zone = `Etc/GMT+${number % ZONES}`
  const value = `${number}`
  yield* sendCheckedQuery('new session', buildSessionStateQuery(args))
  yield* detachHeldDatabase(held)
  yield* sendOrThrow(`SET TimeZone = '${zone}'`)
  yield* sendOrThrow(`CREATE TEMPORARY TABLE mine AS SELECT ${number} AS i`)
  yield* sendOrThrow(place.attach)
  held.place = place
  yield* sendOrThrow(place.createTable)
  yield* sendOrThrow(place.insert)
  yield* sendOrThrow(place.use)
  yield* sendCheckedQuery('own place', buildSessionStateQuery(args), [place.name, zone])
  yield* sendCheckedQuery(
    'own table',
    statement(place.read, { delivery: 'prepared', expect: 'ok' }),
    [value],
  )
  yield* sendCheckedQuery('own temporary table', 'SELECT i FROM mine', [value])
  if (storm.canDiscard) storm.canDiscard = yield* discardSessionState(args)
}

/**
 * Resets the session as a pool does before it reuses a connection. Returns false if the endpoint
 * does not support DISCARD ALL.
 */
function* discardSessionState(args: SessionArgs): ClientRoutine<boolean> {
  const { outcomes } = yield {
    kind: 'send',
    statement: statement('DISCARD ALL'),
    expects: ['rejection'],
  }
  if (outcomes.every(isSuccess))
    yield* sendCheckedQuery('discarded session', buildSessionStateQuery(args))
  return outcomes.every(({ kind }) => kind !== 'error')
}

function buildCycleDatabaseSql(args: SessionArgs, cycle: number): PlaceTexts {
  const { number } = args
  return buildSessionDatabaseSql(`s${number}_${cycle}`, number, args)
}
