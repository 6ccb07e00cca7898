import { addFiles } from '../catalog/add-files.js'
import { type Catalog, listLiveRows, type MetadataRow } from '../catalog/catalog.js'
import type { CREATIONS } from '../catalog/change.js'
import { buildColumnRows, getColumnTemplate } from '../catalog/columns.js'
import { addMetadataInserts, bumpSchemaVersion, type Draft, endRowsById } from '../catalog/draft.js'
import { addInlinedTable } from '../catalog/inlining.js'
import { listSchemaPath } from '../catalog/schemas.js'
import { buildDeterministicUuid } from '../catalog/value.js'
import {
  defineTableOperation,
  type OperationChoices,
  type OperationMaker,
  pickByIndex,
  requireLive,
} from '../operation.js'
import { writeCommentTag } from './alter.js'
import { endDroppedObjectRows, findMacroType } from './drop.js'

/**
 * Some ordinary names, and some that are hard to quote, to parse in `changes_made` or to compare
 * case-insensitively.
 */
const BASE_NAMES = ['t', 'orders', 'we\'ird "s', 't.a,b', 'Mixed Case', 'sélect:1'] as const

/** Returns a name that is unused, ignoring case: `t`, then `t_1`, `t_2`. */
function findUnusedName(names: readonly string[], n: number): string {
  const taken = new Set(names.map((name) => name.toLowerCase()))
  const base = BASE_NAMES[n % BASE_NAMES.length] ?? 't'
  for (let suffix = 0; ; suffix++) {
    const name = suffix === 0 ? base : `${base}_${suffix}`
    if (!taken.has(name.toLowerCase())) return name
  }
}

/** The names of a schema's live objects of the given kinds. Tables and views share one namespace. */
function listNamesInSchema(catalog: Catalog, schemaId: number, ...kinds: readonly string[]) {
  return kinds.flatMap((kind) =>
    listLiveRows(catalog, `ducklake_${kind}`)
      .filter((row) => row.schema_id === schemaId)
      .map((row) => String(row[`${kind}_name`])),
  )
}

/**
 * The path that the client assigns to a schema or table: its name if that is safe in a path,
 * otherwise its UUID.
 */
function buildObjectPath(name: string, id: string): string {
  return /^[a-z0-9_]+$/i.test(name) ? `${name}/` : `${id}/`
}

interface QualifiedName {
  readonly schemaId: number
  readonly name: string
}

function recordCreation(
  draft: Draft,
  kind: (typeof CREATIONS)[number],
  { schemaId, name }: QualifiedName,
): void {
  const path = listSchemaPath(draft.base, schemaId)
  const nesting = path.length > 1 && { parents: path.slice(0, -1) }
  draft.changes.push({ kind, schemaId, ...nesting, schema: String(path.at(-1)), name })
}

/** Picks a live schema. There is always one, because `main` is never dropped. */
function chooseSchema(catalog: Catalog, target: number): number {
  return Number(pickByIndex(listLiveRows(catalog, 'ducklake_schema'), target)?.schema_id)
}

/** With `flag`, nests the schema in another, which needs 1.1. Schema names are unique in the whole lake. */
export const createSchema: OperationMaker = (catalog, { target, value, flag }) => {
  const schemas = listLiveRows(catalog, 'ducklake_schema')
  const name = findUnusedName(
    schemas.map((row) => String(row.schema_name)),
    value,
  )
  const parent = flag && catalog.spec !== '1.0' ? pickByIndex(schemas, target) : undefined
  const schemaId = Number(parent?.schema_id)
  const nesting = parent && { schemaId, parents: listSchemaPath(catalog, schemaId) }
  return {
    features: [parent ? 'create-nested-schema' : 'create-schema'],
    applies: parent ? requireLive('schema', schemaId) : () => true,
    write: (draft) => {
      bumpSchemaVersion(draft)
      const id = buildDeterministicUuid(draft.operation, 0)
      const row: MetadataRow = {
        schema_id: draft.nextCatalogId++,
        schema_uuid: id,
        schema_name: name,
        path: `${parent?.path ?? ''}${buildObjectPath(name, id)}`,
        path_is_relative: true,
        parent_schema_id: parent ? schemaId : null,
      }
      addMetadataInserts(draft, 'schemas', { ducklake_schema: [row] })
      draft.changes.push({ kind: 'created_schema', ...nesting, name })
    },
  }
}

