import { createLookupTable } from '../../core/word-table.js'
import { type FindingSummary, isCounted, NOT_TRIAGED } from '../findings.js'
import {
  formatFindingStatus,
  formatFindingTitle,
  formatMismatchKind,
  formatMismatchStep,
  formatOccurrence,
  formatTargetAndVersion,
  replayLines,
} from '../format.js'
import { formatSides } from '../headline/change-format.js'
import { describeExpectedSource } from '../headline/expected-source.js'
import { buildHeadline } from '../headline/headline.js'
import { pluralize } from '../numbers.js'
import { hasNoReference } from '../on-both.js'
import { buildFindingRemarks } from '../remarks.js'
import type { RunSummary } from '../summary.js'
import { buildAttributionTable } from '../tables.js'
import { listReproStatements } from '../writers/finding-text.js'
import { renderDiff } from './findings/diff.js'
import { renderFilterAttributes } from './findings/filters.js'
import { getSeverity } from './findings/severity.js'
import { renderSteps } from './findings/steps.js'
import {
  renderBulletList,
  renderCodeBlock,
  renderCollapsible,
  renderCopyableCommand,
  renderEscapedLine,
  renderTable,
} from './parts.js'
import { type Html, html } from './template.js'

/** The most characters of one case on the page, so that a page with fifty findings stays below 5 MB. */
const CASE_LENGTH_MAX = 24_000

/** Labels for a finding's `blame`. The status already names a different version, the baseline or an upstream bug. */
const LIKELY_CAUSES = createLookupTable({
  engine: 'DuckDB engine',
  optimizer: 'DuckDB optimizer',
  unstable: 'nondeterminism in the subject',
  node: 'one node',
  wire: 'protocol layer',
  genuine: 'the subject',
})

export function renderFindingArticle(
  finding: FindingSummary,
  summary: RunSummary,
  folder: string,
): Html {
  const { id, mismatch, blame } = finding
  const [tone, glyph] = isCounted(finding) ? ['fail', '✗'] : ['info', '?']
  const cause = LIKELY_CAUSES[blame ?? '']
  const reduced = renderCaseBlock(finding.case, `findings/${id}/case.sql`)
  const original = renderCaseBlock(finding.originalCase, `findings/${id}/original.case.sql`)
  const source = describeExpectedSource(mismatch)
  const votes = buildAttributionTable(finding)
  const headline = buildHeadline(finding)
  const caseTitle = finding.observed === NOT_TRIAGED ? 'Unreduced case' : 'Reduced case'
  const [fromFile, fromToken] = replayLines(summary.started, finding, folder).map(
    renderCopyableCommand,
  )
  return html`<article class="finding ${tone}" id="${id}" ${renderFilterAttributes(finding)}>
<p class="chips"><span class="chip tone">${glyph} ${getSeverity(finding)}</span>
<span class="chip tone">${formatMismatchKind(mismatch)}</span>
<span class="chip">${formatFindingStatus(finding)}</span>
${cause && html`<span class="chip">likely cause: ${cause}</span>`}
<span class="chip">${id}</span> <span class="chip">oracle: ${renderEscapedLine(finding.oracle)}</span>
<span class="chip">${renderEscapedLine(formatOccurrence(finding))}</span></p>
<h3>${headline}</h3>
${headline.endsWith('…') && html`<p class="small">${renderEscapedLine(mismatch.summary)}</p>`}
${renderResults(finding, summary)}${source && html`<p class="small">${source}</p>`}
<h4>${caseTitle} · mismatch: ${renderEscapedLine(formatMismatchStep(finding))}</h4>
${finding.steps.length > 0 ? renderSteps(finding, hasNoReference(summary)) : reduced}
<h4>Reproduce</h4>
${fromFile}${fromToken && html`<p class="soft small">Or, without the report folder:</p>${fromToken}`}
${renderMembers(finding, summary)}${votes && renderCollapsible(votes.title, renderTable(votes))}
${buildFindingRemarks(finding, summary).map(({ title, lines }) => renderCollapsible(title, renderBulletList(lines)))}
${finding.steps.length > 0 && renderCollapsible('Case file', reduced)}
${renderCollapsible('Original case', original)}
</article>
`
}

/** Links the example of a group to its other members. */
function renderMembers({ id }: FindingSummary, { findings }: RunSummary): Html | undefined {
  const items = findings
    .filter(({ cause }) => cause === id)
    .map((one) => html`<li><a href="#${one.id}">${one.id}</a> ${buildHeadline(one)}</li>`)
  if (items.length === 0) return undefined
  return renderCollapsible(pluralize(items.length, 'similar finding'), html`<ul>${items}</ul>`)
}

function renderResults(
  { mismatch, subjectAlone, blame, targets }: FindingSummary,
  summary: RunSummary,
): Html {
  const nameTarget = (role: 'reference' | 'subject') =>
    `${role}: ${formatTargetAndVersion(summary[role])}`
  // An upstream bug is a wrong result of the reference, so an oracle supplies the expected one.
  const isUpstream = blame === 'upstream'
  const isFromOracle = subjectAlone || isUpstream || hasNoReference(summary)
  const role = isUpstream ? 'reference' : 'subject'
  const tested = targets?.subject ? `${role}: ${targets.subject}` : nameTarget(role)
  const [expected, actual] = formatSides(mismatch)
  return renderDiff(
    { text: expected, source: isFromOracle ? undefined : nameTarget('reference') },
    { text: actual, source: tested },
  )
}

const BRIEF_STATEMENTS_MAX = 4

/** Renders a finding as a list item with its last statements, for a page with too many findings to show each in full. */
export function renderFindingItem(finding: FindingSummary): Html {
  const { id } = finding
  const sql = listReproStatements(finding).slice(-BRIEF_STATEMENTS_MAX).join('\n')
  return html`<li id="${id}" ${renderFilterAttributes(finding)}><a href="findings/${id}/finding.md">${id}</a>
${formatFindingTitle(finding)}${renderCollapsible(`SQL (${formatFindingStatus(finding)})`, renderCaseBlock(sql, `findings/${id}/case.sql`))}</li>\n`
}

function renderCaseBlock(text: string, file: string): Html {
  return html`${renderCodeBlock(text, CASE_LENGTH_MAX, file)}<p class="small"><a href="${file}">${file}</a></p>`
}
