import { findMismatchOwners, findObjectOwners } from '../../compare/combination-owners.js'
import { compareNodes, compareWithReference } from '../../compare/state-mismatch.js'
import type { CombinationLabel, CombinationResult } from '../../core/combination.js'
import { MINOR_MISMATCHES } from '../../core/combination.js'
import type { Evidence } from '../../core/history.js'
import { isNotSent, isSuccess } from '../../core/outcome.js'
import { listCombinations, statementAt } from '../../core/plan.js'
import type { Profile } from '../../core/profile.js'
import { listReplicas } from '../../core/replicas.js'
import { isFatalMismatch } from '../../core/severity.js'
import { type Mismatch, mismatchesIn } from '../../core/verdict.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import { SETUP_SKIPPED } from '../../execute/failed-setup.js'
import { findRejection } from '../refusals/rejection.js'
import { isEffectUnread, isQueryInGap, listOwnersOfUncomparedState } from './uncompared-effects.js'

/** Derives the result of each combination from the verdicts and evidence of its case, by name. It changes no verdict. */
export function judgeCombinations(
  trial: Trial,
  profile: Profile,
): ReadonlyMap<string, CombinationResult> {
  const { evidence, verdicts } = trial
  const all = listCombinations(evidence.concurrent?.plan ?? evidence.plan)
  const mismatches = verdicts.flatMap(({ verdict }) => mismatchesIn(verdict))
  const owners = mismatches
    .filter((one) => !isMinor(one))
    .map((one) => findMismatchOwners(evidence, one))
  // These include the differences that an earlier one masks.
  const byStep = verdicts
    .find(({ oracle }) => oracle.judgeEachStep)
    ?.oracle.judgeEachStep?.(evidence, profile)
  const isUncompared = (at: number): boolean =>
    !byStep?.[at] ||
    byStep[at].kind === 'inconclusive' ||
    !mismatchesIn(byStep[at]).every(isMinor) ||
    isQueryInGap(evidence, { stepIndex: at, verdict: byStep[at], profile }) ||
    !isAnswered(evidence, at)
  const hasState = compareWithReference(evidence) !== undefined
  // Without the final state, the query of a shared table is the only evidence for its rows.
  const isSharedInDoubt =
    !hasState &&
    [...evidence.plan.steps.keys()].some(
      (at) =>
        isShared(evidence, at) &&
        isUncompared(at) &&
        !mismatches.some((one) => one.stepIndex === at && !isMinor(one)),
    )
  const differing = listDifferingOwners(evidence, [...all.keys()])
  const unseen = listOwnersOfUncomparedState(evidence, [...all.keys()])
  const hasEvidence = evidence.upstreamFrom === undefined && hasFinalEvidence(evidence, profile)
  const judge = (label: CombinationLabel, steps: readonly number[]): CombinationResult => {
    if (owners.flat().includes(label)) return 'failed'
    if (evidence.concurrent) return judgeClients(trial)
    if (steps.length < label.steps || steps.some((at) => isUnsupported(evidence, at)))
      return 'unsupported'
    // A difference without an owner could be in the rows of any combination that shares a table.
    const hasUnowned =
      isSharedInDoubt || [...owners, ...differing].some(({ length }) => length === 0)
    const isInDoubt =
      steps.some(isUncompared) || differing.flat().includes(label) || (hasUnowned && label.rows)
    const isUnseen = hasState ? unseen.includes(label) : isEffectUnread(evidence, steps)
    if (!hasEvidence || isInDoubt || isUnseen) return 'inconclusive'
    const differs = (at: number): boolean =>
      byStep?.[at]?.kind === 'mismatch' || mismatches.some((one) => one.stepIndex === at)
    return steps.some(differs) ? 'minor difference' : 'passed'
  }
  return new Map([...all].map(([label, steps]) => [label.name, judge(label, steps)]))
}

function isMinor(one: Mismatch): boolean {
  return MINOR_MISMATCHES.includes(one.mismatch) && !isFatalMismatch(one)
}

function isUnsupported(evidence: Evidence, stepIndex: number): boolean {
  const { plan, reference, subject, rejected } = evidence
  const [expected, actual] = [reference, subject].map(({ records }) =>
    records[stepIndex]?.outcomes.at(-1),
  )
  if (actual?.kind === 'error' && isNotSent(actual)) return actual.message !== SETUP_SKIPPED
  const testResult = subject.records[stepIndex]?.protocolTest?.kind ?? 'skipped'
  if (statementAt(plan, stepIndex)?.protocolTest && testResult === 'skipped') return true
  return (
    (expected?.kind === 'error' && statementAt(plan, stepIndex)?.expect === 'ok') ||
    rejected?.some((one) => one.stepIndex === stepIndex) === true ||
    findRejection(evidence, stepIndex) !== undefined
  )
}

/** Lists the owners of each object that differs in the end, whether or not an oracle has judged the state. */
function listDifferingOwners(
  evidence: Evidence,
  all: readonly CombinationLabel[],
): readonly (readonly CombinationLabel[])[] {
  return [compareWithReference(evidence) ?? [], compareNodes(evidence)]
    .flat()
    .flatMap((one) => one.keys.map((key) => findObjectOwners(all, key, one)))
}

function isShared({ plan }: Evidence, stepIndex: number): boolean {
  const sent = statementAt(plan, stepIndex)
  return sent !== undefined && !sent.combination
}

function isAnswered({ reference, subject }: Evidence, stepIndex: number): boolean {
  return [reference, subject].every(({ records }) => {
    const last = records[stepIndex]?.outcomes.at(-1)
    return isSuccess(last) || (last?.kind === 'error' && !isNotSent(last))
  })
}

/** Whether every node's state was read. The cases of a server without DuckDB's catalog end with queries instead. */
function hasFinalEvidence(evidence: Evidence, { capabilities }: Profile): boolean {
  const { state } = evidence.subject
  if (state.length > 1 && listReplicas(state).length < state.length) return false
  return !capabilities.has('duckdb-catalog') || compareWithReference(evidence) !== undefined
}

function judgeClients({ evidence, verdicts }: Trial): CombinationResult {
  const sent = evidence.concurrent?.clients.flat().filter((one) => one.kind === 'statement') ?? []
  const texts = [...Map.groupBy(sent, ({ statement }) => statement.sql).values()]
  if (texts.some((same) => !same.some(({ outcomes }) => outcomes.every(isSuccess))))
    return 'unsupported'
  const isJudged = verdicts.some(
    ({ oracle, verdict }) => oracle.name === 'catalog-convergence' && verdict.kind === 'agree',
  )
  return isJudged ? 'passed' : 'inconclusive'
}
