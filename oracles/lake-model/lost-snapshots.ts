import {
  type Evidence,
  findMaintenance,
  LAKE_ORACLE,
  type Mismatch,
  statementsOf,
} from '../../src/building-blocks.js'
import { parseStep } from './predict.js'

/**
 * Finds a snapshot that the lake listed, and that is gone later although nothing expired it. A new
 * leader may give its id to another commit, so a snapshot is identified by its id and its time.
 */
export function findLostSnapshots({ plan, subject }: Evidence): readonly Mismatch[] {
  const lists = (subject.checks ?? []).flatMap(({ check, outcome }) =>
    check.oracle === LAKE_ORACLE && outcome?.kind === 'rows'
      ? [{ after: check.after, rows: outcome.rows }]
      : [],
  )
  const final = subject.lakeReads?.[0]?.outcome
  if (final?.kind === 'rows') lists.push({ after: plan.steps.length, rows: final.rows })
  for (const [at, { after, rows }] of lists.entries()) {
    const previous = lists[at - 1]
    const listed = new Set(rows.map(String))
    const lost = previous?.rows.find((row) => !listed.has(String(row)))
    if (!previous || !lost) continue
    // An expiry inside a transaction takes effect at its COMMIT.
    const { session } = plan.steps[after] ?? {}
    const idle = subject.records.findLastIndex(
      (one) => one.stepIndex < after && one.session === session && one.status === 'I',
    )
    const steps = plan.steps.filter(
      (step, index) =>
        index <= after && (index > previous.after || (index > idle && step.session === session)),
    )
    const operations = statementsOf({ ...plan, steps })
      .flatMap(parseStep)
      .map(findMaintenance)
    if (!operations.includes('expire_snapshots') && !operations.includes('checkpoint'))
      return [buildMismatch(String(lost[0]))]
  }
  return []
}

function buildMismatch(id: string): Mismatch {
  const variant = 'loses an acknowledged snapshot'
  return {
    kind: 'mismatch',
    mismatch: 'lost-commit',
    code: 'lake-model',
    facts: { variant },
    stepIndex: undefined,
    summary: `DuckLake ${variant}: snapshot ${id}`,
    reference: `snapshot ${id} remains until it is expired`,
    subject: `snapshot ${id} is gone, or a later commit has its id`,
    ignored: [],
  }
}
