import { clip } from '../model/clip.js'
import { UsageError } from '../model/errors.js'
import { LAKE_ORACLE } from '../model/lake-audit.js'
import type { FaultState } from '../model/node-control.js'
import { type CaseTables, countSmokeChecks, isSmokeCheck, UNSENT_STATEMENT } from './case-tables.js'
import { formatCheckCounts, formatCheckVerdict, suggestNextStep } from './checks/check-format.js'
import { type CheckSummary, hasFailed } from './checks/check-summary.js'
import { findMissingEvidence, type MissingEvidence } from './claims.js'
import type { TextColour } from './console/paint.js'
import type { Claim, CountedReason, EventOf } from './events.js'
import {
  describeExternalBlame,
  type FindingSummary,
  isCounted,
  listFailingWithDuplicates,
} from './findings.js'
import { explainInputGap } from './input/input-gaps.js'
import type { InputSummary } from './input/input-summary.js'
import { type KnownSummary, listSeenKnownDifferences } from './known.js'
import { formatCount, formatPercent, pluralize } from './numbers.js'
import { formatOnBothSuffix, type WithReference } from './on-both.js'
import { formatRepair, formatUnrepaired } from './unrepaired.js'
import { escapeInvisible } from './visible.js'

/** The result of a run. It is never "passed": a search that finds nothing does not prove that there is nothing. */
export type RunVerdict = 'agree' | 'findings' | 'inconclusive' | 'our-bug' | 'usage' | 'interrupted'

export const VERDICT_STYLES: Readonly<
  Record<RunVerdict, { readonly tone: TextColour; readonly glyph: string }>
> = {
  agree: { tone: 'ok', glyph: '=' },
  findings: { tone: 'fail', glyph: '✗' },
  inconclusive: { tone: 'info', glyph: '?' },
  interrupted: { tone: 'info', glyph: '…' },
  usage: { tone: 'info', glyph: '!' },
  'our-bug': { tone: 'fail', glyph: '!' },
}

export interface ConclusionFacts extends CaseTables, WithReference {
  readonly findings: readonly FindingSummary[]
  /** If set, check results decide the verdict, and findings only explain it. */
  readonly checks?: CheckSummary
  readonly unrepaired: readonly FaultState[]
  readonly claims: readonly Claim[]
  readonly input?: InputSummary
  readonly open: readonly unknown[]
  /** Mismatches whose case did not finish. */
  readonly unfollowed: readonly unknown[]
  readonly notRun: readonly Pick<EventOf<'case-not-run'>, 'isLeftOut'>[]
  readonly incidents?: readonly unknown[]
  readonly lost: readonly Pick<EventOf<'target-lost'>, 'target' | 'reason'>[]
  readonly known: readonly KnownSummary[]
  /** Whether an oracle reported the canary; undefined if the run had none. */
  readonly canary: boolean | undefined
}

export type StopReason =
  | { readonly kind: 'budget' }
  | { readonly kind: 'interrupted'; readonly signal: 'SIGINT' | 'SIGTERM' | 'the caller' }
  | { readonly kind: 'bug' | 'usage'; readonly message: string }

export function classifyStopError(error: unknown): StopReason {
  const message = error instanceof Error ? error.message : String(error)
  return { kind: error instanceof UsageError ? 'usage' : 'bug', message }
}

/** A mismatch that could not be reproduced is a warning, not a finding. */
export function decideExitCode(
  evidence: ConclusionFacts,
  ending: StopReason,
): { readonly exitCode: number; readonly reason: string } {
  if (ending.kind === 'bug')
    return { exitCode: 4, reason: `goldeneye itself failed: ${ending.message}` }
  if (ending.kind === 'usage') return { exitCode: 2, reason: ending.message }
  if (ending.kind === 'interrupted') {
    const exitCode = ending.signal === 'SIGTERM' ? 143 : 130
    return { exitCode, reason: `stopped by ${ending.signal}` }
  }
  const { checks } = evidence
  if (checks && hasFailed(checks)) return { exitCode: 1, reason: formatCheckVerdict(checks) }
  const count = evidence.findings.filter(isCounted).length
  if (count > 0) return { exitCode: 1, reason: pluralize(count, 'finding') }
  const doubt = explainInconclusiveRun(evidence)
  if (doubt !== undefined) return { exitCode: 3, reason: doubt.reason }
  return { exitCode: 0, reason: checks ? formatCheckVerdict(checks) : explainAgreement(evidence) }
}

