import { type Token, wordOf } from '../../sql/lexer.js'

/** One DuckDB type per line: its canonical name, then its aliases. */
const NAMES = `BOOLEAN BOOL LOGICAL
  TINYINT INT1
  SMALLINT INT2 SHORT INT16
  INTEGER INT INT4 SIGNED INT32
  BIGINT INT8 LONG INT64 OID
  HUGEINT INT128
  UTINYINT UINT8
  USMALLINT UINT16
  UINTEGER UINT32
  UBIGINT UINT64
  UHUGEINT UINT128
  FLOAT FLOAT4 REAL
  DOUBLE FLOAT8
  DECIMAL NUMERIC DEC
  BIGNUM VARINT
  VARCHAR CHAR BPCHAR TEXT STRING NVARCHAR CHARACTER
  BLOB BYTEA BINARY VARBINARY
  BIT BITSTRING
  TIMESTAMP DATETIME TIMESTAMP_US
  UUID GUID
  STRUCT ROW`

const WITHOUT_SYNONYMS = `DATE TIME TIMETZ TIME_NS TIMESTAMPTZ TIMESTAMP_S TIMESTAMP_MS TIMESTAMP_NS
  INTERVAL JSON ENUM GEOMETRY VARIANT MAP UNION NULL`

const CANONICAL: ReadonlyMap<string, string> = new Map(
  [...NAMES.split('\n'), ...WITHOUT_SYNONYMS.split(/\s+/)].flatMap((line) => {
    const names = line.trim().split(' ')
    return names.map((name) => [name, names[0] ?? name] as const)
  }),
)

/** Whether an upper-case word in a statement can only be the name of a type. */
export function isTypeWord(word: string): boolean {
  return CANONICAL.has(word) && word !== 'NULL' && word !== 'UNION' && word !== 'MAP'
}

/** A type found in a text, without sizes, labels and field names. */
export interface ParsedType {
  /** Examples: `DECIMAL`, `LIST`, `STRUCT`. A type that the case itself defines is named `of the case`. */
  readonly name: string
  readonly inside: readonly ParsedType[]
  readonly end: number
}

/**
 * Reads the type that starts at a token, treating an unknown name as a type defined by the case.
 * Returns undefined if the token is not a name.
 */
export function readType(tokens: readonly Token[], at: number): ParsedType | undefined {
  let type = readBase(tokens, at)
  while (type && tokens[type.end]?.text === '[') {
    const isArray = tokens[type.end + 1]?.kind === 'number'
    const end = type.end + (isArray ? 3 : 2)
    type = { name: isArray ? 'ARRAY' : 'LIST', inside: [type], end }
  }
  return type
}

function readBase(tokens: readonly Token[], at: number): ParsedType | undefined {
  const token = tokens[at]
  if (token?.kind !== 'word' && token?.kind !== 'quoted-identifier') return undefined
  // DuckDB also quotes the names of some built-in types, such as JSON.
  const word = token.text.replaceAll('"', '').toUpperCase()
  const name = CANONICAL.get(word) ?? 'of the case'
  const zoned = readTimeZoneSuffix(tokens, at + 1, name)
  if (zoned) return zoned
  const next = /^(?:PRECISION|VARYING)$/.test(wordOf(tokens[at + 1])) ? at + 2 : at + 1
  if (tokens[next]?.text !== '(') return { name, inside: [], end: next }
  return readBrackets(tokens, next, name)
}

/** Reads `TIMESTAMP WITH TIME ZONE` or `TIME WITHOUT TIME ZONE`. */
function readTimeZoneSuffix(
  tokens: readonly Token[],
  at: number,
  name: string,
): ParsedType | undefined {
  const words = [0, 1, 2].map((offset) => wordOf(tokens[at + offset])).join(' ')
  if (words === 'WITH TIME ZONE') return { name: `${name}TZ`, inside: [], end: at + 3 }
  return words === 'WITHOUT TIME ZONE' ? { name, inside: [], end: at + 3 } : undefined
}

/**
 * Reads a type's parentheses, which hold types for a MAP, fields for a STRUCT or UNION, and sizes
 * or labels otherwise.
 */
function readBrackets(tokens: readonly Token[], open: number, name: string): ParsedType {
  const inside: ParsedType[] = []
  const isNested = name === 'MAP' || name === 'STRUCT' || name === 'UNION'
  let at = open + 1
  while (at < tokens.length && tokens[at]?.text !== ')') {
    const type = isNested ? readType(tokens, name === 'MAP' ? at : at + 1) : undefined
    if (type) inside.push(type)
    at = type ? type.end : at + 1
    if (tokens[at]?.text === ',') at += 1
  }
  return { name, inside, end: at + 1 }
}

/** `LIST`, `LIST of STRUCT`, `STRUCT of DECIMAL` */
export function* listTypeEdges({ name, inside }: ParsedType): Generator<string> {
  yield name
  for (const part of inside) {
    yield `${name} of ${part.name}`
    if (part.inside.length > 0) yield* listTypeEdges(part)
  }
}
