import { clip } from '../../core/clip.js'
import { createLookupTable } from '../../core/word-table.js'
import { VERDICT_STYLES } from '../conclusion.js'
import type { TextColour } from '../console/paint.js'
import type { PastRun } from '../history/past-run.js'
import { computeTrends, type FindingTrend, type RunStatus, TRENDS } from '../history/trends.js'
import { formatCount, formatDuration, formatRate, pluralize } from '../numbers.js'
import { escapeInvisible } from '../visible.js'
import { renderPage } from './frame.js'
import { renderCard, renderEscapedLine, renderSection, renderTable } from './parts.js'
import { type Html, html } from './template.js'
import {
  createTimeScale,
  drawHorizontalGridLine,
  drawLeftAxisLabel,
  renderChartSvg,
} from './waits/axes.js'

/** Older runs appear only in the table of runs. */
const RUNS_DRAWN_MAX = 30

/** Renders the history page for a folder's runs, which must be sorted oldest first. */
export function renderHistoryPage(runs: readonly PastRun[]): string {
  const series = [...Map.groupBy(runs, ({ subject }) => subject)]
  const last = runs.at(-1)
  const conclusion = `Findings in ${pluralize(runs.length, 'run')}: ${formatTrendCounts(runs) || 'none'}`
  return renderPage({
    title: conclusion,
    tool: last?.tool ?? '',
    about: 'history',
    date: last?.startedAt ?? '',
    verdict: last?.verdict ?? 'inconclusive',
    conclusion,
    below:
      last &&
      html`<p class="soft">Latest run: <a href="${last.link}">${VERDICTS[last.verdict] ?? last.verdict}</a></p>`,
    content: html`${series.map(([subject, own]) => renderSubject(subject, own))}`,
  })
}

/** The terminal's summary. Example: `findings: 1 new, 2 gone in 12 runs`. */
export function formatHistorySummary(runs: readonly PastRun[]): string {
  const counts = formatTrendCounts(runs)
  return `${counts ? `findings: ${counts}` : '0 findings'} in ${pluralize(runs.length, 'run')}`
}

/** Example: `1 new, 2 gone`. Empty if no run has findings. */
function formatTrendCounts(runs: readonly PastRun[]): string {
  const trends = [...Map.groupBy(runs, ({ subject }) => subject).values()].flatMap(computeTrends)
  const counts = TRENDS.map((name) => [name, trends.filter(({ trend }) => trend === name).length])
  return counts.flatMap(([name, count]) => (count === 0 ? [] : `${count} ${name}`)).join(', ')
}

function renderSubject(subject: string, runs: readonly PastRun[]): Html {
  const drawn = runs.slice(-RUNS_DRAWN_MAX)
  const trends = computeTrends(runs)
  const perSecond = (run: PastRun) => (1000 * run.statements) / Math.max(run.elapsedMs, 1)
  return html`${renderSection(`Subject: ${escapeInvisible(subject)}`, '')}
${trends.length > 0 && renderCard(renderFindingMatrix(trends, drawn))}
${
  drawn.length > 1 &&
  renderCard(html`<h4>Statements per second</h4>${drawLineChart(drawn, 'Statements per second, by run', perSecond)}
<h4>Features covered</h4>${drawLineChart(drawn, 'Features covered, by run', ({ reached }) => reached)}`)
}
${renderCard(runTable(runs.toReversed()))}`
}

const SIGNS: Readonly<Record<RunStatus, readonly [sign: string, tone: TextColour]>> = {
  seen: ['✗', 'fail'],
  flaky: ['~', 'info'],
  accepted: ['?', 'soft'],
  unseen: ['=', 'ok'],
  unsaid: ['·', 'soft'],
}

const LEGEND =
  '✗ found, ~ flaky, ? found but accepted, = not found, · not tested (the run was incomplete or did not reach the case)'

function renderFindingMatrix(trends: readonly FindingTrend[], drawn: readonly PastRun[]): Html {
  const rows = trends.map(({ id, title, trend, sights }) => {
    const at = sights.length - drawn.length
    const latest =
      drawn[sights.findLastIndex((sight) => sight === 'seen' || sight === 'flaky') - at]
    const name = latest ? html`<a href="${latest.link}#${id}">${id}</a>` : id
    const signs = sights.slice(at).map((sight) => {
      const [sign, tone] = SIGNS[sight]
      return html`<td class="sign ${tone}">${sign}</td>`
    })
    return html`<tr><td class="t"><b>${trend}</b></td><td class="t type">${name} ${renderEscapedLine(title)}</td>${signs}</tr>\n`
  })
  return html`<div class="scroll"><table class="matrix"><thead><tr><th scope="col">status</th>
<th scope="col">finding</th><th scope="col" colspan="${drawn.length}">runs, oldest first</th></tr></thead>
<tbody>${rows}</tbody></table></div><p class="soft small">${LEGEND}</p>`
}

const HEIGHT = 120

function drawLineChart(
  runs: readonly PastRun[],
  label: string,
  numberOf: (run: PastRun) => number,
): Html {
  // An even maximum makes the middle label a whole number.
  const most = 2 * Math.ceil(Math.max(1, ...runs.map(numberOf)) / 2)
  const x = createTimeScale(runs.length - 1)
  const y = (value: number) => Math.round(HEIGHT * (1 - value / most))
  const places = runs.map((run, at) => `${x(at)} ${y(numberOf(run))}`)
  return renderChartSvg(
    label,
    HEIGHT,
    html`${[0, most / 2, most].map((value) => html`${drawHorizontalGridLine(y(value))}${drawLeftAxisLabel(y(value), formatCount(value))}`)}
<path class="share half" d="M${places.join('L')}"/>
<path class="dots" stroke="var(--ok)" d="${places.map((place) => `M${place}h0`).join('')}"/>`,
  )
}

const NUMBERS = ['findings', 'cases', 'statements', 'per second', 'features', 'duration'] as const

const VERDICTS = createLookupTable({
  agree: 'no findings',
  usage: 'usage error',
  'our-bug': 'internal error',
})

const VERSION_LENGTH_MAX = 24

/** PostgreSQL appends its platform and compiler to its version. The tooltip has the whole text. */
function shortenVersion(version: string): Html {
  const short = clip(version.replace(/(?: \(| on |, ).*/s, ''), VERSION_LENGTH_MAX)
  return html`<span title="${escapeInvisible(version)}">${renderEscapedLine(short)}</span>`
}

function runTable(runs: readonly PastRun[]): Html {
  const rows = runs.map((run) => [
    html`<a href="${run.link}">${run.startedAt.slice(0, 16).replace('T', ' ')}</a>`,
    run.name,
    `${VERDICT_STYLES[run.verdict].glyph} ${VERDICTS[run.verdict] ?? run.verdict}`,
    formatCount(run.findings.length),
    formatCount(run.cases),
    formatCount(run.statements),
    formatRate(run.statements, run.elapsedMs),
    formatCount(run.reached),
    formatDuration(run.elapsedMs),
    run.seed,
    ...run.versions.map(shortenVersion),
  ])
  const heads = ['started', 'name', 'result', ...NUMBERS, 'seed', 'reference', 'subject']
  return renderTable({ heads, rows, numbers: ['started', ...NUMBERS] })
}
