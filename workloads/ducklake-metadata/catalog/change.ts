import { type DuckLakeVersion, quoteIdentifier } from '../../../src/building-blocks.js'

export const CHANGES_BY_ID = [
  'dropped_schema',
  'dropped_table',
  'dropped_view',
  'dropped_scalar_macro',
  'dropped_table_macro',
  'altered_table',
  'altered_view',
  'inserted_into_table',
  'inlined_insert',
  'inlined_delete',
  'inline_flush',
  'merge_adjacent',
  'rewrite_delete',
] as const

export const CREATIONS = [
  'created_table',
  'created_view',
  'created_scalar_macro',
  'created_table_macro',
] as const

/**
 * One entry of `changes_made`. `files` lists the data files that a delete touched. For a dropped
 * schema, `name` is the schema's name. `parents` names the schemas around a nested schema, outermost first.
 */
export type SnapshotChange =
  | {
      readonly kind: 'created_schema'
      /** The parent of a nested schema. */
      readonly schemaId?: number
      readonly parents?: readonly string[]
      readonly name: string
    }
  | {
      readonly kind: (typeof CREATIONS)[number]
      readonly schemaId: number
      readonly parents?: readonly string[]
      readonly schema: string
      readonly name: string
    }
  | {
      readonly kind: (typeof CHANGES_BY_ID)[number]
      readonly id: number
      readonly name?: string
    }
  | { readonly kind: 'deleted_from_table'; readonly id: number; readonly files: readonly number[] }

type SnapshotChangeKind = SnapshotChange['kind']

export function printChange(change: SnapshotChange): string {
  if ('id' in change) return `${change.kind}:${change.id}`
  const path = [
    ...(change.parents ?? []),
    ...('schema' in change ? [change.schema] : []),
    change.name,
  ]
  return `${change.kind}:${path.map(quoteIdentifier).join('.')}`
}

/** Changes that drop or alter a table. An operation that was planned on the old table is not retried. */
const RESHAPED = ['dropped_table', 'altered_table'] as const

const ADDED = ['inserted_into_table', 'inlined_insert'] as const

const COMPACTED = ['merge_adjacent', 'rewrite_delete'] as const

const INSERT_ABORTS_ON = [...RESHAPED, 'deleted_from_table', 'inlined_delete'] as const
const COMPACTION_ABORTS_ON = ['dropped_table', 'deleted_from_table', ...COMPACTED] as const

/**
 * The client's conflict matrix. For each of its own changes, lists the concurrent changes to the
 * same id that make it abort instead of retry. See also UNDETECTED_CONFLICTS.
 */
const ABORTS_ON: Readonly<Record<string, readonly SnapshotChangeKind[]>> = {
  dropped_schema: ['dropped_schema'],
  dropped_table: ['dropped_table'],
  dropped_view: ['dropped_view'],
  dropped_scalar_macro: ['dropped_scalar_macro'],
  dropped_table_macro: ['dropped_table_macro'],
  altered_table: RESHAPED,
  altered_view: ['altered_view'],
  inserted_into_table: INSERT_ABORTS_ON,
  inlined_insert: INSERT_ABORTS_ON,
  deleted_from_table: [...RESHAPED, ...COMPACTED, ...ADDED],
  inlined_delete: [...RESHAPED, 'inlined_delete', 'inline_flush', ...ADDED],
  inline_flush: ['dropped_table', 'inlined_delete', 'inline_flush'],
  merge_adjacent: COMPACTION_ABORTS_ON,
  rewrite_delete: COMPACTION_ABORTS_ON,
}

const ABORTS_SINCE_1_1: typeof ABORTS_ON = { altered_view: ['dropped_view'] }

export function abortsOnConflict(
  mine: readonly SnapshotChange[],
  theirs: readonly SnapshotChange[],
  spec: DuckLakeVersion = '1.0',
): boolean {
  return mine.some((change) => theirs.some((other) => isConflictingChange(change, other, spec)))
}

