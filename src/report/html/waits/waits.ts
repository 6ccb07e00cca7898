import { CONNECT } from '../../../model/client.js'
import { describeOwnLoad, loadTable, loadText } from '../../loads.js'
import { formatDuration } from '../../numbers.js'
import type { RunSummary } from '../../summary.js'
import type { Wait, WaitedGroup } from '../../waited.js'
import { renderCard, renderEscapedLine, renderSection, renderTable } from '../parts.js'
import { type Html, type HtmlFragment, html } from '../template.js'
import { drawLatencyChart } from './latency-chart.js'
import { drawSessionLanes } from './session-lanes.js'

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

export type WaitKind = ReturnType<typeof groupWaitsByKind>[number]

const CONNECT_COLOUR = '#4A9FF0'
/** Colors for the statement kinds with the longest total wait. */
const COLOURS = ['#F39A11', '#1F9E84', '#9A78E0'] as const
const OTHERS_COLOUR = '#98A1AD'
const FAILED_COLOUR = '#DB2F86'

/**
 * Groups waits for drawing. Only the slowest kinds get their own color. Failures come last, so they
 * are drawn on top.
 */
export function groupWaitsByKind(waits: readonly Wait[]) {
  const done = waits.filter(({ because }) => because === undefined)
  const named = sortByTotalWait(done.filter(({ what }) => what !== CONNECT)).slice(
    0,
    COLOURS.length,
  )
  const colourOf = (what: string) => COLOURS[named.indexOf(what)]
  const kinds = [
    { name: 'other', colour: OTHERS_COLOUR, waits: done.filter(isOther) },
    ...named.map((what) => ({
      name: what,
      colour: colourOf(what) ?? '',
      waits: filterByKind(done, what),
    })),
    { name: CONNECT, colour: CONNECT_COLOUR, waits: filterByKind(done, CONNECT) },
    { name: 'failed', colour: FAILED_COLOUR, waits: waits.filter((one) => !done.includes(one)) },
  ]
  return kinds.filter((kind) => kind.waits.length > 0)

  function isOther({ what }: Wait): boolean {
    return what !== CONNECT && !named.includes(what)
  }
}

function filterByKind(waits: readonly Wait[], what: string): readonly Wait[] {
  return waits.filter((one) => one.what === what)
}

function sortByTotalWait(waits: readonly Wait[]): readonly string[] {
  const total = new Map<string, number>()
  for (const { what, ms } of waits) total.set(what, (total.get(what) ?? 0) + ms)
  return [...total].toSorted(([, one], [, other]) => other - one).map(([what]) => what)
}
