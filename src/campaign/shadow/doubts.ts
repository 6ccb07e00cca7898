import { identifierName } from '../../sql/identifiers.js'
import { significantTokens } from '../../sql/lexer.js'
import { splitStatements } from '../../sql/split.js'
import { isRead } from '../../sql/statement-kind.js'

const NAME = String.raw`((?:"(?:[^"]|"")+"|[\w$]+)(?:\s*\.\s*(?:"(?:[^"]|"")+"|[\w$]+))*)`
const WRITES = new RegExp(
  String.raw`\b(?:insert\s+into|update|delete\s+from|merge\s+into|copy|truncate(?:\s+table)?|(?:create|alter|drop)\s+(?:\w+\s+)*?table)\s+(?:only\s+|if\s+(?:not\s+)?exists\s+)*${NAME}`,
  'gi',
)

/** Statements that change no table. */
const HARMLESS =
  /^\s*(?:begin|start|commit|end|rollback|abort|set|reset|show|savepoint|release|discard|deallocate|prepare|listen|unlisten|close|fetch|declare|explain)\b/i

const COPIES_OUT = /^\s*copy\s[^;(]+(?:\([^;()]*\))?\s*to\s+stdout\b[^;]*;?\s*$/i

/** The tables that a statement changes; undefined where its text does not tell. */
export function tablesChanged(sql: string): readonly string[] | undefined {
  if (COPIES_OUT.test(sql)) return []
  const names = [...sql.matchAll(WRITES)].map(([, name = '']) => lastPart(name))
  if (names.length > 0) return names
  const isHarmless = splitStatements(sql).every(({ text }) => HARMLESS.test(text) || isRead(text))
  return isHarmless ? [] : undefined
}

function lastPart(name: string): string {
  return identifierName(name.slice(name.lastIndexOf('.') + 1).trim()).toLowerCase()
}

/** Why the candidate may have other rows than today's server. A difference in a doubtful table proves nothing by itself. */
export class Doubts {
  private readonly byTable = new Map<string, string>()
  private aboutAll: string | undefined

  /** For what these statements change, or for everything without them. */
  add(because: string, texts?: readonly string[]): void {
    const changed = texts?.map(tablesChanged) ?? [undefined]
    if (changed.includes(undefined)) this.aboutAll ??= because
    for (const name of changed.flatMap((names) => names ?? []))
      if (!this.byTable.has(name)) this.byTable.set(name, because)
  }

  addTable(name: string, because: string): void {
    this.byTable.set(name.toLowerCase(), because)
  }

  about(sql: string): string | undefined {
    if (this.aboutAll !== undefined) return this.aboutAll
    if (this.byTable.size === 0) return undefined
    for (const { text, kind } of significantTokens(sql)) {
      if (kind !== 'word' && kind !== 'quoted-identifier') continue
      const because = this.byTable.get(identifierName(text).toLowerCase())
      if (because !== undefined) return because
    }
    return undefined
  }

  get any(): string | undefined {
    return this.aboutAll ?? [...this.byTable.values()][0]
  }

  /** A sentence for each table, for the report. */
  get all(): readonly string[] {
    const tables = [...this.byTable].map(([name, because]) => `${name}: ${because}`)
    return this.aboutAll === undefined ? tables : [`all tables: ${this.aboutAll}`, ...tables]
  }
}
