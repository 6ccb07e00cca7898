import { type Plan, planOfStatements } from '../../model/plan.js'
import type { Refused } from '../../model/profile.js'
import { statement } from '../../model/statement.js'
import { tableOfStep, withColumns } from '../../reduce/inside/columns.js'
import type { CreatedColumn } from '../../reduce/inside/shapes.js'
import type { Grammar } from '../../sql/peg/grammar.js'

/** The prefix that marks a type that cannot be stored, in the list of refused features. */
const PREFIX = 'stored:'

export function isStored(need: string): boolean {
  return need.startsWith(PREFIX)
}

/**
 * The types that an endpoint cannot store in a table. Columns of these types are removed from the tables of a plan and
 * from everything that uses them.
 */
export class StoredTypes {
  private readonly refused = new Map<string, string>()
  private readonly taken = new Set<string>()

  constructor(before: readonly Refused[] = []) {
    for (const { needs, because } of before)
      for (const need of needs)
        if (isStored(need)) this.refused.set(need.slice(PREFIX.length), because)
  }

  get all(): readonly Refused[] {
    return [...this.refused].map(([type, because]) => ({ needs: [PREFIX + type], because }))
  }

  supportedPart(
    plan: Plan,
    grammar: Grammar,
  ): { readonly plan: Plan; readonly because: readonly string[] } {
    const because: string[] = []
    const stays = ({ type }: CreatedColumn) => {
      const reason = this.refused.get(type)
      if (reason !== undefined) because.push(reason)
      return reason === undefined
    }
    return { plan: withColumns(plan, stays, grammar), because }
  }

  /**
   * Finds out which types made a CREATE TABLE or an INSERT fail. It runs the statement with a single column, once for each type.
   * `isRefused` gives undefined where the reference fails, too. True where some of the types are refused and another is taken.
   */
  async learn(
    { plan, stepIndex, grammar }: { plan: Plan; stepIndex: number; grammar: Grammar },
    isRefused: (plan: Plan) => Promise<boolean | undefined>,
  ): Promise<boolean> {
    const table = tableOfStep(plan, stepIndex, grammar)
    const types = [...new Set(table?.columns.map(({ type }) => type))]
    if (!table || types.length < 2) return false
    const steps = [table.stepIndex, stepIndex].flatMap((at) => plan.steps[at] ?? [])
    const isRefusedAlone = (type: string) => {
      // Without its constraints and its delivery, for which a CREATE TABLE may be refused as well.
      if (stepIndex === table.stepIndex)
        return isRefused(planOfStatements([statement(`CREATE TABLE t (c ${type})`)]))
      const column = table.columns.find((one) => one.type === type)
      return isRefused(
        withColumns({ ...plan, steps }, ({ name }) => name === column?.name, grammar),
      )
    }
    const refused: string[] = []
    for (const type of types.filter((one) => !this.taken.has(one) && !this.refused.has(one))) {
      const answer = await isRefusedAlone(type)
      if (answer) refused.push(type)
      else if (answer === false) this.taken.add(type)
    }
    // Where this statement fails also with a type that is stored, the types are not the reason.
    const stored = types.find((type) => this.taken.has(type))
    if (refused.length === 0 || stored === undefined || (await isRefusedAlone(stored)) !== false)
      return false
    for (const type of refused)
      this.refused.set(type, `the endpoint does not store the type ${type}`)
    return true
  }
}
