import {
  applyCatalogChanges,
  type Catalog,
  type Change,
  getMetadataRows,
  listLiveRows,
  type MetadataRow,
} from './catalog/catalog.js'
import { formatMetadataLiteral, formatValuesTuple } from './catalog/value.js'
import { buildFirstCommitAttempt } from './commit.js'
import { type Operation, pickByIndex } from './operation.js'
import { buildSingleRowQuery, buildUnorderedQuery, type ClientQuery } from './read.js'
import { loadCatalog } from './reads/load-catalog.js'
import { latestSnapshot, listSnapshots } from './reads/snapshots.js'
import {
  begin,
  buildQueryStep,
  buildStatementStep,
  buildTransactionScene,
  type CommitDelivery,
  collectQueryFeatures,
  commit,
  countSnapshots,
  getCommitStyleFeature,
  type PlanFragment,
  rollback,
  sendBatch,
} from './steps.js'

/** An operation in a session. UUIDs are derived from `number`. */
export interface SessionOperation {
  readonly session: string
  readonly operation: Operation
  readonly number: number
  readonly style: CommitDelivery
  /** Before its commit, the client reads the whole catalog. */
  readonly loads?: boolean
}

function buildTransactionOpening(
  base: Catalog,
  work: SessionOperation,
  reads: readonly ClientQuery[] = [],
) {
  const { session, operation, number } = work
  const attempt = buildFirstCommitAttempt(operation, base, number)
  const said = [latestSnapshot, ...reads, ...attempt.prelude]
  return {
    ...attempt,
    steps: [begin(session), ...said.map((read) => buildQueryStep(session, read))],
  }
}

export function commitScene(base: Catalog, work: SessionOperation): PlanFragment {
  const { session, operation, style } = work
  const reads = work.loads ? loadCatalog(base, base.snapshotId) : []
  const { commit: made, prelude, steps } = buildTransactionOpening(base, work, reads)
  const later = operation.aftermath?.(made.after) ?? []
  return {
    steps: [
      ...steps,
      ...sendBatch(session, { statements: made.statements, style }),
      commit(session),
      ...later.map((read) => buildQueryStep(session, read)),
    ],
    features: [
      ...operation.features,
      getCommitStyleFeature(style),
      ...collectQueryFeatures([...reads, ...prelude, ...later]),
    ],
    catalog: applyCatalogChanges(made.after, later),
  }
}

export function buildRollbackScene(base: Catalog, work: SessionOperation): PlanFragment {
  const { session, style } = work
  const { commit: made, steps } = buildTransactionOpening(base, work)
  return {
    steps: [
      ...steps,
      ...sendBatch(session, { statements: made.statements, style }),
      rollback(session),
      countSnapshots(session),
    ],
    features: ['rollback', getCommitStyleFeature(style)],
    catalog: base,
  }
}

/** A batch whose last statement violates a primary key. None of its changes may persist. */
function buildFailedBatchScene(
  base: Catalog,
  work: SessionOperation,
  ending: 'rollback' | 'commit',
): PlanFragment {
  const { session, style } = work
  const begun = buildTransactionOpening(base, work)
  // The newest snapshot is never expired, so its key is taken.
  const nothing = {
    changes_made: null,
    author: null,
    commit_message: null,
    commit_extra_info: null,
  }
  const row: MetadataRow = { snapshot_id: base.snapshotId, ...nothing }
  const table = 'ducklake_snapshot_changes'
  const sql = `INSERT INTO {M}.${table} VALUES ${formatValuesTuple(Object.values(row))}`
  const last = { sql, effects: [{ kind: 'insert', table, rows: [row] }] } as const
  const statements = begun.commit.statements.map((one) =>
    one.section === 'changes' ? { ...one, ...last } : one,
  )
  const failure = { at: statements.length - 1, expect: 'constraint' } as const
  return {
    steps: [
      ...begun.steps,
      ...sendBatch(session, { statements, style, failure }),
      // DuckDB accepts the COMMIT of an aborted transaction without an error. Other servers may
      // respond with ROLLBACK.
      ending === 'rollback'
        ? rollback(session)
        : buildStatementStep(session, 'COMMIT', { expect: undefined }),
      countSnapshots(session),
      buildQueryStep(session, latestSnapshot),
    ],
    features: ['batch-fails-at-the-end', `failed-then-${ending}`],
    catalog: base,
  }
}

