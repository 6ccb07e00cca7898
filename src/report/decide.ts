import { covers, type ObservedKind, type ObservedResult } from '../core/excuse.js'
import { formatCheckVerdict } from './checks/check-format.js'
import { hasFailed } from './checks/check-summary.js'
import { type ConclusionFacts, countInconclusive, type LedgerBalance } from './conclusion-facts.js'
import type { EventBody } from './events.js'
import { describeExternalBlame, isCounted } from './findings.js'
import { explainInconclusiveRun } from './inconclusive-run.js'
import { listSeenKnownDifferences } from './known.js'
import { pluralize } from './numbers.js'

export type StopReason =
  | { readonly kind: 'budget' }
  | { readonly kind: 'interrupted'; readonly signal: 'SIGINT' | 'SIGTERM' | 'the caller' }
  | { readonly kind: 'bug' | 'usage' | 'disk-full'; readonly message: string }

/**
 * The exit code of every command with an event log. A mismatch without an excuse gives 1, whether or not
 * triage has made a finding of it. Findings and regressions give 1 too, which is all that older logs have.
 */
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
  // The run stopped early, and may have been about to excuse its open mismatches.
  if (ending.kind === 'disk-full') return { exitCode: 3, reason: ending.message }
  const { length } = evidence.ledger.unexcused
  if (length > 0)
    return {
      exitCode: 1,
      reason: `${pluralize(length, 'mismatch', 'mismatches')} without an excuse`,
    }
  const doubt = explainInconclusiveRun(evidence)
  if (doubt !== undefined) return { exitCode: 3, reason: doubt.reason }
  return { exitCode: 0, reason: checks ? formatCheckVerdict(checks) : explainAgreement(evidence) }
}

/** Sets a log's excuses against its observations. A log of an earlier release has neither. */
export function balanceLedger(events: readonly EventBody[]): LedgerBalance {
  const unjudged = new Set<string>()
  const observed = new Map<string, ObservedKind & ObservedResult>()
  const excused = new Map<string, string>()
  let cutSteps = 0
  for (const event of events) {
    if (event.type === 'execution-started') unjudged.add(event.execution)
    if (event.type === 'execution-judged') {
      unjudged.delete(event.execution)
      for (const one of event.observations) observed.set(one.id, one)
      cutSteps += event.cutSteps ?? 0
    }
    if (event.type !== 'mismatch-excused') continue
    const one = observed.get(event.observation)
    // A cause must have been excused earlier, so two mismatches cannot excuse each other.
    const cause = event.cause && excused.has(event.cause) ? observed.get(event.cause) : undefined
    if (one && covers(event, one, cause)) excused.set(event.observation, event.reason)
  }
  return {
    unexcused: [...observed.keys()].filter((id) => !excused.has(id)),
    undecidedCount:
      unjudged.size + [...excused.values()].filter((one) => one === 'undecided').length,
    cutSteps,
  }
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
