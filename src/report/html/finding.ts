import { createLookupTable } from '../../core/word-table.js'
import { describeCombinations } from '../basics/basics-summary.js'
import { formatResults } from '../evidence/results.js'
import { formatScript } from '../evidence/script.js'
import { type FindingSummary, NOT_TRIAGED } from '../findings.js'
import {
  formatFindingStatus,
  formatMismatchStep,
  formatOccurrence,
  formatTargetAndVersion,
  replayLines,
} from '../format.js'
import { formatSides } from '../headline/change-format.js'
import { describeExpectedSource } from '../headline/expected-source.js'
import { buildTitle } from '../headline/headline.js'
import { readFinding } from '../headline/headline-input.js'
import { listNotes } from '../headline/notes.js'
import { pluralize } from '../numbers.js'
import { hasNoReference } from '../on-both.js'
import { buildFindingRemarks } from '../remarks.js'
import type { RunSummary } from '../summary.js'
import { buildAttributionTable } from '../tables.js'
import { renderDiff } from './findings/diff.js'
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

/** Renders a finding's SQL, its results and its commands, with the details of its triage collapsed. */
export function renderFullEvidence(
  finding: FindingSummary,
  summary: RunSummary,
  folder: string,
): Html {
  const { id, mismatch, blame } = finding
  const cause = LIKELY_CAUSES[blame ?? '']
  const reduced = renderCaseBlock(finding.case, `findings/${id}/case.sql`)
  const original = renderCaseBlock(finding.originalCase, `findings/${id}/original.case.sql`)
  const source = describeExpectedSource(mismatch)
  const votes = buildAttributionTable(finding)
  const caseTitle = finding.observed === NOT_TRIAGED ? 'Unreduced case' : 'Reduced case'
  const [fromFile, fromToken] = replayLines(summary.started, finding, folder).map(
    renderCopyableCommand,
  )
  const steps = html`${caseTitle} with each step's results · mismatch: ${renderEscapedLine(formatMismatchStep(finding))}`
  return html`${finding.steps.length > 0 ? renderLines(formatScript(finding)) : reduced}
${renderResults(finding, summary)}${[...listNotes(finding), ...describeCombinations(finding.combinations, summary.basics)].map((line) => html`<p>${renderEscapedLine(line)}</p>`)}
${source && html`<p class="small">${source}</p>`}
<p class="chips"><span class="chip">${formatFindingStatus(finding)}</span>
${cause && html`<span class="chip">likely cause: ${cause}</span>`}
<span class="chip">oracle: ${renderEscapedLine(finding.oracle)}</span>
<span class="chip">${renderEscapedLine(formatOccurrence(finding))}</span></p>
<h4>Reproduce</h4>
${fromFile}${fromToken && html`<p class="soft small">Or, without the report folder:</p>${fromToken}`}
${finding.steps.length > 0 && renderCollapsible(steps, renderSteps(finding, hasNoReference(summary)))}
${votes && renderCollapsible(votes.title, renderTable(votes))}
${buildFindingRemarks(finding, summary).map(({ title, lines }) => renderCollapsible(title, renderBulletList(lines)))}
${finding.steps.length > 0 && renderCollapsible('Case file', reduced)}
${renderCollapsible('Original case', original)}
`
}

/** Lists the other members of a finding's group. */
export function renderMembers({ id }: FindingSummary, { findings }: RunSummary): Html | undefined {
  const items = findings
    .filter(({ cause }) => cause === id)
    .map((one) => html`<li id="${one.id}">${buildTitle(one)}${renderBriefEvidence(one)}</li>`)
  if (items.length === 0) return undefined
  return renderCollapsible(pluralize(items.length, 'similar case'), html`<ul>${items}</ul>`)
}

function renderResults(finding: FindingSummary, summary: RunSummary): Html {
  const { mismatch, subjectAlone, blame, targets } = finding
  const typed = readFinding(finding)
  // Only rows are worth a diff.
  if (typed.objects.expected.length > 0 || typed.mismatch.actual.kind !== 'other')
    return renderLines(formatResults(finding))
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

const BRIEF = { columns: 120, stepsMax: 5, linesPerStepMax: 3, linesPerSideMax: 3 }

/** Renders only a finding's SQL and results, with a link to the rest. */
export function renderBriefEvidence(finding: FindingSummary): Html {
  const { id } = finding
  return html`${renderLines([...formatScript(finding, BRIEF), '', ...formatResults(finding, BRIEF), ...listNotes(finding)])}
<p class="small"><a href="findings/${id}/finding.md">${id}</a> · ${formatFindingStatus(finding)}</p>`
}

function renderLines(lines: readonly string[]): Html {
  return html`<pre>${lines.join('\n').trim()}</pre>`
}

function renderCaseBlock(text: string, file: string): Html {
  return html`${renderCodeBlock(text, CASE_LENGTH_MAX, file)}<p class="small"><a href="${file}">${file}</a></p>`
}
