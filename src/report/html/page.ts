import { formatNextStep } from '../format.js'
import type { RunSummary } from '../summary.js'
import { escapeInvisible } from '../visible.js'
import { renderChecks } from './checks.js'
import { renderFaultTimelines } from './faults/faults.js'
import { renderFindings } from './findings/findings.js'
import { renderPage } from './frame.js'
import { renderEscapedLine } from './parts.js'
import { renderRunDetails } from './run-details.js'
import { html } from './template.js'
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
    tool: started.tool,
    about: renderEscapedLine(started.name),
    date: started.startedAt,
    verdict,
    conclusion: renderVerdictHeading(summary),
    below: html`${renderVerdictDetails(summary)}${!isAboutFindings && nextStep}`,
    content: html`${renderFaultTimelines(summary)}
${renderChecks(summary)}
${renderFindings(summary, folder)}
${isAboutFindings && nextStep}
${renderRunDetails(summary)}`,
  })
}