function isConflictingChange(
  change: SnapshotChange,
  other: SnapshotChange,
  spec: DuckLakeVersion,
): boolean {
  if (!('id' in change)) return hasNameConflict(change, other)
  if (change.kind === 'dropped_schema' && isRelation(other))
    return isSameNameIgnoringCase(change.name, other.schema)
  if (change.kind === 'dropped_schema' && other.kind === 'created_schema')
    return change.id === other.schemaId
  if (!('id' in other) || other.id !== change.id) return false
  // Two deletes conflict only if they touch the same file, which the client checks with a separate query.
  if (change.kind === 'deleted_from_table' && other.kind === 'deleted_from_table')
    return change.files.some((file) => other.files.includes(file))
  const since = spec === '1.0' ? undefined : ABORTS_SINCE_1_1[change.kind]
  return [ABORTS_ON[change.kind], since].some((kinds) => kinds?.includes(other.kind))
}

type Named = Exclude<SnapshotChange, { readonly id: number }>
type Creation = Exclude<Named, { readonly kind: 'created_schema' }>

/** Tables and views share one namespace. A concurrently created macro does not prevent DROP SCHEMA. */
function isRelation(change: SnapshotChange): change is Creation {
  return change.kind === 'created_table' || change.kind === 'created_view'
}

function isSameNameIgnoringCase(a: string | undefined, b: string): boolean {
  return a?.toLowerCase() === b.toLowerCase()
}

function hasNameConflict(change: Named, other: SnapshotChange): boolean {
  if (other.kind === 'dropped_schema') return 'schemaId' in change && change.schemaId === other.id
  if ('id' in other || !isSameNameIgnoringCase(change.name, other.name)) return false
  if (change.kind === 'created_schema' || other.kind === 'created_schema')
    return change.kind === other.kind
  const isSameSpace = change.kind === other.kind || (isRelation(change) && isRelation(other))
  return isSameSpace && isSameNameIgnoringCase(change.schema, other.schema)
}

/**
 * Gaps in the conflict matrix: changes to the same table that conflict, but that the client retries
 * anyway.
 */
const UNDETECTED_CONFLICTS: readonly (readonly [
  feature: string,
  change: SnapshotChangeKind[],
  other: SnapshotChangeKind[],
])[] = [
  [
    'hole-delete-and-compaction',
    ['inlined_delete'],
    ['merge_adjacent', 'rewrite_delete', 'deleted_from_table'],
  ],
  [
    'hole-compaction-and-delete',
    ['merge_adjacent', 'rewrite_delete', 'deleted_from_table'],
    ['inlined_delete'],
  ],
  ['hole-alter-after-insert', ['altered_table'], ['inserted_into_table', 'inlined_insert']],
]

/** Returns the feature names of the conflict matrix gaps that a retry passes through. */
export function findUndetectedConflicts(
  mine: readonly SnapshotChange[],
  theirs: readonly SnapshotChange[],
): readonly string[] {
  const meets = (change: SnapshotChangeKind[], other: SnapshotChangeKind[]) =>
    mine.some(
      (a) =>
        change.includes(a.kind) &&
        theirs.some((b) => other.includes(b.kind) && 'id' in a && 'id' in b && a.id === b.id),
    )
  return UNDETECTED_CONFLICTS.flatMap(([feature, change, other]) =>
    meets(change, other) ? [feature] : [],
  )
}

/**
 * Whether both commits delete from the same table. The client then needs a separate query to see if
 * they touch the same files.
 */
export function deleteFromSameTable(
  mine: readonly SnapshotChange[],
  theirs: readonly SnapshotChange[],
): boolean {
  const tableOf = (change: SnapshotChange) =>
    change.kind === 'deleted_from_table' ? change.id : undefined
  const tables = new Set(theirs.map(tableOf))
  return mine.some((change) => tableOf(change) !== undefined && tables.has(tableOf(change)))
}
