import { normalizeIdentifier } from '../sql/identifiers.js'
import { significantTokens, type Token, wordOf } from '../sql/lexer.js'

const NOT_SAVED = /^\s*attach\b[\s\S]*\b(?:hidden|encryption_key)\b/i

/**
 * Tracks the hidden and encrypted databases that are attached. A snapshot cannot record how they
 * were attached, and DuckDB does not list the hidden ones.
 */
export class UnsavedDatabases {
  /** A database without an alias is stored as undefined, and is never removed. */
  private readonly aliases = new Set<string | undefined>()

  get hasAny(): boolean {
    return this.aliases.size > 0
  }

  /** Call it after each statement that succeeds. */
  track(sql: string): void {
    if (NOT_SAVED.test(sql)) {
      const tokens = significantTokens(sql)
      const alias = tokens.find((_, at) => wordOf(tokens[at - 1]) === 'AS')
      this.aliases.add(alias && toKey(alias))
    } else if (/^\s*detach\b/i.test(sql)) {
      const alias = significantTokens(sql).findLast(({ text }) => text !== ';')
      if (alias) this.aliases.delete(toKey(alias))
    }
  }
}

function toKey({ text }: Token): string {
  return normalizeIdentifier(text)
}
