import type { GapExtent } from '../../core/gap.js'
import { formatBasics } from '../basics/basics-summary.js'
import { isSmokeCheck, sumBy } from '../case-tables.js'
import { formatClaim } from '../claims.js'
import { VERDICT_STYLES } from '../conclusion.js'
import { formatCorpusFiles } from '../corpus/corpus-summary.js'
import { isReproduced } from '../evidence/reproduction.js'
import { isCounted } from '../findings.js'
import { formatNextStep } from '../format.js'
import { listUncomparedResults } from '../gaps.js'
import { isSkipNote } from '../note.js'
import { formatCount, pluralize } from '../numbers.js'
import {
  isConclusiveSurvey,
  isWorkloadRun,
  listIdleWorkloads,
  omitUnconfigured,
} from '../remarks.js'
import type { RunSummary } from '../summary.js'
import type { Layout } from './layout.js'
import { listCommandRows } from './next-commands.js'
import { formatRows, type SummaryRow } from './summary-layout.js'

/** How much of the rows is printed, from most to least. A partly tested claim always keeps its line. */
const DETAILS = ['all', 'no advice', 'one line of evidence', 'one line of gaps'] as const

/** Formats the aligned label/value rows that end the output of a run. Shortens them if there would be more than `linesMax` lines. */
export function formatSummaryRows(
  summary: RunSummary,
  layout: Layout,
  linesMax = Infinity,
): readonly string[] {
  let lines: readonly string[] = []
  for (const detail of DETAILS) {
    lines = formatRows(listRows(summary, layout, detail), layout)
    if (lines.length <= linesMax) break
  }
  return lines
}

function listRows(
  summary: RunSummary,
  layout: Layout,
  detail: (typeof DETAILS)[number],
): readonly SummaryRow[] {
  const { folder, isVerbose } = layout
  const { verdict, conclusion, briefConclusion } = summary
  const next =
    formatNextStep(summary, folder) ?? (detail === 'all' ? suggestLongerRun(summary) : undefined)
  const joinsClaims = DETAILS.indexOf(detail) >= DETAILS.indexOf('one line of evidence')
  const brief = joinsClaims ? joinClaims(summary, layout) : formatBriefClaims(summary)
  const gaps = formatCounts(countUntested(summary))
  const columns = detail === 'one line of gaps' ? layout.columns : Infinity
  return [
    ['verdict', [isVerbose ? conclusion : briefConclusion], VERDICT_STYLES[verdict].tone],
    [
      'evidence',
      [...(isVerbose ? summary.claims.map(formatClaim) : brief), ...describeReproduced(summary)],
    ],
    ['basics', summary.basics ? [formatBasics(summary.basics)] : []],
    ['files', formatCorpusFiles(summary.corpus, !isVerbose)],
    ['not tested', joinIntoLine(gaps, { ...layout, columns })],
    ['not configured', isVerbose ? listUnconfigured(summary) : [], 'soft'],
    ...listCommandRows(summary, layout),
    ['next', next === undefined ? [] : [next]],
    ['report', [folder]],
  ]
}

const LABEL_COLUMNS = 'not tested  '.length

/** Joins as many parts as fit into one line, and counts the others. */
function joinIntoLine(parts: readonly string[], { columns }: Layout): readonly string[] {
  const lines = parts.map((_, at) => {
    const rest = parts.length - at - 1
    const more = rest > 0 ? [`${formatCount(rest)} more in the report`] : []
    return [...parts.slice(0, at + 1), ...more].join(', ')
  })
  const fitting = lines.findLast(({ length }) => length <= columns - LABEL_COLUMNS)
  return fitting === undefined ? lines.slice(0, 1) : [fitting]
}

function joinClaims({ claims }: RunSummary, layout: Layout): readonly string[] {
  const partial = claims.filter(({ asked, verified }) => verified < asked)
  const full = claims.filter((one) => !partial.includes(one))
  return [...joinIntoLine(full.map(formatClaim), layout), ...partial.map(formatClaim)]
}

