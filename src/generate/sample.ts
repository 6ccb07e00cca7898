import fc from 'fast-check'
import { parseCatalogQuery } from '../core/catalog-query.js'
import { FAULT_SESSION } from '../core/fault-step.js'
import { mapStatements, type Plan, statementsOf } from '../core/plan.js'
import type { Statement, WireForm } from '../core/statement.js'
import { usesSecondLogin } from '../core/tenants.js'
import type { Workload, WorkloadContext } from '../core/workload.js'
import { splitStatements } from '../sql/split.js'
import { isQuery, statementKind } from '../sql/statement-kind.js'
import { findListedPlan } from './combinations/sequence.js'
import { type Dice, diceOf } from './dice.js'
import { caseSeed as deriveCaseSeed } from './seed.js'
import { varySpelling } from './spelling.js'
import { STORAGE_SESSION } from './storage/storage-steps.js'

const arbitraries = new WeakMap<WorkloadContext, Map<Workload, fc.Arbitrary<Plan>>>()

/** Makes the choice of protocol modes independent of the random numbers that generate the plan. */
const DELIVERY_SALT = 0x5f37_59df

/**
 * Generates the plan of one case, with varied protocol modes and spelling. A seed gives the same
 * plan on every machine.
 */
export function planOf(
  workload: Workload,
  context: WorkloadContext,
  caseSeed: bigint,
  plans = getCachedArbitrary(workload, context),
): Plan {
  const seed = Number(BigInt.asIntN(32, caseSeed ^ (caseSeed >> 32n)))
  const [plan] = fc.sample(plans, {
    seed,
    numRuns: 1,
    randomType: 'xoroshiro128plus',
    unbiased: true,
  })
  if (workload.isVerbatim) return plan as Plan
  // Both tenants must send the same text, and give their named statements the same numbers.
  if (usesSecondLogin(plan as Plan)) return plan as Plan
  // Recorded catalog queries are sent exactly as their client sends them.
  if (plan && statementsOf(plan).some(parseCatalogQuery)) return plan
  const dice = diceOf(seed ^ DELIVERY_SALT)
  // The DuckLake client runs in process and chooses its own protocol for the catalog.
  const isInProcess = workload.requires.includes('ducklake-client')
  // A user's SQL can have values that no binary format holds, such as DuckDB's earliest dates.
  const supports: WorkloadContext['supports'] = (one) =>
    context.supports(one) && (plan?.source === undefined || !one.startsWith('binary-'))
  const sent = isInProcess ? (plan as Plan) : varyProtocol(plan as Plan, supports, dice)
  return varySpelling(sent, context.supports, dice)
}

/** Generates a case of a run or suite. Its plan depends only on the seed, the workload and the index. */
export function planOfCase(
  workload: Workload,
  context: WorkloadContext,
  { seed, index }: { readonly seed: bigint; readonly index: number },
): Plan {
  const listed = findListedPlan(workload, context, { seed, index })
  if (listed) return listed
  const { firstPlan } = workload
  const sized = index === 0 && firstPlan ? { ...workload, plan: firstPlan } : workload
  return planOf(
    sized,
    context,
    deriveCaseSeed(seed, workload.name, index),
    workload.planAt?.(context, { seed, index }),
  )
}

/** Keeps one arbitrary for each workload and context, because building it takes longer than drawing a plan from it. */
function getCachedArbitrary(workload: Workload, context: WorkloadContext): fc.Arbitrary<Plan> {
  const known = arbitraries.get(context) ?? new Map<Workload, fc.Arbitrary<Plan>>()
  arbitraries.set(context, known)
  const arbitrary = known.get(workload) ?? workload.plan(context)
  known.set(workload, arbitrary)
  return arbitrary
}

/**
 * Row limits for Execute messages. Each page costs a round trip, so only the `deliveries` workload
 * fetches single rows.
 */
const FETCH_SIZES = [2, 7, 30] as const

/**
 * Picks a random protocol mode for about half of the statements. Statements with wire options,
 * `same`, or the `pipeline` or `copy` mode keep their mode, and so does a prepared statement that is reused.
 */
export function varyProtocol(plan: Plan, supports: WorkloadContext['supports'], dice: Dice): Plan {
  const all = statementsOf(plan)
  const isSentOnce = (one: Statement): boolean => all.indexOf(one) === all.lastIndexOf(one)
  return mapStatements(
    plan,
    (one, at) =>
      ![STORAGE_SESSION, FAULT_SESSION].includes(plan.steps[at]?.session ?? '') &&
      isEligible(one) &&
      !dice.chance(1, 2) &&
      (one.delivery !== 'prepared' || isSentOnce(one)) &&
      drawProtocolMode(one, supports, dice),
  )
}

function isEligible({ wire, same, delivery }: Statement): boolean {
  return wire === undefined && same === undefined && delivery !== 'pipeline' && delivery !== 'copy'
}

/**
 * Picks a protocol mode for one statement. A Parse message holds only one statement, so
 * multi-statement SQL keeps its mode or becomes a pipeline.
 */
function drawProtocolMode(
  statement: Statement,
  supports: WorkloadContext['supports'],
  dice: Dice,
): Statement {
  const count = isOneStatement(statement.sql) ? 1 : splitStatements(statement.sql).length
  if (count === 0) return statement
  if (count > 1) return dice.chance(1, 3) ? { ...statement, delivery: 'pipeline' } : statement
  const hasParameters = statement.params.length > 0
  const delivery = dice.pick(
    hasParameters
      ? (['extended', 'prepared'] as const)
      : (['simple', 'extended', 'extended', 'prepared', 'prepared', 'pipeline'] as const),
  )
  const wire = delivery === 'simple' ? {} : drawWireForm({ ...statement, delivery }, supports, dice)
  return { ...statement, delivery, ...(Object.keys(wire).length > 0 ? { wire } : {}) }
}

/**
 * A fast check that avoids tokenizing, which takes longer than generating the SQL. May return false
 * for a single statement.
 */
function isOneStatement(sql: string): boolean {
  return /^[A-Z]/.test(sql) && !sql.includes(';')
}

function drawWireForm(
  { sql, params, delivery }: Statement,
  supports: WorkloadContext['supports'],
  dice: Dice,
): WireForm {
  const results = supports('binary-results') && isQuery(sql) && dice.chance(1, 2)
  const parameters = supports('binary-parameters') && params.length > 0 && dice.chance(1, 2)
  const pages =
    supports('portals') &&
    delivery !== 'pipeline' &&
    (sql.startsWith('SELECT ') || statementKind(sql) === 'SELECT') &&
    dice.chance(1, 3)
  return {
    ...(results ? { results: 'binary' } : {}),
    ...(parameters ? { parameters: 'binary' } : {}),
    ...(pages ? { fetchRows: dice.pick(FETCH_SIZES) } : {}),
  }
}
