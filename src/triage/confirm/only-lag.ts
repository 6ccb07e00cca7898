import { compareNodes } from '../../compare/state-mismatch.js'
import type { Plan } from '../../core/plan.js'
import { listReplicas } from '../../core/replicas.js'
import { getObjectName } from '../../core/state.js'
import { statement } from '../../core/statement.js'
import { ignoreLossOrInterrupt } from '../../execute/both-sides/cut-short.js'
import { findFirstMismatch, type Trial, tryPlan } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import { computeRequiredAttempts } from './confirm.js'
import type { ConfirmedReduction, Investigation } from './investigation.js'
import { rerun } from './reruns.js'

const LATER = 'goldeneye_later'

/**
 * Reduction gives the nodes little time to agree, so its result is checked once. The original case has outlasted
 * the declared lag. The reduced one must do that too, unless a later write has overtaken the difference.
 */
export async function isOnlyLag(
  { reduction, runs }: ConfirmedReduction,
  sides: Sides,
  { oracles, settings }: Investigation,
): Promise<boolean> {
  const run = (plan: Plan, isLagWaitShort: boolean) =>
    ignoreLossOrInterrupt(() => tryPlan(plan, sides, oracles, { ...settings, isLagWaitShort }))
  const { plan } = reduction.case
  if (plan.steps.every(({ kind }) => kind !== 'fault')) {
    const trial = await run(appendWrite(plan), true)
    if (!trial || isOvertaken(trial)) return false
  }
  const runsMax = computeRequiredAttempts(runs)
  const isDecided = (done: readonly Trial[]): boolean => done.some(findFirstMismatch)
  const all = await rerun(() => run(plan, false), { runsMax, isDecided })
  return all.length === runsMax && !isDecided(all)
}

/** Ends a plan with a plain write in a new session. */
export function appendWrite(plan: Plan): Plan {
  const { node = 'leader' } =
    plan.sessions.find(({ name }) => name === plan.steps.at(-1)?.session) ?? {}
  const write = statement(`CREATE TABLE ${LATER} (i INTEGER)`)
  return {
    ...plan,
    sessions: [...plan.sessions, { name: LATER, node }],
    steps: [...plan.steps, { kind: 'statement', session: LATER, statement: write }],
  }
}

function isOvertaken(trial: Trial): boolean {
  const { evidence } = trial
  const isEverywhere = listReplicas(evidence.subject.state).every(({ objects }) =>
    [...objects.keys()].some((key) => getObjectName(key) === LATER),
  )
  return isEverywhere && compareNodes(evidence).length > 0 && findFirstMismatch(trial) !== undefined
}
