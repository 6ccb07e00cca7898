import { STALE } from '../../core/diagnosis.js'
import { mapStatements, type Plan, planOfSessions, statementsOf } from '../../core/plan.js'
import { listReplicas } from '../../core/replicas.js'
import type { NodeState } from '../../core/state.js'
import type { Statement } from '../../core/statement.js'
import { type Trial, tryPlan } from '../../execute/both-sides/trial.js'
import type { Sides } from '../../execute/both-sides/trial-settings.js'
import type { ExecutionObserver } from '../../execute/execute.js'
import { isAbsent } from '../../targets/absent.js'
import { getFirstCell } from '../../targets/first-cell.js'
import { pollUntil } from '../../targets/postgres-protocol/poll.js'
import { listDifferingObjects } from '../../values/compare/states.js'
import type { TriageContext } from '../confirm/isolate.js'
import type { CaseDifference } from '../group/case-difference.js'
import { listCaseDifferences } from '../group/differences.js'
import type { Finding } from '../group/finding.js'
import { hashFindingId } from '../key/id.js'
import type { Blame } from './blame/votes.js'
import { dependsOnStoredData, mayFollowWrite } from './symptoms.js'

/** How to detect one of the stale-result bugs in STALE, whose symptoms vary with the statement. */
export interface StaleResultBug {
  readonly diagnosis: string
  readonly blame: Blame
  readonly mayCause: (difference: CaseDifference, sides: Sides) => boolean
  readonly question: (sides: Sides) => Plan
  /** Rewrites a plan the way a client would to avoid the bug. Each step keeps its index. */
  readonly workaround: (plan: Plan) => Plan
}

const TABLE = ['a', 'CREATE TABLE t AS SELECT 1000 AS i'] as const
const WRITE = 'UPDATE t SET i = i + 1000'
const READ = 'SELECT i FROM t'

/** The probe repeats, because a node may lag on only some reads. */
const ROUNDS = 10

export const STALE_RESULT_BUGS: readonly StaleResultBug[] = [
  {
    diagnosis: STALE.node,
    blame: 'node',
    mayCause: ({ key, mismatch, evidence: { plan } }, { subject, profile }) => {
      // With local reads, all sessions stay on one node.
      if (subject.facts.nodes.length < 2 || profile.reads === 'local') return false
      const session = plan.steps[mismatch.stepIndex ?? -1]?.session
      const node = plan.sessions.find(({ name }) => name === session)?.node
      return node !== 'leader' && (mayFollowWrite(key) || dependsOnStoredData(key))
    },
    question: buildNodeLagProbe,
    workaround: (plan) => ({
      ...plan,
      sessions: plan.sessions.map((one) => ({ ...one, node: 'leader' })),
    }),
  },
  definePreparedStatementBug(STALE.repeated, [TABLE, ['a', READ], ['a', WRITE], ['a', READ]]),
  definePreparedStatementBug(STALE.overwritten, [
    ['a', 'SELECT 1000 AS i'],
    ['b', 'SELECT 2000 AS i'],
    ['a', 'SELECT 1000 AS i'],
  ]),
]

/** Builds a probe in which the nodes take turns writing, and all of them read after each write. */
function buildNodeLagProbe({ subject, profile }: Sides): Plan {
  const readers = subject.facts.nodes.map((_, node) => ({ name: `n${node}`, node }))
  const writers = profile.followers === 'read-only' ? ['a'] : readers.map(({ name }) => name)
  const rounds = Array.from({ length: ROUNDS }, (_, at) => [
    [writers[at % writers.length] as string, WRITE] as const,
    ...readers.map(({ name }) => [name, READ] as const),
  ])
  const plan = planOfSessions([TABLE, ...rounds.flat()])
  return { ...plan, sessions: [{ name: 'a', node: 'leader' }, ...readers] }
}

