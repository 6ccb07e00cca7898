import type { DuckLakeVersion, Step } from '../../../src/building-blocks.js'
import type { RowEffect } from '../catalog/catalog.js'
import {
  abortsOnConflict,
  deleteFromSameTable,
  findUndetectedConflicts,
} from '../catalog/change.js'
import { getSystemColumnNames } from '../catalog/inlining.js'
import { buildCommit, buildFirstCommitAttempt, type Commit } from '../commit.js'
import type { Operation } from '../operation.js'
import type { ClientQuery } from '../read.js'
import { latestSnapshot, retryQuery } from '../reads/snapshots.js'
import { buildTouchedFilesQuery } from '../reads/table-reads.js'
import {
  begin,
  buildQueryStep,
  buildStatementStep,
  type CommitDelivery,
  commit,
  countSnapshots,
  rollback,
  sendBatch,
} from '../steps.js'
import {
  addUncommittedEffects,
  clearUncommittedEffects,
  isConflicting,
  isConflictingInPostgres,
  isTaken,
  listUnseenChanges,
  type MvccState,
  predictBatchFailure,
  recordCommit,
  type TransactionSnapshot,
  takeSnapshot,
} from './mvcc.js'

/** A writer in a race. UUIDs are derived from `number`. */
export interface RaceWriter {
  readonly session: string
  readonly operation: Operation
  readonly number: number
}

export interface RacePlan {
  readonly writers: readonly RaceWriter[]
  /**
   * Each number selects the writer for the next turn. Once they run out, the writers finish one at
   * a time.
   */
  readonly turns: readonly number[]
  readonly style: CommitDelivery
  /** A session that reads between a batch and its COMMIT. */
  readonly reader: string | undefined
  /** Sends ROLLBACK even after a COMMIT that failed, which has already ended the transaction. */
  readonly rollsBackAlways: boolean
  /** As in PostgreSQL, writers wait for each other, and an update and a deletion of the same row conflict. */
  readonly waits?: boolean
}

export interface Race {
  readonly plan: RacePlan
  world: MvccState
  readonly steps: Step[]
  readonly features: string[]
}

export interface RunningWriter extends RaceWriter {
  /** The writer's next action, or undefined once it is done. */
  next: 'begin' | 'read' | 'prelude' | 'batch' | 'commit' | undefined
  /** The number of commits that its transaction sees. */
  seen: number
  /** The statements that it still has to send before its batch. */
  prelude: readonly ClientQuery[]
  effects: readonly RowEffect[]
  readonly turns: Iterator<RunningWriter['next'], void>
}

export function startWriter(race: Race, writer: RaceWriter): RunningWriter {
  const running: RunningWriter = {
    ...writer,
    next: undefined,
    seen: 0,
    prelude: [],
    effects: [],
    turns: { next: () => protocol.next() },
  }
  const protocol = runCommitProtocol(race, running)
  takeTurn(running)
  return running
}

export function takeTurn(writer: RunningWriter): void {
  const { value } = writer.turns.next()
  writer.next = value ?? undefined
}

/** ducklake_max_retry_count is 10 in both versions, but the 1.1 client does not count the first attempt. */
const ATTEMPTS_MAX: Readonly<Record<DuckLakeVersion, number>> = { '1.0': 10, '1.1': 11 }

interface Attempt {
  readonly view: TransactionSnapshot
  readonly made: Commit
}

/** A client's commit protocol. The code between two `yield`s is one turn. */
function* runCommitProtocol(
  race: Race,
  writer: RunningWriter,
): Generator<RunningWriter['next'], void> {
  const { session, operation, number } = writer
  yield 'begin'
  race.steps.push(begin(session))
  yield 'read'
  race.steps.push(buildQueryStep(session, latestSnapshot))
  const first = takeSnapshot(race.world, session)
  if (isStale(race, writer, first)) {
    race.steps.push(rollback(session))
    return
  }
  if (first.seen > 0) race.features.push('race-joined-late')
  const { prelude, commit: made } = buildFirstCommitAttempt(operation, first.catalog, number)
  let attempt: Attempt | undefined = { view: first, made }
  writer.prelude = prelude
  if (prelude.length > 0) {
    writer.seen = first.seen
    yield 'prelude'
    if (!sendPrelude(race, writer, first)) return
  }
  for (let count = 1; ; count += 1) {
    writer.seen = attempt.view.seen
    writer.effects = attempt.made.statements.flatMap(({ effects }) => effects)
    yield 'batch'
    if (sendCommit(race, writer, attempt)) {
      yield 'commit'
      if (finishCommit(race, writer, attempt)) return
      if (count > 1) race.features.push('race-lost-again')
      if (race.plan.rollsBackAlways) {
        race.steps.push(buildStatementStep(session, 'ROLLBACK', { expect: 'transaction' }))
        race.features.push('rollback-after-failed-commit')
      }
    }
    if (count >= ATTEMPTS_MAX[attempt.view.catalog.spec]) return
    yield 'begin'
    race.steps.push(begin(session))
    yield 'read'
    attempt = prepareCommitRetry(race, writer, { first, made: attempt.made })
    if (!attempt) return
  }
}

