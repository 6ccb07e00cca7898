import { DIAGNOSES, type Diagnosed, diagnoseNoEffect } from '../../../core/diagnosis.js'
import type { Evidence, History, StepRecord } from '../../../core/history.js'
import { isAboutSqlstate } from '../../../core/mismatch-code.js'
import { statementsOf } from '../../../core/plan.js'
import { executeOnTarget } from '../../../execute/both-sides/one-side.js'
import type { Sides, TrialSettings } from '../../../execute/both-sides/trial-settings.js'
import { isAbsent } from '../../../targets/absent.js'
import type { Investigation } from '../../confirm/investigation.js'
import type { CaseDifference } from '../../group/case-difference.js'
import { listCaseDifferences } from '../../group/differences.js'
import type { FoundMismatch } from '../../key/culprit.js'
import { type DifferenceKey, isReportingDifference } from '../../key/key.js'
import {
  type Hypothesis,
  simulateCommitOnClose,
  simulateDoubleExecution,
  simulateNoEffect,
  simulateSharedSearchPath,
  simulateSnapshotAtBegin,
} from './hypotheses.js'
import { isTakenForKeyword } from './keyword.js'
import { holdOlderTransaction } from './older-transaction.js'
import { simulateAlteredParameters } from './parameters.js'
import { detectServerBugs, runProbeForValues } from './server-bugs.js'

/**
 * Diagnoses a bug whose symptom varies with the statement that hits it. Throws TargetLost and
 * Interrupted.
 */
export async function diagnoseMismatch(
  found: FoundMismatch,
  sides: Sides,
  settings: TrialSettings,
  isExplained?: Investigation['isExplained'],
): Promise<Diagnosed | undefined> {
  const { evidence } = found.trial
  if (isAbsent(sides.reference.facts) || evidence.concurrent) return undefined
  if (evidence.plan.steps.some((_, at) => isTakenForKeyword(evidence, at)))
    return { diagnosis: DIAGNOSES.keyword }
  if (isInOtherSchema(found))
    return { ...diagnoseNoEffect('SET search_path'), ignored: ['SET search_path'] }
  if (hasLeftoverTempObject(evidence)) return { diagnosis: DIAGNOSES.inherited }
  return findSimulatedBug(found, sides, { settings, isExplained })
}

/**
 * Simulates candidate bugs on the reference and returns the diagnosis of the first one that
 * reproduces the subject's result. Examples: sessions share a connection, a parameter is altered,
 * or an earlier statement has no effect.
 */
export async function findSimulatedBug(
  found: FoundMismatch,
  sides: Sides,
  { settings, isExplained }: Pick<Investigation, 'settings' | 'isExplained'>,
  isTried: (diagnosed: Diagnosed) => boolean = () => true,
): Promise<Diagnosed | undefined> {
  const { evidence } = found.trial
  const faults = await detectServerBugs(evidence.plan, sides, settings)
  const watch = holdOlderTransaction(evidence, settings)
  const all: readonly Hypothesis[] = [
    ...faults.map((one) => ({ ...one, plan: one.imitated(evidence.plan), isProven: true })),
    ...(watch ? [{ diagnosis: DIAGNOSES.olderTransaction, plan: evidence.plan, watch }] : []),
    ...(await simulateAlteredParameters(evidence.plan, { sides, settings }, isTried)),
    ...simulateDoubleExecution(evidence.plan, settings),
    ...simulateSharedSearchPath(found, settings),
    ...simulateCommitOnClose(evidence),
    ...simulateSnapshotAtBegin(evidence.plan),
    ...simulateNoEffect(evidence, found.mismatch),
  ]
  for (const one of all.filter(isTried))
    if (await isHypothesisConfirmed(one, found, { sides, settings, isExplained }))
      return { diagnosis: one.diagnosis, noEffect: one.noEffect, ignored: one.ignored }
  return undefined
}

export interface SimulationContext extends Pick<Investigation, 'settings' | 'isExplained'> {
  readonly sides: Sides
}

/** Whether the reference returns the subject's result when it simulates the hypothesized bug. */
export async function isHypothesisConfirmed(
  { plan, proof, watch, isProven }: Omit<Hypothesis, 'diagnosis'>,
  found: FoundMismatch,
  { sides, settings, isExplained = () => false }: SimulationContext,
): Promise<boolean> {
  const { reference, subject, profile } = sides
  if (proof && !proof.holds(await runProbeForValues(proof.question, subject, settings)))
    return false
  const side = { settings, oracles: [found.oracle], profile, watch }
  const history = await executeOnTarget(plan, reference, side)
  return (
    matchesSubjectResult(history, found, sides, isExplained) &&
    (isProven || hasSameError(history, found))
  )
}

/**
 * Returns the subject's error if the reference raises it too, but only while an older transaction
 * is open. Such an error is not evidence of a bug, and on a busy server it is flaky. This does not
 * excuse wrong rows.
 */
