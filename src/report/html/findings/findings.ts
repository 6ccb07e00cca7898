import { type FindingSummary, isCounted } from '../../findings.js'
import { formatFindingTitle } from '../../format.js'
import type { RunSummary } from '../../summary.js'
import { renderFindingArticle, renderFindingItem } from '../finding.js'
import { renderSection } from '../parts.js'
import { type Html, type HtmlFragment, html } from '../template.js'
import { renderFilterAttributes, renderFilters } from './filters.js'
import { getSeverity } from './severity.js'

/** Further findings are shown as list items, which limits the size of the page. */
const ARTICLES_MAX = 40

/** Renders all findings, with filters and an index if there are several. */
export function renderFindings(summary: RunSummary, folder: string): HtmlFragment {
  const { findings } = summary
  if (findings.length === 0) return undefined
  const shown = findings.slice(0, ARTICLES_MAX)
  const items = findings.slice(ARTICLES_MAX).map(renderFindingItem)
  const render = (finding: FindingSummary) => renderFindingArticle(finding, summary, folder)
  const uncounted = shown.filter((finding) => !isCounted(finding)).map(render)
  const overview =
    findings.length > 1 &&
    html`${renderFilters(findings)}${renderIndex(shown.filter(({ cause }) => cause === undefined))}`
  const hasFindingsHeading = overview !== false || uncounted.length === 0
  return html`${hasFindingsHeading && renderSection('Findings', overview)}
${shown.filter(isCounted).map(render)}
${uncounted.length > 0 && renderGroup('Similar and uncounted findings', uncounted)}
${items.length > 0 && renderGroup('More findings', html`<ul class="card">${items}</ul>`)}`
}

/** Renders a section that disappears when the filters hide all its findings. */
function renderGroup(title: string, content: HtmlFragment): Html {
  return html`<section class="filtered">${renderSection(title, content)}</section>`
}

function renderIndex(findings: readonly FindingSummary[]): Html {
  const rows = findings.map(
    (finding) => html`<li ${renderFilterAttributes(finding)}><b>${getSeverity(finding)}</b>
<a href="#${finding.id}">${finding.id}</a>
<span>${formatFindingTitle(finding)}${!isCounted(finding) && html` <i class="soft">(not counted)</i>`}</span></li>\n`,
  )
  return html`<ul class="card small contents filtered">${rows}</ul>`
}
