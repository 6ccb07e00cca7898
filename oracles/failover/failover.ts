import {
  agree,
  buildGap,
  buildInconclusive,
  type ClientEvent,
  defineOracle,
  describeOutcome,
  distinctAnomalies,
  type FaultEvent,
  type FaultRecord,
  isSuccess,
  type Mismatch,
  mismatchesIn,
  type Outcome,
  type Verdict,
  verdictOf,
} from '../../src/building-blocks.js'
import { findLostSnapshots } from '../lake-model/lost-snapshots.js'
import {
  addRound,
  collectWrites,
  describeFault,
  describeRound,
  findEndOfFault,
  listFaultEvents,
  listNotes,
  type Write,
} from './history.js'
import { findLateResumption } from './resumption.js'
import { describeStall } from './stall.js'

/**
 * A fault tests something only if clients were active: a write must have been acknowledged within
 * this time before it.
 */
const BEFORE_NS = 1_000_000_000n
/**
 * The longest allowed time without an acknowledged write. If most nodes are up, faults are repaired
 * only once clients can write again, or after two minutes.
 */
const SILENCE_NS_MAX = 60_000_000_000n

export const failover = defineOracle({
  name: 'failover',
  summary: 'Clients were writing when a node failed, and could write again afterward.',
  judgesSubjectAlone: true,
  mayMissCanary: true,
  appliesTo: ({ concurrent, subject }) =>
    subject.faults !== undefined || listFaultEvents(concurrent?.clients.flat() ?? []).length > 0,
  judge: (evidence) => {
    const { concurrent, subject } = evidence
    if (subject.faults) return judgeFaultSteps(subject.faults, findLostSnapshots(evidence))
    const events = concurrent?.clients.flat() ?? []
    const faults = listFaultEvents(events)
    const writes = collectWrites(events)
    const failures = faults.filter(({ outcome }) => !isSuccess(outcome))
    const [failed] = failures
    // A failed `start` leaves the node down, which the repair then shows.
    const judged = failed?.action === 'start' ? failures : failures.slice(0, 1)
    const episodes = splitIntoFaultEpisodes(faults)
    // After a failed command, the state of the cluster is unknown.
    const verdicts = episodes
      .slice(0, failed && episodes.findIndex((episode) => episode.includes(failed)))
      .map((episode) => ({ episode, verdict: judgeEpisode(episode, writes, events) }))
    const recovered = verdicts.flatMap(({ episode, verdict }) =>
      verdict.kind === 'agree' ? episode : [],
    )
    const inRound = (verdict: Verdict, atNs = 0n) => addRound(verdict, describeRound(events, atNs))
    const all = [
      ...judged.map((one) => inRound(judgeFailedCommand(one, events), one.invokedNs)),
      ...listNotes(events, 'stall').flatMap(({ node, detail, atNs }) =>
        node === undefined
          ? []
          : inRound(buildFailoverMismatch('writes-not-resumed', 'repair', detail), atNs),
      ),
      ...verdicts.map(({ verdict, episode }) => inRound(verdict, episode.at(-1)?.invokedNs)),
      findLateResumption(recovered, events, writes) ?? agree(),
    ]
    const found = distinctAnomalies(all.flatMap(mismatchesIn))
    if (found.length > 0) return verdictOf(found)
    // One fault without load does not void the others of its series.
    const idle =
      recovered.length > 0
        ? verdicts.flatMap(({ episode }) => explainIdleEpisode(episode, writes) ?? [])
        : []
    const gaps = idle.map((because) =>
      buildGap('masked', 'statement', 'a fault under load', because),
    )
    return (
      all.find((one) => one.kind === 'inconclusive' && !idle.includes(one.because)) ?? agree(gaps)
    )
  },
})

/** A step that repeats its fault counts as verified if the last attempt is. */
function judgeFaultSteps(faults: readonly FaultRecord[], losses: readonly Mismatch[]): Verdict {
  const describe = ({ action, nodes }: FaultRecord): string =>
    [action, ...nodes.map(({ name }) => name)].join(' ')
  const found = faults.flatMap((one, at) => {
    if (!one.failure) return []
    const mismatch = buildFailoverMismatch(one.failure.code, describe(one), one.failure.detail)
    const round = faults.length > 1 ? `round ${at + 1} (${describe(one)})` : undefined
    return mismatchesIn(addRound(mismatch, round))
  })
  found.unshift(...losses)
  const failed = faults.find(
    ({ unverified, stepIndex }, at) =>
      unverified !== undefined && faults[at + 1]?.stepIndex !== stepIndex,
  )
  return failed && found.length === 0
    ? buildInconclusive(`${describe(failed)}: ${failed.unverified}`)
    : verdictOf(distinctAnomalies(found))
}

function judgeFailedCommand(fault: FaultEvent, events: readonly ClientEvent[]): Verdict {
  const outcome = describeFaultOutcome(fault.outcome)
  return fault.action === 'repair'
    ? buildFailoverMismatch(
        'no-recovery',
        describeFault(fault),
        describeStall(outcome, events, fault),
      )
    : buildInconclusive(`${describeFault(fault)}: ${outcome}`)
}

