import { describe, expect, test } from 'vitest'
import {
  abortsOnConflict,
  CHANGES_BY_ID,
  CREATIONS,
  printChange,
  type SnapshotChange,
} from '../../../../workloads/ducklake-metadata/catalog/change.js'

const byId = (
  kind: (typeof CHANGES_BY_ID)[number] | 'deleted_from_table',
  id = 7,
): SnapshotChange => (kind === 'deleted_from_table' ? { kind, id, files: [1] } : { kind, id })

const KINDS = [...CHANGES_BY_ID, 'deleted_from_table'] as const

/** The client's conflict matrix: for each change, the concurrent changes that abort its commit. */
const MATRIX: Readonly<Record<(typeof KINDS)[number], string>> = {
  dropped_schema: 'dropped_schema',
  dropped_table: 'dropped_table',
  dropped_view: 'dropped_view',
  dropped_scalar_macro: 'dropped_scalar_macro',
  dropped_table_macro: 'dropped_table_macro',
  altered_table: 'dropped_table altered_table',
  altered_view: 'altered_view',
  inserted_into_table: 'dropped_table altered_table deleted_from_table inlined_delete',
  inlined_insert: 'dropped_table altered_table deleted_from_table inlined_delete',
  inlined_delete:
    'dropped_table altered_table inlined_delete inline_flush inserted_into_table inlined_insert',
  inline_flush: 'dropped_table inlined_delete inline_flush',
  merge_adjacent: 'dropped_table deleted_from_table merge_adjacent rewrite_delete',
  rewrite_delete: 'dropped_table deleted_from_table merge_adjacent rewrite_delete',
  deleted_from_table:
    'dropped_table altered_table merge_adjacent rewrite_delete inserted_into_table inlined_insert ' +
    'deleted_from_table',
}

describe('matrix of conflicts: one table', () => {
  test.each(Object.entries(MATRIX))('%s gives up on %s', (mine, theirs) => {
    const ends = KINDS.filter((kind) =>
      abortsOnConflict([byId(mine as 'altered_table')], [byId(kind)]),
    )
    expect(ends.sort()).toEqual(theirs.split(' ').sort())
  })

  test('version 1.1 only adds a conflict between ALTER VIEW and DROP VIEW', () => {
    const more = KINDS.flatMap((mine) =>
      KINDS.filter((theirs) => {
        const [own, other] = [[byId(mine)], [byId(theirs)]]
        return abortsOnConflict(own, other, '1.1') !== abortsOnConflict(own, other, '1.0')
      }).map((theirs) => `${mine} on ${theirs}`),
    )
    expect(more).toEqual(['altered_view on dropped_view'])
  })

  test('changes to different tables do not conflict', () => {
    for (const mine of KINDS)
      for (const theirs of KINDS)
        expect(abortsOnConflict([byId(mine, 7)], [byId(theirs, 8)])).toBe(false)
  })

  test('deletes from one table conflict by their files', () => {
    const files = (...ids: number[]): SnapshotChange => ({
      kind: 'deleted_from_table',
      id: 7,
      files: ids,
    })
    expect(abortsOnConflict([files(1, 2)], [files(2, 3)])).toBe(true)
    expect(abortsOnConflict([files(1)], [files(2)])).toBe(false)
  })
})

describe('matrix of conflicts: names', () => {
  const made = (kind: (typeof CREATIONS)[number], name: string, schema = 's'): SnapshotChange => ({
    kind,
    schemaId: 3,
    schema,
    name,
  })

  test('a table and a view share names, a scalar and a table macro do not', () => {
    const pairs = CREATIONS.flatMap((a) => CREATIONS.map((b) => [a, b] as const))
    const meet = pairs.filter(([a, b]) => abortsOnConflict([made(a, 'x')], [made(b, 'X')]))
    expect(meet.map(([a, b]) => `${a} ${b}`).sort()).toEqual([
      'created_scalar_macro created_scalar_macro',
      'created_table created_table',
      'created_table created_view',
      'created_table_macro created_table_macro',
      'created_view created_table',
      'created_view created_view',
    ])
  })

  test('the same name in a different schema does not conflict', () => {
    expect(
      abortsOnConflict([made('created_table', 'x')], [made('created_table', 'x', 'other')]),
    ).toBe(false)
  })

  test('dropping a schema conflicts with creating objects in it', () => {
    const dropped: SnapshotChange = { kind: 'dropped_schema', id: 3, name: 's' }
    for (const kind of CREATIONS) expect(abortsOnConflict([made(kind, 'x')], [dropped])).toBe(true)
    const ends = CREATIONS.filter((kind) => abortsOnConflict([dropped], [made(kind, 'x')]))
    expect(ends).toEqual(['created_table', 'created_view'])
  })

  test('two schemas with the same name conflict, ignoring case', () => {
    const schema = (name: string): SnapshotChange => ({ kind: 'created_schema', name })
    expect(abortsOnConflict([schema('a')], [schema('A')])).toBe(true)
    expect(abortsOnConflict([schema('a')], [schema('b')])).toBe(false)
    expect(abortsOnConflict([schema('s')], [made('created_table', 's')])).toBe(false)
  })
})

test('a change is printed in the format of the client', () => {
  expect(printChange(byId('merge_adjacent'))).toBe('merge_adjacent:7')
  expect(
    printChange({ kind: 'created_table_macro', schemaId: 1, schema: 'a"b', name: 'x,y' }),
  ).toBe('created_table_macro:"a""b"."x,y"')
})
