import { clip } from '../../../core/clip.js'
import type { EventStep } from '../../events.js'
import type { FindingSummary } from '../../findings.js'
import { formatSendComment } from '../../format.js'
import { pluralize } from '../../numbers.js'
import { renderCollapsible, renderEscapedLine, renderEscapedLines } from '../parts.js'
import { type Html, html } from '../template.js'

/** The most steps on the page, including collapsed ones. */
const STEPS_MAX = 60
/** A longer case is collapsed, except for the steps around its mismatch. */
const SHORT_CASE_STEPS = 10
const STEPS_BEFORE = 3
const STEPS_AFTER = 1
const STATEMENT_LENGTH_MAX = 1_500

/** Renders the steps of a finding's case. `isAlone` means that the run has no reference. */
export function renderSteps(
  { steps, mismatch, write, id }: FindingSummary,
  isAlone: boolean,
): Html {
  const renderRange = (from: number, to: number) =>
    html`<table class="steps"><thead><tr><th scope="col">session</th><th scope="col">statement</th>
${!isAlone && html`<th scope="col">reference</th>`}<th scope="col">subject</th></tr></thead><tbody>
${steps.slice(from, to).map((step, at) => renderStep(step, { isCulprit: from + at === mismatch.stepIndex, isAlone }))}</tbody></table>\n`
  if (steps.length <= SHORT_CASE_STEPS) return renderRange(0, steps.length)
  const collapse = (from: number, to: number, noun: string) =>
    from < to && renderCollapsible(pluralize(to - from, noun), renderRange(from, to))
  const focus = Math.min(mismatch.stepIndex ?? write?.stepIndex ?? Infinity, steps.length - 1)
  const from = Math.max(0, focus - STEPS_BEFORE)
  const to = Math.min(steps.length, focus + 1 + STEPS_AFTER)
  const first = Math.max(0, to - STEPS_MAX)
  const end = Math.min(steps.length, first + STEPS_MAX)
  const hidden = steps.length - (end - first)
  const file = `findings/${id}/case.sql`
  return html`${collapse(first, from, 'earlier step')}${renderRange(from, to)}${collapse(to, end, 'later step')}${
    hidden > 0 &&
    html`<p class="soft small">${pluralize(hidden, 'more step')} in
<a href="${file}">${file}</a>.</p>`
  }`
}

function renderStep(
  step: EventStep,
  { isCulprit, isAlone }: { readonly isCulprit: boolean; readonly isAlone: boolean },
): Html {
  const text = renderEscapedLines(clip(step.text, STATEMENT_LENGTH_MAX) + formatSendComment(step))
  const [kind, glyph] = isCulprit ? ['culprit', '▶'] : ['step', ' ']
  return html`<tr class="${kind}"><td>${glyph} ${renderEscapedLine(step.session)}</td>
<td class="sql">${text}</td>${!isAlone && html`<td class="result" data-side="reference">${renderEscapedLine(step.reference)}</td>`}
<td class="result" data-side="subject">${renderEscapedLine(step.subject)}</td></tr>
`
}
