import {
  identifierName,
  isDml,
  mayChangeRows,
  significantTokens,
  splitAtCommas,
  splitStatements,
  statementKind,
  type Token,
} from '../../src/building-blocks.js'

/** A metadata table that a statement names. `prefix` is its qualifier, including the final dot. */
export interface QualifiedTable {
  readonly prefix: string
  readonly table: string
}

export interface MetadataStatement {
  readonly kind: string
  readonly tables: readonly QualifiedTable[]
  /** The table that the statement writes to. Undefined if it only reads. */
  readonly target: QualifiedTable | undefined
  /** The numbers with which the rows of an INSERT begin. Other first values are NaN. */
  readonly leadingNumbers?: readonly number[]
}

const TABLE_WRITES = /^(?:CREATE|DROP|ALTER) TABLE$/

export function parseMetadataStatements(sql: string): readonly MetadataStatement[] {
  return splitStatements(sql).map(({ text }) => {
    const kind = statementKind(text)
    if (!text.includes('ducklake_')) return { kind, tables: [], target: undefined }
    return readStatement(kind, significantTokens(text))
  })
}

function readStatement(kind: string, tokens: readonly Token[]): MetadataStatement {
  const found = tokens.flatMap((_, at) => readTableReference(tokens, at) ?? [])
  const tables = found.map(({ ref }) => ref)
  const isExport = kind === 'COPY' && tokens.some(({ text }) => /^to$/i.test(text))
  const writes = (mayChangeRows(kind) && !isExport) || TABLE_WRITES.test(kind)
  const verb = tokens.findIndex(({ text }) => isDml(text.toUpperCase()))
  const written = writes ? found.find(({ at }) => at > verb) : undefined
  const leadingNumbers = kind === 'INSERT' ? listLeadingNumbers(tokens) : undefined
  return { kind, tables, target: written?.ref, leadingNumbers }
}

function listLeadingNumbers(tokens: readonly Token[]): readonly number[] {
  const values = tokens.findIndex(({ text }) => /^values$/i.test(text))
  if (values < 0) return [Number.NaN]
  return splitAtCommas(tokens.slice(values + 1)).map(([, first]) => Number(first?.text))
}

/** Returns the table named at a token. A name followed by a dot only qualifies a column. */
function readTableReference(tokens: readonly Token[], at: number) {
  const name = readIdentifier(tokens[at])
  if (name === undefined || !name.startsWith('ducklake_')) return undefined
  if (tokens[at + 1]?.text === '.') return undefined
  let from = at
  while (tokens[from - 1]?.text === '.' && readIdentifier(tokens[from - 2]) !== undefined) from -= 2
  const prefix = tokens.slice(from, at).map(({ text }) => text)
  return { at, ref: { prefix: prefix.join(''), table: name } }
}

function readIdentifier(token: Token | undefined): string | undefined {
  if (token?.kind === 'quoted-identifier') return identifierName(token.text)
  return token?.kind === 'word' || token?.kind === 'placeholder' ? token.text : undefined
}
