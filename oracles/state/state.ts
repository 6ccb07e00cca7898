import {
  assertState,
  buildGap,
  buildInconclusive,
  buildInternalError,
  buildStateMismatch,
  buildUndecidedState,
  compareWithReference,
  defineOracle,
  type Evidence,
  Excuse,
  explainUnreadState,
  findCatalogRejection,
  findInternalReadError,
  type Gap,
  type History,
  hasAttempts,
  hasOneSidedEffect,
  listVaryingState,
  type Profile,
  STATE_ORACLE,
  type StepRecord,
  type Verdict,
  verdictOf,
  writesIn,
} from '../../src/building-blocks.js'

export const state = defineOracle({
  name: STATE_ORACLE,
  summary:
    'After a case, the catalog and table contents are the same on the reference and on the subject.',
  requires: ['duckdb-catalog', 'schemas'],
  readsState: true,
  // Without the commit order of all concurrent clients, the correct state is unknown.
  appliesTo: (evidence) => {
    const { clients } = evidence.concurrent ?? {}
    if (!clients) return true
    const isDamaged = clients.flat().some((one) => one.kind === 'fault' && one.damage)
    if (findInternalReadError(evidence) && !isDamaged) return true
    return hasAttempts(clients) && writesIn(clients.flat()).length === 0
  },
  judge: judgeStates,
  listAssertions: assertState,
})

function judgeStates(evidence: Evidence, profile: Profile): Verdict {
  const failure = findInternalReadError(evidence)
  if (failure) return buildInternalError(failure, undefined)
  const oneSided = listOneSidedSteps(evidence)
  const [first] = oneSided
  const excuse =
    first && new Excuse(evidence, profile, { steps: oneSided.map(({ stepIndex }) => stepIndex) })
  const undecided = excuse?.isEverything ? first : explainUnknownState(evidence)
  if (undecided) return buildUndecidedState(undecided)
  const difference = compareWithReference(excuse?.hideObjects(evidence) ?? evidence)
  if (!difference) return buildInconclusive('the final state was not read')
  return verdictOf(difference.keys.length > 0 ? [buildStateMismatch(difference)] : [], [
    ...(first && excuse ? excuse.listGaps(evidence, first.reason, first.because) : []),
    ...listVaryingState(difference, evidence),
    ...(evidence.plan.volatileColumns ?? []).map((name) =>
      buildGap('nondeterministic', 'column', `final values of column ${name}`, VOLATILE),
    ),
  ])
}

const VOLATILE = 'the column is volatile, so its exact values are compared only between nodes'

type Reason = Pick<Gap, 'reason' | 'because'>

/** Lists the steps that ran on only one side. */
function listOneSidedSteps(
  evidence: Evidence,
): readonly (Reason & { readonly stepIndex: number })[] {
  return evidence.subject.records.flatMap((record) => {
    const { stepIndex } = record
    if (findCatalogRejection(evidence, stepIndex)) return []
    if (isRefused(record, evidence.reference))
      return {
        stepIndex,
        reason: 'unsupported',
        because: `the subject does not support step ${stepIndex + 1}`,
      }
    const because = `step ${stepIndex + 1} was sent to only one side`
    return hasOneSidedEffect(evidence, stepIndex) ? { stepIndex, reason: 'not-sent', because } : []
  })
}

/** The state is unknown if a statement got no response, or if a node could not be queried. */
function explainUnknownState(evidence: Evidence): Reason | undefined {
  for (const side of ['reference', 'subject'] as const) {
    const history = evidence[side]
    const lost = history.records.find(
      (record) =>
        !record.isReopened && record.outcomes.some((outcome) => outcome.kind === 'unknown'),
    )
    if (lost)
      return {
        reason: side === 'reference' ? 'reference-failed' : 'masked',
        because: `the outcome of step ${lost.stepIndex + 1} on the ${side} is unknown`,
      }
    const [report] = history.state
    if (report?.kind === 'unavailable') {
      const { reason } = explainUnreadState([report], history, evidence)
      return { reason, because: `${side} ${report.node}: ${report.reason}` }
    }
  }
  // The reference has no state if the order of the clients' commits is unknown.
  if (evidence.concurrent && evidence.reference.state.length === 0)
    return { reason: 'nondeterministic', because: 'the final state was not read' }
  return undefined
}

const FEATURE_NOT_SUPPORTED = '0A000'

/** A statement that fails on the reference has an effect there only if it aborts the transaction. */
function isRefused({ stepIndex, outcomes, status }: StepRecord, reference: History): boolean {
  const last = outcomes.at(-1)
  if (last?.kind !== 'error' || last.sqlstate !== FEATURE_NOT_SUPPORTED) return false
  const expected = reference.records[stepIndex]
  const outcome = expected?.outcomes.at(-1)
  if (outcome?.kind !== 'error') return true
  return outcome.errorClass !== last.errorClass && expected?.status === 'E' && status === 'T'
}
