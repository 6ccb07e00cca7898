import { normalizeIdentifier } from './identifiers.js'
import type { Token } from './lexer.js'
import { significantTokens, wordOf } from './lexer.js'
import { changesSetting, statementKind } from './statement-kind.js'

export interface Setting {
  /** GLOBAL, SESSION or LOCAL. */
  readonly scope: string | undefined
  readonly name: Token | undefined
  /** Whether `=` or TO follows the name. */
  readonly isAssigned: boolean
}

/** What DuckDB gets in place of a setting that only the server has. They have no effect. */
export const IDLE_SETTINGS = {
  SET: 'SET VARIABLE goldeneye_setting = NULL',
  RESET: 'RESET VARIABLE goldeneye_setting',
} as const

/** Reads the start of a SET, RESET or PRAGMA statement. */
export function readSetting(tokens: readonly Token[]): Setting {
  const assigns = (at: number) => /^(?:=|to)$/i.test(tokens[at]?.text ?? '')
  const word = wordOf(tokens[1])
  const isScoped = /^(?:GLOBAL|SESSION|LOCAL)$/.test(word) && tokens.length > 2 && !assigns(2)
  const at = isScoped ? 2 : 1
  return { scope: isScoped ? word : undefined, name: tokens[at], isAssigned: assigns(at + 1) }
}

export function changesSearchPath(sql: string): boolean {
  const kind = statementKind(sql)
  if (!changesSetting(kind)) return false
  const { name } = readSetting(significantTokens(sql))
  return kind === 'USE' || /^(?:search_path|schema)$/.test(normalizeIdentifier(name?.text))
}

/** The name in a SET or RESET of a session's setting that has a dot, as those of PostgreSQL's extensions do. */
export function readExtensionSetting(tokens: readonly Token[]): string | undefined {
  const { scope } = readSetting(tokens)
  if (!/^(?:RE)?SET$/.test(wordOf(tokens[0])) || scope === 'GLOBAL') return undefined
  let end = scope ? 3 : 2
  while (tokens[end]?.text === '.') end += 2
  const name = tokens
    .slice(scope ? 2 : 1, end)
    .map(({ text }) => normalizeIdentifier(text))
    .join('')
  const isAlone = tokens.slice(0, -1).every(({ text }) => text !== ';')
  return isAlone && name.includes('.') ? name : undefined
}

/** See `readExtensionSetting`. */
export function findExtensionSetting(sql: string): string | undefined {
  return changesSetting(statementKind(sql))
    ? readExtensionSetting(significantTokens(sql))
    : undefined
}
