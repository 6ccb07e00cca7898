import { formatBuild } from '../../core/build.js'
import { clip } from '../../core/clip.js'
import { listRealNodes } from '../../core/topology.js'
import { formatMismatchKind, formatOccurrence, formatTargetAndVersion } from '../format.js'
import { formatCount, formatDuration, formatPercent, formatRate, pluralize } from '../numbers.js'
import { formatOnBothSuffix } from '../on-both.js'
import { escapeInvisible } from '../visible.js'
import { createPainter, type TextColour } from './paint.js'
import type { LiveState } from './state.js'

export interface BlockOptions {
  readonly elapsedMs: number
  readonly columns: number
  readonly color: boolean
}

/**
 * A line before it is clipped to the terminal's width. Color is added afterward, because escape
 * codes have no width.
 */
interface Line {
  readonly text: string
  readonly tone?: TextColour
}

/** Renders the live status block: progress, execution rate, findings and current activity. */
export function renderLiveBlock(state: LiveState, options: BlockOptions): readonly string[] {
  const paint = createPainter(options.color)
  const lines: readonly Line[] = [
    { text: formatHeading(state, options.elapsedMs), tone: 'strong' },
    { text: formatTargets(state), tone: 'soft' },
    { text: formatProgress(state, options.elapsedMs) },
    { text: formatQuality(state, options.elapsedMs) },
    formatFindingsLine(state, options.elapsedMs),
    { text: formatActivity(state) },
    ...formatWarning(state),
  ]
  return lines.map(({ text, tone }) => {
    const shown = clip(text, options.columns - 1)
    return tone ? paint(tone, shown) : shown
  })
}

function formatHeading({ started }: LiveState, elapsedMs: number): string {
  if (!started) return 'goldeneye  starting'
  const { durationMs, cases } = started.budget
  const of = durationMs === undefined ? '' : ` of ${formatDuration(durationMs)}`
  const time = `${formatDuration(elapsedMs)}${of}`
  const budget = cases === undefined ? '' : `  up to ${pluralize(cases, 'case')}`
  const name = escapeInvisible(started.name)
  return `goldeneye ${escapeInvisible(formatBuild(started))}  ${name}  seed ${started.seed}  ${time}${budget}`
}

function formatTargets({ reference, subject }: LiveState): string {
  const count = subject ? listRealNodes(subject).length : 0
  const nodes = count > 1 ? ` (${pluralize(count, 'node')})` : ''
  const texts = [reference, subject].map((facts) => (facts ? formatTargetAndVersion(facts) : '…'))
  return `reference  ${texts[0]}   subject ${texts[1]}${nodes}`
}

function formatProgress(
  { cases, statements, clientStatements }: LiveState,
  elapsedMs: number,
): string {
  const counts = `${formatCount(cases)}  ${formatRate(cases, elapsedMs)}`
  const sent = `${formatCount(statements)}  ${formatRate(statements, elapsedMs)}`
  const concurrent =
    clientStatements > 0 ? `   concurrent statements ${formatCount(clientStatements)}` : ''
  return `cases      ${counts}   statements ${sent}${concurrent}`
}

function formatQuality(state: LiveState, elapsedMs: number): string {
  const { statements, executedOnBoth, failedOnBoth, features, lastFeatureMs } = state
  const done = `executed${formatOnBothSuffix(state)} ${formatPercent(executedOnBoth, statements)}`
  const refused = `rejected${formatOnBothSuffix(state, ' by both')} ${formatPercent(failedOnBoth, statements)}`
  const last =
    lastFeatureMs === undefined ? '' : `, last new ${formatAgo(lastFeatureMs, elapsedMs)}`
  return `quality    ${done}   ${refused}   features ${formatCount(features)}${last}`
}

function formatFindingsLine(state: LiveState, elapsedMs: number): Line {
  const statuses = [...state.findings.values()]
  const count = (status: string) => statuses.filter((one) => one === status).length
  const known = [
    `${count('confirmed')} confirmed`,
    ...(count('flaky') > 0 ? [`${count('flaky')} flaky`] : []),
    ...(count('observed') > 0 ? [`${count('observed')} not rerun`] : []),
    ...(count('unconfirmed') > 0 ? [`${count('unconfirmed')} not reproduced`] : []),
    ...(state.known.size > 0 ? [`${state.known.size} known`] : []),
    ...(state.inconclusive > 0 ? [pluralize(state.inconclusive, 'inconclusive verdict')] : []),
    ...(state.incidents > 0 ? [pluralize(state.incidents, 'incident')] : []),
  ].join('   ')
  const last =
    state.lastFindingMs === undefined ? '' : `   last ${formatAgo(state.lastFindingMs, elapsedMs)}`
  const tone = statuses.length > count('unconfirmed') ? 'fail' : 'ok'
  return { text: `findings   ${known}${last}`, tone }
}

function formatActivity({ open, current, within }: LiveState): string {
  const opened = [...open.values()].at(-1)
  if (opened) {
    const where = formatOccurrence({ workload: opened.workload, index: opened.index })
    return `now        triaging: ${formatMismatchKind(opened.mismatch)} in ${where}`
  }
  if (within !== undefined) return `now        ${escapeInvisible(within)}`
  const cases = [...current].map(([workload, index]) => formatOccurrence({ workload, index }))
  return `now        ${cases.join('   ')}`
}

/** If both sides execute a smaller share of the statements than this, agreement proves little. */
const EXECUTED_SHARE_MIN = 0.5
const STATEMENTS_BEFORE_WARNING = 200

function formatWarning(state: LiveState): readonly Line[] {
  const { statements, executedOnBoth } = state
  const little = executedOnBoth < EXECUTED_SHARE_MIN * statements
  if (statements < STATEMENTS_BEFORE_WARNING || !little) return []
  const where = formatOnBothSuffix(state, ' on both sides')
  const text = `! fewer than half of the statements are executed${where}; agreement proves little`
  return [{ text, tone: 'info' }]
}

function formatAgo(thenMs: number, nowMs: number): string {
  return `${formatDuration(Math.max(0, nowMs - thenMs))} ago`
}
