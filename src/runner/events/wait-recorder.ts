import { type ClientWait, latestOf, percentile } from '../../compare/waits.js'
import { type ClientGroup, CONNECT } from '../../core/client.js'
import { isSuccess } from '../../core/outcome.js'
import type { CaseId } from '../../core/plan.js'
import type { EventBody } from '../../report/events.js'
import { buildNote } from '../../report/note.js'
import { roundToTenths } from '../../report/numbers.js'
import { summarizeFailure } from './client-counts.js'
import { collectGroupWaits, findEarliestInvokedNs, summarizeGroupLoad } from './client-load.js'
import { buildFaultsCausedEvent } from './faults-caused.js'

/** The maximum number of waits per event. DuckDB reads JSON objects of up to 16 MB. */
const GROUP_WAITS_MAX = 100_000
/** The maximum number of waits per run, because reports hold all events in memory. */
const RUN_WAITS_MAX = 400_000
/** Waits at or above this quantile are always kept when sampling. */
const LONG_WAIT_QUANTILE = 0.99

export class WaitRecorder {
  private left = RUN_WAITS_MAX

  /** The latest case in which the endpoint stopped responding to all sessions. */
  private silentIn: string | undefined
  /** The latest case in which connections were refused, and its number of sessions. */
  private refusing: { readonly where: string; readonly sessions: number } | undefined

  constructor(
    private readonly emit: (event: EventBody) => void,
    private readonly target: string,
  ) {}

  record(id: CaseId, { at, ...group }: ClientGroup): void {
    const caused = buildFaultsCausedEvent(id, { at, ...group })
    if (caused) this.emit(caused)
    const { workload, index } = id
    const waited = collectGroupWaits(group)
    if (!waited) return
    const where = `${workload} #${index}`
    const isSilent = this.reportSilence(where, waited.waits)
    // Refused connections are expected if a fault was injected.
    if (!isSilent && !caused) this.reportRefusedConnections(where, waited.waits)
    const chosen = sampleWaits(waited.waits)
    const waits = chosen.length > this.left ? [] : chosen
    this.left -= waits.length
    const zeroNs = findEarliestInvokedNs(waited.waits)
    this.emit({
      type: 'clients-waited',
      workload,
      index,
      at,
      load: summarizeGroupLoad(waited),
      waits: waits.map((one) => toRecordedWait(one, zeroNs)),
    })
  }

  /**
   * Reports that the endpoint stopped responding. It may never be contacted after this case, so
   * nothing else would notice.
   */
  private reportSilence(where: string, waits: readonly ClientWait[]): boolean {
    const because = findSilenceReason(waits)
    if (because === undefined) return false
    if (this.silentIn !== where)
      this.emitIncident(`in ${where} the server stopped responding to all clients: ${because}`)
    this.silentIn = where
    return true
  }

  /**
   * Reports refused connections. Otherwise a server at its connection limit would appear to have
   * handled all sessions.
   */
  private reportRefusedConnections(where: string, waits: readonly ClientWait[]): void {
    const connects = waits.filter((one) => one.what === CONNECT && !isCut(one))
    const refused = connects.flatMap(({ outcome }) =>
      outcome && !isSuccess(outcome) ? [summarizeFailure(outcome)] : [],
    )
    const sessions = new Set(waits.map(({ session }) => session)).size
    // A few sessions run before the storm. A refusal among them must not suppress the report for
    // the storm itself.
    const reportedSessions = this.refusing?.where === where ? this.refusing.sessions : 0
    if (refused.length === 0 || sessions <= reportedSessions) return
    this.refusing = { where, sessions }
    const because = [...new Set(refused)].join('; ')
    this.emitIncident(
      `in ${where} ${refused.length} of ${connects.length} connection attempts failed, so there were fewer than ${sessions} concurrent sessions: ${because}`,
    )
  }

  private emitIncident(detail: string): void {
    this.emit(buildNote(this.target, detail))
  }
}

/**
 * Returns why the last request got no response, if it started after the server's last response to
 * any session. A single closed session does not count as silence.
 */
function findSilenceReason(waits: readonly ClientWait[]): string | undefined {
  const answeredNs = latestOf(waits.filter(isAnswered).map((one) => one.completedNs))
  const { outcome, what } = waits.findLast((one) => one.invokedNs > answeredNs && !isCut(one)) ?? {}
  if (outcome?.kind !== 'unknown') return undefined
  const affectsAllSessions =
    what === CONNECT || outcome.isSent === false || outcome.reason === 'timeout'
  return affectsAllSessions ? outcome.detail : undefined
}

/** A statement that was sent and then cut off by the run's deadline also counts as answered. */
function isAnswered(wait: ClientWait): boolean {
  const { outcome } = wait
  return outcome?.kind !== 'unknown' || (isCut(wait) && outcome.isSent !== false)
}

function isCut({ outcome }: ClientWait): boolean {
  return outcome?.kind === 'unknown' && outcome.isCut === true
}

/** Returns all waits or, if there are too many, the longest ones and a sample of the rest. */
function sampleWaits(waits: readonly ClientWait[]): readonly ClientWait[] {
  const every = Math.ceil(waits.length / GROUP_WAITS_MAX)
  if (every <= 1) return waits
  const times = waits.map(({ ms }) => ms).sort((a, b) => a - b)
  const longMs = percentile(times, LONG_WAIT_QUANTILE)
  return waits.filter(({ ms }, at) => at % every === 0 || ms >= longMs)
}

function toRecordedWait({ session, what, invokedNs, ms, outcome }: ClientWait, zeroNs: bigint) {
  return {
    session,
    what,
    atMs: roundToTenths(Number(invokedNs - zeroNs) / 1e6),
    ms: roundToTenths(ms),
    ...(outcome && !isSuccess(outcome) && { because: summarizeFailure(outcome) }),
  }
}