/**
 * Whether a writer that starts late finds its table dropped or its name taken. It then has nothing
 * to commit.
 */
function isStale(
  { world }: Race,
  { operation, number }: RaceWriter,
  { seen, catalog }: TransactionSnapshot,
): boolean {
  if (seen === 0) return false
  if (!operation.applies(catalog)) return true
  const theirs = listUnseenChanges(world, 0, seen)
  return abortsOnConflict(buildCommit(operation, catalog, number).changes, theirs, catalog.spec)
}

/**
 * Returns false on a write conflict. The client does not retry then, because it only retries failed
 * commits.
 */
function sendPrelude(race: Race, writer: RunningWriter, view: TransactionSnapshot): boolean {
  const { session, prelude } = writer
  const conflicts = race.plan.waits ? isConflictingInPostgres : isConflicting
  const at = prelude.findIndex(({ effects = [] }) => conflicts(race.world, view, effects))
  const failing = prelude[at]
  const sent = failing ? prelude.slice(0, at) : prelude
  race.steps.push(...sent.map((read) => buildQueryStep(session, read)))
  if (!failing) {
    const effects = prelude.flatMap((one) => one.effects ?? [])
    race.world = addUncommittedEffects(race.world, session, effects)
    return true
  }
  const failed = isConflicting(race.world, view, failing.effects ?? [])
    ? buildStatementStep(session, failing.sql, { expect: 'transaction' })
    : buildConflictingDeleteStep(session, failing, view)
  race.steps.push(failed, rollback(session))
  race.features.push('conflict-before-commit')
  return false
}

/**
 * Deleting a concurrently updated row fails only in PostgreSQL. The reference gets an UPDATE of
 * that row instead, which also fails in DuckDB.
 */
function buildConflictingDeleteStep(
  session: string,
  { sql }: ClientQuery,
  { catalog }: TransactionSnapshot,
): Step {
  const { end } = getSystemColumnNames(catalog.spec)
  const update = sql.replace(/DELETE FROM (\S+)/, `UPDATE $1 SET ${end} = ${end}`)
  return buildStatementStep(session, update, { postgres: sql, expect: 'transaction' })
}

/**
 * Sends the batch. A failed batch is rolled back immediately, so that its earlier statements cannot
 * conflict with other writers.
 */
function sendCommit(race: Race, { session }: RunningWriter, { view, made }: Attempt): boolean {
  const { style, reader } = race.plan
  const failure = predictBatchFailure(race.world, view, made)
  race.steps.push(...sendBatch(session, { statements: made.statements, style, failure }))
  if (failure) {
    race.features.push(failure.at === 0 ? 'race-lost-at-insert' : 'race-lost-at-statement')
    race.world = clearUncommittedEffects(race.world, session)
    race.steps.push(rollback(session))
    return false
  }
  if (reader && race.world.held.size === 0) {
    race.steps.push(buildQueryStep(reader, latestSnapshot))
    race.features.push('read-between-batch-and-commit')
  }
  race.world = addUncommittedEffects(race.world, session, made.effects)
  return true
}

/** Sends COMMIT. If the snapshot id is taken, COMMIT fails and ends the transaction, so a ROLLBACK after it fails, too. */
function finishCommit(race: Race, writer: RunningWriter, { view, made }: Attempt): boolean {
  const { session, operation } = writer
  if (isTaken(race.world, view)) {
    race.steps.push(buildStatementStep(session, 'COMMIT', { expect: 'transaction' }))
    race.features.push('race-lost-at-commit')
    race.world = clearUncommittedEffects(race.world, session)
    return false
  }
  race.steps.push(commit(session))
  const isFirst = race.plan.writers[0]?.session === session
  if (race.world.commits.length === 0)
    race.features.push(isFirst ? 'race-won-by-first' : 'race-won-by-another')
  race.features.push(...operation.features)
  race.world = recordCommit(race.world, session, made)
  return true
}

/** Reads the other writers' commits, and then either rebuilds the commit with new ids or aborts. */
function prepareCommitRetry(
  race: Race,
  { session, operation, number }: RunningWriter,
  before: { readonly first: TransactionSnapshot; readonly made: Commit },
): Attempt | undefined {
  const { first, made } = before
  const view = takeSnapshot(race.world, session)
  const theirs = listUnseenChanges(race.world, first.seen, view.seen)
  const since = first.catalog.snapshotId
  const reads = [
    retryQuery(view.catalog.spec, since, view.seen - first.seen),
    ...(deleteFromSameTable(made.changes, theirs) ? [buildTouchedFilesQuery(since)] : []),
    latestSnapshot,
  ]
  race.steps.push(...reads.map((read) => buildQueryStep(session, read)))
  race.features.push(...reads.flatMap(({ features = [] }) => features))
  if (
    abortsOnConflict(made.changes, theirs, view.catalog.spec) ||
    !operation.applies(view.catalog)
  ) {
    race.steps.push(rollback(session), countSnapshots(session))
    race.features.push('loser-gives-up')
    return undefined
  }
  race.features.push('loser-retries', ...findUndetectedConflicts(made.changes, theirs))
  return { view, made: buildCommit(operation, view.catalog, number) }
}
