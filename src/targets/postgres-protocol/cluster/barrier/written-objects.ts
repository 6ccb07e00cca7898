import {
  listIdentifiers,
  normalizeIdentifier,
  normalizeQualifiedName,
} from '../../../../sql/identifiers.js'
import { splitStatements } from '../../../../sql/split.js'
import { changesSchema, isDml, mayChangeRows } from '../../../../sql/statement-classes.js'
import { statementKind } from '../../../../sql/statement-kind.js'
import {
  readHeadTokens,
  readTarget,
  type StatementTarget,
} from '../../../../sql/statement-target.js'

/** A part of a case's state that a statement may change. Equal keys mean the same part. */
export type WrittenObject = { readonly key: string } & (
  | { readonly kind: 'rows'; readonly table: StatementTarget }
  /** The catalog entries of a type such as `TABLE`: all of them, or those with one name. */
  | { readonly kind: 'definition'; readonly type: string; readonly name?: string }
  | { readonly kind: 'everything' }
)

export const EVERYTHING: WrittenObject = { kind: 'everything', key: '*' }

/** Macros are slow to list, so `EVERYTHING` omits them. */
export const ALL_MACROS = nameDefinition('MACRO')

function nameDefinition(type: string, name?: string): WrittenObject {
  return { kind: 'definition', type, name, key: `${type} ${name}` }
}

/** Omits temporary objects, which only their own session can read. */
export function listWrittenObjects(sql: string): readonly WrittenObject[] {
  return splitStatements(sql).flatMap(({ text }) => listForStatement(text))
}

function listForStatement(sql: string): readonly WrittenObject[] {
  const kind = statementKind(sql)
  if (kind === 'ATTACH' || kind === 'DETACH') return [nameDefinition('DATABASE')]
  if (kind === 'COMMENT')
    return [nameDefinition(normalizeIdentifier(readHeadTokens(sql)[2]?.text).toUpperCase())]
  if (kind === 'EXECUTE' || kind === 'IMPORT') return [EVERYTHING]
  if (!mayChangeRows(kind) && !changesSchema(kind))
    return kind !== 'PREPARE' && hidesWrite(sql) ? [EVERYTHING] : []
  const table = readTarget(sql)
  if (kind === 'COPY' && readHeadTokens(sql)[1]?.text === '(') return []
  if (!table) return [EVERYTHING]
  const path = normalizeQualifiedName(table.text)
  if (table.head.includes(' TEMP') || /^(?:pg_)?temp\./.test(path)) return []
  const rows = { kind: 'rows', table, key: `rows ${path}` } as const
  if (mayChangeRows(kind)) return [rows]
  const [, type = ''] = kind.split(' ')
  // These can change the rows and leave the definition as it was.
  const rewritesRows = type === 'TABLE' && /\b(?:REPLACE|USING)\b/i.test(sql)
  return [nameDefinition(type, table.name), ...(rewritesRows ? [rows] : [])]
}

/** Whether a write may be within another statement, such as EXPLAIN ANALYZE. */
function hidesWrite(sql: string): boolean {
  return listIdentifiers(sql).some((word) => word === 'create' || isDml(word.toUpperCase()))
}
