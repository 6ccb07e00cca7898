import type { Failure } from '../core/outcome.js'
import { significantTokens } from '../sql/lexer.js'
import { statementKind } from '../sql/statement-kind.js'

const POSTGRES_STATEMENTS: ReadonlySet<string> = new Set([
  ...['DECLARE', 'FETCH', 'MOVE', 'CLOSE', 'LISTEN', 'UNLISTEN', 'NOTIFY', 'DISCARD', 'LOCK'],
  ...['SAVEPOINT', 'RELEASE', 'GRANT', 'REVOKE', 'DO', 'CLUSTER', 'REINDEX', 'REASSIGN'],
])

const UNKNOWN_SETTING = /unrecognized configuration parameter "(.*?)"/i

/** Forms of SET and RESET that only PostgreSQL has: `SET NAMES`, `SET LOCAL`, `SET TRANSACTION`, `RESET ALL`. */
const POSTGRES_FORMS = /^(?:local|names|transaction|session characteristics|role|all)\b/i

/**
 * Names the PostgreSQL feature whose absence made DuckDB reject a statement. Clients use these
 * features to manage their connection rather than data.
 */
export function findPostgresFeature(sql: string, failure: Failure): string | undefined {
  const kind = statementKind(sql)
  const words = significantTokens(sql).map(({ text }) => text)
  if (kind === 'SET' || kind === 'RESET') {
    const setting = UNKNOWN_SETTING.exec(failure.message)?.[1]
    if (setting !== undefined) return `the setting ${setting}`
    const form = POSTGRES_FORMS.exec(words.slice(1, 3).join(' '))?.[0]
    return form && `${kind} ${form.toUpperCase()}`
  }
  if (failure.errorClass !== 'parser') return undefined
  if (kind === 'ROLLBACK' && words.some((word) => /^to$/i.test(word))) return 'ROLLBACK TO'
  return POSTGRES_STATEMENTS.has(kind) ? kind : undefined
}

/** Names that clients use to query PostgreSQL's system catalog. */
const POSTGRES_CATALOG = /^(?:pg_\w+|information_schema|reg[a-z]+)$/i
/**
 * PostgreSQL settings that clients read when they connect. DuckDB interprets `SHOW x` as describing
 * the table x.
 */
const SHOWN_SETTINGS =
  /^(?:(?:server|client|transaction|default_transaction|lc)_\w+|\w+_timeout|datestyle|intervalstyle|standard_conforming_strings|application_name|is_superuser|integer_datetimes|max_identifier_length)$/i
const NAME_ERRORS: ReadonlySet<string> = new Set(['catalog', 'binder', 'parser', 'not-implemented'])

/** Whether DuckDB rejected a query because it reads a part of PostgreSQL's catalog that DuckDB lacks. */
export function readsPostgresCatalog(sql: string, failure: Failure): boolean {
  const kind = statementKind(sql)
  if ((kind !== 'SELECT' && kind !== 'SHOW') || !NAME_ERRORS.has(failure.errorClass)) return false
  const names = kind === 'SHOW' ? SHOWN_SETTINGS : POSTGRES_CATALOG
  return significantTokens(sql).some(({ kind: of, text }) => of === 'word' && names.test(text))
}

const MISSING_SYSTEM_COLUMN =
  /^.*(?:Referenced column|does not have a column named) "?(ctid|tableoid|[xc]m(?:in|ax))\b/i

/** Names the column that every table of PostgreSQL has, if its absence made DuckDB reject a statement. */
export function findSystemColumn({ errorClass, message }: Failure): string | undefined {
  const name = errorClass === 'binder' ? MISSING_SYSTEM_COLUMN.exec(message)?.[1] : undefined
  return name && `the system column ${name.toLowerCase()}`
}

/** PostgreSQL looks for the index of ON CONFLICT when it plans a statement, which PREPARE does not do. */
export function isCheckedAtExecute(sql: string, { message }: Failure): boolean {
  return statementKind(sql) === 'PREPARE' && message.includes('as conflict target')
}
