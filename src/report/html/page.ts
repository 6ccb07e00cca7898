import { formatBuild } from '../../core/build.js'
import { formatNextStep } from '../format.js'
import type { RunSummary } from '../summary.js'
import { escapeInvisible } from '../visible.js'
import { listWorkloadRows } from '../workload-rows.js'
import { renderBasics } from './basics.js'
import { renderChecks } from './checks.js'
import { renderFaultTimelines } from './faults/faults.js'
import { renderFindings } from './findings/findings.js'
import { renderPage } from './frame.js'
import { renderEscapedLine, renderTableSection } from './parts.js'
import { renderRunDetails } from './run-details.js'
import { type HtmlFragment, html } from './template.js'
import { formatVerdict, renderVerdictDetails, renderVerdictHeading } from './verdict.js'

/** Renders a run's `index.html`. This function decides the order of its sections. */
export function renderReportPage(summary: RunSummary, folder: string): string {
  const { started, verdict, checks, subject } = summary
  const next = formatNextStep(summary, folder)
  const nextStep =
    next !== undefined &&
    html`<p><b>Next step:</b> ${renderEscapedLine(next, Number.POSITIVE_INFINITY)}</p>`
  // The advice for findings names all their ids, so it is too long for the banner.
  const isAboutFindings = verdict === 'findings' && !checks
  return renderPage({
    title: html`${formatVerdict(summary)}${subject && ` on ${escapeInvisible(subject.name)}`}`,
    tool: formatBuild(started),
    about: renderEscapedLine(started.name),
    date: started.startedAt,
    verdict,
    conclusion: renderVerdictHeading(summary),
    below: html`${renderVerdictDetails(summary)}${!isAboutFindings && nextStep}`,
    content: html`${renderWhatRan(summary)}
${renderFaultTimelines(summary)}
${renderChecks(summary)}
${renderFindings(summary, folder)}
${isAboutFindings && nextStep}
${renderBasics(summary.basics, summary.findings)}${renderRunDetails(summary)}`,
  })
}

function renderWhatRan(summary: RunSummary): HtmlFragment {
  const rows = listWorkloadRows(summary).map(({ glyph, name, cases, statements, result }) => [
    `${glyph} ${name}`,
    cases,
    statements,
    result,
  ])
  const heads = ['workload', 'cases', 'statements', 'result']
  return renderTableSection({ title: 'What ran', heads, rows, numbers: ['cases', 'statements'] })
}
