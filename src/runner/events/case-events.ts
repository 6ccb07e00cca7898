import { findCatalogRejection, listCatalogRejections } from '../../core/catalog-query.js'
import type { ClientEvent } from '../../core/client.js'
import type { ErrorClass } from '../../core/error-class.js'
import type { Gap, GapReason } from '../../core/gap.js'
import { blocksPass } from '../../core/gap.js'
import type { Evidence } from '../../core/history.js'
import { isNotSent, isSuccess } from '../../core/outcome.js'
import { type CaseId, statementAt } from '../../core/plan.js'
import { isDataMismatch } from '../../core/severity.js'
import { listGaps, mismatchesIn } from '../../core/verdict.js'
import type { Trial } from '../../execute/both-sides/trial.js'
import { mergeReasons, UNSENT_STATEMENT } from '../../report/case-tables.js'
import type { CountedReason, EventBody } from '../../report/events.js'
import { isAbsent } from '../../targets/absent.js'
import type { CaseInParts } from '../../triage/confirm/rest-of-case.js'
import { countClientActivity } from './client-counts.js'
import { summarizeClientLoad } from './client-load.js'
import { countLostWrites } from './client-writes.js'
import { explainUnjudgedClientFaults, explainUnverifiedFault } from './fault-evidence.js'
import { computeCaseHashes, describeNodes, type HashOptions } from './hashes.js'
import { listUsedObjectTypes } from './used-objects.js'

export type CaseStatementCounts = Readonly<ReturnType<typeof countStatements>>

/** Counts statements by outcome. Without a reference, only the subject's results are used. */
export function countStatements(evidence: Evidence, steps?: ReadonlySet<number>) {
  const { reference, subject: other } = evidence
  let [statements, executedOnBoth, failedOnBoth] = [0, 0, 0]
  const first = isAbsent(reference.target) ? other : reference
  for (const record of first.records) {
    if (steps && !steps.has(record.stepIndex)) continue
    if (statementAt(evidence.plan, record.stepIndex)?.isSample) continue
    const subject = other.records[record.stepIndex]
    for (const [index, outcome] of record.outcomes.entries()) {
      const answer = subject?.outcomes[index]
      statements += 1
      if (isSuccess(outcome) && isSuccess(answer)) executedOnBoth += 1
      if (outcome.kind === 'error' && answer?.kind === 'error' && !isNotSent(answer))
        failedOnBoth += 1
    }
  }
  return {
    statements,
    executedOnBoth,
    failedOnBoth,
    failures: countSharedFailures(evidence, steps),
  }
}

export function countParts({ trial, done }: CaseInParts): CaseStatementCounts {
  return sumStatementCounts([
    countStatements(trial.evidence),
    ...done.map((one) => countStatements(...one)),
  ])
}

export function sumStatementCounts(all: readonly CaseStatementCounts[]): CaseStatementCounts {
  return all.reduce((sum, one) => ({
    statements: sum.statements + one.statements,
    executedOnBoth: sum.executedOnBoth + one.executedOnBoth,
    failedOnBoth: sum.failedOnBoth + one.failedOnBoth,
    failures: mergeReasons([...sum.failures, ...one.failures]),
  }))
}

/** Lists the statements that goldeneye blocked because they could change objects outside the case. */
export function listBlockedStatements({ subject }: Evidence): readonly CountedReason[] {
  return subject.records
    .flatMap(({ outcomes }) => outcomes)
    .flatMap((outcome) =>
      outcome.kind === 'error' && outcome.errorClass === 'not-sent'
        ? [{ what: 'statement', because: outcome.message, count: 1 }]
        : [],
    )
}

const REJECTIONS = {
  transient: 'the cluster rejected it with a retryable error, which is allowed if it has no effect',
  conflict: 'its transaction lost a conflict at COMMIT, as "cluster.conflicts" allows',
  unknown: 'the cluster reported its outcome as unknown, and did not apply it',
  abandoned: 'the case runs again because of it',
  declared: 'the server rejects it, as "cluster.rejections" allows',
  upgrade: 'the server rejects it during a rolling upgrade, as "cluster.rejections" allows',
} as const