/** If the log has no end, the conclusion says so, and the exit code is computed from the events. */
export function buildRunConclusion(
  evidence: ConclusionFacts,
  finish: Pick<EventOf<'run-finished'>, 'exitCode' | 'reason'> | undefined,
) {
  const { exitCode, reason } = finish ?? concludeUnfinished(evidence)
  const verdict = mapExitCodeToVerdict(exitCode)
  const isPlain = verdict === 'agree' || verdict === 'findings'
  const prefix = isPlain ? '' : `${verdict === 'our-bug' ? 'a bug in goldeneye' : verdict}: `
  const why = prefix === '' ? '' : `${reason}; `
  const { checks } = evidence
  const isAboutChecks = checks && (checks.mode !== 'baseline' || hasFailed(checks))
  const conclusion = isAboutChecks
    ? `${prefix}${reason}; ${formatCheckCounts(checks)}`
    : `${prefix}${why}${formatTotals(evidence)}`
  // `next`: what to do about findings, or if the run proves nothing.
  return { verdict, exitCode, reason, conclusion, next: chooseNextStep(evidence, verdict) }
}

function chooseNextStep(evidence: ConclusionFacts, verdict: RunVerdict): string | undefined {
  if (evidence.checks && (verdict === 'findings' || verdict === 'agree'))
    return suggestNextStep(evidence.checks)
  if (verdict === 'findings') return suggestKnownAddCommand(evidence.findings)
  if (verdict !== 'inconclusive') return undefined
  return (
    explainInconclusiveRun(evidence)?.next ??
    'run the command again; the incomplete log has no findings'
  )
}

/**
 * Suggests the command that marks findings as known until they are fixed. Unconfirmed findings
 * cannot be marked.
 */
function suggestKnownAddCommand(findings: readonly FindingSummary[]): string | undefined {
  const all = listFailingWithDuplicates(findings).filter(({ status }) => status !== 'unconfirmed')
  const ids = all.map(({ id }) => id)
  if (ids.length === 0) return undefined
  const what = ids.length === 1 ? 'it' : 'them'
  const command = `npx --no-install goldeneye known add ${ids.join(' ')} --issue URL --reason "..."`
  return `fix ${what}, or mark ${what} as known: ${command}`
}

function concludeUnfinished(evidence: ConclusionFacts) {
  const { exitCode } = decideExitCode(evidence, { kind: 'budget' })
  const open = evidence.open.length + evidence.unfollowed.length
  const what = open === 1 ? 'a mismatch' : pluralize(open, 'mismatch', 'mismatches')
  const reason =
    open > 0 ? `the run was killed during triage of ${what}` : 'the event log is incomplete'
  return { exitCode: exitCode === 1 ? 1 : 3, reason }
}

const VERDICTS = ['agree', 'findings', 'usage', 'inconclusive', 'our-bug'] as const

export function mapExitCodeToVerdict(exitCode: number): RunVerdict {
  return VERDICTS[exitCode] ?? 'interrupted'
}

/** If a smaller fraction of statements was executed, the canary had almost no result to corrupt. */
const EXECUTED_MIN = 0.1