function judgeEpisode(
  episode: readonly FaultEvent[],
  writes: readonly Write[],
  events: readonly ClientEvent[],
): Verdict {
  const [last] = episode.slice(-1) as [FaultEvent]
  const awake = episode.find((fault) =>
    hasWritesDuringPause(fault, findEndOfFault(fault, episode) ?? last, writes),
  )
  if (awake) return buildInconclusive(`${describeFault(awake)}: the node kept acknowledging writes`)
  const idle = explainIdleEpisode(episode, writes)
  // A stall counts even without load, if the server has coped with an earlier fault.
  const repair = listFaultEvents(events).find(({ action }) => action === 'repair')
  const hasCoped =
    repair &&
    repair !== last &&
    writes.some((one) => one.isAcknowledged && one.invokedNs > repair.completedNs)
  if (idle !== undefined && !hasCoped) return buildInconclusive(idle)
  const found: Mismatch[] = []
  const silent = findFaultWithoutTakeover(episode, writes)
  if (silent)
    found.push(
      buildFailoverMismatch(
        'no-takeover',
        describeFault(silent),
        describeStall('writes resumed only after the fault was undone', events, silent),
      ),
    )
  if (!writes.some((one) => one.isAcknowledged && one.invokedNs > last.completedNs))
    found.push(
      buildFailoverMismatch(
        'writes-not-resumed',
        describeFault(last),
        describeStall('no write is acknowledged', events, last),
      ),
    )
  return idle !== undefined && found.length === 0 ? buildInconclusive(idle) : verdictOf(found)
}

function explainIdleEpisode(
  episode: readonly FaultEvent[],
  writes: readonly Write[],
): string | undefined {
  const reasons = episode.map((fault) => explainIdleClients(fault, writes))
  return reasons.includes(undefined) ? undefined : reasons[0]
}

/** Splits the faults into episodes, each ending with a repair. */
function splitIntoFaultEpisodes(faults: readonly FaultEvent[]): readonly (readonly FaultEvent[])[] {
  const episodes: FaultEvent[][] = [[]]
  for (const fault of faults) {
    episodes.at(-1)?.push(fault)
    if (fault.action === 'repair') episodes.push([])
  }
  return episodes.filter(({ length }) => length > 0)
}

/** Returns the fault after which no other node took over until the repair. */
function findFaultWithoutTakeover(episode: readonly FaultEvent[], writes: readonly Write[]) {
  const undone = episode.find(({ action }) => action === 'repair')
  const faults = episode.filter((fault) => fault !== undone)
  const [last] = faults.slice(-1)
  if (!undone || !last || undone.invokedNs - last.completedNs < SILENCE_NS_MAX) return undefined
  const isBetween = ({ isAcknowledged, completedNs }: Write) =>
    isAcknowledged && completedNs > last.completedNs && completedNs < undone.invokedNs
  return writes.some(isBetween) ? undefined : faults.findLast(({ node }) => node !== undefined)
}

/** A signal may take this long to stop every process of a node. */
const PAUSE_DELAY_NS = 1_000_000_000n

/** An overloaded node can look paused for a moment. Writes that it acknowledges before the repair show that it was not. */
function hasWritesDuringPause(
  fault: FaultEvent,
  repair: FaultEvent,
  writes: readonly Write[],
): boolean {
  const isDuringPause = ({ invokedNs, completedNs }: Write) =>
    invokedNs > fault.completedNs + PAUSE_DELAY_NS && completedNs < repair.invokedNs
  return (
    fault.action === 'pause' &&
    writes.some((one) => one.node === fault.node && one.isAcknowledged && isDuringPause(one))
  )
}

/** Explains why a fault tested nothing. Returns undefined if clients were writing. */
function explainIdleClients(fault: FaultEvent, writes: readonly Write[]): string | undefined {
  const { invokedNs, completedNs } = fault
  const isBefore = (one: Write) =>
    one.isAcknowledged && one.completedNs < invokedNs && one.completedNs > invokedNs - BEFORE_NS
  const isUnderWay = (one: Write) => one.invokedNs < completedNs && one.completedNs > invokedNs
  if (!writes.some(isBefore))
    return `no write was acknowledged in the second before ${describeFault(fault)}`
  return writes.some(isUnderWay) ? undefined : `no write was in progress at ${describeFault(fault)}`
}

/** A fault's error comes from a shell command, so it has no class or SQLSTATE. */
function describeFaultOutcome(outcome: Outcome): string {
  return outcome.kind === 'error' ? outcome.message : describeOutcome(outcome)
}

const SUMMARIES = {
  'no-recovery': 'the cluster does not recover',
  'no-takeover': 'no client can write',
  'writes-not-resumed': 'writes do not resume',
} as const

function buildFailoverMismatch(
  code: keyof typeof SUMMARIES,
  name: string,
  subject: string,
): Mismatch {
  const summary = `${SUMMARIES[code]} after ${name}`
  const sides = { reference: 'clients can write again', subject }
  return {
    kind: 'mismatch',
    mismatch: 'stall',
    stepIndex: undefined,
    code,
    facts: { name },
    summary,
    ...sides,
    ignored: [],
  }
}
