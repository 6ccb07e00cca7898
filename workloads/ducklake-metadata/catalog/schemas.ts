import { type Catalog, listLiveRows, type MetadataRow } from './catalog.js'

/** The names of a live schema and the schemas around it, outermost first. */
export function listSchemaPath(catalog: Catalog, schemaId: number): readonly string[] {
  const row = listLiveRows(catalog, 'ducklake_schema').find((one) => one.schema_id === schemaId)
  if (!row) return []
  const parentId = row.parent_schema_id
  const parents = typeof parentId === 'number' ? listSchemaPath(catalog, parentId) : []
  return [...parents, String(row.schema_name)]
}

/** A schema and all live schemas inside it, each before its parent. */
export function listSchemaTree(catalog: Catalog, schema: MetadataRow): readonly MetadataRow[] {
  const children = listLiveRows(catalog, 'ducklake_schema').filter(
    (row) => row.parent_schema_id === schema.schema_id,
  )
  return [...children.flatMap((child) => listSchemaTree(catalog, child)), schema]
}
