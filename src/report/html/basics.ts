import {
  COMBINATION_RESULTS,
  type CombinationResult,
  PART_SEPARATOR,
} from '../../core/combination.js'
import { groupBy } from '../../core/group-by.js'
import { type Basic, type BasicsSummary, formatBasics } from '../basics/basics-summary.js'
import {
  renderCard,
  renderCollapsible,
  renderEscapedLine,
  renderEscapedLines,
  renderSection,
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

/** Renders one matrix for each family of basics. Each entry opens its SQL. */
export function renderBasics(basics: BasicsSummary | undefined): HtmlFragment {
  if (!basics) return false
  const legend = COMBINATION_RESULTS.toReversed().map((result) => `${MARKS[result][0]} ${result}`)
  const matrices = [...groupBy(basics.all, ({ family }) => family)].map(([family, all], at) =>
    renderCollapsible(
      renderEscapedLine(`${family}: ${formatBasics({ all })}`),
      renderMatrix(all, `basic-${at}`),
      { isOpen: all.some(({ result }) => result === 'failed') },
    ),
  )
  const intro = html`<p>${formatBasics(basics)}</p><p class="soft small">${legend.join(' · ')}. A blank cell is not among the basics. Select an entry to see its SQL. The remarks below say why statements were not executed.</p>`
  return renderSection('Basics', renderCard(html`${intro}<div class="matrix">${matrices}</div>`))
}

/** One axis has the first part of each name, and the other has the rest. The longer axis runs down the page. */
function renderMatrix(all: readonly Basic[], id: string): Html {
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
      return all[at] && renderEntry(all[at], `${id}-${at}`)
    }),
  ])
  return renderTable({ heads: ['', ...across], rows })
}

function renderEntry({ name, result, sql }: Basic, id: string): Html {
  const [glyph, tone] = MARKS[result]
  const body =
    sql === undefined
      ? html`<p>It was not generated, because the server lacks a feature that it needs.</p>`
      : html`<pre>${renderEscapedLines(sql.trimEnd())}</pre>`
  return html`<button class="${tone}" popovertarget="${id}" title="${name}: ${result}">${glyph}</button><div popover id="${id}"><h4>${renderEscapedLine(name)}: ${result}</h4>${body}</div>`
}
