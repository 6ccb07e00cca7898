import { type ClientWait, latestOf, percentile } from '../../judge/waits.js'
import { type ClientGroup, CONNECT } from '../../model/client.js'
import { isSuccess } from '../../model/outcome.js'
import type { CaseId } from '../../model/plan.js'
import type { EventBody } from '../../report/events.js'
import { inTenths } from '../../report/numbers.js'
import { inShort } from './client-counts.js'
import { beginningOf, loadOf, waitedBy } from './client-load.js'
import { faultsCaused } from './faults-caused.js'

/** The most waits in one event. DuckDB reads JSON objects of up to 16 MB. */
const GROUP_WAITS_MAX = 100_000
/** The most waits of a whole run, because its reports hold all events in memory. */
const RUN_WAITS_MAX = 400_000
/** Waits that are as long as this share of all are recorded in any case. */
const LONG_SHARE = 0.99

export class WaitRecorder {
  private left = RUN_WAITS_MAX

  /** The case in which the endpoint was last seen to answer nobody. */
  private silentIn: string | undefined
  /** The case in which connections were last not opened, and how many sessions there were then. */
  private refusing: { readonly where: string; readonly sessions: number } | undefined

  constructor(
    private readonly emit: (event: EventBody) => void,
    private readonly target: string,
  ) {}

  record(id: CaseId, { at, ...group }: ClientGroup): void {
    const caused = faultsCaused(id, { at, ...group })
    if (caused) this.emit(caused)
    const { workload, index } = id
    const waited = waitedBy(group)
    if (!waited) return
    const where = `${workload} #${index}`
    const isSilent = this.tellSilence(where, waited.waits)
    // A node that is made to fail refuses connections.
    if (!isSilent && !caused) this.tellRefusals(where, waited.waits)
    const chosen = thinned(waited.waits)
    const waits = chosen.length > this.left ? [] : chosen
    this.left -= waits.length
    const zeroNs = beginningOf(waited.waits)
    this.emit({
      type: 'clients-waited',
      workload,
      index,
      at,
      load: loadOf(waited),
      waits: waits.map((one) => recorded(one, zeroNs)),
    })
  }

  /** An endpoint that has ended may not be asked for anything after this case. */
  private tellSilence(where: string, waits: readonly ClientWait[]): boolean {
    const because = lastWordsOf(waits)
    if (because === undefined) return false
    if (this.silentIn !== where) this.tell(`in ${where} it stopped answering anybody: ${because}`)
    this.silentIn = where
    return true
  }

  /** Without this, a full server would seem to have stood a storm of all sessions. */
  private tellRefusals(where: string, waits: readonly ClientWait[]): void {
    const connects = waits.filter((one) => one.what === CONNECT && !isCut(one))
    const refused = connects.flatMap(({ outcome }) =>
      outcome && !isSuccess(outcome) ? [inShort(outcome)] : [],
    )
    const sessions = new Set(waits.map(({ session }) => session)).size
    // A few sessions come before the storm. That one of them was refused says nothing of the storm itself.
    const told = this.refusing?.where === where ? this.refusing.sessions : 0
    if (refused.length === 0 || sessions <= told) return
    this.refusing = { where, sessions }
    const because = [...new Set(refused)].join('; ')
    this.tell(
      `in ${where} ${refused.length} of ${connects.length} connections were not opened, so there were fewer than ${sessions} sessions at once: ${because}`,
    )
  }

  private tell(detail: string): void {
    this.emit({ type: 'incident', kind: 'other', target: this.target, detail })
  }
}

/** Why the last request was not answered, if it began after the last answer to anybody. One closed session does not show that the server is silent. */
function lastWordsOf(waits: readonly ClientWait[]): string | undefined {
  const answeredNs = latestOf(waits.filter(isAnswered).map((one) => one.completedNs))
  const { outcome, what } = waits.findLast((one) => one.invokedNs > answeredNs && !isCut(one)) ?? {}
  if (outcome?.kind !== 'unknown') return undefined
  const isOfAll = what === CONNECT || outcome.isSent === false || outcome.reason === 'timeout'
  return isOfAll ? outcome.detail : undefined
}

/** An endpoint that stops a statement when the time of the run is over has answered, too. */
function isAnswered(wait: ClientWait): boolean {
  const { outcome } = wait
  return outcome?.kind !== 'unknown' || (isCut(wait) && outcome.isSent !== false)
}

function isCut({ outcome }: ClientWait): boolean {
  return outcome?.kind === 'unknown' && outcome.isCut === true
}

/** All waits; where they are too many, the long ones and a share of the others. */
function thinned(waits: readonly ClientWait[]): readonly ClientWait[] {
  const every = Math.ceil(waits.length / GROUP_WAITS_MAX)
  if (every <= 1) return waits
  const times = waits.map(({ ms }) => ms).sort((a, b) => a - b)
  const longMs = percentile(times, LONG_SHARE)
  return waits.filter(({ ms }, at) => at % every === 0 || ms >= longMs)
}

function recorded({ session, what, invokedNs, ms, outcome }: ClientWait, zeroNs: bigint) {
  return {
    session,
    what,
    atMs: inTenths(Number(invokedNs - zeroNs) / 1e6),
    ms: inTenths(ms),
    ...(outcome && !isSuccess(outcome) && { because: inShort(outcome) }),
  }
}