function describeRejections({ rejected = [], subject }: Evidence): readonly CountedReason[] {
  const because = subject.lakeReads
    ? 'a fault made it fail, which is allowed if it has no effect'
    : 'the server rejects a statement that is hard to replicate, which is allowed'
  return mergeReasons(
    // A withheld statement is listed with the others that the guard blocked.
    rejected.flatMap(({ rejection }) =>
      rejection === 'withheld'
        ? []
        : { what: 'statement', because: rejection ? REJECTIONS[rejection] : because, count: 1 },
    ),
  )
}

/** A statement that counts as skipped does not also count as not compared. */
function listTrialGaps({ verdicts, uncovered = [], evidence }: Trial): readonly Gap[] {
  const isSkipped = ({ stepIndex = -1, extent }: Gap): boolean =>
    extent === 'statement' &&
    (findCatalogRejection(evidence, stepIndex) !== undefined ||
      isNotSent(evidence.subject.records[stepIndex]?.outcomes.at(-1)))
  return [...verdicts.flatMap(({ verdict }) => listGaps(verdict)), ...uncovered].filter(
    (gap) => !isSkipped(gap),
  )
}

/** Several oracles may report the same gap. A gap of one cell recurs in most steps, so it is listed once for the case. */
export function countGaps(gaps: readonly Gap[]): readonly CountedReason[] {
  const placed = gaps.map(({ column: _, isWholeState: __, ...gap }) =>
    gap.extent === 'cell' ? { ...gap, stepIndex: undefined } : gap,
  )
  const toKey = ({ what, because, stepIndex }: Gap): string => `${stepIndex} ${what} ${because}`
  return [...new Map(placed.map((gap) => [toKey(gap), { ...gap, count: 1 }])).values()]
}

function addReason(reason: GapReason, all: readonly CountedReason[]): readonly CountedReason[] {
  return all.map((one) => ({ reason, ...one }))
}

function describeFaultSteps(trial: Trial) {
  return trial.evidence.subject.faults?.map((fault, at, all) => {
    const { action, versions, damage, isRefused, writesInRecovery } = fault
    const nodes = fault.nodes.map(({ name }) => name)
    const because = explainUnverifiedFault(fault, trial)
    const next = all.slice(at).find(({ stepIndex }) => stepIndex > fault.stepIndex)?.stepIndex
    const usedAfter = [...listUsedObjectTypes(trial.evidence, fault.stepIndex, next ?? Infinity)]
    return { action, versions, damage, isRefused, nodes, because, writesInRecovery, usedAfter }
  })
}

/** The count covers only the final reads. Data can also be missing from an earlier read, one node or a backup. */
function describeLosses(clients: readonly (readonly ClientEvent[])[], trial: Trial) {
  const lostWrites = countLostWrites(clients)
  const hasWrongData = trial.verdicts
    .flatMap(({ verdict }) => mismatchesIn(verdict))
    .some(({ mismatch }) => isDataMismatch(mismatch))
  const unjudgedFaults = lostWrites && explainUnjudgedClientFaults(trial)
  return { lostWrites, unjudgedFaults, ...(lostWrites && hasWrongData && { hasWrongData }) }
}

