import { listCheckRemarks } from '../checks/check-format.js'
import type { TargetFactsOfRun } from '../events.js'
import { formatEvidence, targetText } from '../format.js'
import { formatDuration, plural } from '../numbers.js'
import { listRemarks } from '../remarks.js'
import type { RunSummary } from '../summary.js'
import { oracleTable, workloadTable } from '../tables.js'
import {
  card,
  codeBlock,
  details,
  fact,
  list,
  section,
  tableSection,
  visibleHtml,
} from './parts.js'
import { type Html, html } from './template.js'
import { waits } from './waits/waits.js'

const CONFIG_LENGTH_MAX = 50_000

/** Renders everything below the findings: what was tested, the caveats, and the counters. */
export function renderRunDetails(summary: RunSummary): Html {
  const { started, elapsedMs, reference, subject, conclusion } = summary
  // The Checks section already lists these.
  const checkTitles = listCheckRemarks(summary.checks).map(({ title }) => title)
  const remarks = listRemarks(summary).filter(({ title }) => !checkTitles.includes(title))
  return html`<h2 id="details">Run details</h2>
<div class="card"><p>${visibleHtml(conclusion, Number.POSITIVE_INFINITY)}</p>
<ul class="soft small">${formatEvidence(summary).map((line) => html`<li>${line}</li>`)}</ul>
<dl class="facts">${fact('Subject', renderTarget(subject))}${fact('Reference', renderTarget(reference))}
${fact('Seed', html`<code>${started.seed}</code>`)}${fact('Duration', formatDuration(elapsedMs))}</dl></div>
${remarks.map(({ title, lines }) => section(title, card(list(lines))))}
${waits(summary)}
${[workloadTable(summary), oracleTable(summary)].map(tableSection)}
${renderEnvironment(summary)}`
}

function renderTarget(facts: TargetFactsOfRun | undefined): Html {
  const nodes = facts && facts.nodes.length > 1 && html` · ${plural(facts.nodes.length, 'node')}`
  return html`${targetText(facts)}${nodes}`
}

function renderEnvironment({ started, reference, subject }: RunSummary): Html {
  const { config, ...rest } = started
  const sha = started.gitSha !== undefined && ` (${started.gitSha})`
  const text = JSON.stringify({ ...rest, targets: { reference, subject }, config }, null, 2)
  return section(
    'Environment',
    card(html`<p>goldeneye ${started.tool}${sha}, Node.js ${started.node}, ${visibleHtml(started.platform)}</p>
${details('Targets and resolved configuration (secrets removed)', codeBlock(text, CONFIG_LENGTH_MAX, 'run.json'))}`),
  )
}
