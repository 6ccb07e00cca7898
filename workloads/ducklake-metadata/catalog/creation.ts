import type { DuckLakeVersion } from '../../../src/building-blocks.js'
import type { Catalog, MetadataRow } from './catalog.js'
import { printChange } from './change.js'
import { listV01TableSpecs, listV03TableSpecs } from './migration.js'
import { createText, listTableSpecs, type TableSpecs } from './tables.js'
import { buildDeterministicNow, buildDeterministicUuid, formatValuesTuple } from './value.js'

export interface LakeCreation {
  readonly spec: DuckLakeVersion
  readonly encrypted: boolean
  /** A newer client migrates the lake from version 1.0 to 1.1 after other clients have written to it. */
  readonly isMigratedLater?: boolean
}

export const DEFAULT_CREATION: LakeCreation = { spec: '1.0', encrypted: false }

const SCHEMA: MetadataRow = {
  schema_id: 0,
  schema_uuid: { form: 'literal', type: 'UUID', text: buildDeterministicUuid(0, 0) },
  begin_snapshot: 0,
  end_snapshot: null,
  schema_name: 'main',
  path: 'main/',
  path_is_relative: true,
}

const FIRST_ROWS: Readonly<Record<string, MetadataRow>> = {
  ducklake_snapshot: {
    snapshot_id: 0,
    snapshot_time: buildDeterministicNow(0),
    schema_version: 0,
    next_catalog_id: 1,
    next_file_id: 0,
  },
  ducklake_snapshot_changes: {
    snapshot_id: 0,
    changes_made: printChange({ kind: 'created_schema', name: 'main' }),
    author: null,
    commit_message: null,
    commit_extra_info: null,
  },
  ducklake_schema: SCHEMA,
}

type Settings = readonly (readonly [key: string, value: string])[]

function buildLakeSettings(version: string, encrypted = false): Settings {
  return [
    ['version', version],
    ['created_by', 'DuckDB d8cdaa33fd'],
    ['data_path', 'data/'],
    ['encrypted', String(encrypted)],
  ]
}

function formatCatalogCreationSql(
  tables: TableSpecs,
  pairs: Settings,
  keys = ' (key, value)',
): string {
  const [snapshot, changes, schema] = Object.entries(FIRST_ROWS).map(([table, row]) => {
    const columns = new Map(tables).get(table) ?? []
    return `INSERT INTO {M}.${table} VALUES ${formatValuesTuple(columns.map(([name]) => row[name] ?? null))};`
  })
  const inserted = `INSERT INTO {M}.ducklake_metadata${keys} VALUES ${pairs.map(formatValuesTuple).join(', ')};`
  const created = tables.map((table) => `${createText(table)};`)
  return `\n${[...created, snapshot, changes, inserted, schema].join('\n')}\n`
}

/** The SQL that creates a catalog: 28 CREATE TABLE (29 in 1.1) and 4 INSERT in one query, as the client sends it. */
export function buildCatalogCreationSql({
  spec,
  encrypted,
}: LakeCreation = DEFAULT_CREATION): string {
  return formatCatalogCreationSql(listTableSpecs(spec), buildLakeSettings(spec, encrypted))
}

export function buildV01CreationSql(): string {
  return formatCatalogCreationSql(listV01TableSpecs(), buildLakeSettings('0.1'), '')
}

/** The SQL that creates a catalog of version 0.3. Its schema versions have no table id yet. */
export function buildV03CreationSql(): string {
  const text = formatCatalogCreationSql(listV03TableSpecs(), buildLakeSettings('0.3'))
  return `${text}INSERT INTO {M}.ducklake_schema_versions VALUES (0, 0);\n`
}

export function buildInitialCatalog({ spec, encrypted }: LakeCreation = DEFAULT_CREATION): Catalog {
  const rows = buildLakeSettings(spec, encrypted).map(
    ([key, value]): MetadataRow => ({ key, value, scope: null, scope_id: null }),
  )
  const tables = listTableSpecs(spec).map(([table]): [string, readonly MetadataRow[]] => {
    const first = FIRST_ROWS[table]
    return [table, table === 'ducklake_metadata' ? rows : first ? [first] : []]
  })
  const counters = { snapshotId: 0, schemaVersion: 0, nextCatalogId: 1, nextFileId: 0 }
  return { spec, ...counters, tables: new Map(tables) }
}

/** The catalog after the migration from 0.1, whose schemas had no paths. */
export function buildMigratedCatalog(): Catalog {
  const created = buildInitialCatalog()
  const schema: MetadataRow = { ...SCHEMA, path: '' }
  return { ...created, tables: new Map(created.tables).set('ducklake_schema', [schema]) }
}
