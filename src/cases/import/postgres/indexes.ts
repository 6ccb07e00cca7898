import type { IndexStmt } from 'libpg-query'
import { findClosingBracket } from '../../../sql/brackets.js'
import type { Context } from './context.js'
import { listReferencedColumns, quoteIfNeeded } from './names.js'
import { printDropIndex, redefineTable } from './redefine.js'
import { findNodes, type Source, type Translation } from './source.js'
import type { Index, Table } from './tables.js'
import { findUnsupported } from './unsupported.js'

export const OMITTED_OBJECT = 'refers to an index or constraint that was skipped'

/** Translates CREATE INDEX. CONCURRENTLY, INCLUDE and storage options affect no result, so they are removed. */
export function createIndex(source: Source, node: IndexStmt, context: Context): Translation {
  const { relation, unique: isUnique = false } = node
  const table = context.tables.find(relation)
  const named = findNodes('IndexElem', node.indexParams).flatMap(({ name }) => name ?? [])
  const columns = [...named, ...listReferencedColumns(node.indexParams)]
  const name = node.idxname ?? context.claimName([relation?.relname, ...columns, 'idx'].join('_'))
  const on = source.find(/^ON$/)
  const nameEnd = source.nameEnd(source.at(relation?.location))
  const open = source.word(nameEnd) === 'USING' ? nameEnd + 2 : nameEnd
  const end = findClosingBracket(source.tokens, open) + 1
  const reason = findSkipReason(node, table, named) ?? findUnsupported(node.indexParams, context)
  const keys = reason ? undefined : source.written({ from: open, to: end })
  const isNew = table && !table.indexes.some((index) => index.name === name)
  const after = isNew && {
    ...table,
    indexes: [...table.indexes, { name, isUnique, columns, keys }],
  }
  if (reason && after) context.tables.save(after)
  if (reason) return [reason]
  const afterIndex = source.find(/^INDEX$/) + 1
  if (node.concurrent) source.replace({ from: afterIndex, to: afterIndex + 1 }, '')
  if (node.idxname === undefined) source.insert(on, ` ${quoteIfNeeded(name)}`)
  source.replace({ from: on + 1, to: source.at(relation?.location) }, '')
  source.replace({ from: nameEnd, to: open }, '')
  source.replace({ from: end, to: source.tokens.length }, '')
  const statements = [source.written()]
  return after
    ? redefineTable({ before: table, after, statements, method: 'direct' }, context)
    : statements
}

function findSkipReason(
  node: IndexStmt,
  table: Table | undefined,
  columns: readonly string[],
): string | undefined {
  const { accessMethod, whereClause, indexParams } = node
  if (accessMethod !== 'btree' && accessMethod !== 'art')
    return `only PostgreSQL has ${accessMethod} indexes`
  if (
    whereClause ||
    node.nulls_not_distinct ||
    findNodes('IndexElem', indexParams).some(({ opclass }) => opclass)
  )
    return 'only PostgreSQL has indexes with WHERE, NULLS NOT DISTINCT or an operator class'
  if (
    table?.columns.some(
      ({ name, type, isList }) => columns.includes(name) && (isList || type === 'json'),
    )
  )
    return 'only PostgreSQL has indexes on arrays and jsonb'
  return table?.view && 'only PostgreSQL has indexes on views'
}

export function dropIndex(before: Table, index: Index, context: Context): Translation {
  const after = { ...before, indexes: before.indexes.filter((one) => one !== index) }
  const statements = printDropIndex(before, index)
  // DuckDB enforces a dropped index until the commit.
  if (index.keys && index.isUnique && context.session.isInTransaction)
    return redefineTable({ before, after, statements, method: 'rebuild' }, context)
  // For the same reason, it still blocks changes to the columns.
  context.session.markUpdated(before.name)
  context.tables.save(after)
  return index.keys ? statements : [OMITTED_OBJECT]
}
