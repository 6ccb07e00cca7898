import type { Cell } from '../../core/outcome.js'
import type { Statement } from '../../core/statement.js'
import { findClosingBracket, splitAtCommas } from '../../sql/brackets.js'
import { copyBytes } from '../../sql/copy-data.js'
import { type CopyFromStdin, knownCopyFromStdin } from '../../sql/copy-from-stdin.js'
import { normalizeIdentifier, quoteString } from '../../sql/identifiers.js'
import { significantTokens, type Token } from '../../sql/lexer.js'
import { escapePlaceholders } from '../../sql/placeholders.js'
import { splitStatements } from '../../sql/split.js'
import { statementKind } from '../../sql/statement-kind.js'
import { createTextFieldReader } from '../../targets/duckdb/copy-in/cell-readers.js'
import { CopyDataError } from '../../targets/duckdb/copy-in/copy-data-error.js'
import { parseCsvRows, parseTextFormatRows } from '../../targets/duckdb/copy-in/field-rows.js'
import { type ArrayElement, parseArrayText } from '../../values/postgres/pg-array-text.js'

interface Column {
  readonly name: string
  readonly type: string
}

const CLAUSE =
  /^(?:constraint|primary|unique|check|foreign|not|null|default|references|collate|generated|as)$/i

/** Rewrites COPY FROM STDIN as INSERT, for tools that cannot send COPY data. Pass it every statement in order. */
export class CopyRewriter {
  private readonly tables = new Map<string, readonly Column[]>()

  /** Binary or malformed data, an abandoned COPY and one inside a batch stay as they are. */
  rewrite(statement: Statement): Statement {
    const { copyData, ...rest } = statement
    const parts = splitStatements(statement.sql)
    for (const { text } of parts) this.learnColumns(text)
    const copy = parts.length === 1 ? knownCopyFromStdin(statement.sql) : undefined
    if (!copy || copy.format === 'binary' || statement.wire?.abandon) return statement
    const known =
      this.tables.get(normalizeIdentifier(significantTokens(copy.table).at(-1)?.text)) ?? []
    const named = copy.columns
      .map(normalizeIdentifier)
      .map((name) => known.findLast((one) => one.name === name) ?? { name, type: '' })
    const columns = named.length > 0 ? named : known
    const rows = readRows(copyBytes(copyData), copy, columns)
    if (!rows) return statement
    const list = copy.columns.join(', ')
    const print = (isDuckDB: boolean): string => {
      if (rows.length === 0) return `DELETE FROM ${copy.table} WHERE false`
      const values = rows.map((row) =>
        row.map((cell, at) => printLiteral(cell, columns[at]?.type ?? '', isDuckDB)).join(', '),
      )
      return `INSERT INTO ${copy.table}${list && ` (${list})`} VALUES\n  (${escapePlaceholders(values.join('),\n  ('))})`
    }
    const [sql, postgres] = [print(true), print(false)]
    return { ...rest, sql, postgres: postgres === sql ? undefined : postgres }
  }

  private learnColumns(sql: string): void {
    const kind = statementKind(sql)
    if (kind !== 'CREATE TABLE' && kind !== 'ALTER TABLE') return
    const tokens = significantTokens(sql)
    const at = tokens.findIndex(({ text }) => /^(?:\(|add)$/i.test(text))
    if (at < 0) return
    const table = normalizeIdentifier(tokens[at - 1]?.text)
    const isNew = kind === 'CREATE TABLE'
    const definitions = isNew
      ? splitAtCommas(tokens.slice(at + 1, findClosingBracket(tokens, at)))
      : [tokens.slice(at + (/^column$/i.test(tokens[at + 1]?.text ?? '') ? 2 : 1))]
    const earlier = isNew ? [] : (this.tables.get(table) ?? [])
    this.tables.set(table, [...earlier, ...definitions.flatMap((one) => readColumn(sql, one))])
  }
}

/** Returns nothing for a constraint or a generated column, which COPY does not fill. */
function readColumn(sql: string, [name, ...rest]: readonly Token[]): readonly Column[] {
  const end = rest.findIndex(({ text }) => CLAUSE.test(text))
  const last = end < 0 ? rest.at(-1) : rest[end - 1]
  if (!name || !last || CLAUSE.test(name.text) || /^(?:generated|as)$/i.test(rest[end]?.text ?? ''))
    return []
  return [
    {
      name: normalizeIdentifier(name.text),
      type: sql.slice(rest[0]?.start, last.start + last.text.length),
    },
  ]
}

function readRows(
  data: Buffer,
  copy: CopyFromStdin,
  columns: readonly Column[],
): readonly Cell[][] | undefined {
  try {
    const bytes = data.toString('latin1')
    const rows =
      copy.format === 'csv'
        ? parseCsvRows(
            bytes,
            copy,
            columns.map(({ name }) => name),
          )
        : parseTextFormatRows(bytes, copy)
    return rows.slice(copy.header === 'no' ? 0 : 1)
  } catch (error) {
    if (error instanceof CopyDataError) return undefined
    throw error
  }
}

function printLiteral(cell: Cell, type: string, isDuckDB: boolean): string {
  const convert =
    isDuckDB && /^(?:bytea|blob)\b/i.test(type) ? createTextFieldReader('BLOB') : String
  const print = (value: ArrayElement): string => {
    if (value === null) return 'NULL'
    return typeof value === 'string'
      ? quoteString(convert(value))
      : `ARRAY[${value.map(print).join(', ')}]`
  }
  const elements = cell !== null && type.endsWith(']') ? parseArrayText(cell) : undefined
  return elements ? `${print(elements)}::${type}` : print(cell)
}