export async function findErrorFromOtherClient(
  found: FoundMismatch,
  { reference, profile }: Sides,
  settings: TrialSettings,
): Promise<string | undefined> {
  const { evidence } = found.trial
  const { stepIndex = -1 } = found.mismatch
  const watch = holdOlderTransaction(evidence, settings)
  if (!watch || extractErrorMessage(evidence.subject.records[stepIndex]) === undefined)
    return undefined
  const history = await executeOnTarget(evidence.plan, reference, {
    settings,
    oracles: [],
    profile,
    watch,
  })
  const [alone, beside] = [evidence.reference, history].map(({ records }) =>
    extractErrorMessage(records[stepIndex]),
  )
  const isRefusal = history.records[stepIndex]?.outcomes.some(
    (one) => one.kind === 'error' && ['transaction', 'constraint'].includes(one.errorClass),
  )
  return isRefusal && beside !== alone && hasSameError(history, found) ? beside : undefined
}

/**
 * Detects that the SET search_path at the start of every session had no effect. That statement is
 * not part of any plan.
 */
function isInOtherSchema({ trial, mismatch }: FoundMismatch): boolean {
  const [only, ...more] = statementsOf(trial.evidence.plan)
  const isAsked = more.length === 0 && /^SELECT current_schema(?:\(\))?$/i.test(only?.sql ?? '')
  return isAsked && mismatch.mismatch === 'value' && !mismatch.subject.includes('${schema}')
}

/**
 * Detects a temporary table or macro left over from an earlier run by a pool that does not reset
 * its connections. The reduced case cannot show where the object came from.
 */
function hasLeftoverTempObject({ plan, subject }: Evidence): boolean {
  const [last, ...before] = statementsOf(plan).toReversed()
  const isMade = last?.delivery === 'simple' && /^CREATE TEMP[^;]*$/i.test(last.sql)
  if (!isMade || before.some(({ sql }) => /\bTEMP/i.test(sql))) return false
  return /already exists/.test(extractErrorMessage(subject.records[plan.steps.length - 1]) ?? '')
}

/**
 * Whether the mismatch disappears if the reference's result or end state is replaced by the
 * simulated one. Any remaining differences must concern only how the subject reports results, or
 * have a known cause.
 */
function matchesSubjectResult(
  { records, state }: History,
  { trial: { evidence }, oracle, mismatch: { mismatch, code, stepIndex = -1 } }: FoundMismatch,
  { profile }: Sides,
  isExplained: (one: CaseDifference) => boolean,
): boolean {
  const [answer, own] = [records[stepIndex], evidence.subject.records[stepIndex]]
  // A server may track the transaction status per client, regardless of the connection that it uses.
  const status = mismatch === 'status' ? answer?.status : own?.status
  const changed =
    answer && own
      ? {
          records: evidence.reference.records.with(stepIndex, {
            ...answer,
            session: own.session,
            status,
          }),
        }
      : { state }
  const asIf = { ...evidence, reference: { ...evidence.reference, ...changed } }
  const verdict = oracle.judge(asIf, profile)
  const { all, blockedAt } = listCaseDifferences(
    { evidence: asIf, verdicts: [{ oracle, verdict }] },
    profile,
  )
  // A server that closes the connection on every error also closes it on the error that the
  // simulated bug causes.
  const isAsError =
    mismatch === 'crash' &&
    !extractErrorMessage(evidence.reference.records[stepIndex]) &&
    !!extractErrorMessage(answer)
  // Likewise, a server that sends wrong SQLSTATEs also sends a wrong one for that error.
  const isOther = ({ kind, fault }: DifferenceKey) =>
    kind !== mismatch || (kind === 'error-class' && fault !== undefined && !isAboutSqlstate(code))
  const isAlike = all.every(
    (one) =>
      (isAsError || isOther(one.key)) && (isReportingDifference(one.key) || isExplained(one)),
  )
  // A write that fails on both sides masks nothing, even if its error has no SQLSTATE.
  const haveFailed =
    blockedAt === stepIndex && [answer, own].every((one) => extractErrorMessage(one))
  return (
    isAlike &&
    (isAsError || haveFailed || blockedAt === undefined) &&
    verdict.kind !== 'inconclusive'
  )
}

/**
 * Compares the messages, because two errors of the same class can mean opposite things: "no
 * transaction is active" and "transaction is aborted".
 */
function hasSameError(
  asIf: History,
  { trial, mismatch: { stepIndex = -1 } }: FoundMismatch,
): boolean {
  const [right, said] = [asIf, trial.evidence.subject].map(({ records }) =>
    extractErrorMessage(records[stepIndex]),
  )
  return right === undefined || said?.includes(right) === true
}

/**
 * Returns the first line of a step's error, normalized for comparison. It drops the error class
 * prefix, which a server may reword, and the details of a missing object, which differ if goldeneye
 * qualified the name.
 */
function extractErrorMessage(record: StepRecord | undefined): string | undefined {
  const outcome = record?.outcomes.at(-1)
  if (outcome?.kind !== 'error') return undefined
  const [line = ''] = outcome.message.split('\n', 1)
  return line.replace(/^[\w ]+ Error: /, '').replace(/"?\b(\w+)"?( does not exist).*/, '$1$2')
}