export const createTable: OperationMaker = (catalog, pick) => {
  const schemaId = chooseSchema(catalog, pick.target)
  const name = findUnusedName(listNamesInSchema(catalog, schemaId, 'table', 'view'), pick.value)
  return {
    features: [pick.flag ? 'create-table-as' : 'create-table'],
    applies: requireLive('schema', schemaId),
    write: (draft) => writeTable(draft, { schemaId, name }, pick),
  }
}

/** CREATE OR REPLACE TABLE AS: DROP and CREATE in one snapshot. */
export const replaceTable = defineTableOperation(({ tableId, table, ...pick }) => ({
  features: ['replace-table'],
  write: (draft) => {
    endDroppedObjectRows(draft, 'table', [tableId])
    const place = { schemaId: Number(table.schema_id), name: String(table.table_name) }
    writeTable(draft, place, { ...pick, flag: true })
  },
}))

function writeTable(draft: Draft, place: QualifiedName, { value, flag }: OperationChoices): void {
  const tableId = draft.nextCatalogId++
  bumpSchemaVersion(draft, tableId)
  const tableUuid = buildDeterministicUuid(draft.operation, 0)
  const columns = buildColumnRows(tableId, getColumnTemplate(value))
  const table: MetadataRow = {
    table_id: tableId,
    table_uuid: tableUuid,
    schema_id: place.schemaId,
    table_name: place.name,
    path: buildObjectPath(place.name, tableUuid),
    path_is_relative: true,
  }
  addMetadataInserts(draft, 'tables', { ducklake_table: [table], ducklake_column: columns })
  if (value % 2 === 0) addInlinedTable(draft, 'tables', { tableId, columns })
  recordCreation(draft, 'created_table', place)
  if (flag) addFiles(draft, { tableId, columns, value, fileCount: 1 })
}

/** Ends the row of a table or view, and adds one with the same id and a new name. */
function renameTableOrView(
  draft: Draft,
  kind: 'table' | 'view',
  row: MetadataRow,
  place: QualifiedName,
): void {
  bumpSchemaVersion(draft, kind === 'table' ? Number(row.table_id) : undefined)
  const table = `ducklake_${kind}`
  endRowsById(draft, table, { column: `${kind}_id`, ids: [Number(row[`${kind}_id`])] })
  const renamed = { ...row, begin_snapshot: draft.snapshotId, [`${kind}_name`]: place.name }
  addMetadataInserts(draft, 'tables', { [table]: [renamed] })
  recordCreation(draft, `created_${kind}`, place)
}

/**
 * Renames a table, which must still exist: after a concurrent DROP, the rename would bring it back
 * without columns.
 */
export const renameTable = defineTableOperation(({ catalog, table, value }) => {
  const schemaId = Number(table.schema_id)
  const name = findUnusedName(listNamesInSchema(catalog, schemaId, 'table', 'view'), value)
  return {
    features: ['rename-table'],
    write: (draft) => renameTableOrView(draft, 'table', table, { schemaId, name }),
  }
})

/** CREATE VIEW or, with `flag` and an existing view, CREATE OR REPLACE VIEW. */
export const createView: OperationMaker = (catalog, { target, value, flag }) => {
  const old = flag ? pickByIndex(listLiveRows(catalog, 'ducklake_view'), target) : undefined
  const schemaId = old ? Number(old.schema_id) : chooseSchema(catalog, target)
  const names = listNamesInSchema(catalog, schemaId, 'table', 'view')
  const name = old ? String(old.view_name) : findUnusedName(names, value)
  return {
    features: [old ? 'replace-view' : 'create-view'],
    applies: old ? requireLive('view', Number(old.view_id)) : requireLive('schema', schemaId),
    write: (draft) => {
      bumpSchemaVersion(draft)
      if (old) endDroppedObjectRows(draft, 'view', [Number(old.view_id)])
      const row: MetadataRow = {
        view_id: draft.nextCatalogId++,
        view_uuid: buildDeterministicUuid(draft.operation, 0),
        schema_id: schemaId,
        view_name: name,
        dialect: 'duckdb',
        sql: `SELECT id, '${value};' AS v FROM {DUCKLAKE_CATALOG}.main.t`,
        column_aliases: value % 2 === 0 ? '"a","b"' : '',
      }
      addMetadataInserts(draft, 'tables', { ducklake_view: [row] })
      recordCreation(draft, 'created_view', { schemaId, name })
    },
  }
}

