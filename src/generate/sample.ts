import fc from 'fast-check'
import { mapStatements, type Plan } from '../model/plan.js'
import type { Statement, WireForm } from '../model/statement.js'
import type { Workload, WorkloadContext } from '../model/workload.js'
import { splitStatements } from '../sql/split.js'
import { isQuery, statementKind } from '../sql/statement-kind.js'
import { type Dice, diceOf } from './dice.js'
import { varySpelling } from './spelling.js'
import { STORAGE_SESSION } from './storage/storage-steps.js'

const arbitraries = new WeakMap<WorkloadContext, Map<Workload, fc.Arbitrary<Plan>>>()

/** Makes the random choice of deliveries independent of the numbers used to generate the plan. */
const DELIVERY_SALT = 0x5f37_59df

/** The plan of one case, sent in varied ways. A seed gives exactly the same plan on every machine. */
export function planOf(workload: Workload, context: WorkloadContext, caseSeed: bigint): Plan {
  const seed = Number(BigInt.asIntN(32, caseSeed ^ (caseSeed >> 32n)))
  const [plan] = fc.sample(arbitraryOf(workload, context), {
    seed,
    numRuns: 1,
    randomType: 'xoroshiro128plus',
    unbiased: true,
  })
  const dice = diceOf(seed ^ DELIVERY_SALT)
  // The DuckLake client runs in process and chooses its own protocol for the catalog.
  const isInProcess = workload.requires.includes('ducklake-client')
  const sent = isInProcess ? (plan as Plan) : varyProtocol(plan as Plan, context.supports, dice)
  return varySpelling(sent, context.supports, dice)
}

/** Keeps one arbitrary for each workload and context, because building it takes longer than drawing a plan from it. */
function arbitraryOf(workload: Workload, context: WorkloadContext): fc.Arbitrary<Plan> {
  const known = arbitraries.get(context) ?? new Map<Workload, fc.Arbitrary<Plan>>()
  arbitraries.set(context, known)
  const arbitrary = known.get(workload) ?? workload.plan(context)
  known.set(workload, arbitrary)
  return arbitrary
}

/** Rows for each Execute. Every page is a round trip, so single rows are left to the workload `deliveries`. */
const PAGES = [2, 7, 30] as const

/** Sends about half of the statements in other ways with the same meaning, unless their workload has chosen one. */
export function varyProtocol(plan: Plan, supports: WorkloadContext['supports'], dice: Dice): Plan {
  return mapStatements(
    plan,
    (one, at) =>
      plan.steps[at]?.session !== STORAGE_SESSION &&
      isEligible(one) &&
      !dice.chance(1, 2) &&
      otherwise(one, supports, dice),
  )
}

function isEligible({ wire, same, delivery }: Statement): boolean {
  return wire === undefined && same === undefined && delivery !== 'pipeline' && delivery !== 'copy'
}

/** Several statements fit in no Parse: they stay a simple query or become a pipeline, which has no parameters here. */
function otherwise(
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
  const wire = delivery === 'simple' ? {} : wireForm({ ...statement, delivery }, supports, dice)
  return { ...statement, delivery, ...(Object.keys(wire).length > 0 ? { wire } : {}) }
}

/** Most texts show this without reading them by tokens, which takes longer than to generate them. */
function isOneStatement(sql: string): boolean {
  return /^[A-Z]/.test(sql) && !sql.includes(';')
}

function returnsRows(sql: string): boolean {
  if (sql.startsWith('SELECT ')) return true
  const isChange = /^(?:INSERT|CREATE|UPDATE|DELETE) /.test(sql) && !/RETURNING/i.test(sql)
  return !isChange && isQuery(sql)
}

function wireForm(
  { sql, params, delivery }: Statement,
  supports: WorkloadContext['supports'],
  dice: Dice,
): WireForm {
  const results = supports('binary-results') && returnsRows(sql) && dice.chance(1, 2)
  const parameters = supports('binary-parameters') && params.length > 0 && dice.chance(1, 2)
  const pages =
    supports('portals') &&
    delivery !== 'pipeline' &&
    (sql.startsWith('SELECT ') || statementKind(sql) === 'SELECT') &&
    dice.chance(1, 3)
  return {
    ...(results ? { results: 'binary' } : {}),
    ...(parameters ? { parameters: 'binary' } : {}),
    ...(pages ? { fetchRows: dice.pick(PAGES) } : {}),
  }
}