function definePreparedStatementBug(
  diagnosis: string,
  turns: Parameters<typeof planOfSessions>[0],
): StaleResultBug {
  const isPrepared = ({ delivery }: Statement) => delivery === 'prepared'
  const isQuery = ({ sql }: Statement) => sql.startsWith('SELECT')
  return {
    diagnosis,
    blame: 'wire',
    mayCause: ({ key, evidence: { plan }, mismatch: { stepIndex = Infinity } }) =>
      key.kind !== 'nodes' &&
      statementsOf({ ...plan, steps: plan.steps.slice(0, stepIndex + 1) }).filter(isPrepared)
        .length > 1,
    question: () =>
      mapStatements(
        planOfSessions(turns),
        (one) => isQuery(one) && { ...one, delivery: 'prepared' },
      ),
    workaround: (plan) =>
      mapStatements(plan, (one) => isPrepared(one) && { ...one, delivery: 'extended' }),
  }
}

/** Runs the probe and returns its first stale result, provided that the workaround makes it disappear. */
export async function probeStaleResult(
  { question, workaround }: StaleResultBug,
  context: TriageContext,
) {
  const { profile, reference } = context.sides
  // The probes write, so they need their own schema.
  const mayAsk = profile.capabilities.has('schemas') && profile.capabilities.has('multi-session')
  if (!mayAsk || isAbsent(reference.facts)) return undefined
  const plan = question(context.sides)
  const shown = await findFirstStale(plan, context)
  return shown && !(await findFirstStale(workaround(plan), context)) ? shown : undefined
}

/**
 * Finds the first stale result. The nodes must agree in the end, or else the write was lost rather
 * than delayed.
 */
async function findFirstStale(question: Plan, context: TriageContext) {
  const { trial, all, doNodesAgree } = await runUntilConverged(question, context)
  const { reference, subject } = trial.evidence
  const difference = all.find(({ key, mismatch: { stepIndex = 0 } }) => {
    const said = getFirstCell(subject.records[stepIndex]?.outcomes[0])
    const earlier = reference.records
      .slice(0, stepIndex)
      .map((one) => getFirstCell(one.outcomes[0]))
    return key.kind === 'value' && said !== undefined && earlier.includes(said)
  })
  return difference && doNodesAgree ? { difference, others: all, trial } : undefined
}

/**
 * Relabels a probe's finding with its diagnosis and an id derived from it. `plan` is the case that
 * prompted the probe.
 */
export function labelAsStale(
  { diagnosis, blame }: StaleResultBug,
  found: Finding,
  plan: Plan,
): Finding {
  const { votes = [] } = found.attribution ?? {}
  const attribution = { diagnosis, blame, sentence: `${blame}: ${diagnosis}`, votes }
  const id = hashFindingId([diagnosis])
  const header = { ...found.case.header, finding: id }
  const cases = { case: { ...found.case, header }, original: { header, plan } }
  return { ...found, ...cases, id, signature: [diagnosis], attribution }
}

/** Reruns the case with the workaround. Returns the trial, or undefined if the difference remains. */
export async function tryWorkaround(
  { workaround }: StaleResultBug,
  seen: { readonly difference: CaseDifference; readonly trial: Trial },
  context: TriageContext,
): Promise<Trial | undefined> {
  const { key, mismatch } = seen.difference
  const { trial, all } = await runUntilConverged(workaround(seen.trial.evidence.plan), context)
  const isSame = (one: CaseDifference) =>
    one.key.kind === key.kind && one.mismatch.stepIndex === mismatch.stepIndex
  return all.some(isSame) ? undefined : trial
}

function areNodesEqual(states: readonly NodeState[]): boolean {
  return listDifferingObjects(listReplicas(states)).length === 0
}

/** Runs a plan and gives the nodes time to converge before reading their end states. */
async function runUntilConverged(
  plan: Plan,
  { sides, investigation: { oracles, settings } }: TriageContext,
) {
  let doNodesAgree = true
  const subject: ExecutionObserver = {
    before: async ({ records, target, scope }) => {
      if (records.length === plan.steps.length && target.facts.nodes.length > 1)
        doNodesAgree = await pollUntil(
          // Each read would otherwise wait for the whole maximum lag by itself.
          () => target.state(scope, { isLagWaitShort: true }).then(areNodesEqual),
          Boolean,
        )
    },
  }
  const watches = { subject, reference: { before: () => undefined } }
  const trial = await tryPlan(plan, sides, oracles, { ...settings, watches })
  return { trial, all: listCaseDifferences(trial, sides.profile).all, doNodesAgree }
}
