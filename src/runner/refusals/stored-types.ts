import { type ParsedType, readType } from '../../cases/features/type-names.js'
import { type Plan, planOfStatements } from '../../core/plan.js'
import type { Refused } from '../../core/profile.js'
import { statement } from '../../core/statement.js'
import { significantTokens } from '../../sql/lexer.js'
import type { Grammar } from '../../sql/peg/grammar.js'
import { filterTableColumns, findTableOfStep } from '../../triage/reduce/plans/inside/columns.js'
import type { CreatedColumn } from '../../triage/reduce/plans/inside/shapes.js'

/** The prefix that marks an unstorable type in the list of unsupported features. */
const PREFIX = 'stored:'

const CONTROL_TYPE = 'INTEGER'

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
    const filtered = filterTableColumns(plan, stays, grammar)
    // A case that has run ahead is recognized only if its plan is still the same object.
    return { plan: because.length > 0 ? filtered : plan, because }
  }

  /**
   * Tests the column types of a rejected CREATE TABLE or INSERT, and returns whether one is newly unsupported. The probes
   * take nothing else from the statement, because its constraints, clauses or protocol mode may be the real cause.
   * `isRefused` returns undefined if a probe is inconclusive.
   */
  async learn(
    { plan, stepIndex, grammar }: { plan: Plan; stepIndex: number; grammar: Grammar },
    isRefused: (plan: Plan) => Promise<boolean | undefined>,
  ): Promise<boolean> {
    const table = findTableOfStep(plan, stepIndex, grammar)
    const untested = [...new Set(table?.columns.map(({ type }) => type))].filter(
      (type) => isBuiltIn(type) && !this.taken.has(type) && !this.refused.has(type),
    )
    const bisect = async (types: readonly string[]): Promise<readonly string[]> => {
      const answer = await isRefused(buildProbe(types))
      if (answer === false) for (const type of types) this.taken.add(type)
      if (answer === false || types.length === 1) return answer ? types : []
      const half = Math.ceil(types.length / 2)
      return [...(await bisect(types.slice(0, half))), ...(await bisect(types.slice(half)))]
    }
    const refused = untested.length > 0 ? await bisect(untested) : []
    // If the control fails too, the endpoint rejects the probe itself and not its types.
    if (refused.length === 0 || (await isRefused(buildProbe([CONTROL_TYPE]))) !== false)
      return false
    for (const type of refused) this.refused.set(type, `the server cannot store the type ${type}`)
    return true
  }
}

/** A type that the case itself creates does not exist in a probe. */
function isBuiltIn(type: string): boolean {
  const parsed = readType(significantTokens(type), 0)
  return parsed !== undefined && !usesOwnType(parsed)
}

function usesOwnType({ name, inside }: ParsedType): boolean {
  return name === 'of the case' || inside.some(usesOwnType)
}

function buildProbe(types: readonly string[]): Plan {
  const columns = types.map((type, index) => `c${index} ${type}`).join(', ')
  const values = types.map((type) => `CAST(NULL AS ${type})`).join(', ')
  return planOfStatements([
    statement(`CREATE TABLE t (${columns})`),
    statement(`INSERT INTO t VALUES (${values})`),
  ])
}
