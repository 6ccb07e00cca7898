import { formatBuild } from '../core/build.js'
import { clip } from '../core/clip.js'
import { endsWithMissingCapability } from '../core/missing-capabilities.js'
import { formatValueSymptom } from '../core/value-format.js'
import { WITHOUT_PROFILE } from '../core/without-profile.js'
import {
  countSmokeChecks,
  formatActivityText,
  formatWorkloadName,
  mergeReasons,
  type OracleSummary,
  SMOKE_CHECK_WORKLOAD,
  sumBy,
} from './case-tables.js'
import { listCheckRemarks } from './checks/check-format.js'
import { listClusterHints, listLocalityHints } from './cluster/cluster-hints.js'
import type { TextColour } from './console/paint.js'
import { formatCorpusFiles } from './corpus/corpus-summary.js'
import type { CountedReason, FactsOf } from './events.js'
import { formatCaseFaults, formatFaultSteps } from './faults.js'
import type { FindingSummary } from './findings.js'
import {
  describeSevereDuplicates,
  formatCaseNotRun,
  formatClientCounts,
  formatCountedChange,
  formatCountedReason,
  formatFindingStatus,
  formatFixedCase,
  formatMismatchStep,
  formatOccurrence,
  formatOtherAffectedFiles,
  formatReason,
  formatReductionSummary,
  formatRequiredParts,
  formatUntriaged,
  formatVersionWarning,
  groupText,
} from './format.js'
import { listUncomparedResults } from './gaps.js'
import { formatFailedStatements, isUnreadable } from './inconclusive-run.js'
import { formatGap } from './input/input-gaps.js'
import { formatFailure, formatGroups, formatInputTotals } from './input/input-summary.js'
import {
  formatExpiredDifferences,
  formatKnownDifference,
  formatUnseenDifferences,
  listSeenKnownDifferences,
} from './known.js'
import { isSkipNote, RESTRICTED_WALK } from './note.js'
import { formatCount, formatDuration, pluralize } from './numbers.js'
import { formatOnBothSuffix } from './on-both.js'
import type { Remarks } from './remark-list.js'
import { formatServerFacts } from './server-facts.js'
import type { RunSummary } from './summary.js'
import { listUntestedTenantFeatures } from './tenants.js'
import { collapseToOneLine, escapeInvisible } from './visible.js'

type Row = readonly [
  title: string,
  lines: readonly (string | undefined)[],
  mark?: string,
  tone?: TextColour,
]

/** On a typical terminal, a reason of this length takes two lines. */
const REASONS_ON_TERMINAL = { reasonsMax: 5, lengthMax: 180 }
const REASONS_ON_PAGE = { reasonsMax: 100, lengthMax: 400 }
const NAMES_ON_TERMINAL = 12
const PLACES_ON_TERMINAL = 3
const PLACES_ON_PAGE = 200

