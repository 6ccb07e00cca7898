import {
  type ClientWait,
  CONNECT,
  type Concurrent,
  defineOracle,
  latestOf,
  type Mismatch,
  percentile,
  verdictOf,
  waitsOf,
} from '../../src/building-blocks.js'

/** Shorter waits never count as stalls. */
const STALL_MS_MIN = 1_000
/** A wait may take this many times as long as the work queued before it, to allow for a slow machine. */
const SLOWER_MAX = 5

/** Client groups with at most this many sessions give the uncontended baseline times. */
const FEW = 2

/**
 * A stall is a wait much longer than an idle endpoint would need to process the preceding requests
 * one at a time.
 */
export const noStall = defineOracle({
  name: 'no-stall',
  summary:
    'No concurrent session waits much longer than the server needs for the requests ahead of it.',
  judgesSubjectAlone: true,
  mayMissCanary: true,
  needsRepetition: true,
  appliesTo: ({ concurrent }) =>
    concurrent !== undefined && splitIntoLoadPhases(concurrent) !== undefined,
  judge: ({ concurrent }) => {
    const phases = concurrent && splitIntoLoadPhases(concurrent)
    if (!phases) return verdictOf([])
    const { storm, calm } = phases
    const silentNs = findLastResponseNs(concurrent)
    const unanswered = storm.find(
      ({ outcome, invokedNs }) => outcome?.kind === 'unknown' && invokedNs > silentNs,
    )
    if (unanswered?.outcome?.kind === 'unknown') {
      const because = `the server stopped responding: ${unanswered.outcome.detail}`
      return { kind: 'inconclusive', because, ignored: [] }
    }
    const alone = measureUncontended(calm)
    const stalls = findStalls(storm, alone)
    const lost = storm.find(hasLostConnection)
    const before = stalls.filter(
      ({ wait }) => lost === undefined || wait.completedNs <= lost.completedNs,
    )
    if (lost?.outcome?.kind === 'unknown' && before.length === 0 && stalls.length > 0) {
      const because = `sessions stalled after others had lost their connections: ${lost.outcome.detail}`
      return { kind: 'inconclusive', because, ignored: [] }
    }
    return verdictOf(buildStallMismatches(before, alone))
  },
})

interface Phases {
  readonly storm: readonly ClientWait[]
  readonly calm: readonly ClientWait[]
}

function splitIntoLoadPhases({ clients, ownLoads = [] }: Concurrent): Phases | undefined {
  const groups = clients.map((events, at) => waitsOf(events, ownLoads[at]))
  const sizeOf = (waits: readonly ClientWait[]) => new Set(waits.map(({ session }) => session)).size
  const [storm] = groups.toSorted((a, b) => sizeOf(b) - sizeOf(a))
  const calm = groups.filter((waits) => sizeOf(waits) <= FEW).flat()
  const connects = calm.some(({ what }) => what === CONNECT)
  return storm && sizeOf(storm) > FEW && connects ? { storm, calm } : undefined
}

function findLastResponseNs({ clients }: Concurrent): bigint {
  const answered = clients
    .flatMap((events) => waitsOf(events))
    .filter(({ outcome }) => outcome?.kind !== 'unknown')
  return latestOf(answered.map(({ completedNs }) => completedNs))
}

/** How long each kind of statement takes without contention, in milliseconds. */
interface UncontendedTimes {
  readonly usual: ReadonlyMap<string, number>
  readonly longest: ReadonlyMap<string, number>
}

function measureUncontended(calm: readonly ClientWait[]): UncontendedTimes {
  const whats = [...new Set(calm.map(({ what }) => what))]
  const timesOf = (what: string) =>
    calm
      .filter((one) => one.what === what)
      .map(({ ms }) => ms)
      .sort((a, b) => a - b)
  return {
    usual: new Map(whats.map((what) => [what, percentile(timesOf(what), 0.5)])),
    longest: new Map(whats.map((what) => [what, timesOf(what).at(-1) ?? 0])),
  }
}

/**
 * Measures the other sessions' requests that were in progress when a wait began. A connection
 * attempt waits only for other connection attempts, not for statements.
 */
function measureWorkAhead(
  { session, what, invokedNs, completedNs }: ClientWait,
  all: readonly ClientWait[],
  { usual }: UncontendedTimes,
): { readonly count: number; readonly workMs: number } {
  const before = all.filter(
    (one) =>
      one.session !== session &&
      (one.what === CONNECT) === (what === CONNECT) &&
      one.invokedNs <= invokedNs &&
      one.completedNs > invokedNs &&
      one.completedNs <= completedNs,
  )
  const workMs = before.reduce((sum, one) => sum + (usual.get(one.what) ?? 0), 0)
  return { count: before.length, workMs }
}

type Stall = ReturnType<typeof measureWorkAhead> & { readonly wait: ClientWait }

/** Lists the stalls, longest first. */
function findStalls(storm: readonly ClientWait[], alone: UncontendedTimes): readonly Stall[] {
  return storm
    .filter(({ ms, outcome }) => ms >= STALL_MS_MIN && mayBeStall(outcome))
    .map((wait) => ({ wait, ...measureWorkAhead(wait, storm, alone) }))
    .filter(({ wait, workMs }) => {
      const aloneMs = alone.longest.get(wait.what) ?? 0
      return wait.ms > STALL_MS_MIN + SLOWER_MAX * (aloneMs + workMs)
    })
    .sort((a, b) => b.wait.ms - a.wait.ms)
}

function buildStallMismatches(
  [worst, ...others]: readonly Stall[],
  alone: UncontendedTimes,
): readonly Mismatch[] {
  if (!worst) return []
  const { wait, count, workMs } = worst
  const aloneMs = alone.longest.get(wait.what)
  const right = aloneMs === undefined ? 'not known' : `at most ${Math.round(aloneMs)} ms`
  return [
    {
      kind: 'mismatch',
      mismatch: 'stall',
      code: 'stall',
      facts: { name: wait.what },
      stepIndex: undefined,
      summary: `${wait.what} stalls: ${wait.session} waited ${formatSeconds(wait.ms)} s, with ${others.length} similar waits`,
      reference: `${wait.what} with ${FEW} sessions: ${right}`,
      subject: `${wait.what} in the storm: ${formatSeconds(wait.ms)} s; the ${count} requests ahead of it take ${formatSeconds(workMs)} s if run sequentially`,
      ignored: [],
    },
  ]
}

/**
 * A server that crashes under load drops its connections, and new clients then wait until it has
 * recovered.
 */
function hasLostConnection({ what, outcome }: ClientWait): boolean {
  return what !== CONNECT && outcome?.kind === 'unknown' && outcome.reason === 'connection-lost'
}

/** A rejected or lost connection is not a stall, however long it took. */
function mayBeStall(outcome: ClientWait['outcome']): boolean {
  return outcome?.kind !== 'unknown' || outcome.reason === 'timeout'
}

function formatSeconds(ms: number): string {
  return (ms / 1000).toFixed(1)
}
