import { significantTokens, wordOf } from './lexer.js'
import { findPlaceholders } from './placeholders.js'
import { splitStatements } from './split.js'
import { statementKind } from './statement-kind.js'

const CATALOG_NAME = /^(?:duckdb_\w+|pragma_\w+|information_schema|pg_\w+|sqlite_master)$/i

/** Whether a statement reads a catalog that lists the objects of all clients. */
export function readsSharedCatalog(sql: string): boolean {
  return significantTokens(sql).some(
    (token) =>
      wordOf(token) === 'DATABASES' || (token.kind === 'word' && CATALOG_NAME.test(token.text)),
  )
}

/** Whether a statement names a database or folder that belongs to the case. */
export function namesCaseDatabase(sql: string): boolean {
  return findPlaceholders(sql).some(({ kind }) => kind === 'db' || kind === 'dir')
}

const RESTRUCTURING = /^(?:CREATE INDEX|ALTER|DROP|CHECKPOINT|ATTACH|DETACH|VACUUM)\b/

/** Whether DuckDB's result for a statement can depend on transactions that only read its database. */
export function restructuresStorage(sql: string): boolean {
  return splitStatements(sql).some(({ text }) => RESTRUCTURING.test(statementKind(text)))
}
