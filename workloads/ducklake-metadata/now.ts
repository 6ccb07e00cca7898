import {
  applyCatalogChanges,
  type Catalog,
  deletion,
  idsIn,
  type MetadataRow,
} from './catalog/catalog.js'
import type { BatchStatement } from './catalog/draft.js'
import { type Commit, firstAttempt } from './commit.js'
import { oneRow } from './read.js'
import { latestSnapshot } from './reads/snapshots.js'
import type { SessionOperation } from './scenes.js'
import {
  begin,
  commit,
  countSnapshots,
  type PlanFragment,
  queryStep,
  rollback,
  sendBatch,
} from './steps.js'

const SCHEDULED = 'ducklake_files_scheduled_for_deletion'
const BOUND_TIME = /TIMESTAMPTZ '[^']*'/g

/**
 * Checks that every NOW() in a batch returns the same time. The batch is rolled back, because the
 * two sides have different clocks.
 */
export function nowInBatchScene(base: Catalog, work: SessionOperation): PlanFragment | undefined {
  const { session } = work
  const { prelude, commit: made } = firstAttempt(work.operation, base, work.number)
  const files = scheduledBy(made)
  if (files.length === 0) return undefined
  const times = `SELECT snapshot_time AS moment FROM {M}.ducklake_snapshot \
WHERE snapshot_id = ${made.after.snapshotId} UNION ALL ${scheduleTimes(files)}`
  return {
    steps: [
      begin(session),
      ...[latestSnapshot, ...prelude].map((read) => queryStep(session, read)),
      ...sendBatch(session, { statements: made.statements.map(withNow), style: 'batch' }),
      queryStep(session, distinctTimes(times)),
      rollback(session),
      countSnapshots(session),
    ],
    features: ['now-in-batch'],
    catalog: base,
  }
}

/**
 * Like `nowInBatchScene`, but commits. The rows with these times are deleted before any query can
 * return one.
 */
export function nowCommittedScene(
  base: Catalog,
  work: SessionOperation,
  sessions: readonly string[],
): PlanFragment | undefined {
  const { session } = work
  const { prelude, commit: made } = firstAttempt(work.operation, base, work.number)
  const files = scheduledBy(made)
  if (files.length < 2) return undefined
  const statements = made.statements.map((one) => (schedules(one).length > 0 ? withNow(one) : one))
  const gone = deletion(made.after, SCHEDULED, ['data_file_id', idsIn(files, 'data_file_id')])
  return {
    steps: [
      begin(session),
      ...[latestSnapshot, ...prelude].map((read) => queryStep(session, read)),
      ...sendBatch(session, { statements, style: 'batch' }),
      commit(session),
      ...sessions.map((one) => queryStep(one, distinctTimes(scheduleTimes(files)))),
      queryStep(session, gone),
    ],
    features: [...work.operation.features, 'now-committed'],
    catalog: applyCatalogChanges(made.after, [gone]),
  }
}

function scheduledBy(made: Commit): readonly MetadataRow[] {
  return made.statements.flatMap(schedules)
}

function schedules({ effects }: BatchStatement): readonly MetadataRow[] {
  return effects.flatMap((one) =>
    one.kind === 'insert' && one.table === SCHEDULED ? one.rows : [],
  )
}

function withNow(one: BatchStatement): BatchStatement {
  return { ...one, sql: one.sql.replace(BOUND_TIME, 'NOW()') }
}

function scheduleTimes(files: readonly MetadataRow[]): string {
  const ids = idsIn(files, 'data_file_id')
  return `SELECT schedule_start AS moment FROM {M}.${SCHEDULED} WHERE data_file_id IN (${ids})`
}

/** A query that counts distinct times. The count is 1 if every NOW() returned the same time. */
function distinctTimes(times: string) {
  return oneRow(
    `SELECT COUNT(DISTINCT moment) AS ge_moments, COUNT(*) AS ge_times FROM (${times}) ge_all`,
  )
}
