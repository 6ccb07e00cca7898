import {
  type AttemptEnd,
  type Dice,
  isSuccess,
  type Reply,
  warningOfLoss,
} from '../../src/building-blocks.js'
import { type Catalog, getMetadataRows } from '../ducklake-metadata/catalog/catalog.js'
import { deleteFromSameTable, type SnapshotChange } from '../ducklake-metadata/catalog/change.js'
import { formatValuesTuple } from '../ducklake-metadata/catalog/value.js'
import { buildCommit, type Commit } from '../ducklake-metadata/commit.js'
import type { Operation } from '../ducklake-metadata/operation.js'
import { migrate } from '../ducklake-metadata/operations/migrate.js'
import {
  trackTableDefinitions,
  translateWriteForPostgres,
} from '../ducklake-metadata/postgres/changes.js'
import { type ClientQuery, ONE_ROW } from '../ducklake-metadata/read.js'
import { latestSnapshot, retryQuery } from '../ducklake-metadata/reads/snapshots.js'
import { buildTouchedFilesQuery } from '../ducklake-metadata/reads/table-reads.js'
import { readChanges } from './changes-made.js'
import { chooseOperation, drawExtraReads } from './choice.js'
import {
  beginSnapshotTransaction,
  type ClientRoutine,
  emitNote,
  Failed,
  getFailureMessage,
  isDone,
  queryLakeRows,
  readFirstRowInteger,
  reopenConnection,
  sendLakeOrThrow,
  sendLakeStatement,
  substituteLakeSchema,
} from './client-routines.js'
import { findConflictReason, setFilesOnDeletes } from './conflict.js'
import type { Ledger } from './ledger.js'

const TABLE = 'ducklake_snapshot_changes'

/** Stores a unique key in the commit, so that it can be found later whatever its COMMIT returned. */
function embedCommitKey(made: Commit, key: string): Commit {
  const rows = getMetadataRows(made.after, TABLE)
  const last = rows.at(-1)
  if (!last) return made
  const row = { ...last, commit_extra_info: key }
  const sql = `INSERT INTO {M}.${TABLE} VALUES ${formatValuesTuple(Object.values(row))}`
  const statements = made.statements.map((one) =>
    one.section === 'changes'
      ? { ...one, sql, effects: [{ kind: 'insert', table: TABLE, rows: [row] } as const] }
      : one,
  )
  const tables = new Map(made.after.tables).set(TABLE, [...rows.slice(0, -1), row])
  const effects = statements.flatMap((one) => one.effects)
  return { ...made, statements, effects, after: { ...made.after, tables } }
}

export interface LakeWriterState {
  readonly ledger: Ledger
  readonly dice: Dice
  readonly tablesMax: number
  readonly reads: number
  /** Whether the endpoint makes writers block each other. */
  readonly waits: boolean
  seen: number
}

export interface PendingOperation {
  readonly key: string
  /** UUIDs and paths are derived from this number. */
  readonly number: number
  /** The operation migrates the lake to 1.1, unless that has already happened. */
  readonly migrates: boolean
  /** What the first attempt read and tried to change. Retries check other clients' commits against it. */
  first?: FirstAttempt
}

interface FirstAttempt {
  readonly position: number
  readonly base: Catalog
  readonly operation: Operation
  readonly changes: readonly SnapshotChange[]
}

export type CommitResult =
  /** `warning` is the endpoint's warning that the commit may be lost. A DuckLake client never sees it. */
  | { readonly kind: 'committed'; readonly warning?: string }
  /** COMMIT got no response, or an error after which it may still have succeeded. */
  | { readonly kind: 'unknown'; readonly position: number; readonly message: string }
  | { readonly kind: 'failed'; readonly at: string; readonly message: string; reply: Reply }
  /** The client itself stopped, for example because of a conflict. */
  | { readonly kind: 'given-up'; readonly because: string; readonly isLost?: boolean }

/**
 * One commit attempt. A retry first reads what other clients have committed, and aborts if that
 * conflicts.
 */
