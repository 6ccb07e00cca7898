import {
  type Catalog,
  conflictsImmediately,
  type RowEffect,
  touchesSameObjects,
} from '../catalog/catalog.js'
import type { SnapshotChange } from '../catalog/change.js'
import type { Commit } from '../commit.js'
import type { ExpectedFailure } from '../steps.js'

export interface MvccState {
  readonly commits: readonly Commit[]
  readonly newest: Catalog
  readonly held: ReadonlyMap<string, readonly RowEffect[]>
}

/** A transaction's snapshot, which is fixed by its first read. */
export interface TransactionSnapshot {
  readonly session: string
  /** The number of commits visible in this snapshot. */
  readonly seen: number
  readonly catalog: Catalog
}

export function createMvccState(base: Catalog): MvccState {
  return { commits: [], newest: base, held: new Map() }
}

export function takeSnapshot(world: MvccState, session: string): TransactionSnapshot {
  return { session, seen: world.commits.length, catalog: world.newest }
}

export function listUnseenChanges(
  world: MvccState,
  from: number,
  to: number,
): readonly SnapshotChange[] {
  return world.commits.slice(from, to).flatMap((one) => one.changes)
}

export function addUncommittedEffects(
  world: MvccState,
  session: string,
  effects: readonly RowEffect[],
): MvccState {
  const before = world.held.get(session) ?? []
  return { ...world, held: new Map(world.held).set(session, [...before, ...effects]) }
}

export function clearUncommittedEffects(world: MvccState, session: string): MvccState {
  const held = new Map(world.held)
  held.delete(session)
  return { ...world, held }
}

export function recordCommit(world: MvccState, session: string, made: Commit): MvccState {
  const { held } = clearUncommittedEffects(world, session)
  return { commits: [...world.commits, made], newest: made.after, held }
}

/**
 * Whether another commit has taken the snapshot id. COMMIT then fails, because it rechecks the
 * primary key.
 */
export function isTaken(world: MvccState, view: TransactionSnapshot): boolean {
  return world.commits.length > view.seen
}

/** Whether a statement conflicts with a write of another transaction that this one cannot see. */
export function isConflicting(
  world: MvccState,
  view: TransactionSnapshot,
  effects: readonly RowEffect[],
): boolean {
  const others = [...world.held].filter(([session]) => session !== view.session)
  const unseen = world.commits.slice(view.seen).map((one) => one.effects)
  return [...others.map(([, theirs]) => theirs), ...unseen].some((theirs) =>
    conflictsImmediately(theirs, effects),
  )
}

/** Like `isConflicting`, but for PostgreSQL, where an update and a delete of the same row also conflict. */
export function isConflictingInPostgres(
  world: MvccState,
  view: TransactionSnapshot,
  effects: readonly RowEffect[],
): boolean {
  const unseen = world.commits
    .slice(view.seen)
    .some((one) => touchesSameObjects(one.effects, effects))
  return unseen || isHeldByOtherSession(world, view.session, effects)
}

export function isHeldByOtherSession(
  world: MvccState,
  session: string,
  effects: readonly RowEffect[],
): boolean {
  return [...world.held].some(
    ([other, theirs]) => other !== session && touchesSameObjects(theirs, effects),
  )
}

/**
 * Predicts where a batch fails. A snapshot id that is already committed fails the INSERT, even if
 * the transaction cannot see it. One that is still uncommitted only fails the COMMIT.
 */
export function predictBatchFailure(
  world: MvccState,
  view: TransactionSnapshot,
  made: Commit,
): ExpectedFailure | undefined {
  if (isTaken(world, view)) return { at: 0, expect: 'constraint' }
  const at = made.statements.findIndex((one) => isConflicting(world, view, one.effects))
  return at < 0 ? undefined : { at, expect: 'transaction' }
}
