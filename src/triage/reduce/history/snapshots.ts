import type { History } from '../../../core/history.js'
import type { Outcome } from '../../../core/outcome.js'
import type { Plan, Step } from '../../../core/plan.js'
import { statement } from '../../../core/statement.js'
import type { Snapshot, TableRows } from './net-change.js'
import type { Stretch, TableWrite } from './stretches.js'

export type RunOnReference = (plan: Plan) => Promise<Pick<History, 'records'>>

export interface Snapshots {
  /** The tables of a stretch before the step with this index. */
  readonly at: (stepIndex: number) => Snapshot
  /** The keys of the tables whose rows cannot be written as an INSERT. */
  readonly unusable: readonly string[]
}

/** The statements that fill a larger table are shorter than its rows. */
const ROWS_MAX = 20_000

/** Reads the tables of each stretch before and after each of its parts, in one run of the reference. */
export async function readSnapshots(
  plan: Plan,
  stretches: readonly Stretch[],
  run: RunOnReference,
): Promise<Snapshots> {
  const steps: Step[] = []
  const reads: { readonly point: number; readonly key: string; readonly index: number }[] = []
  let copied = 0
  for (const parts of stretches) {
    const writes = parts.flatMap((part) => part.writes)
    const tables = [...Map.groupBy(writes, ({ key }) => key).values()].flatMap(
      ([first]) => first ?? [],
    )
    for (const point of [parts[0]?.start ?? 0, ...parts.map(({ end }) => end)]) {
      for (; copied < point; copied += 1) steps.push(plan.steps[copied] as Step)
      for (const table of tables)
        reads.push({ point, key: table.key, index: steps.push(buildRead(table)) - 1 })
    }
  }
  const { records } = await run({ ...plan, steps })
  const snapshots = new Map<number, Map<string, TableRows>>()
  const unusable = new Set<string>()
  for (const { point, key, index } of reads) {
    const outcome = records[index]?.outcomes[0]
    if (isUsable(outcome))
      snapshots.set(point, (snapshots.get(point) ?? new Map<string, TableRows>()).set(key, outcome))
    else if (outcome?.kind !== 'error' || outcome.errorClass !== 'catalog') unusable.add(key)
  }
  return { at: (point) => snapshots.get(point) ?? new Map(), unusable: [...unusable] }
}

/** Reads in the writer's session, because a name depends on its search path and temporary tables. */
export function buildRead({ step: { session }, table }: Pick<TableWrite, 'step' | 'table'>): Step {
  return {
    kind: 'statement',
    session,
    statement: statement(`SELECT * FROM ${table} LIMIT ${ROWS_MAX + 1}`),
  }
}

/** In a statement, `${` would start a placeholder. */
function isUsable(outcome: Outcome | undefined): outcome is Extract<Outcome, { kind: 'rows' }> {
  if (outcome?.kind !== 'rows' || outcome.rows.length > ROWS_MAX) return false
  return !outcome.rows.some((row) => row.some((cell) => cell?.includes('${')))
}
