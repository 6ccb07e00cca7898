import { clip } from '../../core/clip.js'
import { formatCount } from '../numbers.js'
import type { ReportTable } from '../report-table.js'
import {
  buildSideBySideDiff,
  CELL_SEPARATOR,
  type ValueLine,
  type ValueSide,
} from '../side-by-side.js'
import { splitAtInvisibleChars, type VisiblePart } from '../visible.js'
import { Html, type HtmlFragment, html } from './template.js'

const LINE_LENGTH_MAX = 400

/**
 * Renders one line with invisible characters as escapes, highlighted to distinguish them from
 * literal backslashes.
 */
export function renderEscapedLine(line: string, lengthMax = LINE_LENGTH_MAX): Html {
  return html`${splitAtInvisibleChars(clip(line, lengthMax)).map(renderVisiblePart)}`
}

export function renderVisiblePart({ text, escaped }: VisiblePart): HtmlFragment {
  return escaped ? html`<span class="esc">${text}</span>` : text
}

/** Renders a value's lines. A differing cell is highlighted, and its line ends in `◀`. */
function renderValueBlock({ lines, hidden }: ValueSide): Html {
  const rest = hidden > 0 && html`<span class="soft">… ${formatCount(hidden)} more lines</span>`
  return html`<pre class="value">${lines.map(renderValueLine)}${rest}</pre>`
}

function renderValueLine({ text, differs, cells }: ValueLine): Html {
  const empty = html`<span class="soft">(empty)</span>`
  if (!differs) return html`${text === '' ? empty : renderEscapedLine(text)}\n`
  const marked = cells.map((cell, index) => {
    const shown = cell.text === '' ? empty : renderEscapedLine(cell.text)
    const separator = index > 0 && CELL_SEPARATOR
    return html`${separator}${cell.differs ? html`<mark>${shown}</mark>` : shown}`
  })
  return html`${marked} <b class="here">◀</b>\n`
}

export function renderEscapedLines(text: string): Html {
  const lines = text.split('\n').map((line, index) => {
    const indent = /^ */.exec(line)?.[0] ?? ''
    const text = renderEscapedLine(line.slice(indent.length), Number.POSITIVE_INFINITY)
    return html`${index > 0 && '\n'}${indent}${text}`
  })
  return html`${lines}`
}

/** A case or a statement of several lines, cut at `lengthMax` characters; `file` contains the rest. */
export function renderCodeBlock(text: string, lengthMax: number, file: string): Html {
  const shown = clip(text, lengthMax)
  const isCut = shown !== text
  const rest =
    isCut &&
    html`<p class="soft small">Truncated. The full text is in <a href="${file}">${file}</a>.</p>`
  return html`<pre class="tall">${renderEscapedLines(shown.trimEnd())}</pre>${rest}`
}

export function renderCopyableCommand(line: string): Html {
  return html`<div class="run"><pre data-copy>${line}</pre></div>`
}

/** A table whose cells are text or HTML. The columns named in `numbers` are aligned right. */
export function renderTable({
  heads,
  rows,
  numbers = [],
}: {
  readonly heads: readonly string[]
  readonly rows: readonly (readonly HtmlFragment[])[]
  readonly numbers?: readonly string[]
}): Html {
  const side = (index: number) => (numbers.includes(heads[index] ?? '') ? 'n' : 't')
  const head = heads.map((text, index) => html`<th class="${side(index)}" scope="col">${text}</th>`)
  const shown = (cell: HtmlFragment) => (typeof cell === 'string' ? renderEscapedLine(cell) : cell)
  const body = rows.map(
    (cells) =>
      html`<tr>${cells.map((cell, index) => html`<td class="${side(index)}">${shown(cell)}</td>`)}</tr>\n`,
  )
  return html`<div class="scroll"><table><thead><tr>${head}</tr></thead>
<tbody>
${body}</tbody></table></div>`
}

export function renderTableSection(shown: ReportTable): HtmlFragment {
  return shown.rows.length > 0 && renderSection(shown.title, renderCard(renderTable(shown)))
}

export function renderBulletList(lines: readonly string[]): Html {
  return html`<ul>${lines.map((line) => html`<li>${linkFindingIds(line)}</li>\n`)}</ul>`
}

/** Renders a sentence with finding ids as links, except inside paths. */
function linkFindingIds(line: string): Html {
  const { text } = renderEscapedLine(line, Number.POSITIVE_INFINITY)
  return new Html(text.replaceAll(/(?<![\w/])GE-[0-9a-f]{8}\b(?!\/)/g, '<a href="#$&">$&</a>'))
}

export function renderCollapsible(
  summary: HtmlFragment,
  content: HtmlFragment,
  { isOpen = false } = {},
): Html {
  return html`<details${isOpen && ' open'}><summary>${summary}</summary>\n${content}</details>\n`
}

export function renderBothResults(reference: string, subject: string): Html {
  const sides = buildSideBySideDiff(reference, subject)
  return html`<div class="sides"><section><h4>reference</h4>
${renderValueBlock(sides.reference)}</section>
<section><h4>subject</h4>
${renderValueBlock(sides.subject)}</section></div>`
}

export function renderSection(title: string, content: HtmlFragment): Html {
  return html`<h2>${title}</h2>\n${content}\n`
}

export function renderCard(content: HtmlFragment): Html {
  return html`<div class="card">${content}</div>`
}

export function renderDefinition(name: string, value: HtmlFragment): Html {
  return html`<div><dt>${name}</dt><dd>${value}</dd></div>\n`
}
