import { listReplicas } from '../../../core/replicas.js'
import { parseKey, type StateContents } from '../../../core/state.js'
import type { Oracle } from '../../../core/verdict.js'
import { listDifferingObjects } from '../../../values/compare/states.js'
import { executeOnTarget } from '../one-side.js'
import type { Sides, TrialSettings } from '../trial-settings.js'
import type { NodeStop } from './server-watch.js'
import { listArrivals, listWrites, type Suspect } from './suspects.js'

interface Setting {
  readonly sides: Sides
  readonly oracles: readonly Oracle[]
  readonly settings: TrialSettings
}

/** Each write of a case costs one execution on the reference. */
const SEARCH_MS_MAX = 10_000

/** A node rightly lacks the effect of a write that a later one undoes, so the search goes on for this many. */
const UNDONE_WRITES_MAX = 3

/**
 * Finds the first step of a stop whose effect the node lacks: the write after the longest start of a case that leaves the
 * reference in the node's state. It sends nothing to the server. If a case that cannot be examined wrote earlier, for example
 * one that is still running, this only shortens the list of suspects.
 */
export async function findFirstMissedWrite(
  { nodes, sent: { records }, suspectSteps = [] }: NodeStop,
  suspects: readonly Suspect[],
  setting: Setting,
): Promise<Pick<NodeStop, 'missedStep' | 'suspectSteps'>> {
  const deadlineMs = performance.now() + SEARCH_MS_MAX
  const [missedNs, unexaminedNs] = [new Set<bigint | undefined>(), new Set<bigint | undefined>()]
  for (const one of suspects.filter(({ isCleared }) => !isCleared)) {
    const at = one.sent.plan.clients ? undefined : await findInCase(one, nodes, setting, deadlineMs)
    if (at === undefined) for (const { invokedNs } of one.sent.records) unexaminedNs.add(invokedNs)
    else missedNs.add(one.sent.records[at]?.invokedNs)
  }
  const missedStep = records.findIndex(({ invokedNs }) => missedNs.has(invokedNs))
  if (missedStep < 0) return {}
  const earlier = suspectSteps.filter(
    (at) => at < missedStep && unexaminedNs.has(records[at]?.invokedNs),
  )
  return earlier.length > 0 ? { suspectSteps: [...earlier, missedStep] } : { missedStep }
}

/** Returns the number of steps if the node lacks nothing, and undefined if that is unknown. */
async function findInCase(
  suspect: Suspect,
  nodes: readonly string[],
  { sides, settings, oracles }: Setting,
  deadlineMs: number,
): Promise<number | undefined> {
  const { sent, state = [] } = suspect
  const replicas = listReplicas(state)
  const [stopped, healthy] = [true, false].map((is) =>
    replicas.find(({ node }) => nodes.includes(node) === is),
  )
  if (!stopped || !healthy) return undefined
  const readAfter = async (count: number): Promise<StateContents | undefined> => {
    const plan = { ...sent.plan, steps: sent.plan.steps.slice(0, count) }
    const { timeoutMs, signal, nowNs, nextScope } = settings
    const side = {
      settings: { timeoutMs, signal, nowNs, nextScope },
      oracles,
      profile: sides.profile,
      readsOnlyAtEnd: true,
    }
    return listReplicas((await executeOnTarget(plan, sides.reference, side)).state)[0]
  }
  const whole = await readAfter(sent.plan.steps.length)
  if (!whole) return undefined
  // Only objects that the healthy node has right can show how far the other has come.
  const wrong = new Set(listDifferingObjects([whole, healthy]))
  const isLikeNode = (one: StateContents | undefined): boolean =>
    one !== undefined &&
    listDifferingObjects([one, stopped]).every(
      (key) => wrong.has(key) || parseKey(key).point !== undefined,
    )
  if (isLikeNode(whole)) return sent.plan.steps.length
  const arrivalsNs = listArrivals(suspect, nodes)
  const arrived = sent.records.findLastIndex(({ invokedNs }) => arrivalsNs.includes(invokedNs))
  let [found, differing] = [-1, 0]
  for (const at of listWrites(sent).filter((one) => one >= arrived)) {
    if (performance.now() > deadlineMs) return undefined
    if (isLikeNode(await readAfter(at))) [found, differing] = [at, 0]
    else if (found >= 0 && ++differing > UNDONE_WRITES_MAX) break
  }
  return found < 0 ? undefined : findFirstOfTransaction(sent, found)
}

/** A transaction has no effect until it ends, so its COMMIT stands for its first write. */
function findFirstOfTransaction(sent: Suspect['sent'], end: number): number {
  const own = sent.records
    .slice(0, end)
    .filter(({ session }) => session === sent.records[end]?.session)
  const begin = own[own.findLastIndex(({ status }) => status !== 'T') + 1]?.stepIndex ?? end
  return (
    listWrites(sent).find((at) => at > begin && own.some(({ stepIndex }) => stepIndex === at)) ??
    end
  )
}
