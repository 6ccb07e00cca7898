import { explainUncountedFinding, type FindingSummary, isCounted } from './findings.js'
import { HARMS, rankHarm } from './harm.js'

export interface HarmSection {
  readonly name: string
  /** The example of each group. */
  readonly findings: readonly FindingSummary[]
}

/** Sorts a run's groups under the headings that all reports use. A group is as harmful as its worst member. */
export function groupByHarm(all: readonly FindingSummary[]): readonly HarmSection[] {
  const members = Map.groupBy(all, ({ id, cause }) => cause ?? id)
  const nameOf = (one: FindingSummary): string =>
    isCounted(one)
      ? (HARMS[Math.min(...(members.get(one.id) ?? []).map(rankHarm))] ?? '')
      : `Not counted: ${explainUncountedFinding(one)}`
  const examples = all.filter(({ cause }) => cause === undefined)
  return [...Map.groupBy(examples, nameOf)].map(([name, findings]) => ({ name, findings }))
}
