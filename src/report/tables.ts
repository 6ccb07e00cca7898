import { clip } from '../core/clip.js'
import { formatWorkloadName } from './case-tables.js'
import type { FindingSummary } from './findings.js'
import { formatCount, formatDuration, formatPercent } from './numbers.js'
import { formatOnBothSuffix } from './on-both.js'
import type { ReportTable } from './report-table.js'
import type { RunSummary } from './summary.js'

const VOTE_LENGTH_MAX = 300

export function buildOracleTable({ oracles }: RunSummary): ReportTable {
  const numbers = ['agree', 'mismatch', 'inconclusive', 'nothing to judge']
  const rows = oracles.map(({ oracle, agree, mismatch, inconclusive, notJudged }) => [
    oracle,
    ...[agree, mismatch, inconclusive, notJudged].map(formatCount),
  ])
  return { title: 'Oracles', heads: ['oracle', ...numbers], rows, numbers }
}

export function buildWorkloadTable(summary: RunSummary): ReportTable {
  const both = formatOnBothSuffix(summary, 'both ')
  const shares = [`${both}executed`, `${both}rejected`]
  const numbers = ['cases', 'statements', ...shares, 'concurrent statements', 'features', 'time']
  const rows = summary.workloads.map((one) => [
    formatWorkloadName(one.workload),
    formatCount(one.cases),
    formatCount(one.statements),
    formatPercent(one.executedOnBoth, one.statements),
    formatPercent(one.failedOnBoth, one.statements),
    formatCount(one.clientStatements),
    formatCount(one.features.length),
    formatDuration(one.elapsedMs),
  ])
  return { title: 'Workloads', heads: ['workload', ...numbers], rows, numbers }
}

/** Builds the table of a finding's attribution runs. Undefined if there were none. */
export function buildAttributionTable({ votes }: FindingSummary): ReportTable | undefined {
  if (votes.length === 0) return undefined
  return {
    title: 'Attribution: does a rerun of the minimal case return the expected result?',
    heads: ['rerun on', 'result', 'difference'],
    rows: votes.map(({ voter, says, detail }) => [voter, says, clip(detail, VOTE_LENGTH_MAX)]),
  }
}