export function* runCommitAttempt(
  writer: LakeWriterState,
  goal: PendingOperation,
  number: number,
): ClientRoutine<CommitResult> {
  yield* emitNote({ kind: 'begin', attempt: number })
  const place: AttemptProgress = { at: 'BEGIN', writes: undefined }
  try {
    const ending = yield* runCommitTransaction(writer, goal, place)
    yield* emitNote({
      kind: 'end',
      as: ending.kind === 'committed' ? classifyCommitOutcome(ending) : 'rolled-back',
    })
    if (ending.kind === 'given-up') yield* restoreIdleConnection('T')
    return ending
  } catch (error) {
    if (!(error instanceof Failed)) throw error
    return yield* handleFailedAttempt(error.reply, goal, { writer, place })
  }
}

interface AttemptProgress {
  at: string
  /** The id of the snapshot that its COMMIT creates. */
  writes: number | undefined
}

function* runCommitTransaction(
  writer: LakeWriterState,
  goal: PendingOperation,
  place: AttemptProgress,
): ClientRoutine<Extract<CommitResult, { kind: 'committed' | 'given-up' }>> {
  yield* goal.migrates && writer.waits ? beginExclusiveTransaction() : beginSnapshotTransaction()
  place.at = 'a read'
  const conflictReason = goal.first && (yield* checkForConflict(writer, goal.first))
  if (conflictReason !== undefined) return { kind: 'given-up', because: conflictReason }
  const position = yield* readPosition(writer, latestSnapshot)
  const base = yield* loadCatalogAtSnapshot(writer, position)
  if (!base) return { kind: 'given-up', because: NOT_KNOWN, isLost: true }
  const operation = goal.first?.operation ?? chooseMigrationOrOperation(goal, base, writer)
  if (!operation.applies(base))
    return { kind: 'given-up', because: 'the object to change no longer exists' }
  for (const read of goal.first ? [] : drawExtraReads(base, writer)) yield* queryLakeRows(read)
  const made = embedCommitKey(buildCommit(operation, base, goal.number), goal.key)
  goal.first ??= { position, base, operation, changes: made.changes }
  const batch = substituteLakeSchema(made.statements.map(({ sql }) => `${sql};`).join(''))
  const tables = trackTableDefinitions(writer.ledger.madeIn(base), batch)
  writer.ledger.intend(goal.key, made.after, tables)
  const what = operation.features[0] ?? 'operation'
  yield* emitNote({ kind: 'write', position: position + 1, key: goal.key, what })
  place.at = 'the batch'
  yield* sendLakeOrThrow(batch, translateWriteForPostgres({ sql: batch }, tables))
  place.at = 'COMMIT'
  place.writes = position + 1
  const reply = yield* sendLakeStatement('COMMIT')
  if (!isCommitted(reply)) throw new Failed(reply)
  const warning = warningOfLoss(reply)?.message
  const { ledger } = writer
  if (warning === undefined) ledger.acknowledged = Math.max(ledger.acknowledged, position + 1)
  return { kind: 'committed', warning }
}

function chooseMigrationOrOperation(
  { migrates }: PendingOperation,
  base: Catalog,
  { dice, tablesMax }: LakeWriterState,
): Operation {
  const migration = migrates ? migrate(base, { target: 0, value: 0, flag: false }) : undefined
  return migration ?? chooseOperation(base, dice, tablesMax)
}

/**
 * Begins a transaction that excludes all other writers. In PostgreSQL, one writer waiting for an
 * ALTER and another waiting for the next snapshot id could deadlock. Every writer first reads the
 * table that is altered here, so this ALTER waits for all of them. READ COMMITTED then shows their
 * commits.
 */
function* beginExclusiveTransaction(): ClientRoutine<void> {
  yield* sendLakeOrThrow('BEGIN TRANSACTION')
  // DuckDB gets an ALTER without an effect. A statement that uses session state would be skipped behind a pooler.
  yield* sendLakeOrThrow('ALTER TABLE IF EXISTS {M}.ge_alone ALTER COLUMN author DROP DEFAULT', {
    postgres: 'ALTER TABLE {M}.ducklake_snapshot_changes ALTER COLUMN author DROP DEFAULT',
  })
}

/** The client treats a commit with a warning as committed, but the oracles treat its outcome as unknown. */
function classifyCommitOutcome({
  warning,
}: Extract<CommitResult, { kind: 'committed' }>): AttemptEnd {
  return warning === undefined ? 'committed' : 'unknown'
}

/**
 * Reads what other clients have committed since the first attempt. Returns the reason if this
 * client must abort.
 */
