import type { DropStmt, TruncateStmt } from 'libpg-query'
import type { Context } from './context.js'
import { dropIndex } from './indexes.js'
import { extractNameParts } from './names.js'
import { redefineTable } from './redefine.js'
import { createSequence, dropSequence, type Sequence } from './sequences.js'
import { findNodes, type Source, type Translation, unwrapNode } from './source.js'
import type { Table } from './tables.js'
import { normalizeTypeName } from './types.js'

/** The case's own schema takes the place of `public`. */
export const PUBLIC_EXISTS = 'refers to the schema public, which always exists'

/** Translates DROP into one statement per object, as DuckDB requires. */
export function dropObjects(source: Source, node: DropStmt, context: Context): Translation {
  const { objects = [], removeType = '', behavior } = node
  const { tables, types, session } = context
  const kind = /^OBJECT_(?:MAT)?(TABLE|VIEW|INDEX|SEQUENCE|SCHEMA|TYPE)$/.exec(removeType)?.[1]
  if (!kind) return [`only PostgreSQL has DROP ${source.word(1)}`]
  const first = source.find(new RegExp(`^${kind}$`)) + 1
  if (removeType === 'OBJECT_MATVIEW') source.replace({ from: 1, to: 2 }, '')
  if (node.concurrent) source.replace({ from: first, to: first + 1 }, '')
  const from = first + (node.concurrent ? 1 : 0) + (node.missing_ok ? 2 : 0)
  const parts = source.parts(from - 1, source.find(/^(?:CASCADE|RESTRICT)$/, from))
  const cascades = behavior === 'DROP_CASCADE'
  return objects.flatMap((object, at): Translation => {
    const names = extractNameParts(
      unwrapNode('List', object)?.items ?? unwrapNode('TypeName', object)?.names ?? [object],
    )
    const [relname, schemaname, catalogname] = names.toReversed()
    const relation = { relname, schemaname, catalogname }
    const sql = `${source.written({ from: 0, to: from }).sql} ${source.written(parts[at]).sql}${cascades ? ' CASCADE' : ''}`
    const drop = objects.length === 1 ? source.written() : { sql }
    if (kind === 'SCHEMA' && relname === 'public') return [PUBLIC_EXISTS]
    if (kind === 'SCHEMA' && cascades)
      for (const table of tables.list())
        if (table.key.startsWith(`.${relname}.`)) tables.remove(table)
    if (kind === 'TYPE') {
      const isEnum = types.enums.has(normalizeTypeName(names))
      session.define(types.enums, normalizeTypeName(names), undefined)
      if (types.isOther(normalizeTypeName(names)) || (types.isPostgres && !isEnum))
        return ['only PostgreSQL has such types']
    }
    const found = kind === 'INDEX' && tables.findIndex(relation)
    if (found) return dropIndex(found.table, found.index, context)
    const table = (kind === 'TABLE' || kind === 'VIEW') && tables.find(relation)
    if (!table) return [drop]
    // DuckDB would keep the dependent views, and the sequences of the columns.
    const views = cascades ? tables.findViewsOn(table).toReversed() : []
    for (const one of [...views, table]) tables.remove(one)
    const inUse = new Set(
      tables
        .list()
        .flatMap(listTableSequences)
        .map(({ name }) => name),
    )
    return [
      ...views.map(({ written }) => ({ sql: `DROP VIEW IF EXISTS ${written}` })),
      drop,
      ...listTableSequences(table)
        .filter(({ name }) => !inUse.has(name))
        .map(dropSequence),
    ]
  })
}

/** Translates TRUNCATE. DuckDB empties one table at a time, and CASCADE and RESTART IDENTITY need the tables' definitions. */
export function truncateTables(source: Source, node: TruncateStmt, context: Context): Translation {
  const { tables, session } = context
  const relations = findNodes('RangeVar', node.relations)
  const cascades = node.behavior === 'DROP_CASCADE'
  const truncate = (name: string, written: string): Translation => {
    session.markUpdated(name)
    return [{ sql: `TRUNCATE ${written}` }]
  }
  const named = relations.flatMap((one) => tables.find(one) ?? [])
  if ((!cascades && !node.restart_seqs) || named.length < relations.length)
    return [
      ...relations.flatMap(({ relname = '', location }) =>
        truncate(relname, source.name(location)),
      ),
      ...(node.restart_seqs
        ? [
            'only PostgreSQL has RESTART IDENTITY: the tables are emptied, but their sequences continue',
          ]
        : []),
      ...(cascades
        ? ['only PostgreSQL has TRUNCATE CASCADE: only the named tables are emptied']
        : []),
    ]
  const emptied = new Map(named.map((table) => [table.key, table]))
  for (const key of cascades ? emptied.keys() : [])
    for (const table of tables.list())
      if (table.constraints.some(({ references }) => references === key))
        emptied.set(table.key, table)
  return [...emptied.values()].reverse().flatMap((table) => {
    const meanwhile = listTableSequences(table).flatMap((one) => [
      dropSequence(one),
      createSequence(one),
    ])
    const restart = {
      before: table,
      after: table,
      statements: [],
      method: 'rebuild',
      meanwhile,
    } as const
    const restarts = node.restart_seqs && meanwhile.length > 0
    return [
      ...truncate(table.name, table.written),
      ...(restarts ? redefineTable(restart, context) : []),
    ]
  })
}

function listTableSequences({ columns }: Table): readonly Sequence[] {
  return columns.flatMap(({ sequence }) => sequence ?? [])
}
