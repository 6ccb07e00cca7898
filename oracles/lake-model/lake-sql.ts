import { identifierName, significantTokens, type Token } from '../../src/building-blocks.js'

/** A statement as tokens. Positions are token indexes, and ranges exclude their end. */
export class LakeSql {
  readonly tokens: readonly Token[]

  constructor(readonly text: string) {
    this.tokens = significantTokens(text)
  }

  /** The token in upper case, or an empty string outside the statement. */
  word(at: number): string {
    return this.tokens[at]?.text.toUpperCase() ?? ''
  }

  /** Finds a sequence of upper-case tokens, such as `IF EXISTS`. Returns -1 if it is absent. */
  find(phrase: string, from = 0): number {
    const words = phrase.split(' ')
    return this.tokens.findIndex(
      (_, at) => at >= from && words.every((word, offset) => this.word(at + offset) === word),
    )
  }

  has(phrase: string): boolean {
    return this.find(phrase) >= 0
  }

  slice(from: number, to = this.tokens.length): string {
    const [first, last] = [this.tokens[from], this.tokens[to - 1]]
    return first && last ? this.text.slice(first.start, last.start + last.text.length) : ''
  }

  /** An identifier or the contents of a string, in lower case. */
  name(at: number): string {
    const { kind, text = '' } = this.tokens[at] ?? {}
    const name = kind === 'string' ? text.slice(1, -1).replaceAll("''", "'") : identifierName(text)
    return name.toLowerCase()
  }

  /** Reads `a.b.c`. */
  readPath(at: number): { readonly parts: readonly string[]; readonly end: number } {
    const parts = [this.name(at)]
    let end = at + 1
    for (; this.word(end) === '.'; end += 2) parts.push(this.name(end + 1))
    return { parts, end }
  }

  /** Reads the comma-separated list whose opening parenthesis is at `open`. */
  readList(open: number): { readonly items: readonly LakeSql[]; readonly end: number } {
    const items: LakeSql[] = []
    let [depth, start, at] = [1, open + 1, open + 1]
    for (; depth > 0 && at < this.tokens.length; at += 1) {
      const word = this.word(at)
      if (/^[([{]$/.test(word)) depth += 1
      if (/^[)\]}]$/.test(word)) depth -= 1
      if (depth > 1 || (depth === 1 && word !== ',')) continue
      if (at > start) items.push(new LakeSql(this.slice(start, at)))
      start = at + 1
    }
    return { items, end: at }
  }

  /** The lower-case names of the functions that it calls, without the prefix `ducklake_`. */
  listCalls(): readonly string[] {
    return this.tokens.flatMap(({ kind }, at) =>
      kind === 'word' && this.word(at + 1) === '(' ? [this.name(at).replace(/^ducklake_/, '')] : [],
    )
  }
}

export interface Attachment {
  readonly path: string
  readonly alias: string
}

/** Reads `ATTACH 'ducklake:...' AS alias`. */
export function readAttachment(sql: LakeSql): Attachment | undefined {
  if (sql.word(0) !== 'ATTACH') return undefined
  const at = sql.find('AS')
  const path = sql.name(at - 1)
  return path.startsWith('ducklake:') ? { path, alias: sql.name(at + 1) } : undefined
}

/** Operations that can remove snapshots or files that an open transaction still needs. */
export const DESTRUCTIVE: readonly string[] = [
  'expire_snapshots',
  'cleanup_old_files',
  'delete_orphaned_files',
  'checkpoint',
]
const MAINTENANCE = [
  ...DESTRUCTIVE,
  'flush_inlined_data',
  'merge_adjacent_files',
  'rewrite_data_files',
]

/** Names the statement's maintenance operation. Maintenance must not change any table at any remaining snapshot. */
export function findMaintenance(sql: LakeSql): string | undefined {
  if (sql.word(sql.word(0) === 'FORCE' ? 1 : 0) === 'CHECKPOINT') return 'checkpoint'
  return sql.listCalls().find((name) => MAINTENANCE.includes(name))
}