export function buildFailedBatchRollback(base: Catalog, work: SessionOperation): PlanFragment {
  return buildFailedBatchScene(base, work, 'rollback')
}

export function buildFailedBatchCommit(base: Catalog, work: SessionOperation): PlanFragment {
  return buildFailedBatchScene(base, work, 'commit')
}

/** A reader keeps its transaction open while a writer commits. It must see its own snapshot until the transaction ends. */
export function buildOpenReaderScene(
  base: Catalog,
  work: SessionOperation,
  [, reader]: readonly string[],
): PlanFragment {
  const written = commitScene(base, work)
  if (reader === undefined) return written
  return {
    steps: [
      begin(reader),
      buildQueryStep(reader, latestSnapshot),
      ...written.steps,
      buildQueryStep(reader, latestSnapshot),
      buildQueryStep(reader, listSnapshots),
      commit(reader),
      buildQueryStep(reader, latestSnapshot),
    ],
    features: [...written.features, 'reader-holds-snapshot', 'list-snapshots'],
    catalog: written.catalog,
  }
}

export function readScene(
  base: Catalog,
  session: string,
  { reads, inTransaction = false }: { reads: readonly ClientQuery[]; inTransaction?: boolean },
): PlanFragment | undefined {
  if (reads.length === 0) return undefined
  const steps = reads.map((read) => buildQueryStep(session, read))
  if (!inTransaction) return { steps, features: collectQueryFeatures(reads), catalog: base }
  const failed = reads.some((read) => read.expect === 'catalog')
  const alive = failed && reads.length > 1 ? ['transaction-lives-after-probe'] : []
  return {
    steps: [begin(session), buildQueryStep(session, latestSnapshot), ...steps, commit(session)],
    features: ['read-snapshot', 'read-in-transaction', ...alive, ...collectQueryFeatures(reads)],
    catalog: base,
  }
}

function chooseOptionScope(base: Catalog, value: number): MetadataRow {
  const table = pickByIndex(listLiveRows(base, 'ducklake_table'), value)
  if (value % 4 === 1 && table) return { scope: 'table', scope_id: Number(table.table_id) }
  return value % 4 === 3 ? { scope: 'schema', scope_id: 0 } : { scope: null, scope_id: null }
}

/** set_option writes a setting without a snapshot, outside the commit protocol. It is an UPDATE if the setting exists. */
export function buildSetOptionScene(base: Catalog, session: string, value: number): PlanFragment {
  const table = 'ducklake_metadata'
  const key = value % 2 === 0 ? 'data_inlining_row_limit' : 'target_file_size'
  const { scope = null, scope_id: id = null } = chooseOptionScope(base, value)
  const row: MetadataRow = { key, value: String(value), scope, scope_id: id }
  const isOfScope =
    scope === null
      ? 'scope IS NULL'
      : `scope = ${formatMetadataLiteral(scope)} AND scope_id = ${id}`
  const count = `
SELECT COUNT(*) AS ge_count
FROM {M}.${table}
WHERE key = ${formatMetadataLiteral(key)} AND ${isOfScope}
`
  const old = getMetadataRows(base, table).find(
    (one) => one.key === key && one.scope === scope && one.scope_id === id,
  )
  const change: Change = old
    ? {
        sql: `\nUPDATE {M}.${table} SET value='${value}' WHERE key=${formatMetadataLiteral(key)} AND ${isOfScope}\n`,
        effects: [{ kind: 'update', table, pairs: [[old, row]] }],
      }
    : {
        sql: `\nINSERT INTO {M}.${table} VALUES ${formatValuesTuple(Object.values(row))}\n`,
        effects: [{ kind: 'insert', table, rows: [row] }],
      }
  const features = [old ? 'update-option' : 'insert-option', `option-of-${scope ?? 'all'}`]
  return buildTransactionScene(base, session, {
    said: [buildSingleRowQuery(count), change],
    features,
  })
}

export function buildFinalReadSteps(sessions: readonly string[]): PlanFragment['steps'] {
  const names = 'SELECT table_id, begin_snapshot, end_snapshot, table_name FROM {M}.ducklake_table'
  return sessions.flatMap((session) => [
    buildQueryStep(session, latestSnapshot),
    buildQueryStep(session, buildUnorderedQuery(names)),
  ])
}
