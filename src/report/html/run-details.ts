import { formatBuild } from '../../core/build.js'
import { listRealNodes } from '../../core/topology.js'
import { listCheckRemarks } from '../checks/check-format.js'
import type { TargetFactsOfRun } from '../events.js'
import { formatEvidence, formatTargetAndVersion } from '../format.js'
import { formatDuration, pluralize } from '../numbers.js'
import { listRemarks } from '../remarks.js'
import type { RunSummary } from '../summary.js'
import { buildOracleTable, buildWorkloadTable } from '../tables.js'
import {
  renderBulletList,
  renderCard,
  renderCodeBlock,
  renderCollapsible,
  renderDefinition,
  renderEscapedLine,
  renderSection,
  renderTableSection,
} from './parts.js'
import { type Html, html } from './template.js'
import { renderWaitsSection } from './waits/waits.js'

const CONFIG_LENGTH_MAX = 50_000

/** Renders everything below the findings: what was tested, the caveats, and the counters. */
export function renderRunDetails(summary: RunSummary): Html {
  const { started, elapsedMs, reference, subject, conclusion } = summary
  // The Checks section already lists these.
  const checkTitles = listCheckRemarks(summary.checks).map(({ title }) => title)
  const remarks = listRemarks(summary).filter(({ title }) => !checkTitles.includes(title))
  return html`<h2 id="details">Run details</h2>
<div class="card"><p>${renderEscapedLine(conclusion, Number.POSITIVE_INFINITY)}</p>
<ul class="soft small">${formatEvidence(summary).map((line) => html`<li>${line}</li>`)}</ul>
<dl class="facts">${renderDefinition('Subject', renderTarget(subject))}${renderDefinition('Reference', renderTarget(reference))}
${renderDefinition('Seed', html`<code>${started.seed}</code>`)}${renderDefinition('Duration', formatDuration(elapsedMs))}</dl></div>
${remarks.map(({ title, lines }) => renderSection(title, renderCard(renderBulletList(lines))))}
${renderWaitsSection(summary)}
${[buildWorkloadTable(summary), buildOracleTable(summary)].map(renderTableSection)}
${renderEnvironment(summary)}`
}

function renderTarget(facts: TargetFactsOfRun | undefined): Html {
  const count = facts ? listRealNodes(facts).length : 0
  const nodes = count > 1 && html` · ${pluralize(count, 'node')}`
  return html`${formatTargetAndVersion(facts)}${nodes}`
}

function renderEnvironment({ started, reference, subject }: RunSummary): Html {
  const { config, ...rest } = started
  const text = JSON.stringify({ ...rest, targets: { reference, subject }, config }, null, 2)
  return renderSection(
    'Environment',
    renderCard(html`<p>goldeneye ${formatBuild(started)}, Node.js ${started.node}, ${renderEscapedLine(started.platform)}</p>
${renderCollapsible('Targets and resolved configuration (secrets removed)', renderCodeBlock(text, CONFIG_LENGTH_MAX, 'run.json'))}`),
  )
}
