import { splitAtCommas } from './brackets.js'
import { identifierName, normalizeIdentifier } from './identifiers.js'
import { significantTokens, type Token } from './lexer.js'
import { splitStatements } from './split.js'
import { parseStringLiteral } from './string-value.js'

export type CopyFormat = 'text' | 'csv' | 'binary'

/** `COPY table (columns) FROM STDIN` with its options, or with PostgreSQL's defaults for its format. */
export interface CopyFromStdin {
  readonly table: string
  /** The columns as written in the statement. Empty means all columns. */
  readonly columns: readonly string[]
  readonly format: CopyFormat
  readonly delimiter: string
  readonly nullText: string
  /** `yes`: the first line is a header. `match`: it is a header and must match the column names. */
  readonly header: 'no' | 'yes' | 'match'
  readonly quote: string
  readonly escape: string
  /** Columns in which a quoted `nullText` is NULL, too. */
  readonly forceNull: ColumnChoice
  /** Columns in which `nullText` is never read as NULL. */
  readonly forceNotNull: ColumnChoice
}

export type ColumnChoice = ReadonlySet<string> | 'all'

/**
 * Invalid or unsupported COPY options. `sqlstate` is the code that PostgreSQL reports, or 0A000 for
 * options that goldeneye does not support.
 */
export class CopyOptionError extends Error {
  override readonly name = 'CopyOptionError'
  constructor(
    message: string,
    readonly sqlstate: '42601' | '22023' | '0A000',
  ) {
    super(message)
  }
}

export function hasCopyFromStdin(sql: string): boolean {
  return /\bstdin\b/i.test(sql) && splitStatements(sql).some(({ text }) => isCopyFromStdin(text))
}

/**
 * Like `parseCopyFromStdin`, but returns undefined instead of throwing for invalid or unsupported
 * options.
 */
export function knownCopyFromStdin(sql: string): CopyFromStdin | undefined {
  try {
    return parseCopyFromStdin(sql)
  } catch (error) {
    if (error instanceof CopyOptionError) return undefined
    throw error
  }
}

export function isCopyFromStdin(sql: string): boolean {
  return /^\s*(?:copy\b|--|\/\*)/i.test(sql) && findFromStdin(significantTokens(sql)) > 0
}

/** Undefined for any other statement. Throws CopyOptionError. */
export function parseCopyFromStdin(sql: string): CopyFromStdin | undefined {
  if (!isCopyFromStdin(sql)) return undefined
  const tokens = significantTokens(sql)
  const from = findFromStdin(tokens)
  const open = tokens.findIndex(({ text }, at) => text === '(' && at < from)
  const target = tokens.slice(1, open < 0 ? from : open)
  const columns = open < 0 ? [] : tokens.slice(open + 1, from - 1)
  const options = readOptions(tokens.slice(from + 2).filter(({ text }) => text !== ';'))
  return {
    table: target.map(({ text }) => text).join(''),
    columns: columns.filter(({ text }) => text !== ',').map(({ text }) => text),
    ...resolveCopyOptions(options),
  }
}

/** How the rows of a COPY are written. */
export type CopyLayout = Pick<
  CopyFromStdin,
  'format' | 'delimiter' | 'nullText' | 'header' | 'quote' | 'escape'
>

/** Reads the options after `TO STDOUT`. Returns undefined for invalid or unsupported ones. */
export function readCopyLayout(tokens: readonly Token[]): CopyLayout | undefined {
  try {
    const options = readOptions(tokens.filter(({ text }) => text !== ';'))
    // A reader cannot tell whether a value had to be quoted.
    return resolveCopyOptions(new Map([...options].filter(([name]) => name !== 'force_quote')))
  } catch (error) {
    if (error instanceof CopyOptionError) return undefined
    throw error
  }
}

/** Returns the index of FROM in `COPY ... FROM STDIN`, or -1 for any other statement. */
function findFromStdin(tokens: readonly Token[]): number {
  if (!/^copy$/i.test(tokens[0]?.text ?? '')) return -1
  return tokens.findIndex(
    ({ kind, text }, at) =>
      kind === 'word' && /^from$/i.test(text) && /^stdin$/i.test(tokens[at + 1]?.text ?? ''),
  )
}

type Option = readonly [name: string, value: readonly Token[]]

function readOptions(tokens: readonly Token[]): ReadonlyMap<string, readonly Token[]> {
  const words = /^with$/i.test(tokens[0]?.text ?? '') ? tokens.slice(1) : tokens
  if (words.some(({ kind, text }) => kind === 'word' && /^where$/i.test(text)))
    throw new CopyOptionError('COPY with WHERE is not supported', '0A000')
  if (words.length === 0) return new Map()
  const options =
    words[0]?.text === '(' ? parseOptionList(words.slice(1, -1)) : parseLegacyOptions(words)
  const given = new Map<string, readonly Token[]>()
  for (const [name, value] of options) {
    if (given.has(name))
      throw new CopyOptionError(`conflicting or redundant options: ${name}`, '42601')
    given.set(name, value)
  }
  return given
}

/** `(FORMAT csv, FORCE_NULL (a, b))` */
function parseOptionList(tokens: readonly Token[]): readonly Option[] {
  return splitAtCommas(tokens).map(([name, ...value]) => [readLowercaseName(name), value])
}

function readLowercaseName(token: Token | undefined): string {
  return normalizeIdentifier(token?.text)
}

