import type { Assertion } from '../../../core/assertion.js'
import { blocksPass, type Gap } from '../../../core/gap.js'
import type { Evidence, InternalLoss } from '../../../core/history.js'
import { getAnomalyName } from '../../../core/mismatch-code.js'
import type { Profile } from '../../../core/profile.js'
import { isNewInternalError } from '../../../core/severity.js'
import { type Mismatch, mismatchesIn, STATE_ORACLE } from '../../../core/verdict.js'
import { isMaskedByStop } from '../../../execute/both-sides/stopped-nodes.js'
import type { Trial } from '../../../execute/both-sides/trial.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { buildDifferencePattern } from '../../../triage/key/symptom.js'
import {
  ANSWER,
  buildCheckMismatch,
  type CheckResult,
  type CheckResults,
  escapeWord,
  formatCheckId,
  INTERNAL_SYMPTOM,
  JUDGED,
  UNCHECKED,
} from './check-result.js'
import { listHeldAnswers } from './held-answers.js'
import { listStartupChecks } from './startup-checks.js'

type PlacedAssertion = Assertion<Mismatch> & { readonly section: string }

/**
 * Names the assertions and mismatches of a trial as checks. Nothing is compared here. A concurrent
 * case has different steps in every run, so its only checks are the anomaly types of each oracle.
 */
export function checkTrial(
  { evidence, verdicts, uncovered = [] }: Trial,
  profile: Profile,
): CheckResults {
  const results = new Map<string, CheckResult>()
  for (const judged of verdicts)
    for (const assertion of placeAssertions(judged, evidence, profile)) {
      const { section, name, stepIndex, sqlstate, missing, parts, failures: all } = assertion
      const [mismatch] = all
      const failure = mismatch && {
        mismatch,
        all,
        missing,
        parts,
        columns: assertion.columns,
        isSecondary: assertion.isSecondary,
        errorClass: findErrorClass(mismatch, evidence),
        observed: assertion.observed ?? mismatch.mismatch,
        symptoms: [
          ...all.map((one) => nameSymptom(one, judged.oracle.judgeEachStep && evidence, profile)),
          ...(all.some(isNewInternalError) ? [INTERNAL_SYMPTOM] : []),
        ],
      }
      const id = formatCheckId(assertion)
      if (!results.has(id))
        results.set(id, { section, name, oracle: judged.oracle.name, stepIndex, sqlstate, failure })
    }
  const loss = evidence.subject.internalLoss
  if (loss) results.set(formatCheckId(CLEANUP), toCleanupResult(loss))
  const unchecked = uncovered.find(
    (gap) => blocksPass(gap) && gap.stepIndex === undefined && !gap.isWholeState,
  )
  if (unchecked) results.set(formatCheckId(UNCHECKED), toUncheckedResult(unchecked))
  // Like any other check, these need a step that was compared.
  const held = listHeldAnswers(evidence).filter(({ section, name }) =>
    results.has(`${section} ${name === ANSWER ? 'outcome' : 'succeeds'}`),
  )
  const answered = new Set(held.flatMap(({ name, section }) => (name === ANSWER ? section : [])))
  for (const [id, { section, failure }] of results)
    if (answered.has(section) && failure?.mismatch.code === 'missing-error') results.delete(id)
  for (const check of [...held, ...listStartupChecks(evidence.plan, profile)])
    results.set(formatCheckId(check), check)
  return results
}

function findErrorClass(
  { mismatch, facts, stepIndex = -1 }: Mismatch,
  { subject }: Evidence,
): string | undefined {
  if (mismatch !== 'outcome' && mismatch !== 'error-class') return undefined
  const outcomes = [facts?.outcomes?.actual, ...(subject.records[stepIndex]?.outcomes ?? [])]
  return outcomes.find((one) => one?.kind === 'error')?.errorClass
}

/** This check is listed only if it fails. */
const CLEANUP = { section: 'state', name: 'no-crash' } as const