/** Lists the caveats that a reader should know before trusting the conclusion, most important first. */
export function listRemarks(
  summary: RunSummary,
  place: 'terminal' | 'verbose' | 'page' = 'page',
): readonly Remarks[] {
  const { known, input } = summary
  const isShort = place !== 'page'
  // A run of all workloads always skips something. The summary counts that, and it is not a warning.
  const isRoutine = place === 'terminal' && isConclusiveSurvey(summary)
  const unlessRoutine = (mark: string) => (isRoutine ? undefined : mark)
  const { notRun, incidents: notes } = isShort ? omitUnconfigured(summary) : summary
  const incidents = notes.filter(({ detail }) => detail !== RESTRICTED_WALK)
  const hasRequestedFaults = summary.started.config.faults !== undefined
  const placesMax = isShort ? PLACES_ON_TERMINAL : PLACES_ON_PAGE
  const hasInput = input.statements > 0
  const bothSides = formatOnBothSuffix(summary, ' on both sides')
  const isUnchecked = summary.ignored.some(({ what }) => what === WITHOUT_PROFILE.what)
  return dropEmpty([
    [
      'Unreachable',
      [...new Set(summary.lost.map((one) => formatLostTarget(one, summary)))],
      '! ',
      'info',
    ],
    ['Workloads that did not run', [describeIdleWorkloads(summary)], unlessRoutine('! '), 'info'],
    // Report files show every finding in full.
    [
      'More severe duplicates',
      isShort ? describeSevereDuplicates(summary.findings) : [],
      '! ',
      'fail',
    ],
    [
      'Other files',
      summary.findings.map((one) => formatOtherAffectedFiles(one, summary)),
      '! ',
      'fail',
    ],
    ...listCheckRemarks(summary.checks).map(({ title, lines, mark }): Row => [title, lines, mark]),
    ['Corpus files', formatCorpusFiles(summary.corpus, isShort)],
    [
      'Input',
      hasInput ? [formatInputTotals(input, bothSides)] : [],
      input.compared < input.statements ? 'input: ' : undefined,
    ],
    [
      'First unexpected failure',
      input.firstFailures.map(formatFailure),
      '! first failure: ',
      'info',
    ],
    [
      'Both sides contradict the file',
      (input.contradictions ?? []).map(formatFailure),
      '! both sides contradict ',
      'info',
    ],
    [
      'Not sent as written',
      formatGroups({ groups: input.translated ?? [] }, 'compared', placesMax),
      'translated: ',
    ],
    ['Versions', [formatVersionWarning(summary)], ''],
    [
      'Hints',
      [
        ...listClusterHints(summary.findings, summary.subject),
        ...(summary.checks || !summary.subject?.server ? [] : listLocalityHints(summary.findings)),
        incidents.length < notes.length ? RESTRICTED_WALK : undefined,
      ],
      'hint: ',
      'info',
    ],
    ['Untested input', input.gaps.map(formatGap)],
    ['Detected', [formatServerFacts(summary.subject?.server)]],
    // Report files have a table for each case with faults.
    [
      'Faults',
      isShort ? summary.faults.map(formatCaseFaults) : [],
      summary.verdict === 'agree' && !hasRequestedFaults ? unlessRoutine('') : '',
    ],
    ['Upgrades and damage', formatFaultSteps(summary.faultSteps), ''],
    ['Untriaged mismatches', formatUntriaged(summary), summary.checks ? undefined : '! ', 'info'],
    ['Cannot be run', notRun.filter((one) => !one.isLeftOut).map(formatCaseNotRun), '! ', 'info'],
    [
      'Incidents',
      place === 'terminal'
        ? formatBriefIncidents(incidents, isRoutine)
        : incidents.map(formatIncident),
      '! ',
    ],
    ['Skipped', notRun.filter((one) => one.isLeftOut).map(formatCaseNotRun), 'skipped: '],
    ['Mostly failing', describeMostlyFailing(summary), '! ', 'info'],
    [
      'Inconclusive',
      formatInconclusiveReasons(summary.oracles, isShort ? REASONS_ON_TERMINAL : REASONS_ON_PAGE),
      summary.checks ? undefined : unlessRoutine('inconclusive: '),
      'info',
    ],
    ['Known differences', listSeenKnownDifferences(known).map(formatKnownDifference), 'known: '],
    ['Expired', [formatExpiredDifferences(known)], '! ', 'info'],
    ['Not seen', [formatUnseenDifferences(known)]],
    ['Fixed', summary.fixedCases.map(formatFixedCase), '', 'ok'],
    [`Failed${bothSides}`, formatGroups(input, 'failed', placesMax)],
    ['Failed as expected', formatGroups(input, 'failed-as-expected', placesMax)],
    [
      'Not executed',
      [...formatGroups(input, 'skipped', placesMax), ...summary.otherSkips.map(countText)],
      unlessRoutine('not executed: '),
    ],
    ['Not compared', hasInput && isShort ? listUncompared(summary) : [], 'not compared: '],
    [
      'Sent as simple queries',
      summary.simplified.map(countText),
      unlessRoutine('sent as a simple query: '),
    ],
    ['Similar findings', summary.groups.map(groupText)],
    [
      'Coverage',
      formatCoverageLines(summary, isShort ? NAMES_ON_TERMINAL : Number.POSITIVE_INFINITY),
      '',
    ],
    [
      'Not checked',
      isUnchecked ? [`${WITHOUT_PROFILE.what}: ${WITHOUT_PROFILE.because}`] : [],
      'not checked: ',
    ],
    [
      'Not tested',
      listUntestedTenantFeatures(summary.ignored).map(formatCountedReason),
      'not tested: ',
    ],
    ['Workers', [formatChosenWorkers(summary)], unlessRoutine(''), 'soft'],
    ['Changes', summary.changes.map(formatCountedChange)],
    ['Ignored by the oracles', summary.ignored.map(formatCountedReason)],
    ['Concurrent clients', formatClientCounts(summary)],
  ])
}

