import {
  COMBINATION_RESULTS,
  type CombinationResult,
  PART_SEPARATOR,
} from '../../core/combination.js'
import { type Basic, type BasicsSummary, formatBasics } from '../basics/basics-summary.js'
import type { FindingSummary } from '../findings.js'
import { createResultRenderer, type ResultRenderer } from './basic-result.js'
import {
  renderCard,
  renderCollapsible,
  renderEscapedLine,
  renderEscapedLines,
  renderTable,
} from './parts.js'
import { type Html, type HtmlFragment, html } from './template.js'

const MARKS: Readonly<Record<CombinationResult, readonly [glyph: string, tone: string]>> = {
  passed: ['✓', 'ok'],
  'minor difference': ['~', 'info'],
  failed: ['✗', 'fail'],
  unsupported: ['–', 'soft'],
  inconclusive: ['?', 'info'],
  'not run': ['○', 'soft'],
}

/** Renders one matrix for each family of basics. Each entry opens its SQL, and a failed one also its result and findings. */
export function renderBasics(
  basics: BasicsSummary | undefined,
  findings: readonly FindingSummary[] = [],
): HtmlFragment {
  if (!basics) return false
  const describe = createResultRenderer(findings)
  const legend = COMBINATION_RESULTS.toReversed().map((result) => `${MARKS[result][0]} ${result}`)
  const matrices = [...Map.groupBy(basics.all, ({ family }) => family)].map(([family, all], at) =>
    renderCollapsible(
      renderEscapedLine(`${family}: ${formatBasics({ all })}`),
      renderMatrix(all, `basic-${at}`, describe),
      { isOpen: all.some(({ result }) => result === 'failed') },
    ),
  )
  const intro = html`<p>${formatBasics(basics)}</p><p class="soft small">${legend.join(' · ')}. A blank cell is not among the basics. Select an entry to see its SQL and result. The remarks below say why statements were not executed.</p>`
  return html`<h2 id="basics">Basics</h2>\n${renderCard(html`${intro}<div class="matrix">${matrices}</div>`)}\n`
}

/** One axis has the first part of each name, and the other has the rest. The longer axis runs down the page. */
function renderMatrix(all: readonly Basic[], id: string, describe: ResultRenderer): Html {
  const places = all.map(({ name }) => {
    const [first = '', ...rest] = name.split(PART_SEPARATOR)
    return [first, rest.join(PART_SEPARATOR)]
  })
  const [firsts = [], rests = []] = [0, 1].map((axis) => [
    ...new Set(places.map((place) => place[axis] ?? '')),
  ])
  const isByFirst = firsts.length >= rests.length
  const [down, across] = isByFirst ? [firsts, rests] : [rests, firsts]
  const rows = down.map((row) => [
    row,
    ...across.map((column) => {
      const name = (isByFirst ? [row, column] : [column, row]).join(PART_SEPARATOR)
      const at = all.findIndex((one) => one.name === name)
      return all[at] && renderEntry(all[at], `${id}-${at}`, describe(all[at]))
    }),
  ])
  return renderTable({ heads: ['', ...across], rows })
}

function renderEntry({ name, result, sql }: Basic, id: string, details: HtmlFragment): Html {
  const [glyph, tone] = MARKS[result]
  const body =
    sql === undefined
      ? html`<p>It was not generated, because the server lacks a feature that it needs.</p>`
      : html`<pre>${renderEscapedLines(sql.trimEnd())}</pre>`
  return html`<button class="${tone}" popovertarget="${id}" title="${name}: ${result}">${glyph}</button><div popover id="${id}"><h4>${renderEscapedLine(name)}: ${result}</h4>${details}${body}</div>`
}
