import { formatBuild } from '../../core/build.js'
import { listRealNodes } from '../../core/topology.js'
import { formatCluster } from '../cluster/cluster-summary.js'
import type { TargetFactsOfRun } from '../events.js'
import { formatTargetAndVersion } from '../format.js'
import { formatDuration, pluralize } from '../numbers.js'
import { hasNoReference } from '../on-both.js'
import { formatServerFacts } from '../server-facts.js'
import type { RunSummary } from '../summary.js'
import { escapeInvisible } from '../visible.js'
import { listWorkloadRows, type WorkloadRow } from '../workload-rows.js'
import { joinSections, type Layout } from './layout.js'
import { formatRows, type SummaryRow } from './summary-layout.js'

/** Formats what ran: the targets, and a line for each main workload. */
export function formatOverview(summary: RunSummary, layout: Layout): readonly string[] {
  const { started, subject, reference, cluster, elapsedMs } = summary
  const heading = escapeInvisible(
    `goldeneye ${formatBuild(started)}  seed ${started.seed}  ${formatDuration(elapsedMs)}`,
  )
  const targets: readonly SummaryRow[] = [
    ['subject', [describeSubject(subject)]],
    ['reference', hasNoReference(summary) ? [] : [formatTargetAndVersion(reference)]],
    [
      'cluster',
      formatCluster(cluster, subject, { listsNodes: layout.isVerbose, hasSuite: !!summary.checks }),
    ],
  ]
  return [
    layout.paint('strong', heading),
    ...formatRows(targets, layout),
    ...joinSections([formatWorkloadTable(listWorkloadRows(summary, layout.isVerbose), layout)]),
  ]
}

function describeSubject(subject: TargetFactsOfRun | undefined): string {
  if (!subject) return 'not reached'
  const { name, server, duckdb, version } = subject
  const nodes = listRealNodes(subject)
  const engine = formatServerFacts(server) ?? (duckdb ? `DuckDB ${duckdb}` : version)
  return [name, nodes.length > 1 && pluralize(nodes.length, 'node'), engine]
    .filter(Boolean)
    .join(', ')
}

const TONES = { '✓': 'ok', '✗': 'fail', '-': 'soft' } as const

function formatWorkloadTable(rows: readonly WorkloadRow[], { paint }: Layout): readonly string[] {
  const widthOf = (key: keyof WorkloadRow) => Math.max(...rows.map((row) => row[key].length))
  return rows.map(({ glyph, name, cases, statements, result }) => {
    const cells = [
      name.padEnd(widthOf('name')),
      cases.padStart(widthOf('cases')),
      statements.padStart(widthOf('statements')),
      result,
    ]
    return `  ${paint(TONES[glyph], glyph)} ${cells.join('  ')}`.trimEnd()
  })
}