/** In a run of all workloads, nobody asked for those that need optional configuration, so they are not warnings. */
export function omitUnconfigured(summary: RunSummary): Pick<RunSummary, 'notRun' | 'incidents'> {
  if (countSmokeChecks(summary.workloads) === 0) return summary
  return {
    notRun: summary.notRun.filter(({ isOptional }) => !isOptional),
    incidents: summary.incidents.filter(({ isOptional }) => !isOptional),
  }
}

/** Whether this is a run of all workloads that reached a verdict. */
export function isConclusiveSurvey(summary: RunSummary): boolean {
  const { verdict, workloads } = summary
  const hasSmokeChecks = workloads.some(({ workload }) => workload === SMOKE_CHECK_WORKLOAD)
  return isWorkloadRun(summary) && hasSmokeChecks && (verdict === 'agree' || verdict === 'findings')
}

/** Prints incidents that differ only in their numbers once, such as an outage in each case. */
function formatBriefIncidents(
  all: RunSummary['incidents'],
  omitsSkips: boolean,
): readonly string[] {
  const lacking = all.flatMap((one) => (isSkipNote(one) && findLacking(one.detail)) || [])
  const isJoined = !omitsSkips && lacking.length > SKIPS_LISTED_MAX
  const shown = all.filter(
    (one) => !(isSkipNote(one) && (omitsSkips || (isJoined && findLacking(one.detail)))),
  )
  const lines = [...Map.groupBy(shown, getIncidentKey).values()].flatMap(([first, ...others]) => {
    const more = others.length > 0 ? ` (and ${formatCount(others.length)} similar)` : ''
    return first ? formatIncident(first) + more : []
  })
  const joined = `skipped wholly or in part, because the server lacks features: ${[...new Set(lacking)].join(', ')}`
  return isJoined ? [...lines, joined] : lines
}

const SKIPS_LISTED_MAX = 2
const LACKING = /^the (?:workload|oracle) (\S+) (?:is skipped|skips)\b/

/** Returns the workload or oracle that a note skips because the server lacks a feature. */
function findLacking(note: string): string | undefined {
  return endsWithMissingCapability(note) ? LACKING.exec(note)?.[1] : undefined
}

/** Masks counts and case numbers, but not the addresses and names of nodes. */
export function getIncidentKey({ kind, target, detail }: FactsOf<'incident'>): string {
  return `${kind} ${target} ${detail.replaceAll(/(?<=^|[ #])[\d,.]+(?=:? |$)/g, '#')}`
}

function dropEmpty(rows: readonly Row[]): readonly Remarks[] {
  return rows.flatMap(([title, all, mark, tone]) => {
    const lines = all.filter((line) => line !== undefined)
    return lines.length > 0 ? [{ title, lines, mark, tone }] : []
  })
}

/** Whether the command was `run`. Only `run` has a seed setting; other commands list their files as workloads. */
export function isWorkloadRun({ started }: RunSummary): boolean {
  return started.config.seed !== undefined
}

/** Lists the selected workloads that finished no case. Those that need a run of their own count as skipped instead. */
export function listIdleWorkloads(summary: RunSummary): readonly string[] {
  const { started, finished, workloads, notRun } = summary
  if (!isWorkloadRun(summary) || !finished) return []
  const listed = new Set([...workloads, ...notRun].map(({ workload }) => workload))
  return started.workloads.filter((name) => !listed.has(name))
}

function describeIdleWorkloads(summary: RunSummary): string | undefined {
  const idle = listIdleWorkloads(summary)
  return idle.length > 0
    ? `${pluralize(idle.length, 'workload')} finished no case: ${idle.join(', ')}`
    : undefined
}

