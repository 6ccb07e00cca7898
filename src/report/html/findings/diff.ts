import { formatCount } from '../../numbers.js'
import { buildSideBySideDiff, CELL_SEPARATOR, type ValueLine } from '../../side-by-side.js'
import { renderEscapedLine } from '../parts.js'
import { type Html, type HtmlFragment, html } from '../template.js'
import { renderChangedCell } from './changed-cell.js'

/** The expected or actual result, and the target that returned it. */
export interface DiffSide {
  readonly text: string
  readonly source?: string
}

const EMPTY = html`<span class="soft">(empty)</span>`

/**
 * Renders a unified diff: `-` for lines that only the expected result has, and `+` for lines that
 * only the actual result has. It marks the same lines as the terminal does.
 */
export function renderDiff(expected: DiffSide, actual: DiffSide): Html {
  const { reference, subject } = buildSideBySideDiff(expected.text, actual.text)
  const hidden = [
    reference.hidden > 0 && `${formatCount(reference.hidden)} expected`,
    subject.hidden > 0 && `${formatCount(subject.hidden)} actual`,
  ].filter(Boolean)
  const renderSource = ({ source }: DiffSide) =>
    source !== undefined && html` <span class="soft">${source}</span>`
  return html`<div class="diff"><p class="legend"><span><del>- Expected</del>${renderSource(expected)}</span>
<span><ins>+ Actual</ins>${renderSource(actual)}</span></p>
<pre class="value">${interleaveDiffLines(reference.lines, subject.lines)}</pre>
${hidden.length > 0 && html`<p class="soft small">Lines not shown: ${hidden.join(', ')}. Differing lines are listed first.</p>`}</div>`
}

/** Merges both sides. Before each shared line come the differing lines of either side, expected first. */
function interleaveDiffLines(
  expected: readonly ValueLine[],
  actual: readonly ValueLine[],
): HtmlFragment {
  const [removed, added] = [listChanged(expected), listChanged(actual)]
  const [left, right] = [[...expected], [...actual]]
  const lines: Html[] = []
  while (left.length + right.length > 0) {
    for (const line of takeChanged(left))
      lines.push(html`<del>- ${renderChanged(line, added[removed.indexOf(line)])}\n</del>`)
    for (const line of takeChanged(right))
      lines.push(html`<ins>+ ${renderChanged(line, removed[added.indexOf(line)])}\n</ins>`)
    // Shared rows may come in any order, so they are taken from the expected side only.
    const shared = left.shift()
    right.shift()
    if (shared)
      lines.push(html`<span>  ${shared.text ? renderEscapedLine(shared.text) : EMPTY}\n</span>`)
  }
  return lines
}

function listChanged(lines: readonly ValueLine[]): readonly ValueLine[] {
  return lines.filter(({ differs }) => differs)
}

/** Removes the differing lines from the start of `lines`, and returns them. */
function takeChanged(lines: ValueLine[]): readonly ValueLine[] {
  const end = lines.findIndex(({ differs }) => !differs)
  return lines.splice(0, end < 0 ? lines.length : end)
}

function renderChanged({ cells }: ValueLine, opposite: ValueLine | undefined): HtmlFragment {
  const others = opposite?.cells.length === cells.length ? opposite.cells : []
  return cells.map(({ text, differs }, index) => {
    const separator = index > 0 && CELL_SEPARATOR
    if (!differs) return html`${separator}${text ? renderEscapedLine(text) : EMPTY}`
    return html`${separator}<mark>${text ? renderChangedCell(text, others[index]?.text) : EMPTY}</mark>`
  })
}
