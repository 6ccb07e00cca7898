import {
  type Attempt,
  agree,
  attemptsOf,
  type Concurrent,
  defineOracle,
  type Evidence,
  faultsOf,
  hasAttempts,
  type Ignored,
  isWrong,
  type Mismatch,
  mayLeaderBeOld,
  newestOrder,
  ordersIn,
  type Profile,
  staleReads,
  type TellsOrder,
  type Verdict,
} from '../../src/building-blocks.js'
import { differential } from '../differential/differential.js'
import {
  buildOrderMismatch,
  buildStaleReadMismatch,
  explainMissingOrder,
  type MismatchWording,
} from './messages.js'
import { findFirstDivergence } from './prefix.js'

export const commitOrder = defineOracle({
  name: 'commit-order',
  summary:
    'Concurrent commits are each stored once, in an order that is consistent with real time, and a serial replay in that order gives the same results.',
  judgesSubjectAlone: true,
  mayMissCanary: true,
  appliesTo: ({ concurrent }) => concurrent !== undefined && hasAttempts(concurrent.clients),
  judge: (evidence, profile) => {
    const { concurrent } = evidence
    return concurrent ? judgeRun({ ...evidence, concurrent }, profile) : agree()
  },
})

type Run = Evidence & { readonly concurrent: Concurrent }

/**
 * Checks the acknowledgments of individual commits first, then their combined result. The first
 * violation decides the verdict.
 */
function judgeRun(run: Run, profile: Profile): Verdict {
  const attempts = run.concurrent.clients.flatMap(attemptsOf)
  const ignored = [
    ...listSkippedAsIgnored(run.concurrent),
    ...(wasReplayed(run) ? [] : [NOT_REPLAYED]),
  ]
  const orders = run.concurrent.clients.flatMap(ordersIn)
  const newest = newestOrder(orders)
  const others = orders.filter((order) => order !== newest)
  const wrong =
    findOrderViolation([newest], attempts) ??
    findStaleRead(run, attempts, profile) ??
    findOrderViolation(others, attempts)
  if (wrong) return { kind: 'mismatch', stepIndex: undefined, ignored, ...wrong }
  const [fault] = faultsOf(newest, attempts)
  const because = fault && explainMissingOrder(fault)
  if (because !== undefined) return { kind: 'inconclusive', because, ignored }
  return findSerialDivergence(run, attempts, profile) ?? agree(ignored)
}

function listSkippedAsIgnored({ leftOut }: Concurrent): readonly Ignored[] {
  return leftOut.map(({ because }) => ({ what: because, because: 'they provide no evidence' }))
}

/** An undefined order means that no node could report one. */
function findOrderViolation(
  orders: readonly (TellsOrder | undefined)[],
  attempts: readonly Attempt[],
): MismatchWording | undefined {
  for (const order of orders) {
    const fault = faultsOf(order, attempts).find(isWrong)
    if (fault) return buildOrderMismatch(fault, order?.session ?? 'nobody')
  }
  return undefined
}

/** Sessions on nodes with local reads may lag. All others must see every acknowledged commit. */
function findStaleRead({ concurrent }: Run, attempts: readonly Attempt[], profile: Profile) {
  if (mayLeaderBeOld(concurrent, profile)) return undefined
  const mayLag = new Set(
    concurrent.plan.sessions
      .filter(({ node }) => profile.reads === 'local' && (node === 'reader' || node === 'follower'))
      .map(({ name }) => name),
  )
  const found = staleReads(attempts).filter(({ attempt }) => !mayLag.has(attempt.session))
  return found[0] && buildStaleReadMismatch(found[0], found.length)
}

const NOT_REPLAYED: Ignored = {
  what: 'whether a serial replay gives the same results',
  because: 'there is no reference',
}

function wasReplayed({ reference }: Run): boolean {
  return reference.records.some(({ outcomes }) => outcomes.length > 0)
}

/** Finds the first step at which the run differs from its serial replay, and the first commit that can explain it. */
function findSerialDivergence(
  run: Run,
  attempts: readonly Attempt[],
  profile: Profile,
): Verdict | undefined {
  if (!wasReplayed(run)) return undefined
  const verdict = differential.judge(run, profile)
  if (verdict.kind !== 'mismatch') return verdict.kind === 'inconclusive' ? verdict : undefined
  const { stepIndex = 0 } = verdict
  const shown = run.concurrent.positions[stepIndex]
  const begun = findFirstDivergence(run, findFinalReadsStart(run), profile)
  const at = Math.min(shown ?? Number.POSITIVE_INFINITY, begun ?? Number.POSITIVE_INFINITY)
  return Number.isFinite(at) ? attachDivergence(verdict, at, attempts) : verdict
}

/** Returns the first step of the final reads, which see the newest state. */
function findFinalReadsStart({ concurrent: { positions } }: Run): number {
  const last = positions.reduce<number>((most, position = -1) => Math.max(most, position), -1)
  return positions.indexOf(last)
}

function attachDivergence(mismatch: Mismatch, at: number, attempts: readonly Attempt[]): Mismatch {
  const writer = attempts.find(({ write, end }) => write?.position === at && end !== 'failed')
  const who = writer && `${writer.what} ${writer.write?.key} by ${writer.session}`
  const summary = `at snapshot ${at}${who ? ` (${who})` : ''} it parts from its serial replay: ${mismatch.summary}`
  const divergence = { snapshot: at, writer: who, summary: mismatch.summary }
  return { ...mismatch, summary, facts: { ...mismatch.facts, divergence } }
}