/**
 * Warns about workloads in which more than half of the statements fail on both sides, since
 * agreement then proves little.
 */
function describeMostlyFailing(summary: RunSummary): readonly string[] {
  const advice = isUnreadable(summary)
    ? 'is the input DuckDB SQL?'
    : summary.failures.length === 0
      ? 'see "not executed" for the reasons'
      : `do they need ${guessMissingPrerequisite(summary)}?`
  // Without unexpected failures or skips, the statements were meant to fail.
  if (summary.failures.length + summary.skipped.length === 0) return []
  const { input, workloads } = summary
  // For a single input, repeat the figures of its "input" line.
  const isOneInput = workloads.length === 1 && input.statements > 0 && summary.notRun.length === 0
  return workloads
    .map((one) => (isOneInput ? { ...one, ...input } : one))
    .filter(({ statements, failedOnBoth }) => failedOnBoth * 2 > statements)
    .map(({ workload, statements, failedOnBoth }) => {
      const count = formatFailedStatements(failedOnBoth, statements)
      return `${formatWorkloadName(workload)}: ${count}${formatOnBothSuffix(summary, ' on both sides')}; ${advice}`
    })
}

function guessMissingPrerequisite({ skipped, findings, started }: RunSummary): string {
  const unsent = 'a statement under "not executed"'
  const tables = 'tables that the input does not create'
  if (started.config.files || started.config.corpusFlags)
    return skipped.length > 0 ? `${tables}, or ${unsent}` : tables
  // A generated case creates its own tables, so its failures come from skipped statements.
  if (skipped.length > 0) return unsent
  return findings.length > 0 ? 'a statement that was skipped because of a finding' : tables
}

function formatCoverageLines({ coverage }: RunSummary, namesMax: number): readonly string[] {
  if (!coverage) return []
  const { plans, newPlans, never } = coverage
  return [
    `${pluralize(plans, 'query plan')}, ${formatCount(newPlans)} of them new`,
    ...never
      .filter(({ names }) => names.length > 0)
      .map(({ what, of, names }) => {
        const shown = names.slice(0, namesMax).join(', ')
        const rest = names.length > namesMax ? ', ...' : ''
        return `never reached: ${formatCount(names.length)} of ${formatCount(of)} ${what}: ${shown}${rest}`
      }),
  ]
}

/** The report files list these, and smaller gaps, under "Ignored by the oracles". */
function listUncompared(summary: RunSummary): readonly string[] {
  return listUncomparedResults(summary)
    .slice(0, REASONS_ON_TERMINAL.reasonsMax)
    .map(formatCountedReason)
}

function countText({ what, because, count }: RunSummary['skipped'][number]): string {
  return `${pluralize(count, what)}, ${because}`
}

function formatIncident({
  t,
  kind,
  target,
  detail,
  times,
}: RunSummary['incidents'][number]): string {
  const event = kind === 'other' ? '' : `${kind.replace('-', ' ')}: `
  return `${formatDuration(t)}  ${event}${target}, ${formatActivityText(detail)}${times ? ` (${times} times)` : ''}`
}

const MATTERED_MAX = 20
const CASES_MAX = 10
const SYMPTOMS_MAX = 100

export function buildFindingRemarks(
  finding: FindingSummary,
  { started, groups, subject, findings }: RunSummary,
): readonly Remarks[] {
  const { id, oracle, attribution, signature, openedMs } = finding
  const where = finding.seen.slice(0, CASES_MAX).map(formatOccurrence).join(', ')
  const group = groups.find(({ members }) => members.includes(id))
  return dropEmpty([
    ['Required to reproduce', formatRequiredParts(finding, MATTERED_MAX)],
    ['Hints', listClusterHints([finding], subject, findings)],
    ['Also affected', listScope(finding)],
    ['Also in these combinations', finding.combinations?.slice(1) ?? []],
    ['Occurrences', listOccurrences(finding)],
    [
      'Ignored by the oracle',
      [
        ...new Set(
          finding.mismatch.ignored.map(({ what, because }) => `${what}: ${formatReason(because)}`),
        ),
      ],
    ],
    [
      'How it was found',
      [
        `oracle ${oracle}, ${formatFindingStatus(finding)}, ${formatMismatchStep(finding)}`,
        `seed ${started.seed}, first seen ${formatDuration(openedMs)} into the run`,
        `seen in ${pluralize(finding.seen.length, 'case')}: ${where}`,
        formatReductionSummary(finding),
        attribution && `attribution: ${attribution}`,
        signature.length > 0 ? `signature: ${signature.join(' | ')}` : undefined,
        group && (group.id === id ? groupText(group) : `grouped with ${group.id}`),
        `goldeneye ${formatBuild(started)}, node ${started.node}, ${started.platform}`,
      ],
    ],
  ])
}

