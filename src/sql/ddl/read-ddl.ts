import { matchesInOrder } from '../../core/matches-in-order.js'
import { splitStatements } from '../split.js'
import { SqlText } from '../sql-text.js'
import { changesSchema } from '../statement-classes.js'
import { listStatementKinds, statementKind } from '../statement-kind.js'
import { readTarget } from '../statement-target.js'
import { type Alteration, readAlteration } from './alteration.js'
import { type Definitions, mergeDefinitions, readIndex, readTableElement } from './definitions.js'

/** A CREATE, ALTER or DROP statement. Names are SQL, as the statement wrote them. */
export interface Ddl extends Definitions {
  /** As returned by `statementKind`. */
  readonly kind: string
  readonly name: string
  /** For CREATE INDEX, the indexed table. Otherwise the same as `name`. */
  readonly table: string
  readonly isTemporary: boolean
  readonly isReplacing: boolean
  /** IF EXISTS or IF NOT EXISTS precedes the name. */
  readonly isConditional: boolean
  readonly alteration?: Alteration
  /** The query of a view or of CREATE TABLE AS. */
  readonly query?: string
}

/**
 * Reads one statement, or returns undefined if it is not DDL. It does not validate the statement:
 * DuckDB's catalog prints some tables in a form that its own grammar rejects.
 */
export function readDdl(text: string): Ddl | undefined {
  const kind = statementKind(text)
  const [only, ...others] = changesSchema(kind) ? splitStatements(text) : []
  if (!only || others.length > 0) return undefined
  const sql = new SqlText(only.text)
  const start = readTarget(sql.text)?.start ?? sql.tokens.length
  const tableAt = kind === 'CREATE INDEX' ? sql.skip(sql.find('ON'), 'ON', 'ONLY') : start
  const { end } = sql.readPath(tableAt)
  const head = sql.part(0, start)
  const body = readBody(kind, head, sql.part(end))
  return {
    ...body,
    ...mergeDefinitions([body]),
    kind,
    name: sql.isAt(start, 'ON') ? '' : sql.slice(start, sql.readPath(start).end),
    table: sql.slice(tableAt, end),
    isTemporary: head.has('TEMP') || head.has('TEMPORARY'),
    isReplacing: head.has('OR REPLACE'),
    isConditional: head.has('EXISTS'),
  }
}

/** Reads the DDL statements of a text, and skips the others. */
export function listDdl(text: string): readonly Ddl[] {
  return splitStatements(text).flatMap((one) => readDdl(one.text) ?? [])
}

/** Errs towards true: it also covers a list of ALTER actions, which `readDdl` does not read. */
export function mayBuildIndex(sql: string): boolean {
  const kinds = listStatementKinds(sql)
  return (
    kinds.includes('CREATE INDEX') ||
    (kinds.includes('ALTER TABLE') && matchesInOrder(sql, /\bADD\b/i, /\b(?:PRIMARY|UNIQUE)\b/i))
  )
}

function readBody(kind: string, head: SqlText, body: SqlText): Partial<Ddl> {
  if (kind === 'CREATE INDEX') return readIndex(body, head.has('UNIQUE'))
  if (head.isAt(0, 'ALTER')) return readAlteration(body)
  if (kind !== 'CREATE TABLE' && kind !== 'CREATE VIEW') return { otherClauses: [body.text] }
  const as = body.listTopLevel().find((at) => body.isAt(at, 'AS'))
  if (as !== undefined) return { query: body.slice(as + 1), otherClauses: [body.slice(0, as)] }
  const { items, end } = body.readList(0)
  return mergeDefinitions([...items.map(readTableElement), { otherClauses: [body.slice(end)] }])
}
