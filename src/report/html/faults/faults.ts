import { faultTable, formatLostWrites } from '../../faults.js'
import type { RunSummary } from '../../summary.js'
import { card, section, table, visibleHtml } from '../parts.js'
import { type Html, type HtmlFragment, html } from '../template.js'
import { BAR_STYLES, drawFaultChart } from './fault-chart.js'

/** The maximum number of cases that get a chart. */
const CHARTS_MAX = 5

export function faults({ faults: cases }: RunSummary): HtmlFragment {
  if (cases.length === 0) return undefined
  const shown = cases.map((one, at) => {
    const faulty = faultTable(one)
    const lost = formatLostWrites(one)
    return html`<h3>${visibleHtml(faulty.title)}</h3>
${lost !== undefined && html`<p class="loss">${lost}</p>`}
${at < CHARTS_MAX && html`${legend()}${drawFaultChart(one)}`}
${table(faulty)}`
  })
  return section('Faults, and who could write', shown.map(card))
}

function legend(): Html {
  const entries = Object.entries(BAR_STYLES).map(
    ([kind, { name, colour, height }]) => html`<span><svg width="16" height="14" aria-hidden="true">
<path class="${kind}" stroke="${colour}" stroke-width="${height}" d="M0 7h16"/></svg> ${name}</span>\n`,
  )
  return html`<p class="legend">${entries}
<span><svg width="16" height="14" aria-hidden="true"><rect class="silent" width="16" height="14"/></svg>
nobody could write</span></p>`
}
