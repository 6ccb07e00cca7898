import { clip } from '../../core/clip.js'
import { describeCombinations } from '../basics/basics-summary.js'
import { FULL_RESULTS, formatResults } from '../evidence/results.js'
import { FULL_SCRIPT, formatScript } from '../evidence/script.js'
import { type FindingSummary, isCounted, NOT_TRIAGED } from '../findings.js'
import { formatFindingStatus, formatOccurrence } from '../format.js'
import { HARMS } from '../harm.js'
import { groupByHarm } from '../harm-sections.js'
import { describeExpectedSource } from '../headline/expected-source.js'
import { buildTitle } from '../headline/headline.js'
import type { RunSummary } from '../summary.js'
import { wrapText } from '../wrap-text.js'
import { type Layout, TEXT_COLUMNS } from './layout.js'
import { formatCommand } from './next-commands.js'

const LEGEND = '    ✗ reproduced  ? seen, but not rerun yet'
const INDENT = '    '
const TITLE_LINES_MAX = 2
const BRIEF = { stepsMax: 7, linesPerStepMax: 3, linesPerSideMax: 3 }
const BRIEFEST = { stepsMax: 2, linesPerStepMax: 1, linesPerSideMax: 1 }
/** After its first title, each class of harm is filled up to this number. The severe classes go first. */
const TITLES_FIRST = 2
const SEVERE_TITLES_FIRST = 8
const SEVERE_HARMS: readonly string[] = HARMS.slice(0, HARMS.indexOf('Wrong results') + 1)
/** The number of reduced cases that go before the remaining titles. */
const REDUCED_FIRST = 3

/** How much of a finding is printed. */
type Detail = 'title' | 'least evidence' | 'evidence'

/**
 * Formats the findings by harm in at most `linesMax` lines, or else only the headings and the worst
 * title. The lines go to the worst finding's SQL and results, the most important titles, the reduced
 * cases, and then the rest.
 */
export function formatFindingList(
  summary: RunSummary,
  layout: Layout,
  linesMax: number,
): readonly string[] {
  const sections = groupByHarm(summary.findings)
  const all = sections.flatMap(({ findings }) => findings)
  const hasWaiting = all.some((one) => isCounted(one) && one.observed === NOT_TRIAGED)
  const legend = hasWaiting && all.length > 1 ? layout.paint('soft', LEGEND) : ''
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
  const show = (finding: FindingSummary, detail: Detail): boolean => {
    const before = shown.get(finding)
    if (before && detail === 'title') return true
    const limits = detail === 'evidence' ? BRIEF : BRIEFEST
    const evidence =
      detail === 'title' ? [] : [...formatEvidence(finding, summary, layout, limits), '']
    shown.set(finding, [...formatTitle(finding, layout), ...evidence])
    if ((finding === all[0] && detail === 'title') || render().length <= linesMax) return true
    if (before) shown.set(finding, before)
    else shown.delete(finding)
    return false
  }
  const takeFromEach = (count: number, from = sections) =>
    from.flatMap(({ findings }) => findings.slice(0, count))
  const severe = sections.filter(({ name }) => SEVERE_HARMS.includes(name))
  const reduced = all.filter((one) => isCounted(one) && one.reduced)
  for (const one of all.slice(0, 1))
    if (!show(one, 'evidence') && !show(one, 'least evidence')) show(one, 'title')
  const titles = [
    ...takeFromEach(1),
    ...takeFromEach(TITLES_FIRST, severe),
    ...takeFromEach(SEVERE_TITLES_FIRST, severe),
    ...takeFromEach(TITLES_FIRST),
  ]
  for (const one of titles) show(one, 'title')
  for (const one of reduced.slice(0, REDUCED_FIRST)) show(one, 'evidence')
  if (all.every((one) => show(one, 'title'))) for (const one of all) show(one, 'evidence')
  return render()
}

/** Formats a finding's title, with its id at the right. `?` marks one that no rerun has confirmed. */
function formatTitle(
  finding: FindingSummary,
  { paint, columns, isVerbose }: Omit<Layout, 'folder'>,
): readonly string[] {
  const width = columns - `✗   ${finding.id}`.length
  const [first = '', ...rest] = wrapText(buildTitle(finding), width)
  const more = isVerbose || rest.length < TITLE_LINES_MAX ? rest : [clip(rest.join(' '), width)]
  const tone = isCounted(finding) ? 'fail' : 'info'
  const glyph = isCounted(finding) && finding.status !== 'unconfirmed' ? '✗' : '?'
  const padded = first.padEnd(width - Math.max(0, columns - TEXT_COLUMNS))
  return [
    `${paint(tone, `${glyph} ${padded}`)}  ${paint('soft', finding.id)}`,
    ...more.map((line) => `  ${paint(tone, line)}`),
  ]
}

function formatEvidence(
  finding: FindingSummary,
  summary: RunSummary,
  layout: Layout,
  brief: typeof BRIEF,
): readonly string[] {
  const { isVerbose, paint } = layout
  const columns = layout.columns - INDENT.length
  const limits = { ...(isVerbose ? { ...FULL_SCRIPT, ...FULL_RESULTS } : brief), columns }
  const script = formatScript(finding, limits).map((line) => INDENT + line)
  const notes = [
    ...describeCombinations(finding.combinations, summary.basics),
    ...listNotes(finding, summary, isVerbose),
  ].flatMap((note) => wrapText(note, columns))
  const commands = isVerbose ? [formatCommand('replay', finding, summary, layout.folder)] : []
  const below = [
    ...formatResults(finding, limits),
    ...notes.map((note) => paint('soft', note)),
    ...commands,
  ]
  return [...script, ...(script.length > 0 ? [''] : []), ...below.map((line) => INDENT + line)]
}

/** The place matters if it is in the user's own file, and the status if it is more than the title's mark says. */
function listNotes(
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
