import { clip } from '../../core/clip.js'
import { describeCombinations } from '../basics/basics-summary.js'
import { isReproduced } from '../evidence/reproduction.js'
import { FULL_RESULTS, formatResults } from '../evidence/results.js'
import { FULL_SCRIPT, formatScript } from '../evidence/script.js'
import { type FindingSummary, isCounted, NOT_TRIAGED } from '../findings.js'
import { formatFindingStatus, formatOccurrence } from '../format.js'
import { HARMS } from '../harm.js'
import { groupByHarm } from '../harm-sections.js'
import { describeExpectedSource } from '../headline/expected-source.js'
import { buildTitle } from '../headline/headline.js'
import { describeConditions, listNotes, quoteOmitted } from '../headline/notes.js'
import type { RunSummary } from '../summary.js'
import { wrapText } from '../wrap-text.js'
import { type Layout, TEXT_COLUMNS } from './layout.js'
import { formatFindingCommand } from './next-commands.js'

const LEGEND = '    ✗ reproduced  ? seen, but not confirmed'
const INDENT = '    '
/** The worst findings that get their SQL before the other headlines get any room. */
const WITH_SQL_FIRST = 5
/** The limits of a finding's evidence, from SQL that can be pasted to the least that is still useful. */
const WHOLE = { stepsMax: 12, linesPerStepMax: 8, linesPerSideMax: 3 }
const BRIEF = { stepsMax: 7, linesPerStepMax: 3, linesPerSideMax: 3 }
const EXCERPT = { stepsMax: 7, linesPerStepMax: 1, linesPerSideMax: 2 }
const BRIEFEST = { stepsMax: 2, linesPerStepMax: 1, linesPerSideMax: 1 }
/** The severe classes of harm are filled up to these numbers before the others get a second headline. */
const TITLES_FIRST = 2
const SEVERE_TITLES_FIRST = 8
const SEVERE_HARMS: readonly string[] = HARMS.slice(0, HARMS.indexOf('Wrong results') + 1)

type Limits = typeof WHOLE

/**
 * Formats the findings by harm in at most `linesMax` lines, or else only the headings and the worst
 * headline. The lines go to the SQL and results of the five worst findings, then to the headlines,
 * and then to the evidence of the rest.
 */
export function formatFindingList(
  summary: RunSummary,
  layout: Layout,
  linesMax: number,
): readonly string[] {
  const sections = groupByHarm(summary.findings)
  const all = sections.flatMap(({ findings }) => findings)
  const hasUnconfirmed = all.some((one) => isCounted(one) && !isReproduced(one))
  const legend = hasUnconfirmed && all.length > 1 ? layout.paint('soft', LEGEND) : ''
  const shown = new Map<FindingSummary, readonly string[]>()
  const render = (): readonly string[] => [
    ...sections.flatMap(({ name, findings }, at) => {
      const entries = findings.filter((one) => shown.has(one))
      const count = entries.length < findings.length ? `${entries.length} of ` : ''
      const lines = entries.flatMap((one) => shown.get(one) ?? [])
      const place = entries.length === 0 ? ' in the report' : ''
      const total = `${place ? '' : count}${findings.length}${place}`
      const heading = layout.paint('strong', `${name.toUpperCase()} (${total})`)
      return [
        '',
        heading + (at === 0 ? legend : ''),
        ...(lines.at(-1) === '' ? lines.slice(0, -1) : lines),
      ]
    }),
  ]
  const show = (finding: FindingSummary, limits?: Limits): boolean => {
    const before = shown.get(finding)
    if (before && !limits) return true
    const below = limits
      ? [...formatEvidence(finding, summary, layout, limits), '']
      : formatConditions(finding, layout)
    shown.set(finding, [...formatTitle(finding, layout), ...below])
    if ((finding === all[0] && !limits) || render().length <= linesMax) return true
    if (before) shown.set(finding, before)
    else shown.delete(finding)
    return false
  }
  const takeFromEach = (count: number, from = sections) =>
    from.flatMap(({ findings }) => findings.slice(0, count))
  const severe = sections.filter(({ name }) => SEVERE_HARMS.includes(name))
  const worst = all.slice(0, WITH_SQL_FIRST)
  for (const one of [...worst, ...takeFromEach(1)]) show(one)
  for (const one of worst) [getLimits(one), BRIEF, BRIEFEST].some((limits) => show(one, limits))
  const titles = [
    ...takeFromEach(TITLES_FIRST, severe),
    ...takeFromEach(SEVERE_TITLES_FIRST, severe),
    // The classes take turns, so that a long one does not crowd out those after it.
    ...all.flatMap((_, at) => sections.flatMap(({ findings }) => findings[at] ?? [])),
  ]
  // A headline that an earlier finding has too says nothing new, so it comes last.
  const distinct = new Set([...Map.groupBy(all, buildTitle).values()].map(([first]) => first))
  for (const one of titles) if (distinct.has(one)) show(one)
  if (all.every((one) => show(one)))
    for (const one of all.slice(WITH_SQL_FIRST)) show(one, getLimits(one))
  return render()
}

