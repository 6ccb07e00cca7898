import { readAttach } from '../../../sql/attach.js'
import { readEffects } from '../../../sql/effects.js'
import { listIdentifiers, normalizeIdentifier } from '../../../sql/identifiers.js'
import { significantTokens } from '../../../sql/lexer.js'
import { readsExternalData } from '../../../sql/read-paths.js'
import { rewriteSetConfig } from '../../../sql/set-config.js'
import { findExtensionSetting } from '../../../sql/setting.js'
import { mayChangeRows } from '../../../sql/statement-classes.js'
import { isQuery, statementKind } from '../../../sql/statement-kind.js'
import { readTarget } from '../../../sql/statement-target.js'

/** What a statement would have changed. Names are unqualified and in lower case. */
export type Effect =
  /** It changes the rows or the definition of one object. */
  | { readonly kind: 'load' | 'write' | 'attach' | 'change'; readonly object: string }
  /** `isRelation`: it is a table or view, which may replace another one without an error. */
  | { readonly kind: 'definition'; readonly object: string; readonly isRelation: boolean }
  | { readonly kind: 'default'; readonly object: string; readonly column: string }
  | { readonly kind: 'trigger'; readonly object: string; readonly events: readonly string[] }
  /** It defines a function that writes. */
  | { readonly kind: 'function'; readonly object: string; readonly words: readonly string[] }
  /** A query that has an effect only if one of these functions does. */
  | {
      readonly kind: 'call'
      readonly functions: readonly string[]
      readonly words: readonly string[]
    }
  /** It changes the tables among its words, or anything if it names none. */
  | { readonly kind: 'code'; readonly words: readonly string[] }
  /** It changes a setting of an extension, which may select the engine. */
  | { readonly kind: 'setting'; readonly name: string }
  | { readonly kind: 'import' | 'anything' }

const ANYTHING: Effect = { kind: 'anything' }
const WRITES =
  /\b(?:insert\s+into|update\s+(?:\S+\s+){1,3}set|delete\s+from|merge\s+into|truncate|execute|perform|call|copy|set_config|nextval|create\s+(?:trigger|rule))\b/i
const IMPORTS =
  /^\.import\s.*\s"?(\w+)"?\s*$|\bducklake_add_data_files\s*\([^,]{0,1000},\s*'([^']*)'/i
const WORDS_MAX = 1_000

/** Returns undefined for a statement that only reads, or only defines what fails loudly if it is missing. */
export function readEffect(written: string): Effect | undefined {
  const sql = written.replace(/^\\(?=copy)/i, '')
  const kind = statementKind(sql)
  const imported = IMPORTS.exec(sql)
  if (imported) return { kind: 'load', object: normalizeIdentifier(imported[1] ?? imported[2]) }
  const [setting] = (rewriteSetConfig(sql) ?? [sql]).flatMap(
    (one) => findExtensionSetting(one) ?? [],
  )
  if (setting) return { kind: 'setting', name: setting }
  if (kind === 'IMPORT') return { kind: 'import' }
  if (kind === 'ATTACH') return { kind: 'attach', object: findAlias(sql) }
  if (kind === 'DO') return WRITES.test(sql) ? describeCode(sql) : undefined
  if (kind === 'CALL' || kind === 'EXECUTE') return describeCode(sql)
  if (kind === 'PREPARE' || kind === 'DECLARE')
    return { kind: 'definition', object: readEffects(sql).writes[0]?.name ?? '', isRelation: false }
  if (mayChangeRows(kind)) return readWrite(sql, kind)
  if (isQuery(sql) && kind !== 'PRAGMA') return readCalls(sql)
  return /^(?:FETCH|EXPORT)$/.test(kind) ? undefined : readSchemaChange(sql, kind)
}

/** The effect of code that goldeneye cannot follow. */
export function describeCode(sql: string): Effect {
  return { kind: 'code', words: listWords(sql) }
}

function readWrite(sql: string, kind: string): Effect | undefined {
  const { writes, writesAnything } = readEffects(sql)
  const [object, ...others] = writes.flatMap(({ type, name }) => (type === 'TABLE' ? name : []))
  if (object === undefined && !writesAnything) return undefined
  if (object === undefined || others.length > 0 || (kind === 'TRUNCATE' && writesAnything))
    return describeCode(sql)
  // dbt inserts the rows of a seed as parameters, and ends the logged statement with three dots.
  const isLoad = kind === 'COPY' || readsExternalData(sql) || sql.endsWith('...')
  return { kind: isLoad ? 'load' : 'write', object }
}

function readCalls(sql: string): Effect | undefined {
  if (/\bset_config\s*\(/i.test(sql)) return ANYTHING
  const [written] = readEffects(sql).writes
  if (written)
    return written.type === 'SEQUENCE'
      ? { kind: 'change', object: written.name }
      : describeCode(sql)
  const functions = significantTokens(sql).flatMap(({ kind, text }, at, all) =>
    kind !== 'operator' && all[at + 1]?.text === '(' ? normalizeIdentifier(text) : [],
  )
  return functions.length > 0 ? { kind: 'call', functions, words: listWords(sql) } : undefined
}

function readSchemaChange(sql: string, kind: string): Effect {
  const { name: object, head = '' } = readTarget(sql) ?? {}
  if (/^CREATE (?:CONSTRAINT|TRIGGER|RULE)$/.test(kind)) return readTrigger(sql)
  if (object === undefined || kind === 'ALTER SYSTEM') return ANYTHING
  if (/^CREATE (?:FUNCTION|PROCEDURE)$/.test(kind) && WRITES.test(sql))
    return { kind: 'function', object, words: listWords(sql) }
  if (kind.startsWith('CREATE')) {
    const isRelation = /\b(?:TABLE|VIEW)\b/.test(head)
    return isRelation && readsExternalData(sql)
      ? { kind: 'load', object }
      : { kind: 'definition', object, isRelation }
  }
  const column = /\bALTER\s+(?:COLUMN\s+)?(\S+)\s+(?:SET\s+DEFAULT|ADD\s+GENERATED)\b/i.exec(
    sql,
  )?.[1]
  if (column) return { kind: 'default', object, column: normalizeIdentifier(column) }
  return { kind: 'change', object }
}

function readTrigger(sql: string): Effect {
  const words = listIdentifiers(sql)
  const marker = statementKind(sql) === 'CREATE RULE' ? 'to' : 'on'
  const events = words.slice(0, words.indexOf(marker)).map((word) => word.toUpperCase())
  return { kind: 'trigger', object: readEffects(sql).writes[1]?.name ?? '', events }
}

function findAlias(sql: string): string {
  const { path = '', alias } = readAttach(sql) ?? {}
  return alias ?? normalizeIdentifier(/([^/:.]*)[^/:]*$/.exec(path)?.[1])
}

/** Includes the words in strings, which may hold code or the names of tables. */
function listWords(sql: string): readonly string[] {
  return [...new Set(sql.toLowerCase().match(/[\p{L}_][\p{L}\w]*/gu))].slice(0, WORDS_MAX)
}
