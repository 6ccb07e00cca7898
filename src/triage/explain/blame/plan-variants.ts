import { isLivenessCheck } from '../../../core/liveness-check.js'
import { mapStatements, type Plan } from '../../../core/plan.js'
import type { Capability, Profile } from '../../../core/profile.js'
import type { Comparison, Statement, WireForm } from '../../../core/statement.js'
import type { Mismatch, MismatchKind } from '../../../core/verdict.js'
import { splitStatements } from '../../../sql/split.js'
import { statementKind } from '../../../sql/statement-kind.js'

export interface PlanVariant {
  readonly what: string
  readonly plan: Plan
  /** The statements differ from the original ones, so the reference must execute them, too. */
  readonly asksAnew?: true
}

interface ProtocolVariant {
  readonly what: string
  readonly delivery: Statement['delivery']
  readonly wire?: WireForm
  readonly needs?: Capability
}

const PROTOCOL_VARIANTS: readonly ProtocolVariant[] = [
  { what: 'with every statement as a simple query', delivery: 'simple' },
  { what: 'with every statement parsed anew and all values as text', delivery: 'extended' },
  {
    what: 'with every result in binary',
    delivery: 'extended',
    wire: { results: 'binary' },
    needs: 'binary-results',
  },
]

/**
 * Returns the plan in each other protocol mode that the endpoint supports, omitting variants that
 * change nothing.
 */
export function buildProtocolVariants(plan: Plan, profile: Profile): readonly PlanVariant[] {
  const ways = PROTOCOL_VARIANTS.filter(
    ({ needs }) => needs === undefined || profile.capabilities.has(needs),
  )
  const known = new Set([JSON.stringify(plan.steps)])
  return ways.flatMap((way) => {
    const variant = mapStatements(plan, (one) => applyProtocolVariant(one, way))
    const text = JSON.stringify(variant.steps)
    if (known.has(text)) return []
    known.add(text)
    return [{ what: way.what, plan: variant }]
  })
}

/**
 * Returns undefined if the step tests its protocol mode: multi-statement queries, describe-only
 * requests, cancel requests and abandoned portals.
 */
function applyProtocolVariant(
  statement: Statement,
  { delivery, wire }: ProtocolVariant,
): Statement | undefined {
  const { describeOnly, abandon, cancelAfterMs } = statement.wire ?? {}
  const isSpecial = describeOnly || abandon || cancelAfterMs !== undefined
  if (isSpecial || splitStatements(statement.sql).length > 1) return undefined
  return { ...statement, delivery, wire }
}

const VALUES_AS_TEXT = 'CAST(COLUMNS(*) AS VARCHAR)'

/** Select lists that return values or types as text, which reveals what the wire format loses. */
const AS_TEXT: Readonly<Partial<Record<MismatchKind, string>>> = {
  value: VALUES_AS_TEXT,
  'row-count': VALUES_AS_TEXT,
  outcome: VALUES_AS_TEXT,
  crash: VALUES_AS_TEXT,
  type: 'typeof(COLUMNS(*))',
}

/**
 * Wraps the mismatching statement in a subquery, with and without casting its values to text. Returns
 * undefined unless it is a single SELECT whose values or types are wrong or missing.
 */
export function buildSubqueryVariants(
  plan: Plan,
  { mismatch, stepIndex = -1 }: Pick<Mismatch, 'mismatch' | 'stepIndex'>,
): Readonly<Record<'plain' | 'asText', PlanVariant>> | undefined {
  const step = plan.steps[stepIndex]
  const items = AS_TEXT[mismatch]
  if (items === undefined || step?.kind !== 'statement') return undefined
  // A rewritten liveness check would not pause, so it could succeed before the crash by chance.
  if (isLivenessCheck(plan, stepIndex)) return undefined
  const { sql } = step.statement
  if (statementKind(sql) !== 'SELECT' || splitStatements(sql).length > 1) return undefined
  const around = (what: string, select: string): PlanVariant => {
    const text = `SELECT ${select} FROM (\n${sql.replace(/;\s*$/, '')}\n) AS inside`
    const changed: Statement = { ...step.statement, sql: text, compare: AS_BAG }
    const steps = plan.steps.with(stepIndex, { ...step, statement: changed })
    return { what, plan: { ...plan, steps }, asksAnew: true }
  }
  return {
    plain: around('with the statement in a subquery', '*'),
    asText: around('with the statement in a subquery and its values as text', items),
  }
}

const AS_BAG: Comparison = { rows: 'bag', because: 'the order is that of a subquery' }

const NODES_MAX = 5

export function buildSingleNodeVariants(
  plan: Plan,
  nodes: readonly string[],
): readonly PlanVariant[] {
  if (nodes.length < 2) return []
  return nodes.slice(0, NODES_MAX).map((node, index) => ({
    what: `with every session on ${node}`,
    plan: { ...plan, sessions: plan.sessions.map((session) => ({ ...session, node: index })) },
  }))
}
