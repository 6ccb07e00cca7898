import { MASK, replacePasswords } from '../core/secret.js'
import { isSignificant, type Token, tokenize } from './lexer.js'
import { isDml } from './statement-classes.js'
import { statementKind } from './statement-kind.js'

export interface WrittenSecret {
  /** The option, setting or key that the secret is the value of, such as `PASSWORD`. */
  readonly option: string
  /** The text between the quotes, with escapes left as they are. */
  readonly text: string
  /** The opening and closing quotes. Both are empty for an unquoted value. */
  readonly quotes: readonly [string, string]
  /** Whether the secret is only part of a string, such as the password in a URL. */
  readonly isPart: boolean
  /** Whether the secret is part of table data, such as an inserted URL. */
  readonly isData: boolean
}

/**
 * Statements that define credentials. Every string in them is a secret, unless its option is in
 * ORDINARY_OPTION.
 */
const CREDENTIAL_STATEMENT = /^(?:CREATE|ALTER) (?:USER|ROLE|GROUP|SECRET|SERVER|SUBSCRIPTION)$/
const ORDINARY_OPTION =
  /^(?:type|provider|scope|region|endpoint|url_style|use_ssl|host|hostaddr|port|database|dbname|user|until|connection|server|version|chain|refresh|profile|verify_ssl|url_compatibility_mode)$/i
/** Statements with options that may be secret, as in `SET s3_secret_access_key = '...'`. */
const SETTING_STATEMENT = /^(?:SET|ATTACH|PRAGMA|CALL|ALTER SYSTEM|ALTER DATABASE)$/
const SECRET_OPTION =
  /(?:pass(?:word|wd|phrase)?|pwd|secret|token|credentials?|key|key_id|connection_string)$/i
/** In ATTACH, these options only name a secret that CREATE SECRET defined. */
const NAME_OF_SECRET = /^(?:meta_)?secret$/i
/**
 * Struct or MAP keys whose value is always a secret: an HTTP authorization header, or the key of an
 * encrypted Parquet file.
 */
const SECRET_KEY = /^(?:(?:proxy[-_])?authorization|footer_key_value)$/i
/** This pragma's arguments are a key's name and the key itself. */
const PARQUET_KEY = /^PRAGMA\s+add_parquet_key\b/i
/**
 * A key in the parameters of a URL or connection string, such as `?motherduck_token=...` or
 * `;AccountKey=...`.
 */
