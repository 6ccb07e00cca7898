import type { Plan } from '../../core/plan.js'
import { Dependents, listStepEffects, type StatementEffects } from '../../sql/dependence.js'
import { placedTokens } from '../../sql/query-tokens.js'
import { isClockAt, isRandomAt } from '../determined/volatile.js'
import type { Invariant } from './invariants.js'
import { findRandomUse } from './random-uses.js'

/** The invariants that chance may break. Undefined if no clock or random function is involved at all. */
export type Waived = ReadonlySet<Invariant> | undefined

/** Where the clocks and random values of a plan go. */
export interface VolatileFlow {
  /** By the unqualified name of a table, view, macro, variable or prepared statement. */
  readonly objects: ReadonlyMap<string, Waived>
  /** For each step, by the index of the statement in its text. */
  readonly steps: readonly (readonly Waived[])[]
}

/**
 * Follows clocks and random values from the statements that call them to the objects that those write,
 * and on to whatever names these objects. `randomColumns` names the stored columns with random values.
 */
export function followVolatileValues(plan: Plan, randomColumns: readonly string[]): VolatileFlow {
  const objects = new Dependents<ReadonlySet<Invariant>>()
  const names = new Set(randomColumns.map((name) => name.toLowerCase()))
  const follow = (statement: StatementEffects): Waived => {
    const { text, kind } = statement
    const tokens = placedTokens(text)
    const inputs = objects.find(statement)
    const hasRandom = tokens.some((_, at) => isRandomAt(tokens, at))
    if (inputs.length === 0 && !hasRandom && !tokens.some((_, at) => isClockAt(tokens, at)))
      return undefined
    const use = findRandomUse(tokens, inputs.length > 0 ? names : new Set())
    const waived = new Set([...use.waived, ...inputs.flatMap((one) => [...one])])
    // A sequence holds none of the values that are stored beside its own.
    const written = [...statement.writes, ...statement.deferred].flatMap(({ type, name }) =>
      type === 'SEQUENCE' ? [] : name,
    )
    objects.set(written, waived)
    if (kind === 'CREATE VIEW') for (const name of use.aliases) names.add(name)
    if (hasRandom && /^CREATE (?:MACRO|FUNCTION)/.test(kind))
      for (const name of written) names.add(name)
    return waived
  }
  const steps = plan.steps.map((step) => listStepEffects(step).map(follow))
  return { objects: objects.marks, steps }
}
