import { tableModel } from '../../oracles/table-model/table-model.js'
import { ADDED_BUGS } from './added-bugs.js'
import { BLIND_BUGS } from './blind-bugs.js'
import type { Bug } from './bug.js'
import { EARLIER_BUGS } from './earlier-bugs.js'
import { LISTED_BUGS, UNFIXED_BUGS } from './listed-bugs.js'
import type { Release } from './releases.js'
import type { CaseShape, Finding } from './run-folder.js'

export const BUGS: readonly Bug[] = [
  ...LISTED_BUGS,
  ...UNFIXED_BUGS,
  ...ADDED_BUGS,
  ...EARLIER_BUGS,
  ...BLIND_BUGS,
]

export function listBugsOf({ product, version }: Release, bugs = BUGS): readonly Bug[] {
  return bugs.filter((bug) => bug.product === product && bug.brokenIn.includes(version))
}

/** A case that does not match cannot be reduced to one that does. */
export function matchesPatterns(bug: Bug, { sql, sessionCount }: CaseShape): boolean {
  const hasSessions = !bug.isConcurrent || sessionCount > 1
  return hasSessions && bug.sql.every((pattern) => pattern.test(sql))
}

function matches(bug: Bug, finding: CaseShape & Pick<Finding, 'symptom'>): boolean {
  return bug.symptom.test(finding.symptom) && matchesPatterns(bug, finding)
}

/**
 * Returns the bug that the same release fixes and whose patterns match the reduced finding. A finding that matches
 * several bugs counts for none of them, because it cannot prove more than one.
 */
export function attribute({ reduced }: Finding, bugs: readonly Bug[]): Bug | undefined {
  if (!reduced) return undefined
  const [match, ...others] = bugs.filter(
    (bug) => bug.fixedIn === reduced.fixedIn && matches(bug, reduced),
  )
  return others.length === 0 ? match : undefined
}

/** Returns the CPU seconds until the first detection of each bug that these findings reproduce. */
export function findDetections(
  findings: readonly Finding[],
  bugs: readonly Bug[],
): ReadonlyMap<Bug, number> {
  const detections = new Map<Bug, number>()
  for (const finding of findings) {
    const bug = attribute(finding, bugs)
    if (bug && !detections.has(bug)) detections.set(bug, finding.cpuSeconds)
  }
  return detections
}

export function omitTableModel(findings: readonly Finding[]): readonly Finding[] {
  return findings.filter(({ oracle }) => oracle !== tableModel.name)
}

/**
 * Lists the findings that can make the reduction of the one at `index` unnecessary. Those of the table model do not count
 * against another oracle, because the report says which bugs only the table model found.
 */
export function listEarlierFindings(
  findings: readonly Finding[],
  index: number,
): readonly Finding[] {
  const earlier = findings.slice(0, index)
  return findings[index]?.oracle === tableModel.name ? earlier : omitTableModel(earlier)
}

/** Lists the bugs of which an unreduced finding may be the first detection. Without any, it is not worth reducing. */
export function listCandidates(
  finding: Finding,
  earlier: readonly Finding[],
  bugs: readonly Bug[],
): readonly Bug[] {
  const detected = findDetections(earlier, bugs)
  return bugs.filter((bug) => !detected.has(bug) && matches(bug, finding))
}
