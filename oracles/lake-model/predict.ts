import {
  type Check,
  endsSession,
  type History,
  isSuccess,
  LAKE_ORACLE,
  listLakeFaultFailures,
  type Outcome,
  type Plan,
  type Prediction,
  quoteString,
  SqlText,
  type Statement,
  type StepRecord,
  splitStatements,
  statement,
  statementAt,
  statementsOf,
  withMirrorDatabase,
} from '../../src/building-blocks.js'
import { predictAudit } from './audit.js'
import { isQuery, Lake } from './lake.js'
import { type Attachment, readAttachment } from './lake-sql.js'
import { Mirror, Unmodelled } from './mirror.js'
import { followRepeatedCommits } from './repeated-commits.js'

export function parseStep({ sql }: Statement): readonly SqlText[] {
  return splitStatements(sql).map(({ text }) => new SqlText(text))
}

/** The model follows the first lake that a plan attaches. */
function findLake(plan: Plan): Attachment | undefined {
  const candidates = statementsOf(plan).filter(({ sql }) => /ducklake:/i.test(sql))
  return candidates.flatMap(parseStep).map(readAttachment).find(Boolean)
}

function mayCommit(sent: Statement): boolean {
  return parseStep(sent).some((sql) => !isQuery(sql) && !/^(?:SET|USE|DETACH)$/.test(sql.word(0)))
}

/** Lists the lake's snapshots after each step that may commit or lose one. */
export function listSnapshotChecks(plan: Plan): readonly Check[] {
  const lake = plan.clients ? undefined : findLake(plan)
  if (!lake) return []
  const query = statement(
    `SELECT snapshot_id, snapshot_time FROM ducklake_snapshots(${quoteString(lake.alias)})`,
  )
  const check = { oracle: LAKE_ORACLE, label: 'snapshots', about: lake.alias, statement: query }
  return plan.steps.flatMap((step, after) =>
    step.kind === 'fault' || (step.kind === 'statement' && mayCommit(step.statement))
      ? [{ ...check, after, session: step.session }]
      : [],
  )
}

/** Replays a history on mirror tables and returns the expected outcomes. */
export async function predictLakeOutcomes(
  plan: Plan,
  history: History,
): Promise<readonly Prediction[]> {
  const attachment = findLake(plan)
  if (!attachment || history.target.profile !== 'ducklake') return []
  const checks = history.checks?.filter(({ check }) => check.oracle === LAKE_ORACLE) ?? []
  const listed = new Map(checks.map(({ check, outcome }) => [check.after, outcome]))
  const failed = new Set(listLakeFaultFailures(plan, history))
  return withMirrorDatabase(async (run) => {
    const lake = new Lake(await Mirror.open(run), attachment)
    const predictions: Prediction[] = []
    let wasAttached = false
    for (const record of history.records) {
      const sent = statementAt(plan, record.stepIndex)
      if (failed.has(record)) lake.fail(record.session, record.status)
      else if (record.effect?.commits !== undefined)
        await followRepeatedCommits(lake, record, {
          statements: listOwnStatements(plan, record),
          listed: listed.get(record.stepIndex),
        })
      else if (sent) predictions.push(...(await predictStep(lake, sent, record)))
      else if (plan.steps[record.stepIndex]?.kind === 'close') lake.closeSession(record.session)
      observeSnapshots(lake, listed.get(record.stepIndex))
      wasAttached ||= lake.isAttached
    }
    if (!history.lakeReads || !wasAttached) return predictions
    return [...predictions, ...(await predictFinalReads(lake, history, attachment))]
  })
}

/** These predictions have the index after the last step. */
async function predictFinalReads(
  lake: Lake,
  { records, lakeReads = [] }: History,
  { path }: Attachment,
): Promise<readonly Prediction[]> {
  const step = { stepIndex: records.length, isWrite: false }
  if (path !== 'ducklake:${db:lake}')
    return [{ ...step, kind: 'unpredicted', because: "the lake is not in the subject's catalog" }]
  if (records.some(endsSession))
    return [{ ...step, kind: 'unpredicted', because: 'a statement got no response' }]
  const because = lake.lostBecause
  // A snapshot that no step has listed must not change any table.
  const listed = lakeReads[0]?.outcome
  if (listed?.kind === 'rows') lake.snapshots.observe(listed.rows.map(([id]) => Number(id)))
  const outcomes = await predictAudit(lakeReads, because ? undefined : lake)
  const predicted = { ...step, kind: 'predicted', outcomes } as const
  return because ? [predicted, { ...step, kind: 'unpredicted', because }] : [predicted]
}

function listOwnStatements(plan: Plan, { stepIndex, session }: StepRecord): readonly SqlText[] {
  const steps = plan.steps.slice(0, stepIndex).filter((step) => step.session === session)
  return statementsOf({ ...plan, steps }).flatMap(parseStep)
}

function observeSnapshots(lake: Lake, listed: Outcome | undefined): void {
  if (!listed || !lake.isAttached) return
  if (listed.kind === 'rows') lake.snapshots.observe(listed.rows.map(([id]) => Number(id)))
  else lake.lostBecause ??= 'the lake does not list its snapshots'
}

async function predictStep(lake: Lake, sent: Statement, record: StepRecord): Promise<Prediction[]> {
  const step = { stepIndex: record.stepIndex, isWrite: mayCommit(sent) }
  const session = lake.session(record.session)
  const statements = parseStep(sent)
  if (record.outcomes.some((one) => !isSuccess(one) && one.kind !== 'error'))
    lake.lostBecause ??= 'a statement got no response'
  const { describeOnly, abandon, cancelAfterMs } = sent.wire ?? {}
  const isPartial = describeOnly || abandon || cancelAfterMs !== undefined
  // Snapshot ids are read between steps, so they are stale for the later statements of a batch.
  const needsSnapshot = record.status !== 'I' || /\bAT\s*\(|snapshot|table_\w+\(/i.test(sent.sql)
  if (isPartial || (step.isWrite && statements.length > 1 && needsSnapshot))
    lake.lostBecause ??= 'it is not known what a step has executed'
  const outcomes = [...record.outcomes]
  let because = lake.lostBecause
  for (const [at, sql] of statements.entries()) {
    const actual = outcomes[at]
    if (!actual || lake.lostBecause) break
    try {
      outcomes[at] = (await lake.apply(sql, session, actual)) ?? actual
    } catch (error) {
      if (!(error instanceof Unmodelled)) throw error
      because = error.message
    }
  }
  if (record.status === 'E') session.status = 'failed'
  if (record.status && (record.status === 'I') !== (session.status === 'idle'))
    lake.lostBecause ??= 'a transaction began or ended implicitly'
  if (because !== undefined) return [{ ...step, kind: 'unpredicted', because }]
  const isPredicted = outcomes.some((outcome, at) => outcome !== record.outcomes[at])
  return isPredicted ? [{ ...step, kind: 'predicted', outcomes }] : []
}
