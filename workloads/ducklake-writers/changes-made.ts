import { type Catalog, listLiveRows } from '../ducklake-metadata/catalog/catalog.js'
import type { SnapshotChange } from '../ducklake-metadata/catalog/change.js'

const NAME = /"[^"]*(?:""[^"]*)*"/g
const ENTRY = new RegExp(
  String.raw`([a-z_]+):(?:(\d+)|(${NAME.source}(?:\.${NAME.source})*))(?:,|$)`,
  'y',
)

/** Parses `changes_made`. Returns undefined if it is malformed, which a client treats as an error. */
export function readChanges(
  changesText: string,
  catalog: Catalog,
): readonly SnapshotChange[] | undefined {
  const changes: SnapshotChange[] = []
  ENTRY.lastIndex = 0
  while (ENTRY.lastIndex < changesText.length) {
    const found = ENTRY.exec(changesText)
    if (!found) return undefined
    const [, kind = '', id, path = ''] = found
    changes.push(
      convertEntryToChange(
        { kind, id, names: (path.match(NAME) ?? []).map(stripIdentifierQuotes) },
        catalog,
      ),
    )
  }
  return changes
}

interface Entry {
  readonly kind: string
  readonly id: string | undefined
  readonly names: readonly string[]
}

/**
 * Change kinds that only other programs produce need no special handling, because none of
 * goldeneye's changes conflict with them.
 */
function convertEntryToChange({ kind, id, names }: Entry, catalog: Catalog): SnapshotChange {
  if (id !== undefined) {
    const files: readonly number[] = []
    return (kind === 'deleted_from_table'
      ? { kind, id: Number(id), files }
      : { kind, id: Number(id) }) as unknown as SnapshotChange
  }
  const [name = '', schema] = names.toReversed()
  if (schema === undefined) return { kind: 'created_schema', name }
  const row = listLiveRows(catalog, 'ducklake_schema').find((one) => one.schema_name === schema)
  const schemaId = row ? Number(row.schema_id) : -1
  if (kind === 'created_schema') return { kind, schemaId, parents: names.slice(0, -1), name }
  const nesting = names.length > 2 && { parents: names.slice(0, -2) }
  return { kind, schemaId, ...nesting, schema, name } as SnapshotChange
}

function stripIdentifierQuotes(quoted: string): string {
  return quoted.slice(1, -1).replaceAll('""', '"')
}
