import type { ColumnDefinition, ConstraintDefinition } from '../../sql/ddl/definitions.js'
import type { Ddl } from '../../sql/ddl/read-ddl.js'
import { identifierName } from '../../sql/identifiers.js'
import { significantTokens } from '../../sql/lexer.js'
import { type DeclaredColumn, EMPTY_TABLE, type Relation } from './relations.js'

/** Thrown for SQL whose effect on the catalog is not modeled. */
export class UnknownDdl extends Error {}

/** An unquoted name must be in lower case, because PostgreSQL would fold it and DuckDB would not. */
export function toName(sql = ''): string {
  const [token, next] = significantTokens(sql)
  const isPlain = token?.kind === 'word' && sql === sql.toLowerCase()
  if (next || !(isPlain || token?.kind === 'quoted-identifier')) throw new UnknownDdl()
  return identifierName(sql)
}

export function toType(sql = ''): string {
  const type = sql.toLowerCase().replaceAll(/(?:(?<!\s)\s+)?([(,)])\s*/g, '$1')
  if (!/^(?:double precision|\w+(?:\([\d,]+\))?)$/.test(type)) throw new UnknownDdl()
  return type
}

export function toLiteral(sql = ''): string {
  if (!/^(?:[\d.]+|'[^']*')$/.test(sql)) throw new UnknownDdl()
  return sql.replaceAll("'", '')
}

/** The columns and keys that a CREATE TABLE or an ADD COLUMN declares. */
export function toTable({ columns, constraints }: Ddl): Relation {
  if (columns.length === 0 || constraints.some(({ kind }) => kind === 'unique' || kind === 'check'))
    throw new UnknownDdl()
  const listColumns = (wanted: ConstraintDefinition['kind']): readonly string[] =>
    constraints.flatMap(({ kind, terms }) => (kind === wanted ? terms.map(toName) : []))
  const primaryKey = listColumns('primary-key')
  const foreignKeys = constraints.flatMap(({ terms, parent }) => {
    if (!parent) return []
    if (parent.terms.length === 0) throw new UnknownDdl()
    const parentColumns = parent.terms.map(toName)
    return { columns: terms.map(toName), parent: toName(parent.table), parentColumns }
  })
  const notNull = [...primaryKey, ...listColumns('not-null')]
  const declared = columns.map((one) => toColumn(one, notNull))
  return { ...EMPTY_TABLE, columns: declared, primaryKey, foreignKeys }
}

function toColumn(column: ColumnDefinition, notNull: readonly string[]): DeclaredColumn {
  const name = toName(column.name)
  const defaultValue = column.defaultValue && toLiteral(column.defaultValue)
  return { name, type: toType(column.type), defaultValue, isNotNull: notNull.includes(name) }
}