function toCleanupResult({ statements, outcome, isDown }: InternalLoss): CheckResult {
  const kind = statementKind(statements.at(-1)?.sql ?? '')
  const when = outcome.isSent === false ? 'before' : 'during'
  const summary = `the server ${isDown ? 'went down' : 'closed a connection'} outside the case's steps, ${when} goldeneye's own ${kind}`
  const mismatch = buildCheckMismatch('crash', summary, ['a response', 'none'])
  // A recorded outage excuses a closed connection, which is all that a quick restart shows. The reverse is not true.
  const symptoms = ['internal-loss', ...(isDown ? ['server-down'] : [])]
  const failure = { mismatch, all: [mismatch], observed: 'crash', symptoms }
  return { ...CLEANUP, oracle: 'differential', failure }
}

/** A suite has no passing checks for the reads within a case, so a read that fails must be a check of its own. */
function toUncheckedResult({ what, because }: Gap): CheckResult {
  const summary = `${what} could not be compared`
  const mismatch = buildCheckMismatch('outcome', summary, ['its rows', because])
  const failure = { mismatch, all: [mismatch], observed: what, symptoms: ['unchecked'] }
  return { ...UNCHECKED, oracle: STATE_ORACLE, failure }
}

function placeAssertions(
  { oracle, verdict }: Trial['verdicts'][number],
  evidence: Evidence,
  profile: Profile,
): PlacedAssertion[] {
  const own = evidence.concurrent ? undefined : oracle.listAssertions?.(evidence, profile)
  if (own && oracle.judgeEachStep)
    return own.map((one) => ({ ...one, section: formatStepSection(one) }))
  const named = own?.map((one) => ({ ...one, name: escapeWord(one.name) }))
  if (named && oracle.name === STATE_ORACLE)
    return named.map((one) => ({ ...one, section: 'state' }))
  if (verdict.kind === 'inconclusive' && !verdict.isPartial && !isMaskedByStop(verdict)) return []
  const anomalies = named ?? mismatchesIn(verdict).map((one) => toAnomaly(one, evidence))
  const section = `oracle ${escapeWord(oracle.name)}`
  return [{ name: JUDGED, failures: [] }, ...anomalies].map((one) => ({ ...one, section }))
}

function formatStepSection({ stepIndex = 0, answer }: Assertion<Mismatch>): string {
  return `step ${stepIndex + 1}${answer === undefined ? '' : `.${answer + 1}`}`
}

function toAnomaly(mismatch: Mismatch, { concurrent }: Evidence): Assertion<Mismatch> {
  const { stepIndex, code, subject } = mismatch
  const step = !concurrent && stepIndex !== undefined ? `:step-${stepIndex + 1}` : ''
  const type = escapeWord(nameAnomaly(mismatch)).replaceAll(':', '/')
  // No other check compares the rows of a catalog query, so the wrong ones are recorded here.
  const observed = code === 'wrong-introspection' ? subject : undefined
  return { name: `${mismatch.mismatch}/${type}${step}`, failures: [mismatch], stepIndex, observed }
}

/** No step identifies the error of a concurrent client, so its class does. A recorded one excuses no other class. */
function nameAnomaly(mismatch: Mismatch): string {
  const { code, stepIndex, facts } = mismatch
  const error = facts?.outcomes?.actual
  const isOfClient = code === 'unexpected-error' && stepIndex === undefined && !facts?.variant
  const name = getAnomalyName(mismatch)
  return isOfClient && error?.kind === 'error' ? `${name}:${error.errorClass}` : name
}

/** For these kinds, one code covers failures as different as a rounded number and a lost one. */
const SUBDIVIDED_KINDS: ReadonlySet<string> = new Set([
  'value',
  'row-count',
  'outcome',
  'status',
  'tag',
])

/** Without evidence, the type of anomaly is the whole symptom. */
function nameSymptom(
  mismatch: Mismatch,
  evidence: Evidence | undefined,
  { types }: Profile,
): string {
  const isSubdivided = evidence && !evidence.concurrent && SUBDIVIDED_KINDS.has(mismatch.mismatch)
  const how = isSubdivided ? [buildDifferencePattern(evidence, mismatch, types).how] : []
  return [nameAnomaly(mismatch), ...how].map((part) => part.match(/\w+/g)?.join('-')).join('/')
}
