import { clip } from '../../model/clip.js'
import type { EventStep } from '../events.js'
import { type FindingSummary, isCounted, NOT_TRIAGED } from '../findings.js'
import {
  formatOccurrence,
  formatSendComment,
  kindText,
  replayLines,
  statusText,
  stepText,
  targetText,
  titleOf,
} from '../format.js'
import { describeExpectedSource } from '../headline/expected-source.js'
import { headlineOf } from '../headline/headline.js'
import { plural } from '../numbers.js'
import { hasNoReference } from '../on-both.js'
import { findingRemarks } from '../remarks.js'
import type { RunSummary } from '../summary.js'
import { attributionTable } from '../tables.js'
import { statementsOf } from '../writers/finding-text.js'
import {
  codeBlock,
  command,
  details,
  list,
  renderBothResults,
  table,
  visibleHtml,
  visibleHtmlLines,
} from './parts.js'
import { type Html, html } from './template.js'

/** The most characters of one case on the page, so that a page with fifty findings stays below 5 MB. */
const CASE_LENGTH_MAX = 24_000

const STEPS_SHOWN_MAX = 60
const STATEMENT_LENGTH_MAX = 1_500

export function renderFindingArticle(
  finding: FindingSummary,
  summary: RunSummary,
  folder: string,
): Html {
  const { id, mismatch, blame } = finding
  const [tone, glyph] = isCounted(finding) ? ['fail', '✗'] : ['info', '?']
  const right =
    finding.subjectAlone || blame === 'upstream' || hasNoReference(summary)
      ? 'expected'
      : html`<span>reference</span> <b>${targetText(summary.reference)}</b>`
  const role = blame === 'upstream' ? 'reference' : 'subject'
  const tested = html`<span>${role}</span> <b>${finding.targets?.subject ?? targetText(summary[role])}</b>`
  const smallest = caseBlock(finding.case, `findings/${id}/case.sql`)
  const original = caseBlock(finding.originalCase, `findings/${id}/original.case.sql`)
  const source = describeExpectedSource(mismatch)
  const votes = attributionTable(finding)
  const headline = headlineOf(finding)
  return html`<article class="finding ${tone}" id="${id}">
<p class="chips"><span class="chip tone">${glyph} ${kindText(mismatch)}</span>
<span class="chip tone">${statusText(finding)}</span>
${blame !== undefined && html`<span class="chip tone">${visibleHtml(blame)}</span>`}
<span class="chip">${id}</span> <span class="chip">oracle ${visibleHtml(finding.oracle)}</span>
<span class="chip">${visibleHtml(formatOccurrence(finding))}</span></p>
<h3>${headline}</h3>
${headline.endsWith('…') && html`<p class="small">${visibleHtml(mismatch.summary)}</p>`}
${renderBothResults(mismatch.reference, mismatch.subject, [right, tested])}${source && html`<p class="small">${source}</p>`}
<h4>${finding.observed === NOT_TRIAGED ? 'Unreduced' : 'Smallest'} case; it shows at ${visibleHtml(stepText(finding))}</h4>
${finding.steps.length > 0 ? steps(finding, summary) : smallest}
<h4>Run it again</h4>
${replayLines(summary.started, finding, folder).map(command)}
${votes && details(votes.title, table(votes))}
${findingRemarks(finding, summary).map(({ title, lines }) => details(title, list(lines)))}
${finding.steps.length > 0 && details('The smallest case', smallest)}
${details('The original case', original)}
</article>
`
}

const BRIEF_STATEMENTS_MAX = 4

/** Renders a finding as a list item with its last statements, for a page with too many findings to show each in full. */
export function renderFindingItem(finding: FindingSummary): Html {
  const { id } = finding
  const sql = statementsOf(finding).slice(-BRIEF_STATEMENTS_MAX).join('\n')
  return html`<li id="${id}"><a href="findings/${id}/finding.md">${id}</a>
${titleOf(finding)}${details(`SQL (${statusText(finding)})`, caseBlock(sql, `findings/${id}/case.sql`))}</li>\n`
}

function caseBlock(text: string, file: string): Html {
  return html`${codeBlock(text, CASE_LENGTH_MAX, file)}<p class="small"><a href="${file}">${file}</a></p>`
}

function steps({ steps: all, mismatch, id }: FindingSummary, summary: RunSummary): Html {
  const isAlone = hasNoReference(summary)
  const culprit = mismatch.stepIndex ?? -1
  const first = Math.max(0, Math.min(culprit + 1, all.length) - STEPS_SHOWN_MAX)
  const shown = all.slice(first, first + STEPS_SHOWN_MAX)
  const hidden = all.length - shown.length
  const file = `findings/${id}/case.sql`
  const rest = html`<p class="soft small">${plural(hidden, 'more step')} in
<a href="${file}">${file}</a>.</p>`
  return html`<table class="steps"><thead><tr><th scope="col"></th><th scope="col">statement</th>
${!isAlone && html`<th scope="col">reference</th>`}<th scope="col">subject</th></tr></thead><tbody>
${shown.map((step, offset) => stepRow(step, { isCulprit: first + offset === culprit, isAlone }))}</tbody></table>
${hidden > 0 && rest}`
}

function stepRow(
  step: EventStep,
  { isCulprit, isAlone }: { readonly isCulprit: boolean; readonly isAlone: boolean },
): Html {
  const text = visibleHtmlLines(clip(step.text, STATEMENT_LENGTH_MAX) + formatSendComment(step))
  const [kind, glyph] = isCulprit ? ['culprit', '▶'] : ['step', ' ']
  return html`<tr class="${kind}"><td>${glyph} ${visibleHtml(step.session)}</td>
<td class="sql">${text}</td>${!isAlone && html`<td class="answer">${visibleHtml(step.reference)}</td>`}
<td class="answer">${visibleHtml(step.subject)}</td></tr>
`
}