export function buildCaseFinishedEvent(
  id: CaseId,
  trial: Trial,
  more: {
    readonly elapsedMs: number
    readonly newFeatures: readonly string[]
    readonly alone?: boolean
    readonly because?: string
    /** The kind of mismatch that the case used to reproduce and that is now fixed. */
    readonly fixedKind?: string
    /** Whether the case may contain failing statements on purpose. */
    readonly mayFail?: boolean
    readonly skipped?: readonly CountedReason[]
    /** What was not compared, besides the gaps of the oracles. */
    readonly gaps?: readonly Gap[]
    /** In a recorded case, a new gap is a check that fails or no longer executes, and an old one is known. */
    readonly isRecorded?: boolean
    readonly simplified?: readonly CountedReason[]
    readonly done?: CaseInParts['done']
    readonly hashed?: HashOptions
  },
): Extract<EventBody, { type: 'case-finished' }> {
  const gaps = [...listTrialGaps(trial), ...(more.gaps ?? [])].map(
    (gap): Gap =>
      more.isRecorded && blocksPass(gap) && !gap.isTransient ? { ...gap, reason: 'known' } : gap,
  )
  const { concurrent, subject } = trial.evidence
  const nodes = describeNodes(subject)
  const { failures, ...counts } = countParts({ trial, done: more.done ?? [] })
  return {
    type: 'case-finished',
    workload: id.workload,
    index: id.index,
    verdicts: trial.verdicts.map(({ oracle, verdict }) => {
      if (verdict.kind === 'inconclusive')
        return {
          oracle: oracle.name,
          verdict: 'inconclusive',
          because: verdict.because,
          ...(verdict.isOutOfScope && { isOutOfScope: true }),
        }
      if (verdict.kind === 'mismatch' && more.because !== undefined)
        return { oracle: oracle.name, verdict: 'inconclusive', because: more.because }
      return { oracle: oracle.name, verdict: verdict.kind }
    }),
    notJudgedBy: (trial.notJudgedBy ?? []).map(({ name }) => name),
    ...counts,
    ...(failures.length > 0 && !more.mayFail && { failures: [...failures] }),
    elapsedMs: more.elapsedMs,
    ...(more.alone && { alone: true }),
    newFeatures: [...more.newFeatures],
    ignored: countGaps(gaps),
    skipped: [
      ...addReason('unsupported', more.skipped ?? []),
      ...addReason('not-sent', listBlockedStatements(trial.evidence)),
      ...addReason('unsupported', listCatalogRejections(trial.evidence)),
      ...addReason('permitted-rejection', describeRejections(trial.evidence)),
    ],
    ...(more.simplified?.length && { simplified: [...more.simplified] }),
    ...(concurrent && {
      clients: [...countClientActivity(concurrent)],
      load: summarizeClientLoad(concurrent),
      ...describeLosses(concurrent.clients, trial),
    }),
    ...(nodes && { nodes }),
    ...(subject.retries && { retries: subject.retries }),
    ...(subject.faults && { faultSteps: describeFaultSteps(trial) }),
    ...(more.fixedKind !== undefined && { mended: more.fixedKind }),
    ...((trial.runs ?? 1) > 1 && { runs: trial.runs }),
    ...(more.hashed && { hashes: computeCaseHashes(trial.evidence, more.hashed) }),
  }
}

/**
 * Error classes that mean the statement never ran. Others, such as a constraint violation, do show
 * how a side handles data.
 */
export const NEVER_EXECUTED: ReadonlySet<ErrorClass> = new Set([
  'parser',
  'binder',
  'catalog',
  'transaction',
  'permission',
  'not-sent',
])

/**
 * Counts the statements that were expected to run but that neither side executed, grouped by error
 * message with names and numbers masked.
 */
function countSharedFailures(
  { plan, reference, subject, rejected }: Evidence,
  steps?: ReadonlySet<number>,
): readonly CountedReason[] {
  if (isAbsent(reference.target)) return []
  const failures: CountedReason[] = []
  for (const { stepIndex, outcomes } of reference.records) {
    const { expect = 'ok', mayReject, isSample } = statementAt(plan, stepIndex) ?? {}
    // A statement may need an object whose creation the server rejected.
    const isExpectedToFail = expect !== 'ok' || (mayReject && rejected !== undefined)
    if (isExpectedToFail || isSample || steps?.has(stepIndex) === false) continue
    for (const [index, outcome] of outcomes.entries()) {
      if (outcome.kind !== 'error') continue
      if (!NEVER_EXECUTED.has(outcome.errorClass) && !subject.records[stepIndex]?.rejection)
        continue
      const answer = subject.records[stepIndex]?.outcomes[index]
      if (answer?.kind !== 'error') continue
      const what = isNotSent(answer) ? UNSENT_STATEMENT : 'statement'
      failures.push({ what, because: maskNamesAndNumbers(outcome.message), count: 1 })
    }
  }
  return mergeReasons(failures)
}

function maskNamesAndNumbers(message: string): string {
  const [line = ''] = message.trimStart().split('\n', 1)
  return line
    .replaceAll(/"[^"]*"|'[^']*'/g, '...')
    .replaceAll(/(?<=\bwith name )[^\s!]+/g, '...')
    .replaceAll(/\d[\d.,]*/g, 'n')
}
