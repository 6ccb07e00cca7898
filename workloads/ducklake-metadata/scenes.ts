import {
  applyCatalogChanges,
  type Catalog,
  type Change,
  liveRows,
  type MetadataRow,
  rowsOf,
} from './catalog/catalog.js'
import { print, tuple } from './catalog/value.js'
import { firstAttempt } from './commit.js'
import { choose, type Operation } from './operation.js'
import { bag, type ClientQuery, oneRow } from './read.js'
import { loadCatalog } from './reads/load-catalog.js'
import { latestSnapshot, listSnapshots } from './reads/snapshots.js'
import {
  begin,
  type CommitDelivery,
  commit,
  countSnapshots,
  featuresOf,
  type PlanFragment,
  queryStep,
  rollback,
  sendBatch,
  statementStep,
  styleFeature,
  transaction,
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

function opening(base: Catalog, work: SessionOperation, reads: readonly ClientQuery[] = []) {
  const { session, operation, number } = work
  const attempt = firstAttempt(operation, base, number)
  const said = [latestSnapshot, ...reads, ...attempt.prelude]
  return { ...attempt, steps: [begin(session), ...said.map((read) => queryStep(session, read))] }
}

export function commitScene(base: Catalog, work: SessionOperation): PlanFragment {
  const { session, operation, style } = work
  const reads = work.loads ? loadCatalog(base, base.snapshotId) : []
  const { commit: made, prelude, steps } = opening(base, work, reads)
  const later = operation.aftermath?.(made.after) ?? []
  return {
    steps: [
      ...steps,
      ...sendBatch(session, { statements: made.statements, style }),
      commit(session),
      ...later.map((read) => queryStep(session, read)),
    ],
    features: [
      ...operation.features,
      styleFeature(style),
      ...featuresOf([...reads, ...prelude, ...later]),
    ],
    catalog: applyCatalogChanges(made.after, later),
  }
}

export function rollbackScene(base: Catalog, work: SessionOperation): PlanFragment {
  const { session, style } = work
  const { commit: made, steps } = opening(base, work)
  return {
    steps: [
      ...steps,
      ...sendBatch(session, { statements: made.statements, style }),
      rollback(session),
      countSnapshots(session),
    ],
    features: ['rollback', styleFeature(style)],
    catalog: base,
  }
}

/** A batch whose last statement violates a primary key. None of its changes may persist. */
function brokenScene(
  base: Catalog,
  work: SessionOperation,
  ending: 'rollback' | 'commit',
): PlanFragment {
  const { session, style } = work
  const begun = opening(base, work)
  // The newest snapshot is never expired, so its key is taken.
  const nothing = {
    changes_made: null,
    author: null,
    commit_message: null,
    commit_extra_info: null,
  }
  const row: MetadataRow = { snapshot_id: base.snapshotId, ...nothing }
  const table = 'ducklake_snapshot_changes'
  const sql = `INSERT INTO {M}.${table} VALUES ${tuple(Object.values(row))}`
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
        : statementStep(session, 'COMMIT', { expect: undefined }),
      countSnapshots(session),
      queryStep(session, latestSnapshot),
    ],
    features: ['batch-fails-at-the-end', `failed-then-${ending}`],
    catalog: base,
  }
}

export function brokenThenRollback(base: Catalog, work: SessionOperation): PlanFragment {
  return brokenScene(base, work, 'rollback')
}

export function brokenThenCommit(base: Catalog, work: SessionOperation): PlanFragment {
  return brokenScene(base, work, 'commit')
}

/** A reader keeps its transaction open while a writer commits. It must see its own snapshot until the transaction ends. */
export function holdScene(
  base: Catalog,
  work: SessionOperation,
  [writer = '', reader = writer]: readonly string[],
): PlanFragment {
  const written = commitScene(base, work)
  return {
    steps: [
      begin(reader),
      queryStep(reader, latestSnapshot),
      ...written.steps,
      queryStep(reader, latestSnapshot),
      queryStep(reader, listSnapshots),
      commit(reader),
      queryStep(reader, latestSnapshot),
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
  const steps = reads.map((read) => queryStep(session, read))
  if (!inTransaction) return { steps, features: featuresOf(reads), catalog: base }
  const failed = reads.some((read) => read.expect === 'catalog')
  const alive = failed && reads.length > 1 ? ['transaction-lives-after-probe'] : []
  return {
    steps: [begin(session), queryStep(session, latestSnapshot), ...steps, commit(session)],
    features: ['read-snapshot', 'read-in-transaction', ...alive, ...featuresOf(reads)],
    catalog: base,
  }
}

function scopeOf(base: Catalog, value: number): MetadataRow {
  const table = choose(liveRows(base, 'ducklake_table'), value)
  if (value % 4 === 1 && table) return { scope: 'table', scope_id: Number(table.table_id) }
  return value % 4 === 3 ? { scope: 'schema', scope_id: 0 } : { scope: null, scope_id: null }
}

/** set_option writes a setting without a snapshot, outside the commit protocol. It is an UPDATE if the setting exists. */
export function optionScene(base: Catalog, session: string, value: number): PlanFragment {
  const table = 'ducklake_metadata'
  const key = value % 2 === 0 ? 'data_inlining_row_limit' : 'target_file_size'
  const { scope = null, scope_id: id = null } = scopeOf(base, value)
  const row: MetadataRow = { key, value: String(value), scope, scope_id: id }
  const isOfScope =
    scope === null ? 'scope IS NULL' : `scope = ${print(scope)} AND scope_id = ${id}`
  const count = `
SELECT COUNT(*) AS ge_count
FROM {M}.${table}
WHERE key = ${print(key)} AND ${isOfScope}
`
  const old = rowsOf(base, table).find(
    (one) => one.key === key && one.scope === scope && one.scope_id === id,
  )
  const change: Change = old
    ? {
        sql: `\nUPDATE {M}.${table} SET value='${value}' WHERE key=${print(key)} AND ${isOfScope}\n`,
        effects: [{ kind: 'update', table, pairs: [[old, row]] }],
      }
    : {
        sql: `\nINSERT INTO {M}.${table} VALUES ${tuple(Object.values(row))}\n`,
        effects: [{ kind: 'insert', table, rows: [row] }],
      }
  const features = [old ? 'update-option' : 'insert-option', `option-of-${scope ?? 'all'}`]
  return transaction(base, session, { said: [oneRow(count), change], features })
}

export function closing(sessions: readonly string[]): PlanFragment['steps'] {
  const names = 'SELECT table_id, begin_snapshot, end_snapshot, table_name FROM {M}.ducklake_table'
  return sessions.flatMap((session) => [
    queryStep(session, latestSnapshot),
    queryStep(session, bag(names)),
  ])
}