function explainInconclusiveRun(evidence: ConclusionFacts): MissingEvidence | undefined {
  const { lost, canary, notRun } = evidence
  const [broken] = evidence.unrepaired
  if (broken) return { reason: formatUnrepaired(broken), next: formatRepair(broken) }
  const [first] = lost
  if (first) {
    const next = `find out why ${first.target} stopped, restart it, and run the command again`
    return { reason: `${first.target} is unreachable: ${first.reason}`, next }
  }
  if (evidence.checks && notRun.every(({ isLeftOut }) => isLeftOut))
    return findMissingEvidence(evidence.claims)
  if (canary === false) {
    const { executedOnBoth, statements } = evidence.totals
    if (executedOnBoth < statements * EXECUTED_MIN) {
      const reason = `only ${formatPercent(executedOnBoth, statements)} of the statements were executed${formatOnBothSuffix(evidence)}`
      const next = 'see the report for why the others failed, or raise --timeout'
      return { reason, next }
    }
    const next =
      'enable more oracles (npx --no-install goldeneye list oracles); if all are enabled, report this as a goldeneye bug'
    return { reason: 'the canary was not caught, so the oracles prove nothing', next }
  }
  const open = evidence.open.length + evidence.unfollowed.length
  if (open > 0) {
    const reason = `${pluralize(open, 'mismatch', 'mismatches')} not triaged`
    return {
      reason,
      next: 'rerun with the same --seed, and with --cases instead of --duration so that triage can finish',
    }
  }
  const unable = notRun.filter(({ isLeftOut }) => !isLeftOut).length
  if (unable > 0) {
    const next = 'fix or remove the cases that cannot be run'
    return { reason: `${pluralize(unable, 'case')} cannot be run`, next }
  }
  // A command that runs no cases has only the claims in its log as evidence.
  const hasOnlyClaims = evidence.totals.cases === 0 && evidence.claims.length > 0
  const unjudged = hasOnlyClaims ? undefined : explainNothingJudged(evidence)
  return unjudged ?? findMissingEvidence(evidence.claims)
}

/** Suggests how to supply missing tables, for example if a log starts after they were created. */
function suggestMissingTablesFix(files: readonly string[]): string {
  const [first = ''] = files
  const isNumbered = files.every((file) => /(?:^|[\\/])V?\d[^\\/]*$/.test(file))
  const inOrder = isNumbered
    ? files.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }))
    : files
  if (files.length > 1 && files.every((file) => file.endsWith('.sql')))
    return `each file runs in isolation; to run them as one case: cat ${inOrder.join(' ')} | npx --no-install goldeneye replay -`
  if (files.length === 1 && /\.(?:csv|jsonl?|log)$/.test(first))
    return `create the missing tables first: (cat schema.sql; npx --no-install goldeneye export ${first}) | npx --no-install goldeneye replay -`
  return 'create the missing objects in the file, or put -- @expect catalog above each statement that should fail'
}

function hasOnlyTransactionControl({ input }: ConclusionFacts): boolean {
  if (!input || input.transactionControl === 0) return false
  const verified = input.compared + input.failedAsExpected
  return verified === input.transactionControl && verified < input.statements
}

