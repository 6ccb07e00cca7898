import type { CopyData, Statement } from '../../core/statement.js'
import { COPY_ESCAPES } from '../../sql/copy-data.js'
import {
  type CopyFromStdin,
  isCopyFromStdin,
  knownCopyFromStdin,
} from '../../sql/copy-from-stdin.js'
import { splitStatements } from '../../sql/split.js'
import { splitCopyData } from '../../wire/client/copy-pieces.js'

export interface CopiedChange {
  readonly value: (text: string) => string
  /** Applied to the column names in a CSV header line. */
  readonly name: (text: string) => string
}

/**
 * Transforms each field of a COPY's data, keeping its format. Returns undefined for binary or
 * malformed data.
 */
export function transformCopyData(
  { sql, copyData }: Pick<Statement, 'sql' | 'copyData'>,
  change: CopiedChange,
): CopyData | undefined {
  const copy = copyIn(sql)
  const pieces = copyData && copy && copy.format !== 'binary' && splitCopyData(copyData, copy)
  if (!copy || !pieces || pieces.rows.flat().some((field) => hasBytes(field, copy)))
    return undefined
  const rows = pieces.rows.map((row, at) => {
    const other = at === 0 && copy.header !== 'no' ? change.name : change.value
    return row.map((field) => transformCopyField(field, copy, other))
  })
  return pieces.join(rows)
}

/** Whether a COPY's data can be transformed field by field. */
export function isReadableCopy(statement: Pick<Statement, 'sql' | 'copyData'>): boolean {
  const same = (text: string) => text
  return transformCopyData(statement, { value: same, name: same }) !== undefined
}

/** The COPY may follow other statements in the same text. */
function copyIn(sql: string): CopyFromStdin | undefined {
  const found = splitStatements(sql).find(({ text }) => isCopyFromStdin(text))
  return found && knownCopyFromStdin(found.text)
}

/**
 * Whether a field has byte escapes such as `\303`. Dumps never use them, and they may be parts of
 * multibyte characters.
 */
function hasBytes(field: string, { format }: CopyFromStdin): boolean {
  return format === 'text' && /(?<!\\)(?:\\\\)*\\[\dx]/.test(field)
}

function transformCopyField(
  field: string,
  copy: CopyFromStdin,
  change: CopiedChange['name'],
): string {
  const [, text = '', lineEnd = ''] = /^([\s\S]*?)(\r?)$/.exec(field) ?? []
  if (text === copy.nullText || text === '\\.') return field
  return (
    (copy.format === 'text' ? transformTextField : transformCsvField)(text, copy, change) + lineEnd
  )
}

function transformTextField(
  text: string,
  { delimiter }: CopyFromStdin,
  change: CopiedChange['name'],
): string {
  const value = text.replaceAll(
    /\\([\s\S])/g,
    (_, letter: string) => COPY_ESCAPES[letter] ?? letter,
  )
  return change(value)
    .replaceAll(/[\b\f\n\r\t\v\\]/g, escapeOf)
    .replaceAll(delimiter, `\\${delimiter}`)
}

function escapeOf(character: string): string {
  const letter = Object.keys(COPY_ESCAPES).find((one) => COPY_ESCAPES[one] === character)
  return `\\${letter ?? character}`
}

/** A partly quoted field is transformed together with its quotes, which the transformation preserves. */
function transformCsvField(
  text: string,
  copy: CopyFromStdin,
  change: CopiedChange['name'],
): string {
  const { quote, escape: escaper } = copy
  const isWhole = text.length > 1 && text.startsWith(quote) && text.endsWith(quote)
  if (!isWhole) return change(text)
  const value = text.slice(1, -1).replaceAll(escaper + quote, quote)
  return quote + change(value).replaceAll(quote, escaper + quote) + quote
}
