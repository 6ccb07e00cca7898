import { listRealNodes } from '../../core/topology.js'
import { formatBasics } from '../basics/basics-summary.js'
import { countSmokeChecks } from '../case-tables.js'
import type { CheckSummary } from '../checks/check-summary.js'
import { formatCluster } from '../cluster/cluster-summary.js'
import type { RunVerdict } from '../conclusion.js'
import { isCounted } from '../findings.js'
import { formatDuration, pluralize } from '../numbers.js'
import { listIdleWorkloads } from '../remarks.js'
import type { RunSummary } from '../summary.js'
import { formatRepair, formatUnrepaired } from '../unrepaired.js'
import { renderEscapedLine } from './parts.js'
import { type Html, html } from './template.js'

const WITHOUT_RESULT: Readonly<Partial<Record<RunVerdict, string>>> = {
  inconclusive: 'Inconclusive run',
  interrupted: 'Interrupted run',
  usage: 'Usage error',
  'our-bug': 'Internal goldeneye error',
}

/** Examples: `3 findings`, `No regressions`, `Inconclusive run`. */
export function formatVerdict(summary: RunSummary): string {
  return WITHOUT_RESULT[summary.verdict] ?? formatOutcome(summary)
}

/** Renders the verdict and the subject. The subject gets a smaller font, because it may be a long URL. */
export function renderVerdictHeading(summary: RunSummary): Html {
  const { subject } = summary
  return html`${formatVerdict(summary)}${subject && html` <small>on ${renderEscapedLine(subject.name)}</small>`}`
}

function formatOutcome({ verdict, findings, checks }: RunSummary): string {
  const count = findings.filter(isCounted).length
  if (verdict === 'agree') {
    if (!checks) return 'No findings'
    return checks.mode === 'update' ? 'Expectations recorded' : 'No regressions'
  }
  return (
    (checks && formatFailedChecks(checks)) ?? (count > 0 ? pluralize(count, 'finding') : 'Failed')
  )
}

function formatFailedChecks({ mode, counts, death }: CheckSummary): string | undefined {
  if (mode !== 'update' && counts.regression > 0) return pluralize(counts.regression, 'new failure')
  return death === undefined ? undefined : 'Server stopped responding'
}

function formatRunSize({ totals, workloads }: RunSummary): string {
  const smokeChecks = countSmokeChecks(workloads)
  return [
    pluralize(totals.cases - smokeChecks, 'case'),
    ...(smokeChecks > 0 ? [pluralize(smokeChecks, 'smoke check')] : []),
    pluralize(totals.statements, 'statement'),
    ...(totals.clientStatements > 0
      ? [pluralize(totals.clientStatements, 'concurrent statement')]
      : []),
  ].join(', ')
}

/** Renders the lines below the heading: its reason, nodes that need repair, the cluster, the basics and the size of the run. */
export function renderVerdictDetails(summary: RunSummary): Html {
  const { reason, elapsedMs, exitCode, unrepaired } = summary
  const repeatsHeading = formatVerdict(summary).toLowerCase().startsWith(reason)
  const idle = listIdleWorkloads(summary).length
  const warnings = unrepaired.map((fault) => `${formatUnrepaired(fault)}: ${formatRepair(fault)}`)
  return html`${!repeatsHeading && html`<p>${renderEscapedLine(reason)}</p>`}
${warnings.map((warning) => html`<p><b>Warning:</b> ${warning}</p>`)}${renderCoverage(summary)}
<p class="soft">${formatRunSize(summary)} in ${formatDuration(elapsedMs)}${idle > 0 && ` · ${pluralize(idle, 'workload')} finished no case`} · exit code ${exitCode} · <a href="#details">run details</a></p>`
}

/** Renders the lines that say how much the verdict covers: the cluster and the basics. */
function renderCoverage({ cluster, subject, checks, basics }: RunSummary): Html {
  const nodes = cluster && subject ? [pluralize(listRealNodes(subject).length, 'node')] : []
  const lines = [
    ...nodes,
    ...formatCluster(cluster, subject, { listsNodes: false, hasSuite: !!checks }),
  ]
  return html`${lines.length > 0 && html`<p><b>Cluster:</b> ${renderEscapedLine(lines.join('; '), Infinity)}</p>`}
${basics && html`<p><b><a href="#basics">Basics</a>:</b> ${formatBasics(basics)}</p>`}`
}