function* checkForConflict(
  writer: LakeWriterState,
  { position, base, changes }: FirstAttempt,
): ClientRoutine<string | undefined> {
  // The column concatenates the changes of several snapshots in any order.
  const rows = yield* queryLakeRows(retryQuery(base.spec, position, 1), [
    { index: CHANGES, rule: 'bag' },
  ])
  yield* recordReadPosition(writer, readFirstRowInteger(rows, 0))
  const theirs = readChanges(rows[0]?.[CHANGES] ?? '', base)
  if (!theirs) return 'the changes of others cannot be read'
  const files = deleteFromSameTable(changes, theirs)
    ? yield* queryLakeRows(buildTouchedFilesQuery(position))
    : []
  return findConflictReason(
    changes,
    setFilesOnDeletes(
      theirs,
      files.map(([file]) => Number(file)),
    ),
  )
}

const CHANGES = 4
const NOT_KNOWN = 'it read an unknown snapshot'

function* readPosition(writer: LakeWriterState, read: ClientQuery): ClientRoutine<number> {
  const rows = yield* queryLakeRows(read)
  // The client treats several newest snapshots as a corrupt catalog, and does not retry.
  if (rows.length > 1) throw new Failed(CORRUPT)
  return yield* recordReadPosition(writer, readFirstRowInteger(rows, 0))
}

function* recordReadPosition(
  writer: LakeWriterState,
  position: number | undefined,
): ClientRoutine<number> {
  if (position === undefined) throw new Failed({ outcomes: [], status: 'T' })
  yield* emitNote({ kind: 'read', position })
  writer.seen = Math.max(writer.seen, position)
  return position
}

const CORRUPT: Reply = {
  outcomes: [
    {
      kind: 'error',
      errorClass: 'other',
      message: 'several newest snapshots: the catalog is corrupt',
    },
  ],
  status: 'T',
}

/** A real client would load the catalog. This one reads the snapshot's commit key, and looks up the catalog in the ledger. */
export function* loadCatalogAtSnapshot(
  { ledger }: Pick<LakeWriterState, 'ledger'>,
  position: number,
): ClientRoutine<Catalog | undefined> {
  const rows = yield* queryLakeRows({
    sql: `SELECT commit_extra_info FROM {M}.ducklake_snapshot_changes WHERE snapshot_id = ${position}`,
    compare: ONE_ROW,
    features: [],
  })
  const key = rows[0]?.[0]
  const catalog = key === undefined ? undefined : ledger.catalogOf(key)
  return catalog?.snapshotId === position ? catalog : undefined
}

/** PostgreSQL answers the COMMIT of a failed transaction without an error, but with the tag ROLLBACK. */
function isCommitted(reply: Reply): boolean {
  const last = reply.outcomes.at(-1)
  return isDone(reply) && isSuccess(last) && last.tag !== 'ROLLBACK'
}

/** SQLSTATEs after which a COMMIT may still have succeeded. */
const AMBIGUOUS_SQLSTATES = /^(08...|57P..|XX...|40003|57014)$/

function mayHaveHappened({ outcomes, status }: Reply): boolean {
  const last = outcomes.at(-1)
  if (last?.kind === 'error')
    return status === undefined || AMBIGUOUS_SQLSTATES.test(last.sqlstate ?? '')
  return last?.kind === 'unknown' || last?.kind === 'violation'
}

function* handleFailedAttempt(
  reply: Reply,
  { key }: PendingOperation,
  { writer, place }: { readonly writer: LakeWriterState; readonly place: AttemptProgress },
): ClientRoutine<CommitResult> {
  const { at, writes } = place
  const message = getFailureMessage(reply)
  if (writes !== undefined && mayHaveHappened(reply)) {
    yield* emitNote({ kind: 'end', as: 'unknown' })
    yield* restoreIdleConnection(reply.status)
    return { kind: 'unknown', position: writes, message }
  }
  yield* emitNote({ kind: 'end', as: 'failed' })
  writer.ledger.forget(key)
  yield* restoreIdleConnection(reply.status)
  return { kind: 'failed', at, message, reply }
}

/** Rolls back if needed. If the connection is still not idle, opens a new one. */
function* restoreIdleConnection(status: Reply['status']): ClientRoutine<void> {
  if (status === 'I') return
  const after = status === undefined ? undefined : (yield* sendLakeStatement('ROLLBACK')).status
  if (after !== 'I') yield* reopenConnection()
}