function explainNothingJudged(evidence: ConclusionFacts) {
  const { totals, workloads, oracles, notRun, failures, skipped, incidents = [] } = evidence
  if (workloads.every(({ workload }) => isSmokeCheck(workload))) {
    const next =
      notRun.length > 0
        ? 'see the report for what was skipped and why, or choose a different workload'
        : incidents.length > 0
          ? 'see the report for what prevented cases from running, or raise --duration'
          : 'raise --duration, or raise --cases if this shard got none'
    return { reason: 'no case was finished', next }
  }
  const gap = evidence.input && explainInputGap(evidence.input)
  if (gap) return gap
  const failed = failures.reduce((sum, { count }) => sum + count, 0)
  if (failed * 2 > totals.statements) {
    const first = evidence.input?.firstFailures[0]
    const isDefinition = first !== undefined && /^create table\b/i.test(first.sql)
    const next = isUnreadable(evidence)
      ? 'check that the input is DuckDB SQL; DuckDB cannot parse it'
      : evidence.input?.skipped && !first
        ? 'see "not executed" for the reasons, and for the flags that allow these statements'
        : isDefinition
          ? `fix or remove the statement at ${first.file}:${first.line}; later failures usually follow from it`
          : suggestMissingTablesFix(workloads.map(({ workload }) => workload))
    const most = failures.slice(0, FAILURES_SHOWN_MAX).map(formatCountedFailure).join(', ')
    return { reason: `${describeUnexecuted(failed, evidence)}: ${most}`, next }
  }
  // A file may consist only of statements that are expected to fail.
  const isMeant =
    totals.failedOnBoth === totals.statements && skipped.length + failures.length === 0
  if (totals.executedOnBoth === 0 && !isMeant) {
    const next =
      listSeenKnownDifferences(evidence.known).length > 0
        ? 'the statements only hit known differences; pass --no-known to report them'
        : 'see the responses in index.html, and check that this is the right server'
    return {
      reason: `no statement was executed${formatOnBothSuffix(evidence, ' on both sides')}`,
      next,
    }
  }
  if (hasOnlyTransactionControl(evidence)) {
    const next =
      'see the report for why the others failed or were skipped; the input must create the tables that it uses'
    return { reason: 'only statements that begin or end a transaction were compared', next }
  }
  const unconnected = explainRejectedConnections(evidence)
  if (unconnected) return unconnected
  if (oracles.length === 0) {
    const next =
      'see the report for which oracles were skipped and why, or choose others with --oracle'
    return { reason: 'there was no oracle to judge any case', next }
  }
  const idle = oracles.filter((one) => one.agree + one.mismatch + one.inconclusive === 0)
  if (idle.length === oracles.length) {
    const next =
      'choose a different --oracle, or a workload that it applies to; some oracles need --reference none'
    const names = idle.map(({ oracle }) => oracle).join(' and ')
    return { reason: `there was nothing to judge for ${names}`, next }
  }
  // Other oracles may pass a workload's setup without testing what the workload is for.
  const [only, ...others] = workloads.filter(({ workload }) => !isSmokeCheck(workload))
  if (others.length === 0 && idle.some(({ oracle }) => oracle === only?.workload)) {
    const next =
      'see the report for what was not executed; run more cases, or choose a different subject'
    return { reason: `there was nothing to judge for ${only?.workload}`, next }
  }
  // A claim with a next step explains more than an oracle that has no verdict because of it.
  const explained = findMissingEvidence(evidence.claims.filter(({ next }) => next !== undefined))
  if (explained) return explained
  const isMutated = only?.workload === 'corpus' && others.length === 0
  // The lake model follows only a part of SQL. For a user's script, the reference lake is the evidence.
  const isCompared =
    (evidence.input?.compared || isMutated) &&
    oracles.some(({ oracle, agree }) => oracle === 'differential' && agree > 0)
  const silent = oracles
    .filter(({ oracle }) => !isCompared || oracle !== LAKE_ORACLE)
    // Mutated metadata SQL breaks a catalog's invariants on both sides.
    .filter(({ oracle }) => !(isCompared && isMutated && oracle === 'catalog-invariants'))
    .find((one) => one.inconclusive > 0 && one.agree + one.mismatch === 0)
  return (
    silent && {
      reason: `${silent.oracle} could not judge any case: ${silent.because[0]?.because}`,
      next: 'fix the cause and run the command again, or choose other oracles with --oracle',
    }
  )
}

function describeUnexecuted(count: number, evidence: ConclusionFacts): string {
  const { failures, totals, input } = evidence
  const unsent = failures.filter(({ what }) => what === UNSENT_STATEMENT).length
  if (unsent === failures.length)
    return `${formatCount(count)} of ${pluralize(totals.statements, 'statement')} not sent`
  const where = formatOnBothSuffix(evidence, ' on both sides')
  if (input?.failedOnBoth) {
    const skipped = input.skipped > 0 ? `, and ${formatCount(input.skipped)} skipped` : ''
    return `${formatFailedStatements(input.failedOnBoth, input.statements)}${where}${skipped}`
  }
  return `${formatFailedStatements(count, totals.statements)}${where}${unsent > 0 ? ' or were not sent' : ''}`
}

export function isUnreadable({ failures }: Pick<CaseTables, 'failures'>): boolean {
  return /^Parser Error|^DuckDB's grammar does not take/.test(failures[0]?.because ?? '')
}

/** Examples: `21 of 40 statements fail`, `1 of 1 statement fails`. */
export function formatFailedStatements(failed: number, statements: number): string {
  const verb = failed === 1 ? 'fails' : 'fail'
  return `${formatCount(failed)} of ${pluralize(statements, 'statement')} ${verb}`
}

