import type { Plan } from '../../core/plan.js'
import { listIdentifiers, normalizeIdentifier } from '../../sql/identifiers.js'
import { placedTokens } from '../../sql/query-tokens.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'
import { readTarget } from '../../sql/statement-target.js'
import { findWrittenObject } from '../../sql/written-object.js'
import { tablesChanged } from '../../sql/written-tables.js'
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
  const objects = new Map<string, Waived>()
  const names = new Set(randomColumns.map((name) => name.toLowerCase()))
  const follow = (sql: string): Waived => {
    const tokens = placedTokens(sql)
    const inputs = listNamedObjects(sql)
      .map((name) => objects.get(name))
      .filter((one) => one !== undefined)
    const hasRandom = tokens.some((_, at) => isRandomAt(tokens, at))
    if (inputs.length === 0 && !hasRandom && !tokens.some((_, at) => isClockAt(tokens, at)))
      return undefined
    const use = findRandomUse(tokens, inputs.length > 0 ? names : new Set())
    const waived = new Set([...use.waived, ...inputs.flatMap((one) => [...one])])
    const written = listWrittenObjects(sql)
    for (const name of written) objects.set(name, waived)
    const kind = statementKind(sql)
    if (kind === 'CREATE VIEW') for (const name of use.aliases) names.add(name)
    if (hasRandom && /^CREATE (?:MACRO|FUNCTION)/.test(kind))
      for (const name of written) names.add(name)
    return waived
  }
  const steps = plan.steps.map((step) =>
    step.kind === 'statement'
      ? splitStatements(step.statement.sql).map(({ text }) => follow(text))
      : [],
  )
  return { objects, steps }
}

function listNamedObjects(sql: string): readonly string[] {
  const variables = [...sql.matchAll(/\bgetvariable\s*\(\s*'([^']*)'/gi)]
  return [...listIdentifiers(sql), ...variables.map(([, name]) => normalizeIdentifier(name))]
}

function listWrittenObjects(sql: string): readonly string[] {
  const [first, second, third] = placedTokens(sql)
  const defined =
    first?.word === 'PREPARE' ? second : second?.word === 'VARIABLE' ? third : undefined
  return [
    defined && normalizeIdentifier(defined.text),
    readTarget(sql)?.name,
    findWrittenObject(sql)?.renamed?.name,
    ...(tablesChanged(sql) ?? []),
  ].filter((name) => name !== undefined)
}