/** An excerpt of a long case cannot be pasted anyway, so it gets less room. */
function getLimits({ steps, reduced }: FindingSummary): Limits {
  return reduced || steps.length <= WHOLE.stepsMax ? WHOLE : EXCERPT
}

/** Formats a finding's headline, with its id at the right. `?` marks one that no rerun has confirmed. */
function formatTitle(finding: FindingSummary, { paint, columns }: Layout): readonly string[] {
  const width = columns - `✗   ${finding.id}`.length
  const [first = '', ...rest] = wrapText(buildTitle(finding), width)
  const tone = isCounted(finding) ? 'fail' : 'info'
  const glyph = isCounted(finding) && isReproduced(finding) ? '✗' : '?'
  const padded = first.padEnd(width - Math.max(0, columns - TEXT_COLUMNS))
  return [
    `${paint(tone, `${glyph} ${padded}`)}  ${paint('soft', finding.id)}`,
    ...rest.map((line) => `  ${paint(tone, line)}`),
  ]
}

/** Follows a headline whose SQL is not printed. */
function formatConditions(finding: FindingSummary, { paint, columns }: Layout): readonly string[] {
  const width = columns - INDENT.length
  const lines = [
    clip(quoteOmitted(finding), width),
    ...wrapText(describeConditions(finding), width),
  ]
  return lines.filter(Boolean).map((line) => INDENT + paint('soft', line))
}

function formatEvidence(
  finding: FindingSummary,
  summary: RunSummary,
  layout: Layout,
  brief: Limits,
): readonly string[] {
  const { isVerbose, paint } = layout
  const columns = layout.columns - INDENT.length
  const limits = { ...(isVerbose ? { ...FULL_SCRIPT, ...FULL_RESULTS } : brief), columns }
  const script = formatScript(finding, { ...limits, indent: INDENT })
  const [first = '', ...more] = describeCombinations(finding.combinations, summary.basics)
  const combinations = [first, ...more].join('; ')
  const notes = [
    ...listNotes(finding),
    isVerbose || combinations.length <= columns ? combinations : first,
    ...describeOrigin(finding, summary, isVerbose),
  ]
    .filter(Boolean)
    .flatMap((note) => wrapText(note, columns))
  const commands = isVerbose
    ? [formatFindingCommand('replay', finding, summary, layout.folder)]
    : []
  const below = [
    ...formatResults(finding, limits),
    ...notes.map((note) => paint('soft', note)),
    ...commands,
  ]
  return [...script, ...(script.length > 0 ? [''] : []), ...below.map((line) => INDENT + line)]
}

/** The place matters if it is in the user's own file, and the status if it is more than the title's mark says. */
function describeOrigin(
  finding: FindingSummary,
  { findings }: RunSummary,
  isVerbose: boolean,
): readonly string[] {
  const { id, line, file, status, observed, mismatch } = finding
  const isUsual = isCounted(finding) && (status === 'confirmed' || observed === NOT_TRIAGED)
  const place = `${formatOccurrence(finding)}  ${formatFindingStatus(finding)}`
  if (!isVerbose) return isUsual && line === undefined && !file && !finding.recheck ? [] : [place]
  const similar = findings
    .filter(({ cause }) => cause === id)
    .map((one) => `similar: ${one.id} ${buildTitle(one)}`)
  return [place, describeExpectedSource(mismatch) ?? [], similar].flat()
}
