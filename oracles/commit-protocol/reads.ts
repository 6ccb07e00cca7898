import type { Described, Mismatch, Profile } from '../../src/building-blocks.js'
import type { CommitAttempt, CommitProtocolTrace, LatestRead } from './attempts.js'

export function checkSnapshotReads(
  protocol: CommitProtocolTrace,
  profile: Profile,
): readonly Mismatch[] {
  const { reads, attempts } = protocol
  return reads.flatMap((read, at) => {
    const found =
      checkWithinSession(read, reads.slice(0, at)) ??
      checkCommittedRead(read, attempts) ??
      (profile.reads === 'linearizable' ? checkFreshRead(read, attempts) : undefined)
    return found ? [found] : []
  })
}

export function checkSessionReads({ reads }: CommitProtocolTrace): readonly Mismatch[] {
  return reads.flatMap((read, at) => checkWithinSession(read, reads.slice(0, at)) ?? [])
}

function checkWithinSession(
  read: LatestRead,
  earlier: readonly LatestRead[],
): Mismatch | undefined {
  const before = earlier.filter(
    ({ catalog, session }) => catalog === read.catalog && session === read.session,
  )
  return (
    checkSingleRow(read) ?? checkRepeatableRead(read, before) ?? checkMonotonicRead(read, before)
  )
}

function checkSingleRow(read: LatestRead): Mismatch | undefined {
  if (read.rowCount === 1) return undefined
  const summary =
    read.rowCount === 0
      ? 'there is no newest snapshot: a DuckLake client cannot begin a transaction, "no snapshot found"'
      : `there are ${read.rowCount} newest snapshots: a DuckLake client stops with "Corrupt DuckLake - multiple snapshots"`
  return buildSnapshotReadMismatch(read, 'row-count', {
    code: 'wrong-row-count',
    summary,
    due: '1 row',
    got: `${read.rowCount} rows`,
  })
}

/** Within a transaction, the newest snapshot must not change until the transaction itself creates one. */
function checkRepeatableRead(
  read: LatestRead,
  before: readonly LatestRead[],
): Mismatch | undefined {
  const first = before.find(({ beganAt }) => beganAt === read.beganAt)
  const isBound = read.isRepeatable && !read.isOwn && first?.isOwn === false
  const [due, got] = [first?.id, read.id]
  if (!isBound || due === undefined || got === undefined || due === got) return undefined
  const summary =
    'the newest snapshot changes within a read-only transaction: a DuckLake client reads its catalog at one ' +
    'snapshot and its files at another, and commits on top of changes that it has not seen'
  return buildSnapshotReadMismatch(read, 'value', {
    code: 'non-repeatable-read',
    summary,
    due: String(due),
    got: String(got),
  })
}

/** A session must not see a snapshot older than one it has already seen. */
function checkMonotonicRead(read: LatestRead, before: readonly LatestRead[]): Mismatch | undefined {
  const seen = before.filter(({ isOwn }) => !isOwn)
  const newest = findMaxSnapshotId(seen.map(({ id }) => id))
  if (newest === undefined || read.id === undefined || read.id >= newest) return undefined
  const summary =
    'a session reads an older snapshot after a newer one: a DuckLake client loses changes in its next ' +
    'transaction, and its next commit uses an id that is already taken'
  return buildSnapshotReadMismatch(read, 'value', {
    code: 'non-monotonic-read',
    summary,
    due: `${newest} or newer`,
    got: String(read.id),
  })
}

/** No session may see a snapshot that exists only in another session's uncommitted transaction. */
function checkCommittedRead(
  read: LatestRead,
  attempts: readonly CommitAttempt[],
): Mismatch | undefined {
  if (read.isOwn) return undefined
  const claims = attempts.filter(({ catalog, id }) => catalog === read.catalog && id === read.id)
  const begun = claims.filter(({ beganAt }) => beganAt < read.stepIndex)
  const isCommitted = begun.some(
    ({ end }) =>
      end.kind !== 'rolled-back' && end.kind !== 'refused' && end.stepIndex < read.stepIndex,
  )
  if (begun.length === 0 || isCommitted) return undefined
  const summary = `uncommitted snapshot ${read.id} is visible: a DuckLake client builds on tables and files that may never exist`
  return buildSnapshotReadMismatch(read, 'value', {
    code: 'uncommitted-read',
    summary,
    due: 'a committed snapshot',
    got: String(read.id),
  })
}

/** With linearizable reads, a transaction must see every commit that was acknowledged before it began. */
function checkFreshRead(
  read: LatestRead,
  attempts: readonly CommitAttempt[],
): Mismatch | undefined {
  const acknowledged = attempts.filter(
    ({ catalog, end }) =>
      catalog === read.catalog && end.kind === 'committed' && end.stepIndex < read.beganAt,
  )
  const newest = findMaxSnapshotId(acknowledged.map(({ id }) => id))
  if (newest === undefined || read.id === undefined || read.id >= newest) return undefined
  const summary =
    `snapshot ${newest} was acknowledged but is missing: its DuckLake client believes that it committed, ` +
    'and the next client uses the same id'
  return buildSnapshotReadMismatch(read, 'value', {
    code: 'stale-read',
    summary,
    due: `${newest} or newer`,
    got: String(read.id),
  })
}

function findMaxSnapshotId(ids: readonly (bigint | undefined)[]): bigint | undefined {
  return ids.reduce(
    (most, id) => (id !== undefined && (most === undefined || id > most) ? id : most),
    undefined,
  )
}

function buildSnapshotReadMismatch(
  { stepIndex }: LatestRead,
  kind: Mismatch['mismatch'],
  { code, summary, due, got }: Described & { readonly due: string; readonly got: string },
): Mismatch {
  return {
    kind: 'mismatch',
    mismatch: kind,
    code,
    stepIndex,
    summary,
    reference: `newest snapshot: ${due}`,
    subject: `newest snapshot: ${got}`,
    ignored: [],
  }
}
