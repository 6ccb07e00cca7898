import { readEffects } from '../../../sql/effects.js'
import { normalizeIdentifier } from '../../../sql/identifiers.js'
import { significantTokens, type Token, wordOf } from '../../../sql/lexer.js'
import type { ObjectKind } from '../../../sql/names/object-names.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { readTarget } from '../../../sql/statement-target.js'
import { getSharedStatementReader } from '../../../targets/containment/reader.js'

/** The ways in which a script can add to another script's table, in the order in which they run. */
export const ADDITIONS = ['columns', 'rows', 'index'] as const
type Addition = (typeof ADDITIONS)[number]

/** What a script does to named objects. Names are in lower case, as `orders` or `sales.orders`. */
export interface ScriptObjects {
  /** The objects that it leaves behind, each with the words of the statements that define it. */
  readonly creates: Map<string, readonly string[]>
  /** The objects that must not exist before it runs. */
  readonly claims: Set<string>
  /** The objects of other scripts that it uses. */
  readonly needs: Set<string>
  readonly additions: Map<string, Addition>
  readonly words: Set<string>
  /** It queries a table or has parameters, so it is more than a setup. */
  hasQueries: boolean
  /** It drops or renames an object or column of another script. */
  isDestructive: boolean
}

type KindsByName = ReadonlyMap<string, ReadonlySet<ObjectKind>>

const KINDS: Readonly<Record<string, ObjectKind>> = {
  TABLE: 'table',
  VIEW: 'table',
  TYPE: 'type',
  DOMAIN: 'type',
  MACRO: 'function',
  FUNCTION: 'function',
  SEQUENCE: 'sequence',
  SCHEMA: 'schema',
}

/** Finds what each script creates, and what it needs from the others. */
export async function readScriptObjects<Script extends { readonly statements: readonly string[] }>(
  scripts: readonly Script[],
): Promise<readonly (Script & ScriptObjects)[]> {
  const known = new Map<string, Set<ObjectKind>>()
  for (const sql of scripts.flatMap(({ statements }) => statements)) {
    const { kind, created } = readChange(sql)
    if (kind) for (const name of created) known.set(name, new Set(known.get(name)).add(kind))
  }
  const all: (Script & ScriptObjects)[] = []
  for (const script of scripts)
    all.push({ ...script, ...(await readScript(script.statements, known)) })
  return all
}

/** The objects that these statements create, even if they drop them later. */
export function listCreatedNames(statements: readonly string[]): ReadonlySet<string> {
  return new Set(statements.flatMap((sql) => readChange(sql).created))
}

/** Whether one of two scripts would fail after the other, because both create the same object. */
export function areRivals(one: ScriptObjects, other: ScriptObjects): boolean {
  return [...one.claims].some((name) => other.claims.has(name))
}

async function readScript(
  statements: readonly string[],
  known: KindsByName,
): Promise<ScriptObjects> {
  const script: ScriptObjects = {
    creates: new Map(),
    claims: new Set(),
    needs: new Set(),
    additions: new Map(),
    words: new Set(),
    hasQueries: false,
    isDestructive: false,
  }
  const own = listCreatedNames(statements)
  /** The names whose origin is decided. */
  const settled = new Set<string>()
  for (const sql of statements) {
    const tokens = significantTokens(sql)
    const change = readChange(sql)
    const [target = ''] = change.names
    if (/^CREATE(?!.* (?:REPLACE|EXISTS))/.test(change.head) && change.kind && !settled.has(target))
      script.claims.add(target)
    // A script often starts by dropping what an earlier run has left.
    const isCleanup = /^DROP/.test(change.head) && (/EXISTS/.test(change.head) || own.has(target))
    if (change.kind && (isCleanup || change.head.startsWith('CREATE'))) settled.add(target)
    for (const at of isCleanup ? [] : tokens.keys()) {
      const name = readNamesAt(tokens, at).find((one) => known.has(one))
      if (name === undefined || settled.has(name)) continue
      if (!(await isObjectAt(sql, at, known.get(name)))) continue
      script.needs.add(name)
      settled.add(name)
    }
    for (const name of change.created) settled.add(name)
    recordStatement(script, { sql, tokens, change })
  }
  return script
}

