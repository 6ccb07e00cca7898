import { expect, test } from 'vitest'
import type {
  Catalog,
  MetadataRow,
  RowEffect,
} from '../../../../workloads/ducklake-metadata/catalog/catalog.js'
import { buildInitialCatalog } from '../../../../workloads/ducklake-metadata/catalog/creation.js'
import {
  buildCommit,
  buildFirstCommitAttempt,
} from '../../../../workloads/ducklake-metadata/commit.js'
import type {
  Operation,
  OperationMaker,
} from '../../../../workloads/ducklake-metadata/operation.js'
import { createTable } from '../../../../workloads/ducklake-metadata/operations/create.js'
import { insertFiles } from '../../../../workloads/ducklake-metadata/operations/data.js'
import { dropTable } from '../../../../workloads/ducklake-metadata/operations/drop.js'
import { flushInlined } from '../../../../workloads/ducklake-metadata/operations/flush.js'
import {
  inlinedDelete,
  inlinedInsert,
} from '../../../../workloads/ducklake-metadata/operations/inlined.js'
import {
  addUncommittedEffects,
  clearUncommittedEffects,
  createMvccState,
  isConflicting,
  isTaken,
  predictBatchFailure,
  recordCommit,
  takeSnapshot,
} from '../../../../workloads/ducklake-metadata/races/mvcc.js'

const pick = { target: 0, value: 0, flag: false }

function make(maker: OperationMaker, catalog: Catalog): Operation {
  const operation = maker(catalog, pick)
  if (!operation) throw new Error('nothing to do it to')
  return operation
}

function after(base: Catalog, ...makers: readonly OperationMaker[]): Catalog {
  return makers.reduce(
    (catalog, maker, i) => buildFirstCommitAttempt(make(maker, catalog), catalog, i).commit.after,
    base,
  )
}

const table = after(buildInitialCatalog(), createTable)

test('a batch after another commit fails at its first statement, one before it at COMMIT', () => {
  const [one, two] = [
    takeSnapshot(createMvccState(table), 'a'),
    takeSnapshot(createMvccState(table), 'b'),
  ]
  const first = buildCommit(make(insertFiles, table), table, 1)
  const second = buildCommit(make(insertFiles, table), table, 2)
  const world = recordCommit(
    addUncommittedEffects(createMvccState(table), 'a', first.effects),
    'a',
    first,
  )
  expect(isTaken(createMvccState(table), one)).toBe(false)
  expect(predictBatchFailure(world, two, second)).toEqual({ at: 0, expect: 'constraint' })
  expect(isTaken(world, two)).toBe(true)
  expect(isTaken(world, takeSnapshot(world, 'b'))).toBe(false)
})

test('two commits that end the same row conflict at that statement, until the first is rolled back', () => {
  const first = buildCommit(make(dropTable, table), table, 1)
  const second = buildCommit(make(dropTable, table), table, 2)
  const view = takeSnapshot(createMvccState(table), 'b')
  const world = addUncommittedEffects(createMvccState(table), 'a', first.effects)
  expect(predictBatchFailure(world, view, second)).toEqual({ at: 1, expect: 'transaction' })
  expect(predictBatchFailure(clearUncommittedEffects(world, 'a'), view, second)).toBeUndefined()
})

test('an update and a delete of one row do not conflict, but two deletes do', () => {
  const row: MetadataRow = { id: 1 }
  const update: RowEffect = { kind: 'update', table: 't', pairs: [[row, { id: 2 }]] }
  const remove: RowEffect = { kind: 'delete', table: 't', rows: [row] }
  const world = addUncommittedEffects(createMvccState(table), 'a', [remove])
  const view = takeSnapshot(world, 'b')
  expect(isConflicting(world, view, [update])).toBe(false)
  expect(isConflicting(world, view, [remove])).toBe(true)
  expect(isConflicting(world, takeSnapshot(world, 'a'), [remove])).toBe(false)
})

test('a flush deletes the inlined rows before its commit, and again within it', () => {
  const full = after(table, inlinedInsert, inlinedDelete)
  const { prelude, commit } = buildFirstCommitAttempt(make(flushInlined, full), full, 5)
  const isDeletion = (sql: string) => sql.includes('DELETE FROM {M}.ducklake_inlined_data_')
  expect(prelude.filter(({ sql }) => isDeletion(sql))).toHaveLength(1)
  expect(commit.statements.filter(({ sql }) => isDeletion(sql))).toHaveLength(1)
  expect(commit.changes).toEqual([{ kind: 'inline_flush', id: 1 }])
  expect(commit.after.tables.get('ducklake_inlined_data_1_1')).toEqual([])
  const [file] = commit.after.tables.get('ducklake_data_file') ?? []
  expect(file).toMatchObject({ begin_snapshot: 2, partial_max: 2, row_id_start: 0 })
  const [lost] = commit.after.tables.get('ducklake_delete_file') ?? []
  expect(lost).toMatchObject({
    begin_snapshot: 3,
    delete_count: 1,
    data_file_id: file?.data_file_id,
  })
})
