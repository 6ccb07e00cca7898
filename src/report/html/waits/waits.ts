import { describeOwnLoad, loadTable, loadText } from '../../loads.js'
import { formatDuration } from '../../numbers.js'
import type { RunSummary } from '../../summary.js'
import type { WaitedGroup } from '../../waited.js'
import { renderCard, renderEscapedLine, renderSection, renderTable } from '../parts.js'
import { type Html, type HtmlFragment, html } from '../template.js'
import { drawLatencyChart } from './latency-chart.js'
import { drawSessionLanes } from './session-lanes.js'
import { groupWaitsByKind, type WaitKind } from './wait-kind.js'

/** The maximum number of cases with charts. A case with 500 sessions takes a third of a megabyte. */
const CHARTS_MAX = 5
const LONGEST_SHOWN = 5

export function renderWaitsSection({ loads, waited }: RunSummary): HtmlFragment {
  if (loads.length === 0) return undefined
  const drawn = waited
    .toSorted((a, b) => getLongestWaitMs(b) - getLongestWaitMs(a))
    .slice(0, CHARTS_MAX)
  const cases = loads.map((load) => {
    const group = drawn.find((one) => one.workload === load.workload && one.index === load.index)
    return html`<p>${renderEscapedLine(loadText(load))}</p>
${renderTable(loadTable(load))}
<p class="soft small">${describeOwnLoad(load)}</p>
${group && group.waits.length > 0 && renderWaitCharts(group)}`
  })
  return renderSection('Client latency', renderCard(html`${cases}`))
}

function getLongestWaitMs({ load }: WaitedGroup): number {
  return load.waits.reduce((most, { maxMs }) => Math.max(most, maxMs), 0)
}

function renderWaitCharts({ waits: all, load }: WaitedGroup): Html {
  const kinds = groupWaitsByKind(all)
  return html`<h4>Latency over time</h4>
${renderWaitLegend(kinds)}
${drawLatencyChart(kinds, load.elapsedMs)}
<h4>Waits per session</h4>
${drawSessionLanes(kinds, load.elapsedMs)}
<h4>Longest waits</h4>
${renderLongestWaitsTable(all)}`
}

function renderWaitLegend(kinds: readonly WaitKind[]): Html {
  const entries = kinds.toReversed().map(
    ({ name, colour }) => html`<span><svg width="10" height="10" aria-hidden="true">
<rect width="10" height="10" rx="2" fill="${colour}"/></svg> ${renderEscapedLine(name)}</span>\n`,
  )
  return html`<p class="legend">${entries}
<span><svg width="22" height="10" aria-hidden="true"><path class="share half" d="M0 5h22"/></svg>
median</span>
<span><svg width="22" height="10" aria-hidden="true"><path class="share" d="M0 5h22"/></svg>
90th percentile</span></p>`
}

function renderLongestWaitsTable(all: WaitedGroup['waits']): Html {
  const rows = all
    .toSorted((a, b) => b.ms - a.ms)
    .slice(0, LONGEST_SHOWN)
    .map(({ session, what, atMs, ms, because }) => [
      formatDuration(ms),
      session,
      what,
      formatDuration(atMs),
      because ?? 'ok',
    ])
  const heads = ['duration', 'session', 'operation', 'start', 'result']
  return renderTable({ heads, rows, numbers: ['duration', 'start'] })
}
