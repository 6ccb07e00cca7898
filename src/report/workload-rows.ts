import { isSmokeCheck, PROBE_WORKLOAD, sumBy } from './case-tables.js'
import { listFailingWithDuplicates } from './findings.js'
import { formatCount, pluralize } from './numbers.js'
import { isWorkloadRun } from './remarks.js'
import type { RunSummary } from './summary.js'
import { escapeInvisible } from './visible.js'

/** The workloads that keep a row of their own if there are many. */
const MAIN_WORKLOADS = ['ducklake-metadata', 'attach-storm', 'typed-mutations']
const SMOKE_CHECKS = 'smoke checks'
const OWN_REQUESTS = "goldeneye's own requests"
const ROWS_MAX = 5
const NAME_LENGTH_MAX = 30

/** One line of the table of what ran. */
export interface WorkloadRow {
  readonly glyph: '✓' | '✗' | '-'
  readonly name: string
  readonly cases: string
  readonly statements: string
  readonly result: string
}

/** Lists what ran. Unless `listsAll` is set, minor workloads and files share a row if there are many. */
export function listWorkloadRows(summary: RunSummary, listsAll = false): readonly WorkloadRow[] {
  const { workloads, findings, started } = summary
  const active = [...workloads, ...findings].map(({ workload }) => workload)
  const selected = isWorkloadRun(summary) ? [...active, ...started.workloads] : active
  const main = [
    ...active.filter(isSmokeCheck),
    ...MAIN_WORKLOADS.filter((name) => selected.includes(name)),
  ]
  const names = [...new Set([...main, ...active])]
  const others = names.filter((name) => !main.includes(name))
  const noun = `${main.length > 0 ? 'other ' : ''}${isWorkloadRun(summary) ? 'workload' : 'input'}`
  const isShared = !listsAll && others.length > 1 && names.length > ROWS_MAX
  const labelOf = (name: string): string => {
    if (isSmokeCheck(name)) return name === PROBE_WORKLOAD ? OWN_REQUESTS : SMOKE_CHECKS
    return isShared && others.includes(name) ? pluralize(others.length, noun) : name
  }
  return [...Map.groupBy(names, labelOf)].map(([label, members]) =>
    buildRow(summary, label, members),
  )
}

function buildRow(summary: RunSummary, label: string, names: readonly string[]): WorkloadRow {
  const isInRow = ({ workload }: { readonly workload: string }) => names.includes(workload)
  const workloads = summary.workloads.filter(isInRow)
  const cases = sumBy(workloads, (one) => one.cases)
  const statements = sumBy(workloads, (one) => one.statements)
  const concurrent = sumBy(workloads, (one) => one.clientStatements)
  const name = escapeInvisible(label)
  if (label === OWN_REQUESTS)
    return { name, cases: '', statements: '', ...judgeRow(summary, isInRow) }
  return {
    name: name.length > NAME_LENGTH_MAX ? `…${name.slice(1 - NAME_LENGTH_MAX)}` : name,
    cases: pluralize(cases, label === SMOKE_CHECKS ? 'check' : 'case'),
    statements:
      statements === 0 && concurrent > 0
        ? `${formatCount(concurrent)} concurrent`
        : pluralize(statements, 'statement'),
    ...judgeRow(summary, isInRow),
  }
}

/** Each finding counts in the row of its example, so that the rows add up to the total. */
function judgeRow(
  { findings, workloads, verdict, checks }: RunSummary,
  isInRow: (one: { readonly workload: string }) => boolean,
): Pick<WorkloadRow, 'glyph' | 'result'> {
  const failing = listFailingWithDuplicates(findings)
  const own = failing.filter((one) => one.cause === undefined && isInRow(one)).length
  if (own > 0) return { glyph: '✗', result: pluralize(own, 'finding') }
  if (failing.some(({ seen }) => seen.some(isInRow)))
    return { glyph: '✗', result: 'repeats other findings' }
  if (!workloads.some(isInRow)) return { glyph: '-', result: 'not tested' }
  const oracles = workloads.filter(isInRow).flatMap((one) => one.oracles)
  const mismatches = sumBy(oracles, ({ mismatch }) => mismatch)
  if (mismatches > 0)
    return {
      glyph: '-',
      result:
        pluralize(mismatches, 'mismatch', 'mismatches') +
        (verdict === 'agree' ? ', not counted' : ''),
    }
  const isConclusive =
    (verdict === 'agree' || verdict === 'findings') &&
    (checks || oracles.some(({ agree }) => agree > 0))
  return { glyph: isConclusive ? '✓' : '-', result: '' }
}