/** A claim that was not fully tested always has its own line. */
function formatBriefClaims(summary: RunSummary): readonly string[] {
  const { claims, verdict } = summary
  const partial = claims.filter(({ asked, verified }) => verified < asked)
  if (verdict === 'findings') return partial.map(formatClaim)
  // Each kind of fault is a claim, and a run of all workloads may inject many kinds.
  const faults = claims.filter((one) => one.unit === 'fault' && !partial.includes(one))
  if (faults.length < 2 || !isConclusiveSurvey(summary)) return claims.map(formatClaim)
  return [
    ...claims.filter((one) => !faults.includes(one)).map(formatClaim),
    `checked ${pluralize(faults.length, 'claim')} about injected faults`,
  ]
}

type Count = readonly [count: number, singular: string, plural?: string]

function formatCounts(counts: readonly Count[]): readonly string[] {
  return counts.filter(([count]) => count > 0).map((one) => pluralize(...one))
}

/** Counts the work that was skipped or has no verdict. The remarks give the reasons. */
function countUntested(summary: RunSummary): readonly Count[] {
  const { input, checks, oracles, open, unfollowed } = summary
  const { notRun, incidents } = omitUnconfigured(summary)
  const skippedRuns = notRun.filter(({ isLeftOut }) => isLeftOut)
  const smokeChecks = skippedRuns.filter(({ workload }) => isSmokeCheck(workload)).length
  const skipped = [
    ...input.groups
      .filter(({ status }) => status === 'skipped')
      .map(({ unit, count }) => ({ what: unit, count })),
    ...summary.otherSkips,
  ]
  const skippedByUnit = [
    ...Map.groupBy<string, { what: string; count: number }>(skipped, ({ what }) => what),
  ]
  const workloads = skippedRuns.filter(
    ({ workload }) =>
      !isSmokeCheck(workload) &&
      (checks ? summary.started.workloads.includes(workload) : isWorkloadRun(summary)),
  ).length
  const countUncompared = (extent: GapExtent): number =>
    sumBy(listUncomparedResults(summary), (gap) => (gap.extent === extent ? gap.count : 0))
  return [
    [
      listIdleWorkloads(summary).length,
      'workload without a finished case',
      'workloads without a finished case',
    ],
    [workloads, 'skipped workload'],
    [skippedRuns.length - smokeChecks - workloads, 'skipped case'],
    [smokeChecks, 'skipped group of smoke checks', 'skipped groups of smoke checks'],
    [notRun.length - skippedRuns.length, 'case that cannot be run', 'cases that cannot be run'],
    ...skippedByUnit.map(
      ([what, same]): Count => [sumBy(same, ({ count }) => count), `skipped ${what}`],
    ),
    [countUncompared('statement'), 'result not compared', 'results not compared'],
    [countUncompared('column'), 'column not compared', 'columns not compared'],
    [countUncompared('case'), 'comparison of a whole case', 'comparisons of a whole case'],
    [incidents.filter(isSkipNote).length, 'other skip'],
    [sumBy(oracles, ({ inconclusive }) => inconclusive), 'inconclusive verdict'],
    [checks?.counts.unverified ?? 0, 'unverified check'],
    [checks?.counts.nondeterministic ?? 0, 'nondeterministic check'],
    // `check` triages only regressions, and counts every other mismatch as an expected failure.
    [checks ? 0 : open.length + unfollowed.length, 'untriaged mismatch', 'untriaged mismatches'],
  ]
}

function listUnconfigured(summary: RunSummary): readonly string[] {
  const { notRun } = omitUnconfigured(summary)
  const names = summary.notRun.filter((one) => !notRun.includes(one)).map((one) => one.workload)
  return names.length > 0 ? [names.join(', ')] : []
}

function describeReproduced({ findings }: RunSummary): readonly string[] {
  const counted = findings.filter(isCounted)
  if (counted.length === 0) return []
  const reproduced = counted.filter(isReproduced).length
  const rest = counted.length - reproduced
  const unconfirmed = rest > 0 ? `, ${formatCount(rest)} observed but not confirmed (marked ?)` : ''
  return [
    `${formatCount(reproduced)} of ${pluralize(counted.length, 'finding')} reproduced${unconfirmed}`,
  ]
}

function suggestLongerRun(summary: RunSummary): string | undefined {
  return summary.verdict === 'agree' && isWorkloadRun(summary)
    ? 'test more cases with a longer --duration or a different --seed'
    : undefined
}
