import { type Plan, SCRATCH_DATABASE, type Step, statementsOf } from '../../core/plan.js'
import { type Statement, statement } from '../../core/statement.js'
import type { WorkloadContext } from '../../core/workload.js'
import { identifierName } from '../../sql/identifiers.js'
import { isRead } from '../../sql/statement-kind.js'
import type { Dice } from '../dice.js'
import { NAME, PlanTracker } from './plan-tracker.js'
import {
  STORE_ALIAS as ALIAS,
  buildAttach,
  STORE as DATABASE,
  drawStorageSteps,
  NEWEST_TYPES,
  STORAGE_SESSION,
  VOLATILE_ROWS,
} from './storage-steps.js'

/**
 * The average number of times that storage steps are inserted into a plan, not counting those after
 * the last write.
 */
const STORAGE_ROUNDS_PER_PLAN = 3
/** Extra checkpoints leave this many steps for reopening the file. */
const SPARE_STEPS_MIN = 10

interface StorageContext extends WorkloadContext {
  /** A checkpoint follows the step with this index, so that later steps read compressed data. */
  readonly loadedAt?: number
}

/**
 * Runs a plan in a database that it attaches itself. The guard sends unqualified names as written
 * there. A plan that chooses its own schemas or databases is returned unchanged.
 */
export function addStorage(
  plan: Plan,
  { supports, maxSteps, loadedAt }: StorageContext,
  dice: Dice,
): Plan {
  if (!supports('attach-memory') || !supports('multi-session') || !isMovable(plan)) return plan
  const hasFiles = supports('attach-file')
  // DuckDB 1.5 cannot replay a type in a new schema, which would end most of these cases early.
  const hasTypes = plan.features.includes('user-type')
  const schema = dice.pick(hasTypes ? ['main'] : ['main', 'app'])
  const use = (session: string) => toStep(session, `USE ${DATABASE}.${schema}`)
  let database = { alias: ALIAS, file: ALIAS, options: drawOptions(plan, dice) }
  const steps = [
    toStep(STORAGE_SESSION, hasFiles ? buildAttach(database) : `ATTACH ':memory:' AS ${DATABASE}`),
    ...(schema === 'main' ? [] : [toStep(STORAGE_SESSION, `CREATE SCHEMA ${DATABASE}.${schema}`)]),
    ...plan.sessions.map(({ name }) => use(name)),
  ]
  // A session needs another USE after each reconnect.
  const reconnects = plan.steps.filter(({ kind }) => kind === 'open').length
  let spare = maxSteps - steps.length - plan.steps.length - reconnects
  if (spare < 0) return plan
  const features = new Set([...plan.features, SCRATCH_DATABASE])
  const tracker = new PlanTracker()
  const checkpointsOften = hasFiles && dice.chance(1, 3)
  const lastWrite = plan.steps.findLastIndex(
    (step) => step.kind === 'statement' && !isRead(step.statement.sql),
  )
  for (const [at, step] of plan.steps.entries()) {
    steps.push(dice.chance(1, 6) ? writeFromOutside(step, tracker, schema) : step)
    if (hasFiles && at === loadedAt && spare > 0) {
      steps.push(toStep(STORAGE_SESSION, `CHECKPOINT ${DATABASE}`))
      spare -= 1
    }
    if (step.kind === 'open') steps.push(use(step.session))
    tracker.follow(step)
    // Unlike the other storage steps, these also run while transactions are open.
    if (checkpointsOften && at < lastWrite && spare > SPARE_STEPS_MIN && dice.chance(1, 5)) {
      steps.push(toStep(STORAGE_SESSION, `CHECKPOINT ${DATABASE}`))
      spare -= 1
    }
    if (!hasFiles || tracker.busy.size > 0 || tracker.tables.size === 0) continue
    if (at !== lastWrite && !dice.chance(STORAGE_ROUNDS_PER_PLAN, plan.steps.length)) continue
    const tables = [...tracker.tables.values()].map((table) => `${schema}.${table}`)
    const drawn = drawStorageSteps({ ...database, tables }, at, dice)
    if (drawn.statements.length > spare) continue
    spare -= drawn.statements.length
    steps.push(
      ...drawn.statements.map((one) => toStep(STORAGE_SESSION, maskVolatileRead(one, plan))),
    )
    for (const feature of drawn.features) features.add(feature)
    database = { ...database, file: drawn.file }
  }
  const sessions = [...plan.sessions, { name: STORAGE_SESSION, node: 'leader' } as const]
  return { ...plan, sessions, steps, features: [...features].sort() }
}

function maskVolatileRead(sent: Statement, { volatileColumns }: Plan): Statement {
  if (!volatileColumns || !sent.sql.startsWith('SELECT * ')) return sent
  return { ...sent, compare: VOLATILE_ROWS }
}

function toStep(session: string, sent: string | Statement): Step {
  return {
    kind: 'statement',
    session,
    statement: typeof sent === 'string' ? statement(sent) : sent,
  }
}

/** A name inside the scratch database, which a plan may use before it is moved there. */
const IN_STORE = new RegExp(
  String.raw`(?:SCHEMA (?:IF (?:NOT )?EXISTS )?)?\$\{db:${ALIAS}\}\.`,
  'g',
)

function isMovable(plan: Plan): boolean {
  const choosesNamespace = /\$\{(?:schema|db)|\b(?:USE|SCHEMA|DISCARD|search_path)\b/i
  return (
    !plan.clients &&
    !statementsOf(plan).some(
      ({ sql, waits }) => waits || choosesNamespace.test(sql.replaceAll(IN_STORE, '')),
    )
  )
}

/** Small blocks keep files small, and small row groups let a few thousand rows fill several. */
function drawOptions(plan: Plan, dice: Dice): readonly string[] {
  const needsLatest = statementsOf(plan).some(({ sql }) => NEWEST_TYPES.test(sql))
  return [
    ...(dice.chance(3, 4) ? ['ROW_GROUP_SIZE 2048'] : []),
    ...(dice.chance(3, 4) ? ['BLOCK_SIZE 16384'] : []),
    ...(needsLatest || dice.chance(1, 2) ? ["STORAGE_VERSION 'latest'"] : []),
  ]
}

const WRITE = new RegExp(`^(INSERT (?:OR \\w+ )?INTO |UPDATE |DELETE FROM )${NAME}(.*)$`, 'is')

/** Moves a single-table write to a session with a different default schema, and qualifies its table. */
function writeFromOutside(step: Step, { busy, tables }: PlanTracker, schema: string): Step {
  if (step.kind !== 'statement' || busy.has(step.session) || step.statement.mayReject) return step
  const [, verb, table = '', rest = ''] = WRITE.exec(step.statement.sql) ?? []
  if (!tables.has(identifierName(table)) || /;|\b(?:FROM|USING|nextval|macro\d+)\b/i.test(rest))
    return step
  const sql = `${verb}${DATABASE}.${schema}.${table}${rest}`
  return { ...step, session: STORAGE_SESSION, statement: { ...step.statement, sql } }
}