const PARAMETER_KEY = /(?<=[?&;])([\w-]*(?:token|secret|key|signature|sig))=(?!\$\{)([^\s&;'"]+)/gi
/** The credential in an HTTP header that is passed as text, such as `Authorization: Bearer ...`. */
const HEADER = /\b((authorization): *(?:bearer|basic|token) +)(?!\$\{)([^\s"']+)/gi
const BETWEEN = /^(?:=|=>|:|:=|to)$/i
const VALUES = new Set(['string', 'number', 'word', 'quoted-identifier', 'unterminated'])
/** The number of leading tokens used to determine a statement's kind. */
const HEAD_TOKENS = 100
/** Each level of dollar quotes is scanned again. A deeper body is scanned as a plain string. */
const BODY_DEPTH_MAX = 16
/**
 * Prefilters. A text can only contain a secret if it has both syntax that takes one and a word that
 * names one, which few statements do.
 */
const MAY_TAKE =
  /\b(?:create|alter|attach|set|set_config|pragma|call|pass\w*|pwd|authorization|footer_key_value)\b|:=|=>|:\/\//i
const MAY_HAVE = /pass|pwd|secret|token|credential|key|authorization|connection_string|:\/\//i

/**
 * Replaces the secrets in a SQL text. Syntax and option names decide what is a secret, not the
 * value, so a `password` column is data.
 */
export function replaceSecrets(sql: string, replace: (secret: WrittenSecret) => string): string {
  return replaceAtDepth(sql, replace, 0)
}

function replaceAtDepth(sql: string, replace: Replace, depth: number): string {
  if (!MAY_TAKE.test(sql) || !MAY_HAVE.test(sql)) return sql
  const statements: Token[][] = [[]]
  for (const token of tokenize(sql)) {
    statements.at(-1)?.push(token)
    if (token.text === ';') statements.push([])
  }
  return statements.flatMap((tokens) => replaceInStatement(tokens, replace, depth)).join('')
}

/** Replaces the secrets in a SQL text with `***`. */
export function redactSecrets(sql: string): string {
  return replaceSecrets(sql, ({ isPart }) => (isPart ? MASK : `'${MASK}'`))
}

const NOT_PART = { isPart: false, isData: false } as const

type Replace = (secret: WrittenSecret) => string

function replaceInStatement(
  tokens: readonly Token[],
  replace: Replace,
  depth: number,
): readonly string[] {
  const significant = tokens.filter(isSignificant)
  const head = significant.slice(0, HEAD_TOKENS)
  const sql = head.map(({ text }) => text).join(' ')
  const kind = statementKind(sql)
  const isSecret = chooseSecretDetector(kind, sql, significant)
  const isData = isDml(kind)
  const options = new Map<Token, string>()
  for (const [at, token] of significant.entries())
    if (isSecret(significant, at)) options.set(token, getPrecedingOptionName(significant, at))
  return tokens.map((token) => {
    const option = options.get(token)
    if (option === undefined) return replaceSecretsInToken(token, replace, { isData, depth })
    const { text, quotes } = splitQuotesFromText(token)
    return isRealSecret(text) ? replace({ ...NOT_PART, option, text, quotes }) : token.text
  })
}

/** Returns the predicate that detects secrets in this kind of statement. */
function chooseSecretDetector(
  kind: string,
  sql: string,
  statement: readonly Token[],
): (tokens: readonly Token[], at: number) => boolean {
  if (CREDENTIAL_STATEMENT.test(kind) || PARQUET_KEY.test(sql)) {
    const open = statement.findIndex(({ text }) => text === '(')
    return (tokens, at) => isCredential(tokens, at, open >= 0 && at > open)
  }
  if (kind === 'ATTACH')
    return (tokens, at) =>
      isSecretValue(tokens, at) && !NAME_OF_SECRET.test(getPrecedingOptionName(tokens, at))
  // In other statements, `password` is an application column and its values are data.
  return SETTING_STATEMENT.test(kind) ? isSecretValue : isNamedSecret
}

/**
 * Detects secrets in any statement: `ALTER USER` inside a function, `password := '...'`, or a
 * request's `'Authorization': '...'`.
 */
function isNamedSecret(tokens: readonly Token[], at: number): boolean {
  if (tokens[at]?.kind !== 'string') return false
  const before = tokens[at - 1]?.text ?? ''
  if (isSetConfig(tokens, at)) return isSecretValue(tokens, at)
  if (/^(?::=|=>)$/.test(before)) return isSecretValue(tokens, at)
  if (before === ':') return SECRET_KEY.test(getPrecedingOptionName(tokens, at))
  return /^password$/i.test(before)
}

function replaceSecretsInToken(
  { kind, text }: Token,
  replace: Replace,
  { isData, depth }: { readonly isData: boolean; readonly depth: number },
): string {
  if (kind !== 'string' && kind !== 'unterminated') return text
  // The body of a DO block or function is itself SQL.
  const body = /^(\$\w*\$)([\s\S]*)\1$/.exec(text)
  if (body && depth < BODY_DEPTH_MAX)
    return `${body[1]}${replaceAtDepth(body[2] ?? '', replace, depth + 1)}${body[1]}`
  if (!/[=@]|authorization:/i.test(text)) return text
  const part = (option: string, value: string) =>
    isRealSecret(value)
      ? replace({ option, text: value, quotes: ['', ''], isPart: true, isData })
      : value
  return replacePasswords(text, part)
    .replace(
      PARAMETER_KEY,
      (_, option: string, value: string) => `${option}=${part(option, value)}`,
    )
    .replace(
      HEADER,
      (_, before: string, option: string, value: string) => before + part(option, value),
    )
}

/** Whether a value is a real secret: not empty, not a placeholder, and not already masked. */
function isRealSecret(text: string): boolean {
  return text !== '' && text !== MASK && !/^\$\{[^{}]*\}$/.test(text)
}

function isCredential(tokens: readonly Token[], at: number, isInParentheses: boolean): boolean {
  const token = tokens[at]
  // The keys of a MAP are names.
  if (tokens[at + 1]?.text === ':') return false
  if (token?.kind === 'string' || token?.kind === 'unterminated')
    return !ORDINARY_OPTION.test(getPrecedingOptionName(tokens, at))
  // An unquoted value only counts inside the parentheses. Before them, the word after SECRET is the
  // secret's name.
  return isInParentheses && isSecretValue(tokens, at)
}

function isSecretValue(tokens: readonly Token[], at: number): boolean {
  const token = tokens[at]
  if (!token || !VALUES.has(token.kind) || /^(?:null|to)$/i.test(token.text)) return false
  return SECRET_OPTION.test(getPrecedingOptionName(tokens, at))
}

/** The name of the option whose value this token is. */
function getPrecedingOptionName(tokens: readonly Token[], at: number): string {
  const before = tokens[at - 1]?.text ?? ''
  const isBetween = BETWEEN.test(before) || isSetConfig(tokens, at)
  const name = isBetween ? (tokens[at - 2]?.text ?? '') : before
  return name.replaceAll(/^["']|["']$/g, '')
}

/** Whether a token is the value in `set_config('name', 'value', false)`. */
function isSetConfig(tokens: readonly Token[], at: number): boolean {
  return tokens[at - 1]?.text === ',' && tokens[at - 4]?.text.toLowerCase() === 'set_config'
}

function splitQuotesFromText({ text }: Token): Pick<WrittenSecret, 'text' | 'quotes'> {
  const [, open = ''] = /^(\$\w*\$|(?:[a-z]|u&)?['"])/i.exec(text) ?? []
  const close = open.replace(/^[^'"$]+/, '')
  const isClosed = text.length >= open.length + close.length && text.endsWith(close)
  const end = isClosed ? text.length - close.length : text.length
  return { text: text.slice(open.length, end), quotes: [open, isClosed ? close : ''] }
}