/** If the endpoint rejects a larger fraction of the connections, concurrency has not been tested. */
const REFUSED_SHARE_MAX = 0.9

function explainRejectedConnections({ clients }: ConclusionFacts) {
  const connections = clients.filter(({ what }) => what === 'connections')
  const count = (all: readonly CountedReason[]) => all.reduce((sum, one) => sum + one.count, 0)
  const refused = connections.filter(({ because }) => because !== 'opened')
  if (count(refused) <= REFUSED_SHARE_MAX * count(connections)) return undefined
  return {
    reason: `${formatCount(count(refused))} of ${pluralize(count(connections), 'concurrent connection')} could not be opened`,
    next: "raise the server's connection limit, or use fewer --sessions",
  }
}

const FAILURES_SHOWN_MAX = 3
const FAILURE_LENGTH_MAX = 120

/** Example: `12 × Catalog Error: Table with name ... does not exist!`. */
function formatCountedFailure({ because, count }: CountedReason): string {
  return `${formatCount(count)} × ${clip(escapeInvisible(because), FAILURE_LENGTH_MAX)}`
}

function explainAgreement({ findings, oracles, known }: ConclusionFacts): string {
  const [elsewhere] = findings.flatMap((one) => describeExternalBlame(one) ?? [])
  if (elsewhere) return `every mismatch is ${elsewhere}`
  if (findings.length > 0) return 'no mismatch was reproduced'
  const seen = listSeenKnownDifferences(known).length
  if (seen > 0) return `every verdict agrees except for ${pluralize(seen, 'known difference')}`
  if (countInconclusive(oracles) > 0) return 'every conclusive verdict agrees'
  return 'every verdict agrees'
}

function countInconclusive(oracles: CaseTables['oracles']): number {
  return oracles.reduce((total, oracle) => total + oracle.inconclusive, 0)
}

/** The totals count only what was sent, so they cannot show that a part of the input was skipped. */
function countExecuted({ input, totals }: ConclusionFacts) {
  if (!input || input.skipped + input.failedOnBoth === 0) return totals
  return { statements: input.statements, executedOnBoth: input.compared + input.failedAsExpected }
}

function formatTotals(evidence: ConclusionFacts): string {
  const { totals, workloads, findings, oracles } = evidence
  const smokeChecks = countSmokeChecks(workloads)
  const causes = findings.filter(({ cause }) => cause === undefined)
  const blamed = (blame: string) => causes.filter((one) => one.blame === blame).length
  const [versions, before] = [blamed('version'), blamed('baseline')]
  const upstream = blamed('upstream')
  const once = causes.length - causes.filter(isCounted).length - versions - before - upstream
  const inconclusive = countInconclusive(oracles)
  const seen = listSeenKnownDifferences(evidence.known).length
  const { statements, executedOnBoth } = countExecuted(evidence)
  const done = formatPercent(executedOnBoth, statements)
  return [
    `${pluralize(findings.filter(isCounted).length, 'finding')} after ${pluralize(totals.cases - smokeChecks, 'case')}`,
    ...(smokeChecks > 0 ? [pluralize(smokeChecks, 'smoke check')] : []),
    pluralize(statements, 'statement') +
      (statements > 0 ? ` (${done} executed${formatOnBothSuffix(evidence)})` : ''),
    ...(totals.clientStatements > 0
      ? [pluralize(totals.clientStatements, 'concurrent statement')]
      : []),
    ...(totals.features > 0 ? [pluralize(totals.features, 'feature')] : []),
    ...(seen > 0 ? [pluralize(seen, 'known difference')] : []),
    ...(versions > 0 ? [`${pluralize(versions, 'difference')} between versions of DuckDB`] : []),
    ...(before > 0 ? [`${formatCount(before)} also in the baseline`] : []),
    ...(upstream > 0 ? [pluralize(upstream, 'upstream bug')] : []),
    ...(once > 0 ? [`${pluralize(once, 'mismatch', 'mismatches')} not reproduced`] : []),
    ...(evidence.canary === true ? ['canary caught'] : []),
    ...(inconclusive > 0 ? [`${pluralize(inconclusive, 'inconclusive verdict')}`] : []),
  ].join(', ')
}
