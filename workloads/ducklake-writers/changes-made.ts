import { type Catalog, listLiveRows } from '../ducklake-metadata/catalog/catalog.js'
import type { SnapshotChange } from '../ducklake-metadata/catalog/change.js'

const ENTRY = /([a-z_]+):(?:(\d+)|("(?:[^"]|"")*")(?:\.("(?:[^"]|"")*"))?)(?:,|$)/y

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
    const [, kind = '', id, first, second] = found
    changes.push(
      convertEntryToChange(
        { kind, id, names: [first, second].map(stripIdentifierQuotes) },
        catalog,
      ),
    )
  }
  return changes
}

interface Entry {
  readonly kind: string
  readonly id: string | undefined
  readonly names: readonly (string | undefined)[]
}

/**
 * Change kinds that only other programs produce need no special handling, because none of
 * goldeneye's changes conflict with them.
 */
function convertEntryToChange(
  { kind, id, names: [first = '', second] }: Entry,
  catalog: Catalog,
): SnapshotChange {
  if (id !== undefined) {
    const files: readonly number[] = []
    return (kind === 'deleted_from_table'
      ? { kind, id: Number(id), files }
      : { kind, id: Number(id) }) as unknown as SnapshotChange
  }
  if (second === undefined) return { kind: 'created_schema', name: first }
  const schema = listLiveRows(catalog, 'ducklake_schema').find((row) => row.schema_name === first)
  const schemaId = schema ? Number(schema.schema_id) : -1
  return { kind, schemaId, schema: first, name: second } as SnapshotChange
}

function stripIdentifierQuotes(quoted: string | undefined): string | undefined {
  return quoted?.slice(1, -1).replaceAll('""', '"')
}
