/** Named classes of statements. Each predicate takes a kind, as returned by `statementKind`. */

const DML: ReadonlySet<string> = new Set(['INSERT', 'UPDATE', 'DELETE', 'MERGE'])

/** The writes that evaluate expressions, report a row count, and can have WITH and RETURNING. */
export function isDml(kind: string): boolean {
  return DML.has(kind)
}

/** The statements that can follow WITH, and that both DuckDB and PostgreSQL can explain. */
export function isSelectOrDml(kind: string): boolean {
  return kind === 'SELECT' || isDml(kind)
}

/** The DML that stores new values. */
export function assignsValues(kind: string): boolean {
  return isDml(kind) && kind !== 'DELETE'
}

/** The statements whose only purpose is to change a table's rows. */
export function changesRows(kind: string): boolean {
  return isDml(kind) || kind === 'TRUNCATE'
}

/** Includes COPY, whose kind does not show whether it reads or writes the table. */
export function mayChangeRows(kind: string): boolean {
  return changesRows(kind) || kind === 'COPY'
}

export function changesSchema(kind: string): boolean {
  return /^(?:CREATE|ALTER|DROP) ./.test(kind)
}
