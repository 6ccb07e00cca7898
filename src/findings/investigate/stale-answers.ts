import type { ExecutionObserver } from '../../execute/execute.js'
import { type Plan, planOfSessions, statementsOf } from '../../model/plan.js'
import type { Statement } from '../../model/statement.js'
import { firstCell } from '../../targets/first-cell.js'
import { agreeing, doAgree } from '../../targets/postgres-protocol/agreement.js'
import { type Sides, type Trial, tryPlan } from '../../trial/trial.js'
import type { Blame } from '../attribution/votes.js'
import { type CaseDifference, differencesIn } from '../differences.js'
import type { LookPlace } from '../isolate.js'
import { isOfStored, mayFollowWrite, STALE_READS } from '../looks.js'

/** A fault by which a statement gets an answer that was right earlier. It looks different in every statement. */
export interface Staleness {
  readonly diagnosis: string
  readonly blame: Blame
  readonly mayCause: (difference: CaseDifference, sides: Sides) => boolean
  readonly question: (sides: Sides) => Plan
  /** The plan as a client would send it to avoid the fault. Each step keeps its index. */
  readonly workaround: (plan: Plan) => Plan
}

const TABLE = ['a', 'CREATE TABLE t AS SELECT 1000 AS i'] as const
const WRITE = 'UPDATE t SET i = i + 1000'
const READ = 'SELECT i FROM t'

/** A node may be late for only some of the reads. */
const ROUNDS = 10

export const STALENESSES: readonly Staleness[] = [
  {
    diagnosis: STALE_READS,
    blame: 'node',
    mayCause: ({ key, mismatch, evidence: { plan } }, { subject, profile }) => {
      // With local reads, all sessions stay on the leader.
      if (subject.facts.nodes.length < 2 || profile.reads === 'local') return false
      const session = plan.steps[mismatch.stepIndex ?? -1]?.session
      const node = plan.sessions.find(({ name }) => name === session)?.node
      return node !== 'leader' && (mayFollowWrite(key) || isOfStored(key))
    },
    question: writesOnEachNode,
    workaround: (plan) => ({
      ...plan,
      sessions: plan.sessions.map((one) => ({ ...one, node: 'leader' })),
    }),
  },
  ofPrepared('a prepared statement repeats its first answer', [
    TABLE,
    ['a', READ],
    ['a', WRITE],
    ['a', READ],
  ]),
  ofPrepared("sessions overwrite each other's prepared statements", [
    ['a', 'SELECT 1000 AS i'],
    ['b', 'SELECT 2000 AS i'],
    ['a', 'SELECT 1000 AS i'],
  ]),
]

/** The nodes write in turn. After each write all of them read. */
function writesOnEachNode({ subject, profile }: Sides): Plan {
  const readers = subject.facts.nodes.map((_, node) => ({ name: `n${node}`, node }))
  const writers = profile.followers === 'read-only' ? ['a'] : readers.map(({ name }) => name)
  const rounds = Array.from({ length: ROUNDS }, (_, at) => [
    [writers[at % writers.length] as string, WRITE] as const,
    ...readers.map(({ name }) => [name, READ] as const),
  ])
  const plan = planOfSessions([TABLE, ...rounds.flat()])
  return { ...plan, sessions: [{ name: 'a', node: 'leader' }, ...readers] }
}

function ofPrepared(diagnosis: string, turns: Parameters<typeof planOfSessions>[0]): Staleness {
  const isPrepared = ({ delivery }: Statement) => delivery === 'prepared'
  const isQuery = ({ sql }: Statement) => sql.startsWith('SELECT')
  return {
    diagnosis,
    blame: 'wire',
    mayCause: ({ evidence: { plan }, mismatch: { stepIndex = Infinity } }) =>
      statementsOf({ ...plan, steps: plan.steps.slice(0, stepIndex + 1) }).filter(isPrepared)
        .length > 1,
    question: () => sentAs('prepared', isQuery, planOfSessions(turns)),
    workaround: (plan) => sentAs('extended', isPrepared, plan),
  }
}

function sentAs(
  delivery: Statement['delivery'],
  isMeant: (one: Statement) => boolean,
  plan: Plan,
): Plan {
  const steps = plan.steps.map((step) =>
    step.kind === 'statement' && isMeant(step.statement)
      ? { ...step, statement: { ...step.statement, delivery } }
      : step,
  )
  return { ...plan, steps }
}

/**
 * Asks the question, and gives its first answer that was right earlier and is right with the workaround. The nodes must agree in
 * the end, or else a write was lost and not late.
 */
export async function staleAnswer(staleness: Staleness, place: LookPlace) {
  const question = staleness.question(place.sides)
  const { trial, all, doNodesAgree } = await caughtUp(question, place)
  const { reference, subject } = trial.evidence
  const difference = all.find(({ key, mismatch: { stepIndex = 0 } }) => {
    const said = firstCell(subject.records[stepIndex]?.outcomes[0])
    const earlier = reference.records.slice(0, stepIndex).map((one) => firstCell(one.outcomes[0]))
    return key.kind === 'value' && said !== undefined && earlier.includes(said)
  })
  if (!difference || !doNodesAgree) return undefined
  const shown = { difference, others: all, trial }
  return (await workedAround(staleness, shown, place)) && shown
}

/** A trial of the case with the workaround; undefined where it still has the difference. */
export async function workedAround(
  { workaround }: Staleness,
  seen: { readonly difference: CaseDifference; readonly trial: Trial },
  place: LookPlace,
): Promise<Trial | undefined> {
  const { key, mismatch } = seen.difference
  const { trial, all } = await caughtUp(workaround(seen.trial.evidence.plan), place)
  const isSame = (one: CaseDifference) =>
    one.key.kind === key.kind && one.mismatch.stepIndex === mismatch.stepIndex
  return all.some(isSame) ? undefined : trial
}

/** Runs a plan, and gives the nodes time to agree before their end states are read. */
async function caughtUp(plan: Plan, { sides, investigation: { oracles, settings } }: LookPlace) {
  let doNodesAgree = true
  const subject: ExecutionObserver = {
    before: async ({ records, target, scope }) => {
      if (records.length === plan.steps.length && target.facts.nodes.length > 1)
        doNodesAgree = doAgree(await agreeing(() => target.state(scope)))
    },
  }
  const watches = { subject, reference: { before: () => undefined } }
  const trial = await tryPlan(plan, sides, oracles, { ...settings, watches })
  return { trial, all: differencesIn(trial, sides.profile).all, doNodesAgree }
}
