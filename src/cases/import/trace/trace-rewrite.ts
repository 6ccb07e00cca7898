import { identifierName } from '../../../sql/identifiers.js'
import { isSignificant, type Token, tokenize } from '../../../sql/lexer.js'
import { rewriteSetConfig } from '../../../sql/set-config.js'
import { splitStatements } from '../../../sql/split.js'
import { statementKind } from '../../../sql/statement-kind.js'

/** Fixed values for the clock and the UUID generator, so that both sides get the same ones. */
export interface BoundValues {
  readonly nowUs: bigint
  /** Returns a different value for each call in a trace. */
  readonly nextUuid: () => string
}

const NOW = /^(?:now|get_current_timestamp|transaction_timestamp|current_timestamp)$/i
const UUID = /^(?:uuid|gen_random_uuid|uuidv4|uuidv7)$/i
const METADATA = /__ducklake_metadata_(\w+)/g

/** Replaces NOW() and UUID() by literals, and the metadata database and the schema `public` by placeholders. */
export function rewriteTracedSql(sql: string, values: BoundValues): string {
  const tokens = tokenize(sql)
  let text = ''
  for (let index = 0; index < tokens.length; index += 1) {
    const token = tokens[index]
    if (!token) break
    const call = isClockOrUuid(token) ? findEmptyCallEnd(tokens, index) : undefined
    const bound = bindVolatileValue(token, call !== undefined, values)
    text += bound ?? replaceNamesInToken(token, tokens[index + 1]?.text === '.')
    if (bound !== undefined && call !== undefined) index = call
  }
  return text
}

/** Replaces only the names. */
export function replaceTracedNames(sql: string): string {
  return tokenize(sql)
    .map((token, at, all) => replaceNamesInToken(token, all[at + 1]?.text === '.'))
    .join('')
}

export function hasVolatileValue(sql: string): boolean {
  return tokenize(sql).some(
    (token, at, all) =>
      isClockOrUuid(token) &&
      (/^current_timestamp$/i.test(token.text) || findEmptyCallEnd(all, at) !== undefined),
  )
}

function isClockOrUuid({ kind, text }: Token): boolean {
  return kind === 'word' && (NOW.test(text) || UUID.test(text))
}

function bindVolatileValue(token: Token, isCall: boolean, values: BoundValues): string | undefined {
  if (!isClockOrUuid(token)) return undefined
  if (isCall && UUID.test(token.text)) return `UUID '${values.nextUuid()}'`
  const isNow = isCall || /^current_timestamp$/i.test(token.text)
  return isNow ? `TIMESTAMPTZ '${formatTimestamp(values.nowUs)}'` : undefined
}

/** The index of the `)` if this token is a function called without arguments, as in `now()`. */
function findEmptyCallEnd(tokens: readonly Token[], index: number): number | undefined {
  const open = tokens.findIndex((token, at) => at > index && isSignificant(token))
  const close = tokens.findIndex((token, at) => at > open && isSignificant(token))
  return tokens[open]?.text === '(' && tokens[close]?.text === ')' ? close : undefined
}

function replaceNamesInToken(token: Token, isQualifier: boolean): string {
  if (token.kind === 'string')
    return token.text.replaceAll(METADATA, (_, lake) => formatDatabasePlaceholder(lake))
  if (token.kind !== 'word' && token.kind !== 'quoted-identifier') return token.text
  const name = identifierName(token.text)
  const isQuoted = token.kind === 'quoted-identifier'
  if (name === 'public' && (isQuoted || isQualifier)) return '${schema}'
  const lake = /^__ducklake_metadata_(\w+)$/.exec(name)?.[1]
  return lake === undefined ? token.text : formatDatabasePlaceholder(lake)
}

function formatDatabasePlaceholder(lake: string): string {
  const name = lake.toLowerCase().replaceAll(/[^a-z0-9_]/g, '_')
  return `\${db:${/^[a-z]/.test(name) ? name : `lake_${name}`}}`
}

/** Example: `2026-11-22 10:46:21.882000+00`. */
function formatTimestamp(timeUs: bigint): string {
  const seconds = new Date(Number(timeUs / 1_000_000n) * 1000).toISOString().slice(0, 19)
  const fraction = String(timeUs % 1_000_000n).padStart(6, '0')
  return `${seconds.replace('T', ' ')}.${fraction}+00`
}

const READS_FILES = /^(?:read_\w+|parquet_\w+|glob)$/i
const UNREPLAYABLE_CALLS: readonly (readonly [RegExp, string])[] = [
  [/^duckdb_secrets$/i, 'reads the client’s secrets'],
  [READS_FILES, 'reads data files that are not in the recording'],
  [/^(?:version|to_regclass|pg_\w+)$/i, 'reads PostgreSQL system information'],
]
const UNREPLAYABLE_WORDS: readonly (readonly [RegExp, string])[] = [
  [/^ctid$/i, 'uses PostgreSQL’s row addresses (ctid)'],
  [/^(?:pg_\w+|information_schema)$/i, 'reads PostgreSQL system information'],
]
const UNREPLAYABLE_KINDS: Readonly<Record<string, string>> = {
  COPY: 'copies rows or files that are not in the recording',
  DISCARD: 'resets a PostgreSQL connection',
  LOAD: 'loads an extension on the client',
  INSTALL: 'loads an extension on the client',
}
/** Objects that belong to the whole server. A replay must neither create nor drop them. */
const SERVER_WIDE =
  /^(?:create|drop|alter) (?:database|role|user|group|tablespace|system|extension|server|publication|subscription)$/i
const SHARED_CATALOG = 'reads the catalog of the whole server'
const OUTSIDE_THE_CASE = 'changes objects outside the schema of the case'

/**
 * Why this statement cannot be replayed without its original client. `hasData`: the rows of a COPY
 * were recorded. `hasLocalFiles`: its paths refer to this machine, as in a script.
 */
export function explainUnreplayable(
  sql: string,
  { hasData = false, hasLocalFiles = false } = {},
): string | undefined {
  const tokens = tokenize(sql).filter(isSignificant)
  const kind = statementKind(sql)
  const byKind =
    hasData || (hasLocalFiles && kind === 'COPY') ? undefined : UNREPLAYABLE_KINDS[kind]
  if (byKind !== undefined || rewriteSetConfig(sql)) return byKind
  const [first, second] = tokens.map(({ text }) => text)
  if (SERVER_WIDE.test(`${first} ${second}`)) return OUTSIDE_THE_CASE
  for (const [index, token] of tokens.entries()) {
    if (token.kind !== 'word' || (hasLocalFiles && READS_FILES.test(token.text))) continue
    const rules = tokens[index + 1]?.text === '(' ? UNREPLAYABLE_CALLS : UNREPLAYABLE_WORDS
    const reason = rules.find(([pattern]) => pattern.test(token.text))?.[1]
    if (reason === undefined) continue
    // DuckDB has these views too, but they list more than the case's own objects, under other names.
    return hasLocalFiles && /^information_schema$/i.test(token.text) ? SHARED_CATALOG : reason
  }
  return undefined
}

export function splitStatementTexts(sql: string): readonly string[] {
  return splitStatements(sql).map((slice) => slice.text)
}
