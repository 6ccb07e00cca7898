import { isOutage } from '../../judge/outage.js'
import type { ClientEvent } from '../../model/client.js'
import { isOfRows } from '../../model/gravity.js'
import type { Concurrent, History } from '../../model/history.js'
import type { Step } from '../../model/plan.js'
import { type Sides, tryPlan } from '../../trial/trial.js'
import { type CaseDifference, differencesIn, isSurvived } from '../differences.js'
import { isOfReporting } from '../identity/difference-key.js'
import type { FoundMismatch } from '../identity/signature.js'
import type { MismatchTrial } from './candidates.js'
import type { Investigation } from './investigate.js'

/** About the most statements that are replayed. Thousands take minutes, and such a case cannot be reduced in time. */
const STATEMENTS_MAX = 500

/**
 * Runs on both sides what clients have sent at once, one after the other. Gives the trial where that shows the mismatch as well:
 * then it is the fault of a statement, which a client meets without the others. Undefined for a mismatch of a single client.
 */
export async function oneAfterAnother(
  { trial: { evidence }, oracle, mismatch: { stepIndex, summary, mismatch: kind } }: FoundMismatch,
  sides: Sides,
  { oracles, settings }: Investigation,
): Promise<MismatchTrial | undefined> {
  const { plan, concurrent } = evidence
  if (!concurrent || oracle.needsRepetition) return undefined
  const run = async (steps: readonly Step[]) => {
    const trial = await tryPlan({ ...plan, steps, features: [] }, sides, oracles, settings)
    // A wrong tag is in every replay, and is not why a commit was lost. Binary in place of text is why a value is misread.
    const mayExplain = (one: CaseDifference) => {
      const { key } = one
      if (isOutage({ summary })) return key.kind === kind && !isOfReporting(key) && !isSurvived(one)
      return (
        key.kind === kind || !isOfReporting(key) || (kind === 'value' && key.fault === 'binary')
      )
    }
    const all = differencesIn(trial, sides.profile)
      .all.filter(mayExplain)
      .map(({ mismatch }) => mismatch)
    return all[0] && { trial, mismatch: all[0], kinds: all.map(({ mismatch }) => mismatch) }
  }
  const isInOrder = concurrent.positions.some((position) => position !== undefined)
  if (stepIndex !== undefined || isInOrder)
    return run(plan.steps.slice(0, Math.min(STATEMENTS_MAX, (stepIndex ?? Infinity) + 1)))
  const events = byClient(concurrent)
  const shown = await run([...plan.steps, ...events.flatMap(stepOf)])
  const isWrong = ({ records }: History) => {
    const clients = [answeredBy(records.slice(plan.steps.length), events)]
    const told = { ...evidence, concurrent: { ...concurrent, clients } }
    return oracle.judge(told, sides.profile).kind === 'mismatch'
  }
  if (!shown || [kind, ...shown.kinds].every(isOfRows)) return shown
  // Where the clients would have sent something else, the reference seems to be wrong, too.
  const { reference, subject } = shown.trial.evidence
  return isWrong(subject) && !isWrong(reference) ? shown : undefined
}

/** The first events of each client together. Who ended last comes last, because it reads what the others have written. */
function byClient({ clients }: Concurrent): readonly ClientEvent[] {
  const bySession = new Map<string, ClientEvent[]>()
  for (const event of clients.flat()) {
    const events = bySession.get(event.session) ?? []
    events.push(event)
    bySession.delete(event.session)
    bySession.set(event.session, events)
  }
  const share = STATEMENTS_MAX / bySession.size
  return [...bySession.values()].flatMap((events) => {
    // A transaction that stayed open would be in the way of the next client.
    const last = events.findIndex(
      (event, at) => at >= share && event.kind === 'statement' && (event.status ?? 'I') === 'I',
    )
    return last < 0 ? events : events.slice(0, last + 1)
  })
}

function stepOf(event: ClientEvent): readonly Step[] {
  if (event.kind !== 'statement') return []
  return [{ kind: 'statement', session: event.session, statement: event.statement }]
}

function answeredBy(
  records: History['records'],
  events: readonly ClientEvent[],
): readonly ClientEvent[] {
  const answers = records.values()
  return events.map((event) =>
    event.kind === 'statement' ? { ...event, ...answers.next().value } : event,
  )
}