/** ALTER VIEW ... RENAME TO or, with `flag`, a comment on the view or (since 1.1) on one of its columns. */
export const alterView: OperationMaker = (catalog, { target, value, flag }) => {
  const view = pickByIndex(listLiveRows(catalog, 'ducklake_view'), target)
  if (!view) return undefined
  const [id, schemaId] = [Number(view.view_id), Number(view.schema_id)]
  const name = findUnusedName(listNamesInSchema(catalog, schemaId, 'table', 'view'), value)
  const column = value % 4 === 1 ? 'id' : 'v'
  const isOnColumn = catalog.spec !== '1.0' && value % 2 === 1
  const commented = isOnColumn ? 'comment-view-column' : 'comment-view'
  return {
    features: [flag ? commented : 'rename-view'],
    applies: requireLive('view', id),
    write: (draft) => {
      if (!flag) return renameTableOrView(draft, 'view', view, { schemaId, name })
      bumpSchemaVersion(draft)
      const commentText = `view's ${value}`
      if (isOnColumn)
        writeCommentTag(draft, 'view_column_tag', { view_id: id, column_name: column }, commentText)
      else writeCommentTag(draft, 'tag', { object_id: id }, commentText)
      draft.changes.push({ kind: 'altered_view', id })
    },
  }
}

interface Implementation {
  readonly sql: string
  readonly type: 'scalar' | 'table'
  readonly parameters: readonly string[]
}

const SCALAR: Implementation = { sql: '(a + 1)', type: 'scalar', parameters: ['a'] }
const DEFAULTED: Implementation = { sql: '(a + b)', type: 'scalar', parameters: ['a', 'b'] }
const TABLE_SQL = "SELECT *, 'it''s' AS w FROM range(a)"

const FORMS: readonly (readonly Implementation[])[] = [
  [SCALAR],
  [DEFAULTED],
  [SCALAR, { ...DEFAULTED, sql: '(a * b)' }],
  [{ sql: TABLE_SQL, type: 'table', parameters: ['a'] }],
]

/** CREATE MACRO or, with `flag` and an existing macro, CREATE OR REPLACE MACRO. */
export const createMacro: OperationMaker = (catalog, { target, value, flag }) => {
  const old = flag ? pickByIndex(listLiveRows(catalog, 'ducklake_macro'), target) : undefined
  const schemaId = old ? Number(old.schema_id) : chooseSchema(catalog, target)
  const name = old
    ? String(old.macro_name)
    : findUnusedName(listNamesInSchema(catalog, schemaId, 'macro'), value)
  const type = old && findMacroType(catalog, Number(old.macro_id))
  const form = pickByIndex(
    FORMS.filter(([first]) => type === undefined || first?.type === type),
    value,
  ) ?? [SCALAR]
  const isTable = form[0]?.type === 'table'
  const made = isTable ? 'create-table-macro' : 'create-macro'
  return {
    features: [old ? 'replace-macro' : made, ...(form.length > 1 ? ['overloaded-macro'] : [])],
    applies: old ? requireLive('macro', Number(old.macro_id)) : requireLive('schema', schemaId),
    write: (draft) => {
      bumpSchemaVersion(draft)
      writeMacro(draft, { schemaId, name }, form)
      recordCreation(draft, isTable ? 'created_table_macro' : 'created_scalar_macro', {
        schemaId,
        name,
      })
      if (old) endDroppedObjectRows(draft, 'macro', [Number(old.macro_id)])
    },
  }
}

function writeMacro(
  draft: Draft,
  { schemaId, name }: QualifiedName,
  form: readonly Implementation[],
): void {
  const id = draft.nextCatalogId++
  const macro = { schema_id: schemaId, macro_id: id, macro_name: name }
  addMetadataInserts(draft, 'macros', { ducklake_macro: [macro] })
  for (const [implId, { sql, type, parameters }] of form.entries()) {
    const ids = { macro_id: id, impl_id: implId }
    addMetadataInserts(draft, 'macros', {
      ducklake_macro_impl: [{ ...ids, dialect: 'duckdb', sql, type }],
    })
    for (const [index, parameter] of parameters.entries()) {
      const row: MetadataRow = {
        ...ids,
        column_id: index,
        parameter_name: parameter,
        parameter_type: 'unknown',
        default_value: index === 0 ? 'NULL' : '5',
        default_value_type: index === 0 ? 'unknown' : 'int32',
      }
      addMetadataInserts(draft, 'macros', { ducklake_macro_parameters: [row] })
    }
  }
}
