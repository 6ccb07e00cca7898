import type { TargetFactsOfRun } from '../events.js'
import { formatCaseFaults } from '../faults.js'
import { isCounted } from '../findings.js'
import { formatEvidence, targetText, titleOf } from '../format.js'
import { formatDuration, plural } from '../numbers.js'
import { listRemarks } from '../remarks.js'
import type { RunSummary } from '../summary.js'
import { oracleTable, workloadTable } from '../tables.js'
import { faults } from './faults/faults.js'
import { renderFindingArticle, renderFindingItem } from './finding.js'
import { renderPage } from './frame.js'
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
import { type Html, type HtmlFragment, html } from './template.js'
import { waits } from './waits/waits.js'

const FINDINGS_SHOWN_MAX = 40

const FAULTS_ON_TOP_MAX = 3

const CONFIG_LENGTH_MAX = 50_000

export function renderReportPage(summary: RunSummary, folder: string): string {
  const { started, verdict, reason, exitCode, next } = summary
  const conclusion = visibleHtml(summary.conclusion)
  const evidence = [
    ...summary.faults.slice(0, FAULTS_ON_TOP_MAX).map(formatCaseFaults),
    ...formatEvidence(summary),
  ]
  return renderPage({
    title: conclusion,
    tool: started.tool,
    about: visibleHtml(started.name),
    date: started.startedAt,
    verdict,
    conclusion,
    below: html`<p class="soft">${visibleHtml(reason)} · exit code ${exitCode}</p>
${next !== undefined && html`<p>next: ${visibleHtml(next)}</p>`}
${evidence.map((line) => html`<p class="soft">${line}</p>`)}`,
    content: html`${factList(summary)}
${findings(summary, folder)}
${faults(summary)}
${[oracleTable(summary), workloadTable(summary)].map(tableSection)}
${waits(summary)}
${listRemarks(summary).map(({ title, lines }) => section(title, card(list(lines))))}
${environment(summary)}`,
  })
}

function factList(summary: RunSummary): Html {
  const { started, elapsedMs } = summary
  return html`<dl class="facts">
${fact('reference', targetFact(summary.reference))}${fact('subject', targetFact(summary.subject))}
${fact('seed', html`<code>${started.seed}</code>`)}${fact('took', formatDuration(elapsedMs))}</dl>`
}

function targetFact(facts: TargetFactsOfRun | undefined): Html {
  const nodes = facts && facts.nodes.length > 1 && html` · ${plural(facts.nodes.length, 'node')}`
  return html`${targetText(facts)}${nodes}`
}

function findings(summary: RunSummary, folder: string): HtmlFragment {
  if (summary.findings.length === 0) return undefined
  const shown = summary.findings.slice(0, FINDINGS_SHOWN_MAX)
  const rest = summary.findings.slice(FINDINGS_SHOWN_MAX)
  const lines = rest.map(renderFindingItem)
  const counted = shown.filter(isCounted)
  const others = shown.slice(counted.length)
  const articles = (some: RunSummary['findings']) =>
    some.map((finding) => renderFindingArticle(finding, summary, folder))
  return html`${section('Findings', summary.findings.length > 1 && contents(shown))}
${articles(counted)}
${others.length > 0 && section('Not counted', articles(others))}
${rest.length > 0 && html`<ul class="card">${lines}</ul>`}`
}

function contents(shown: RunSummary['findings']): Html {
  const lines = shown.map(
    (one) => html`<li><a href="#${one.id}">${one.id}</a> ${titleOf(one)}</li>\n`,
  )
  return html`<ul class="small contents">${lines}</ul>`
}

function environment({ started, reference, subject }: RunSummary): Html {
  const { config, ...rest } = started
  const sha = started.gitSha !== undefined && ` (${started.gitSha})`
  const text = JSON.stringify({ ...rest, targets: { reference, subject }, config }, null, 2)
  return section(
    'Environment',
    html`<div class="card"><p>goldeneye ${started.tool}${sha},
node ${started.node}, ${visibleHtml(started.platform)}</p>
${details('Targets and the resolved configuration, without secrets', codeBlock(text, CONFIG_LENGTH_MAX, 'run.json'))}</div>`,
  )
}
