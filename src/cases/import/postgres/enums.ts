import type { AlterEnumStmt, CreateEnumStmt, RenameStmt } from 'libpg-query'
import { quoteString } from '../../../sql/identifiers.js'
import type { Context } from './context.js'
import type { Column } from './definitions.js'
import { extractNameParts, quoteIfNeeded } from './names.js'
import { redefineTable } from './redefine.js'
import { type Source, type Translation, unwrapNode } from './source.js'
import { type EnumType, normalizeTypeName } from './types.js'

const UNSUPPORTED = 'only PostgreSQL has ALTER TYPE'

export function createEnum(
  source: Source,
  { typeName, vals }: CreateEnumStmt,
  context: Context,
): Translation {
  const names = extractNameParts(typeName)
  const { written } =
    context.types.enums.get(normalizeTypeName(names)) ??
    defineVersion(names, extractNameParts(vals), context)
  source.replace({ from: 2, to: source.nameEnd(2) }, written)
  return [source.written()]
}

/** The type keeps its name on both sides, and later statements are translated to that name. */
export function renameEnum(
  { object, newname = '' }: RenameStmt,
  { types, session }: Context,
): Translation {
  const names = extractNameParts(unwrapNode('List', object)?.items)
  const type = types.enums.get(normalizeTypeName(names))
  if (!type) return [UNSUPPORTED]
  session.define(types.enums, normalizeTypeName(names), undefined)
  session.define(types.enums, normalizeTypeName(names.with(-1, newname)), type)
  return ['only PostgreSQL renames types; later statements use the old name']
}

/** Translates ADD VALUE: creates a new version of the type, and moves all columns to it. */
export function translateAlterEnum(node: AlterEnumStmt, context: Context): Translation {
  const { newVal = '', newValNeighbor, newValIsAfter } = node
  const names = extractNameParts(node.typeName)
  const old = context.types.enums.get(normalizeTypeName(names))
  if (!old || node.oldVal !== undefined || old.labels.includes(newVal) || context.session.isFailing)
    return [UNSUPPORTED]
  const at =
    newValNeighbor === undefined
      ? old.labels.length
      : old.labels.indexOf(newValNeighbor) + (newValIsAfter ? 1 : 0)
  const { written, labels } = defineVersion(names, old.labels.toSpliced(at, 0, newVal), context)
  const usesType = ({ type }: Column): boolean =>
    type.replace(/(?<!\s)\s*\[\]$/, '') === old.written
  const retype = (column: Column): Column => ({
    ...column,
    type: column.isList ? `${written}[]` : written,
    default: column.default && {
      sql: column.default.sql.split(`::${old.written}`).join(`::${written}`),
    },
  })
  const moves = context.tables.list().flatMap((before) => {
    const casts = before.columns
      .filter(usesType)
      .map(retype)
      .map(
        (one) =>
          [
            one.name,
            { sql: `${one.written}::text${one.isList ? '[]' : ''}::${one.type}` },
          ] as const,
      )
    if (casts.length === 0) return []
    const after = {
      ...before,
      columns: before.columns.map((one) => (usesType(one) ? retype(one) : one)),
    }
    return redefineTable(
      { before, after, statements: [], method: 'rebuild', values: new Map(casts) },
      context,
    )
  })
  return [
    { sql: `CREATE TYPE ${written} AS ENUM (${labels.map(quoteString).join(', ')})` },
    ...moves,
  ]
}

function defineVersion(
  names: readonly string[],
  labels: readonly string[],
  context: Context,
): EnumType {
  const name = context.claimName(names.at(-1) ?? '', names.at(-2) ?? 'public')
  const type = { written: names.with(-1, name).map(quoteIfNeeded).join('.'), labels }
  context.session.define(context.types.enums, normalizeTypeName(names), type)
  return type
}