const OCCURRENCES_MAX = 50
const OCCURRENCE_LENGTH_MAX = 300

function listOccurrences({ statements = [] }: FindingSummary): readonly string[] {
  const lines = statements
    .slice(0, OCCURRENCES_MAX)
    .map(
      (one) =>
        `${formatOccurrence(one)}: ${clip(collapseToOneLine(one.sql), OCCURRENCE_LENGTH_MAX)}`,
    )
  const rest = statements.length - lines.length
  return rest > 0 ? [...lines, `and ${formatCount(rest)} more, all in report.json`] : lines
}

/** Lists the types and statements that a headline shortens to `and 24 others`. */
function listScope(finding: FindingSummary): readonly string[] {
  const { seenAt } = finding
  const all = finding.symptoms.map(({ type, description, format }) => ({
    shows: type === undefined ? description : `${type}: ${description}`,
    format,
  }))
  // A symptom in the text format implies the same one in the other formats.
  const inText = new Set(all.filter(({ format }) => !format).map(({ shows }) => shows))
  const ways = all
    .filter(({ shows, format }) => !format || !inText.has(shows))
    .map(formatValueSymptom)
    .sort()
  const at = seenAt.length > 1 ? [`statements: ${seenAt.join(', ')}`] : []
  const rest = ways.length > SYMPTOMS_MAX ? ['and more, all in report.json'] : []
  return ways.length > 1 ? [...at, ...ways.slice(0, SYMPTOMS_MAX), ...rest] : at
}

/** Why oracles were inconclusive, the most frequent reason first. Reasons that differ only in numbers are counted together. */
function listInconclusiveReasons(oracles: readonly OracleSummary[]): readonly CountedReason[] {
  const all = oracles.flatMap(({ because }) => because)
  return mergeReasons(all, (because) => because.replaceAll(/\d+/g, '#'))
}

export interface ReasonLimits {
  readonly reasonsMax: number
  readonly lengthMax: number
}

/** One line for each reason, such as `12 × catalog-invariants: I6 is broken on both sides`. */
export function formatInconclusiveReasons(
  oracles: readonly OracleSummary[],
  { reasonsMax, lengthMax }: ReasonLimits,
): readonly string[] {
  const all = listInconclusiveReasons(oracles)
  const lines = all.slice(0, reasonsMax).map(({ what, because, count }) => {
    const text = escapeInvisible(`${what}: ${because}`.replaceAll(/\s+/g, ' '))
    return `${formatCount(count)} × ${clip(text, lengthMax)}`
  })
  const rest = sumBy(all.slice(reasonsMax), ({ count }) => count)
  const others = pluralize(all.length - reasonsMax, 'other reason')
  return rest > 0 ? [...lines, `${formatCount(rest)} for ${others}, all in report.json`] : lines
}

function formatLostTarget(
  { target, reason }: RunSummary['lost'][number],
  { incidents }: RunSummary,
): string {
  const next = incidents.some(({ kind }) => kind === 'node-restarted')
    ? 'check that the --restart command stops the old process and starts a new one'
    : 'pass --restart COMMAND to restart it and continue'
  return `${target} is unreachable: ${reason}${target.includes('://') ? `; ${next}` : ''}`
}

function formatChosenWorkers({ chosenWorkers }: RunSummary): string | undefined {
  if (chosenWorkers === undefined) return undefined
  return `up to ${chosenWorkers} cases ran concurrently; pass --workers to choose the number`
}
