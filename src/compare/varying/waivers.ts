import type { History, Unrepeated } from '../../core/history.js'
import type { Cell, Rows } from '../../core/outcome.js'
import type { Plan } from '../../core/plan.js'
import { getObjectName, type StateContents, toRowsKey } from '../../core/state.js'
import { parseClockValue } from './clock-values.js'
import { INVARIANTS, type Invariant, nameWaiver } from './invariants.js'
import { followVolatileValues, type VolatileFlow, type Waived } from './sources.js'
import { compareVaryingTables } from './tables.js'

/** Two runs of a plan on the reference, and the parts that differ between them. */
export interface ReferenceRuns {
  readonly plan: Plan
  readonly first: History
  readonly again: History
  readonly unrepeated: Unrepeated
}

/**
 * Decides which invariants prove nothing about a varying column: those that the SQL leaves to chance,
 * and those that the reference itself breaks in its second run.
 */
export class Waivers {
  private flow: VolatileFlow | undefined

  constructor(private readonly runs: ReferenceRuns) {}

  /** For a column of a result. `isDiscovered` means that only the second run shows that it varies. */
  listForResult(
    { stepIndex, answer }: { readonly stepIndex: number; readonly answer: number },
    { index, isDiscovered }: { readonly index: number; readonly isDiscovered: boolean },
  ): readonly string[] {
    const all = this.getFlow().steps[stepIndex] ?? []
    return listWaived(all[answer] ?? all[0], isDiscovered).map((one) => nameWaiver(index, one))
  }

  /** By the key of each table's varying values. */
  listForTables(
    states: readonly [StateContents, StateContents],
  ): ReadonlyMap<string, readonly string[]> {
    const { plan, first: reference, again: subject, unrepeated } = this.runs
    const waived = new Map<string, readonly string[]>()
    for (const table of compareVaryingTables(states, { plan, reference, subject, unrepeated })) {
      const { key, columns, varying, violations } = table
      const discovered = unrepeated.columns?.get(toRowsKey(key))
      const ofTable = this.getFlow().objects.get(getObjectName(key))
      const all = [
        ...varying.flatMap((name) =>
          listWaived(ofTable, discovered?.includes(name)).map((one) => nameWaiver(name, one)),
        ),
        ...violations.map(({ index, invariant }) => nameWaiver(columns[index] ?? '', invariant)),
      ]
      if (all.length > 0) waived.set(key, [...new Set(all)])
    }
    return waived
  }

  private getFlow(): VolatileFlow {
    this.flow ??= followVolatileValues(this.runs.plan, listRandomColumns(this.runs))
    return this.flow
  }
}

/** A column that varies for no visible reason, such as the order of rows, may hold anything. */
function listWaived(waived: Waived, isDiscovered = false): readonly Invariant[] {
  return waived ? [...waived] : isDiscovered ? INVARIANTS : []
}

/** Names the stored columns that vary, except those that hold only clocks. */
function listRandomColumns({ plan, first, unrepeated }: ReferenceRuns): readonly string[] {
  const [state] = first.state
  const isClock = (cell: Cell | undefined): boolean => !cell || !!parseClockValue(cell, true)
  const stored = [...(unrepeated.columns ?? [])].flatMap(([key, names]) => {
    const table = state?.kind === 'state' ? state.tables?.get(key) : undefined
    return names.filter(
      (name) => !table?.rows.every((row) => isClock(row[table.columns.indexOf(name)])),
    )
  })
  // Without the final state, only the queries show which columns vary.
  const returned = unrepeated.answers.flatMap(({ stepIndex, answer, columns }) => {
    const result = first.records[stepIndex]?.outcomes[answer] as Rows
    return columns
      .filter((index) => !result.rows.every((row) => isClock(row[index])))
      .flatMap((index) => result.columns[index]?.name ?? [])
  })
  return [...(plan.volatileColumns ?? []), ...stored, ...returned]
}