/** Parses the syntax from before PostgreSQL 9.0: `CSV HEADER DELIMITER AS ';' FORCE NOT NULL a, b`. */
function parseLegacyOptions(tokens: readonly Token[]): readonly Option[] {
  const words = tokens.map(({ kind, text }) => (kind === 'word' ? text.toLowerCase() : ''))
  const options: Option[] = []
  for (let at = 0; at < tokens.length;) {
    const word = words[at] ?? ''
    if (word === 'csv' || word === 'binary') {
      options.push(['format', tokens.slice(at, at + 1)])
      at += 1
    } else if (word === 'header' || word === 'freeze') {
      options.push([word, []])
      at += 1
    } else if (word === 'force') {
      const start = at + (words[at + 1] === 'not' ? 3 : 2)
      let end = start + 1
      while (tokens[end]?.text === ',') end += 2
      const name = words[at + 1] === 'not' ? 'force_not_null' : `force_${words[at + 1]}`
      options.push([name, tokens.slice(start, end)])
      at = end
    } else {
      const value = at + (words[at + 1] === 'as' ? 2 : 1)
      if (tokens[value]?.kind !== 'string')
        throw new CopyOptionError(`syntax error at or near "${tokens[at]?.text}"`, '42601')
      options.push([word, tokens.slice(value, value + 1)])
      at = value + 1
    }
  }
  return options
}

const KNOWN = new Set([
  ...['format', 'freeze', 'delimiter', 'null', 'header', 'quote', 'escape', 'encoding'],
  ...['force_null', 'force_not_null', 'log_verbosity'],
])
/** Options in some PostgreSQL versions that change which rows or values are stored. */
const NOT_SUPPORTED = new Set(['default', 'on_error', 'reject_limit'])
const ONLY_CSV = ['quote', 'escape', 'force_null', 'force_not_null']

function resolveCopyOptions(given: ReadonlyMap<string, readonly Token[]>) {
  for (const name of given.keys()) {
    if (NOT_SUPPORTED.has(name))
      throw new CopyOptionError(`COPY with ${name.toUpperCase()} is not supported`, '0A000')
    if (!KNOWN.has(name)) throw new CopyOptionError(`option "${name}" not recognized`, '42601')
  }
  const format = formatOf(given.get('format'))
  const misplaced = [...given.keys()].find(
    (name) =>
      (format !== 'csv' && ONLY_CSV.includes(name)) ||
      (format === 'binary' && ['delimiter', 'null', 'header'].includes(name)),
  )
  if (misplaced !== undefined)
    throw new CopyOptionError(
      `cannot specify ${misplaced.toUpperCase()} in ${format} mode`,
      misplaced === 'delimiter' || misplaced === 'null' ? '42601' : '0A000',
    )
  checkEncoding(readOptionText(given.get('encoding')))
  const isCsv = format === 'csv'
  const quote = readSingleByteOption(given, 'quote', '"')
  return {
    format,
    delimiter: readSingleByteOption(given, 'delimiter', isCsv ? ',' : '\t'),
    nullText: readOptionText(given.get('null')) ?? (isCsv ? '' : '\\N'),
    header: parseHeaderOption(given.get('header')),
    quote,
    escape: readSingleByteOption(given, 'escape', quote),
    forceNull: parseColumnListOption(given.get('force_null')),
    forceNotNull: parseColumnListOption(given.get('force_not_null')),
  }
}

function formatOf(value: readonly Token[] | undefined): CopyFormat {
  const format = readOptionText(value)?.toLowerCase() ?? 'text'
  if (format === 'text' || format === 'csv' || format === 'binary') return format
  throw new CopyOptionError(`COPY format "${format}" not recognized`, '22023')
}

function checkEncoding(name: string | undefined): void {
  if (name === undefined || /^(?:utf-?8|unicode)$/i.test(name)) return
  throw new CopyOptionError(`COPY with the encoding ${name} is not supported`, '0A000')
}

function readSingleByteOption(
  given: ReadonlyMap<string, readonly Token[]>,
  name: string,
  otherwise: string,
) {
  const text = readOptionText(given.get(name)) ?? otherwise
  if (Buffer.byteLength(text) === 1) return text
  throw new CopyOptionError(`COPY ${name} must be a single one-byte character`, '0A000')
}

/** Without a value, the option is switched on. */
function parseHeaderOption(value: readonly Token[] | undefined): CopyFromStdin['header'] {
  if (value === undefined) return 'no'
  const text = readOptionText(value)?.toLowerCase() ?? 'true'
  if (text === 'match') return 'match'
  if (/^(?:true|on|1)$/.test(text)) return 'yes'
  if (/^(?:false|off|0)$/.test(text)) return 'no'
  throw new CopyOptionError('header requires a Boolean value or "match"', '42601')
}

/** `(a, b)`, `a, b` or `*` */
function parseColumnListOption(value: readonly Token[] | undefined): ColumnChoice {
  const tokens = (value ?? []).filter(({ text }) => !/^[(),]$/.test(text))
  return tokens.some(({ text }) => text === '*')
    ? 'all'
    : new Set(tokens.map(({ text }) => normalizeIdentifier(text)))
}

/** Reads an option value, which may be a string or a bare word. */
function readOptionText(value: readonly Token[] | undefined): string | undefined {
  const [token] = value ?? []
  if (!token) return undefined
  return token.kind === 'string' ? parseStringLiteral(token.text) : identifierName(token.text)
}