function recordStatement(
  script: ScriptObjects,
  { sql, tokens, change }: { sql: string; tokens: readonly Token[]; change: Change },
): void {
  const { creates, needs, additions } = script
  const kind = statementKind(sql)
  const words = tokens.flatMap((token, at) =>
    token.kind === 'string' ? [] : readNamesAt(tokens, at),
  )
  for (const word of words) script.words.add(word)
  script.hasQueries ||=
    (kind === 'SELECT' && words.includes('from') && !endsLoad(words)) ||
    (!change.kind && tokens.some(({ text }) => /^(?:\$\d+|\?)$/.test(text)))
  const before = creates.get(change.names[0] ?? '')
  for (const name of change.removed) creates.delete(name)
  const isAltered = kind === 'ALTER TABLE' && before && change.removed.length === 0
  for (const name of isAltered ? change.names : change.created)
    creates.set(name, [...(before ?? []), ...words])
  const table = (kind === 'CREATE INDEX' ? words : change.names).find((name) => needs.has(name))
  if (table === undefined) return
  script.isDestructive ||=
    change.kind !== undefined && tokens.some((token) => /^(?:DROP|RENAME)$/.test(wordOf(token)))
  const addition = classifyAddition(kind, sql)
  if (addition && !additions.has(table)) additions.set(table, addition)
}

/** A load often ends by setting a sequence, or by counting the rows of its tables. */
function endsLoad(words: readonly string[]): boolean {
  const isWholeTable = !words.some((word) => /^(?:where|join|group|over|distinct)$/.test(word))
  return words.includes('setval') || (words.includes('count') && isWholeTable)
}

function classifyAddition(kind: string, sql: string): Addition | undefined {
  if (kind === 'CREATE INDEX') return 'index'
  if (kind.startsWith('ALTER')) return 'columns'
  return /^(?:INSERT|COPY)$/.test(kind) && readEffects(sql).writes.length > 0 ? 'rows' : undefined
}

/** The object that a statement defines or writes. Each list has one object's names, as from `readNamesAt`. */
interface Change {
  readonly head: string
  /** Undefined unless the statement is DDL. */
  readonly kind?: ObjectKind
  readonly names: readonly string[]
  readonly created: readonly string[]
  readonly removed: readonly string[]
}

function readChange(sql: string): Change {
  const [write] = readEffects(sql).writes
  const head = readTarget(sql)?.head ?? ''
  const names = head && write ? listSpellings(write.text) : []
  const kind = /^(?:CREATE|ALTER|DROP)/.test(head) ? KINDS[write?.type ?? ''] : undefined
  const change = { head, kind, names, created: [], removed: [] }
  if (!kind) return change
  if (write?.renamed)
    return { ...change, created: listSpellings(write.renamed.text), removed: names }
  if (write?.action === 'create') return { ...change, created: names }
  return write?.action === 'drop' ? { ...change, removed: names } : change
}

function listSpellings(name: string): readonly string[] {
  const tokens = significantTokens(name)
  return readNamesAt(tokens, tokens.length - 1)
}

/** The name that ends at a token, first with its schema if it has one, and then without. */
function readNamesAt(tokens: readonly Token[], at: number): readonly string[] {
  const token = tokens[at]
  if (token?.kind === 'string' && /^(?:NEXT|CURR|SET)VAL$/.test(wordOf(tokens[at - 2])))
    return listSpellings(token.text.slice(1, -1))
  if (token?.kind !== 'word' && token?.kind !== 'quoted-identifier') return []
  const name = normalizeIdentifier(token.text)
  const schema = tokens[at - 1]?.text === '.' ? normalizeIdentifier(tokens[at - 2]?.text) : 'main'
  return schema === 'main' || schema === 'public' ? [name] : [`${schema}.${name}`, name]
}

/** Tells an object from a column or alias of the same name. In SQL that does not parse, every name counts. */
async function isObjectAt(
  sql: string,
  at: number,
  kinds: ReadonlySet<ObjectKind> = new Set(),
): Promise<boolean> {
  if (kinds.has('table') && readTarget(sql)?.end === at + 1) return true
  if (kinds.has('schema') && /^(?:USE|SET)$/.test(statementKind(sql))) return true
  const { facts } = (await getSharedStatementReader()).read(sql)
  if (!facts) return true
  const name = facts.names.find(({ start, end }) => start <= at && at < end)
  return name !== undefined && kinds.has(at === name.end - 1 ? name.kind : 'schema')
}
