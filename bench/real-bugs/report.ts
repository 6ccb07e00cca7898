import { BUGS, findDetections, listBugsOf, omitTableModel } from './attribution.js'
import { BUG_SETS, type Bug } from './bug.js'
import { formatRelease, type Release } from './releases.js'
import type { Run } from './run-folder.js'

export interface ReleaseRuns {
  readonly release: Release
  /** One for each seed. */
  readonly runs: readonly Run[]
}

/**
 * Formats the work done, the time to each bug's first detection, the recall of each set, and the bugs that only the table
 * model found, as Markdown.
 */
export function formatReport(results: readonly ReleaseRuns[], catalog = BUGS): string {
  const searched = results.filter(({ runs }) => runs.some(({ cases }) => cases > 0))
  const rows = catalog
    .map((bug) => ({ bug, times: listDetectionTimes(bug, searched, catalog) }))
    .filter(({ times }) => times.length > 0)
  const recalls = BUG_SETS.map((set) => {
    const ofSet = rows.filter(({ bug }) => bug.set === set)
    const found = ofSet.filter(({ times }) => times.some(({ isFound }) => isFound))
    return `${set}: found ${found.length} of ${ofSet.length}`
  })
  const modelOnly = rows
    .filter(({ times }) => times.some(({ isFound }) => isFound))
    .filter(({ times }) => !times.some(({ isFoundWithoutModel }) => isFoundWithoutModel))
    .map(({ bug }) => `${bug.name} (${bug.set})`)
  return [
    formatTable(
      ['Release', 'CPU seconds', 'Cases', 'Statements', 'Cases with a mismatch'],
      searched.map(formatWork),
    ),
    formatTable(
      ['Set', 'Bug', 'CPU seconds to the first detection, for each seed'],
      rows.map(({ bug, times }) => [bug.set, bug.name, times.map(({ text }) => text).join('; ')]),
    ),
    recalls.join('\n'),
    `Found only by the oracle table-model: ${modelOnly.join(', ') || 'none'}`,
  ].join('\n\n')
}

/** Returns an entry for each searched release that has the bug. Example of its text: `1.5.0: 12, -, 31`. */
function listDetectionTimes(bug: Bug, results: readonly ReleaseRuns[], catalog: readonly Bug[]) {
  return results.flatMap(({ release, runs }) => {
    const bugs = listBugsOf(release, catalog)
    if (!bugs.includes(bug)) return []
    const seconds = runs.map(({ findings }) => findDetections(findings, bugs).get(bug))
    return {
      isFound: seconds.some((one) => one !== undefined),
      isFoundWithoutModel: runs.some(({ findings }) =>
        findDetections(omitTableModel(findings), bugs).has(bug),
      ),
      text: `${release.version}: ${seconds.map((one) => one?.toFixed(0) ?? '-').join(', ')}`,
    }
  })
}

function formatWork({ release, runs }: ReleaseRuns): readonly string[] {
  const sum = (count: (run: Run) => number) =>
    runs.reduce((total, run) => total + count(run), 0).toFixed(0)
  return [
    formatRelease(release),
    sum((run) => run.cpuSeconds),
    sum((run) => run.cases),
    sum((run) => run.statements),
    sum((run) => new Set(run.findings.map(({ caseName }) => caseName)).size),
  ]
}

function formatTable(header: readonly string[], rows: readonly (readonly string[])[]): string {
  return [header, header.map(() => '---'), ...rows]
    .map((row) => `| ${row.join(' | ')} |`)
    .join('\n')
}
