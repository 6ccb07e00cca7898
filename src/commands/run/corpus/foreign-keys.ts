import type { OmittedForeignKey } from '../../../cases/import/loaded-case.js'
import type { ForeignKey } from '../../../generate/corpus/schema.js'
import { normalizeIdentifier } from '../../../sql/identifiers.js'
import type { DescribedTable } from './catalog-tables.js'

interface LinkedKey extends ForeignKey {
  /** Translation removed it from the table's definition. */
  readonly isOmitted: boolean
}

export interface LinkedTable extends DescribedTable {
  readonly foreignKeys: readonly LinkedKey[]
}

/**
 * Gives tables their foreign keys, and sorts parents before their children. DuckDB declares keys
 * only in CREATE TABLE, so it cannot have the one that closes a cycle.
 */
export function linkTables(
  tables: readonly DescribedTable[],
  omitted: readonly OmittedForeignKey[],
): readonly LinkedTable[] {
  const keys = new Map(tables.map(({ name }): [string, LinkedKey[]] => [name, []]))
  const listAncestors = (name: string): ReadonlySet<string> => {
    const found = new Set([name])
    for (const one of found) for (const { parent } of keys.get(one) ?? []) found.add(parent)
    return found
  }
  const declared = tables.flatMap(listDeclaredKeys)
  for (const one of [...declared, ...omitted]) {
    const [child, parent] = [findTable(tables, one.table), findTable(tables, one.parent)]
    const key = child && parent && resolveColumns(one, child, parent)
    if (!child || !key) continue
    const isOmitted = !declared.includes(one)
    const needsParent = child.columns.every(
      ({ name, isRequired }) => isRequired || !key.columns.includes(name),
    )
    const isCycle = child === parent ? needsParent : listAncestors(key.parent).has(child.name)
    if (!isCycle || !isOmitted) keys.get(child.name)?.push({ ...key, isOmitted })
  }
  return tables
    .map((table) => ({ table, rank: listAncestors(table.name).size }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ table }) => ({ ...table, foreignKeys: keys.get(table.name) ?? [] }))
}

function listDeclaredKeys({ entry }: DescribedTable): readonly OmittedForeignKey[] {
  return entry.constraints.flatMap(({ columns, parent, parentColumns }) =>
    parent
      ? { table: entry, columns, parent: { schema: entry.schema, name: parent }, parentColumns }
      : [],
  )
}

/** The guard adds a prefix to the name of a schema. The default schema sorts first. */
function findTable(
  tables: readonly DescribedTable[],
  { schema, name }: OmittedForeignKey['table'],
): DescribedTable | undefined {
  const named = tables.filter(({ bareName }) => bareName === name.toLowerCase())
  return named.find(({ entry }) => `_${entry.schema}`.endsWith(`_${schema}`)) ?? named[0]
}

/** Undefined unless the key refers to a unique key of the parent. */
function resolveColumns(
  key: OmittedForeignKey,
  child: DescribedTable,
  parent: DescribedTable,
): ForeignKey | undefined {
  const resolve = ({ columns }: DescribedTable, names: readonly string[] = []): readonly string[] =>
    names.flatMap(
      (one) =>
        columns.find(({ name }) => normalizeIdentifier(name) === one.toLowerCase())?.name ?? [],
    )
  const primary = parent.entry.constraints.find(({ type }) => type === 'PRIMARY KEY')
  const own = resolve(child, key.columns)
  const referenced = resolve(
    parent,
    key.parentColumns.length > 0 ? key.parentColumns : primary?.columns,
  )
  const parentColumns = parent.keys.find(
    (one) => one.toSorted().join() === referenced.toSorted().join(),
  )
  if (parentColumns?.length !== own.length) return undefined
  const columns = parentColumns.flatMap((name) => own[referenced.indexOf(name)] ?? [])
  return { columns, parent: parent.name, parentColumns }
}

export function printForeignKey({ columns, parent, parentColumns }: ForeignKey): string {
  return `FOREIGN KEY (${columns.join(', ')}) REFERENCES ${parent} (${parentColumns.join(', ')})`
}

/** DuckDB's foreign keys cannot refer to a unique index, so these constraints must accompany it. */
export function listMissingUniqueKeys(
  table: LinkedTable,
  all: readonly LinkedTable[],
): readonly string[] {
  const declared = table.entry.constraints
    .filter(({ type }) => type === 'PRIMARY KEY' || type === 'UNIQUE')
    .map(({ columns }) => columns.join().toLowerCase())
  const missing = all
    .flatMap(({ foreignKeys }) => foreignKeys)
    .filter(
      ({ parent, parentColumns }) =>
        parent === table.name && !declared.includes(parentColumns.map(normalizeIdentifier).join()),
    )
  return [...new Set(missing.map(({ parentColumns }) => `UNIQUE (${parentColumns.join(', ')})`))]
}
