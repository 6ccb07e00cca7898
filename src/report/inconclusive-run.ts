import { clip } from '../core/clip.js'
import { blocksPass } from '../core/gap.js'
import { formatCommand, LAUNCHER } from '../core/launcher.js'
import { type CaseTables, isSmokeCheck, UNSENT_STATEMENT } from './case-tables.js'
import { explainUnrecorded } from './checks/check-format.js'
import { findMissingEvidence, type MissingEvidence } from './claims.js'
import type { ConclusionFacts } from './conclusion-facts.js'
import type { CountedReason } from './events.js'
import { listRunGaps } from './gaps.js'
import { listSeenKnownDifferences } from './known.js'
import { formatCount, formatPercent, pluralize } from './numbers.js'
import { formatOnBothSuffix } from './on-both.js'
import { formatRepair, formatUnrepaired } from './unrepaired.js'
import { escapeInvisible } from './visible.js'

/** If a smaller fraction of statements was executed, the canary had almost no result to corrupt. */
const EXECUTED_MIN = 0.1

const DEFAULT_ADVICE =
  'fix the cause and run the command again; the report lists what was not compared'

/** Decides from the results and gaps of any command whether it lacks the evidence for exit code 0. */
export function explainInconclusiveRun(evidence: ConclusionFacts): MissingEvidence | undefined {
  const { lost, checks, claims, totals } = evidence
  const [broken] = evidence.unrepaired
  if (broken) return { reason: formatUnrepaired(broken), next: formatRepair(broken) }
  const [first] = lost
  if (first) {
    const next = `find out why ${first.target} stopped, restart it, and run the command again`
    return { reason: `${first.target} is unreachable: ${first.reason}`, next }
  }
  const blocking = listRunGaps(evidence)
    .filter(blocksPass)
    .map(({ reason: type, because, next = DEFAULT_ADVICE }) => ({ type, reason: because, next }))
  // A command that runs no cases has only its claims as evidence, and `check` has a claim for its cases.
  const hasOwnClaims = checks !== undefined || (totals.cases === 0 && claims.length > 0)
  return (
    (checks ? explainUnrecorded(checks) : explainUntrustedResults(evidence)) ??
    // Failures on both sides have many causes, which the other rules tell apart.
    blocking.find(({ type }) => type !== 'failed-on-both') ??
    (hasOwnClaims ? undefined : explainNothingJudged(evidence)) ??
    blocking[0] ??
    findMissingEvidence(claims)
  )
}

function explainUntrustedResults(evidence: ConclusionFacts): MissingEvidence | undefined {
  if (evidence.canary === false) {
    const { executedOnBoth, statements } = evidence.totals
    if (executedOnBoth < statements * EXECUTED_MIN) {
      const reason = `only ${formatPercent(executedOnBoth, statements)} of the statements were executed${formatOnBothSuffix(evidence)}`
      const next = 'see the report for why the others failed, or raise --timeout'
      return { reason, next }
    }
    const next = `enable more oracles (${LAUNCHER} list oracles); if all are enabled, report this as a goldeneye bug`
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
  return undefined
}

/** Suggests how to supply missing tables, for example if a log starts after they were created. */
function suggestMissingTablesFix(files: readonly string[]): string {
  const [first = ''] = files
  if (files.length > 1 && files.every((file) => file.endsWith('.sql')))
    return `add the file that creates the missing objects, or join the files with that one first: cat FILES | ${LAUNCHER} replay -`
  if (files.length === 1 && /\.(?:csv|jsonl?|log)$/.test(first))
    return `create the missing tables first: (cat schema.sql; ${formatCommand('export', first)}) | ${LAUNCHER} replay -`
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
  // A user's SQL is not written for any oracle. If it is out of one's scope, the reference is the evidence.
  const isCompared =
    (evidence.input?.compared || isMutated) &&
    oracles.some(({ oracle, agree }) => oracle === 'differential' && agree > 0)
  const silent = oracles
    .filter(({ isOutOfScope }) => !(isCompared && isOutOfScope))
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
