import { UsageError } from '../core/errors.js'
import { formatCommand } from '../core/launcher.js'
import { DiskFull, explainFileSizeError, isOutOfSpace } from '../core/write-errors.js'
import { countSmokeChecks } from './case-tables.js'
import { formatCheckCounts, suggestNextStep } from './checks/check-format.js'
import { hasFailed } from './checks/check-summary.js'
import {
  type ConclusionFacts,
  countExecuted,
  countInconclusive,
  countTranslated,
} from './conclusion-facts.js'
import type { TextColour } from './console/paint.js'
import { decideExitCode, type StopReason } from './decide.js'
import type { EventOf } from './events.js'
import { type FindingSummary, isCounted, listFailingWithDuplicates } from './findings.js'
import { explainInconclusiveRun } from './inconclusive-run.js'
import { listSeenKnownDifferences } from './known.js'
import { formatCount, formatPercent, pluralize } from './numbers.js'
import { formatOnBothSuffix } from './on-both.js'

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

export function classifyStopError(thrown: unknown): StopReason {
  const error = explainFileSizeError(thrown)
  const message = error instanceof Error ? error.message : String(error)
  if (error instanceof DiskFull || isOutOfSpace(error)) return { kind: 'disk-full', message }
  return { kind: error instanceof UsageError ? 'usage' : 'bug', message }
}

/** If the log has no end, the conclusion says so, and the exit code is computed from the events. */
export function buildRunConclusion(
  evidence: ConclusionFacts,
  finish: Pick<EventOf<'run-finished'>, 'exitCode' | 'reason' | 'countsFindings'> | undefined,
) {
  const { exitCode, reason: logged } = finish ?? concludeUnfinished(evidence)
  const count = evidence.findings.filter(isCounted).length
  const reason = count > 0 && finish?.countsFindings ? pluralize(count, 'finding') : logged
  const verdict = mapExitCodeToVerdict(exitCode)
  const isPlain = verdict === 'agree' || verdict === 'findings'
  const prefix = isPlain ? '' : `${verdict === 'our-bug' ? 'a bug in goldeneye' : verdict}: `
  const why = prefix === '' ? '' : `${reason}; `
  const { checks } = evidence
  const isAboutChecks = checks && (checks.mode !== 'baseline' || hasFailed(checks))
  const conclude = (isBrief: boolean): string =>
    isAboutChecks
      ? `${prefix}${reason}; ${formatCheckCounts(checks)}`
      : `${prefix}${why}${formatTotals(evidence, isBrief)}`
  // `next`: what to do about findings, or if the run proves nothing.
  return {
    verdict,
    exitCode,
    reason,
    conclusion: conclude(false),
    briefConclusion: conclude(true),
    next: chooseNextStep(evidence, verdict),
  }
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
 * Suggests the command that marks findings as known until they are fixed. It also names the duplicates, which the
 * summary does not show, so the text counts them: nobody should accept a difference without knowing of it.
 */
function suggestKnownAddCommand(findings: readonly FindingSummary[]): string | undefined {
  const all = listFailingWithDuplicates(findings).filter(
    ({ status, observed }) => status !== 'unconfirmed' || observed !== undefined,
  )
  if (all.length === 0) return undefined
  const ids = all.map(({ id }) => id)
  const command = `${formatCommand('known', 'add', ...ids)} --issue URL --reason "..."`
  const what = findings.filter(isCounted).length === 1 ? 'it' : 'them'
  const duplicates = all.filter(({ cause }) => cause !== undefined).length
  const similar =
    duplicates > 0 ? ` and ${pluralize(duplicates, 'similar case')} (see the report)` : ''
  return `fix ${what}, or mark ${what}${similar} as known: ${command}`
}

function concludeUnfinished(evidence: ConclusionFacts) {
  // A killed run may have been about to excuse its open mismatches.
  const ledger = { ...evidence.ledger, unexcused: [] }
  const { exitCode } = decideExitCode({ ...evidence, ledger }, { kind: 'budget' })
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

/** The brief form omits the counts that describe goldeneye's work rather than the server. */
function formatTotals(evidence: ConclusionFacts, isBrief: boolean): string {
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
  const translated = countTranslated(evidence)
  const done = formatPercent(executedOnBoth - translated, statements)
  const inTranslation =
    translated > 0 ? `, ${formatPercent(translated, statements)} in translation` : ''
  return [
    `${pluralize(findings.filter(isCounted).length, 'finding')} after ${pluralize(totals.cases - smokeChecks, 'case')}`,
    ...(smokeChecks > 0 ? [pluralize(smokeChecks, 'smoke check')] : []),
    pluralize(statements, 'statement') +
      (statements > 0 ? ` (${done} executed${formatOnBothSuffix(evidence)}${inTranslation})` : ''),
    ...(totals.clientStatements > (isBrief ? statements : 0)
      ? [pluralize(totals.clientStatements, 'concurrent statement')]
      : []),
    ...(!isBrief && totals.features > 0 ? [pluralize(totals.features, 'feature')] : []),
    ...(seen > 0 ? [pluralize(seen, 'known difference')] : []),
    ...(versions > 0 ? [`${pluralize(versions, 'difference')} between versions of DuckDB`] : []),
    ...(before > 0 ? [`${formatCount(before)} also in the baseline`] : []),
    ...(upstream > 0 ? [pluralize(upstream, 'upstream bug')] : []),
    ...(once > 0 ? [`${pluralize(once, 'mismatch', 'mismatches')} not reproduced`] : []),
    ...(!isBrief && evidence.canary === true ? ['canary caught'] : []),
    ...(!isBrief && inconclusive > 0 ? [`${pluralize(inconclusive, 'inconclusive verdict')}`] : []),
  ].join(', ')
}
