import type { Fault } from '../../core/fault-kinds.js'
import { mapStatements, type Plan, statementAt } from '../../core/plan.js'
import { statement } from '../../core/statement.js'
import { changesSchema, isDml } from '../../sql/statement-classes.js'
import { statementKind } from '../../sql/statement-kind.js'
import type { Dice } from '../dice.js'
import { type AroundFault, insertFaults } from './insert-faults.js'

const SCHEMA = '${db:lake}.main'
const ATTACH = /^\s*ATTACH\s+'ducklake:\$\{db:lake\}'\s+AS\s+\$\{db:lake\}/i

/** More rows than any case inlines, so each INSERT needs the storage. CREATE TABLE needs only the catalog. */
const WRITES: AroundFault = {
  before: [statement(`CREATE TABLE ${SCHEMA}.kept AS SELECT range AS k FROM range(101)`)],
  during: [
    statement(`INSERT INTO ${SCHEMA}.kept FROM range(200, 301)`),
    statement(`CREATE TABLE ${SCHEMA}.kept_new (k BIGINT)`),
  ],
  after: [statement(`INSERT INTO ${SCHEMA}.kept_new FROM range(101)`)],
}

export function attachesLake(plan: Plan): boolean {
  return listWritablePositions(plan).length > 0
}

/**
 * Adds a scenario to a plan of the DuckLake client, among its writes. A generated plan, which has
 * `dice`, also gets writes of its own around the fault.
 */
export function insertLakeFaults(plan: Plan, faults: readonly Fault[], dice?: Dice): Plan {
  const texts = plan.steps.map((_, at) => statementAt(plan, at)?.sql ?? '')
  const lastWrite = texts
    .map((sql) => statementKind(sql))
    .findLastIndex((kind) => isDml(kind) || changesSchema(kind) || kind === 'COMMIT')
  const positions = listWritablePositions(plan).filter(
    (at, index) => index === 0 || at <= lastWrite + 1,
  )
  const pick = (choices: readonly number[], share: number): number =>
    dice?.pick(choices) ?? (choices[Math.floor(choices.length * share)] as number)
  const starts = faults
    .map((_, at) => pick(positions, (at + 1) / (faults.length + 2)))
    .sort((a, b) => a - b)
  const last = starts.at(-1) ?? 0
  // CHECKPOINT commits several times, and the reference could not repeat one that fails halfway.
  const limit = faults.some(({ action }) => action === 'storage-outage')
    ? texts.findIndex((sql, at) => at >= last && /^\s*(?:FORCE\s+)?CHECKPOINT\b/i.test(sql))
    : -1
  const end = pick(
    positions.filter((at) => at >= last && (limit < 0 || at <= limit)),
    1 / 2,
  )
  const around = { ...(dice && WRITES), schema: SCHEMA }
  return insertFaults(
    dice ? ignoreOrphanCounts(plan) : plan,
    faults,
    { setup: starts[0], starts, end },
    around,
  )
}

/** The positions at which the lake is attached for writing. */
function listWritablePositions(plan: Plan): readonly number[] {
  let isWritable = false
  return plan.steps.flatMap((_, at) => {
    const { sql = '' } = statementAt(plan, at) ?? {}
    if (ATTACH.test(sql)) isWritable = !/READ_ONLY|SNAPSHOT_/i.test(sql)
    if (/^\s*DETACH\b.*\$\{db:lake\}/i.test(sql)) isWritable = false
    return isWritable ? [at + 1] : []
  })
}

function ignoreOrphanCounts(plan: Plan): Plan {
  const compare = { rows: 'none', because: 'a failed write may leave orphaned files' } as const
  return mapStatements(
    plan,
    (one) => one.sql.includes('delete_orphaned_files') && { ...one, compare },
  )
}
