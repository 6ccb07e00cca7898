import { expect, test } from 'vitest'
import { buildInitialCatalog } from '../../../../workloads/ducklake-metadata/catalog/creation.js'
import { buildCommit } from '../../../../workloads/ducklake-metadata/commit.js'
import type { Operation } from '../../../../workloads/ducklake-metadata/operation.js'

const IDLE: Operation = {
  features: [],
  applies: () => true,
  write: () => undefined,
}

test('a commit without changes stores NULL, like the client, and not an empty string', () => {
  const { statements, changes } = buildCommit(IDLE, buildInitialCatalog(), 7)
  expect(changes).toEqual([])
  expect(statements.at(-1)?.sql).toContain('ducklake_snapshot_changes VALUES (1, NULL,')
})
