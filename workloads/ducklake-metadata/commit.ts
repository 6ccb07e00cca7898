import { applyCatalogChanges, type Catalog, type RowEffect } from './catalog/catalog.js'
import { printChange, type SnapshotChange } from './catalog/change.js'
import { addMetadataInserts, type BatchStatement, type Draft, SECTION } from './catalog/draft.js'
import { buildDeterministicNow } from './catalog/value.js'
import type { Operation } from './operation.js'
import type { ClientQuery } from './read.js'

export interface Commit {
  readonly statements: readonly BatchStatement[]
  readonly changes: readonly SnapshotChange[]
  readonly effects: readonly RowEffect[]
  readonly after: Catalog
}

export function buildCommit(operation: Operation, base: Catalog, number: number): Commit {
  const { tables: _, ...counters } = base
  const snapshotId = base.snapshotId + 1
  const draft: Draft = {
    ...counters,
    base,
    operation: number,
    snapshotId,
    statements: [],
    changes: [],
  }
  operation.write(draft)
  const { spec, schemaVersion, nextCatalogId, nextFileId, changes } = draft
  // The batch begins with the snapshot's row and ends with the row of its changes, as the protocol requires.
  addMetadataInserts(draft, 'snapshot', {
    ducklake_snapshot: [
      {
        snapshot_id: snapshotId,
        snapshot_time: buildDeterministicNow(snapshotId),
        schema_version: schemaVersion,
        next_catalog_id: nextCatalogId,
        next_file_id: nextFileId,
      },
    ],
  })
  const signature = number % 7 === 3 ? buildCommitInfo(number) : {}
  // Use NULL if there are no changes. The client cannot parse an empty string when it joins the
  // changes of several snapshots.
  const made = changes.length > 0 ? changes.map(printChange).join(',') : null
  addMetadataInserts(draft, 'changes', {
    ducklake_snapshot_changes: [{ snapshot_id: snapshotId, changes_made: made, ...signature }],
  })
  const statements = [...draft.statements].sort((a, b) => SECTION[a.section] - SECTION[b.section])
  const { tables } = applyCatalogChanges(base, statements)
  const after = { spec, snapshotId, schemaVersion, nextCatalogId, nextFileId, tables }
  return { statements, changes, effects: statements.flatMap((one) => one.effects), after }
}

function buildCommitInfo(number: number) {
  return { author: 'ge', commit_message: `operation ${number}`, commit_extra_info: '{}' }
}

export interface CommitTransaction {
  readonly prelude: readonly ClientQuery[]
  readonly commit: Commit
}

/**
 * Builds a client's first attempt, including the operation's prelude queries. A retry is just
 * `buildCommit`.
 */
export function buildFirstCommitAttempt(
  operation: Operation,
  base: Catalog,
  number: number,
): CommitTransaction {
  const prelude = operation.prelude?.(base) ?? []
  const commit = buildCommit(operation, base, number)
  const before = prelude.flatMap(({ effects = [] }) => effects)
  if (before.length === 0) return { prelude, commit }
  const effects = [...before, ...commit.effects]
  const after = { ...commit.after, tables: applyCatalogChanges(base, [{ effects }]).tables }
  return { prelude, commit: { ...commit, effects, after } }
}
