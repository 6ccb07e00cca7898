import { loadModule, type Node, parseSync } from 'libpg-query'
import { appendAll } from '../../../core/long-lists.js'
import { findClosingBracket, iterateTopLevelIndexes } from '../../../sql/brackets.js'
import { getTokenEnd, significantTokens, type Token, tokenize } from '../../../sql/lexer.js'
import { applyTextEdits, type TextEdit } from '../../../sql/text-edits.js'

// Loading the parser is slow, so import this file only when there is a statement to parse.
await loadModule()

/** A statement in DuckDB's dialect, plus its PostgreSQL form if that differs. */
export interface DialectTexts {
  readonly sql: string
  readonly postgres?: string
}

/** The statements to run in place of one input statement, and the reasons why it or a part of it is skipped. */
export type Translation = readonly (DialectTexts | string)[]

export type Tag = Node extends infer One ? (One extends unknown ? keyof One : never) : never
export type NodeOf<T extends Tag> = Extract<Node, Readonly<Record<T, unknown>>>[T]

/** Unwraps a parse tree node if it has this tag. */
export function unwrapNode<T extends Tag>(tag: T, node: Node | undefined): NodeOf<T> | undefined {
  return (node as Readonly<Record<string, NodeOf<T>>> | undefined)?.[tag]
}

/** The tokens from index `from` up to, but not including, index `to`. */
export interface Range {
  readonly from: number
  readonly to: number
}

type Side = 'both' | 'duckdb' | 'postgres'

interface SidedEdit extends TextEdit {
  readonly side: Side
}

/** A statement parsed by PostgreSQL's parser, with the pending edits to its text. */
export class Source {
  private edits: SidedEdit[] = []
  /** Maps byte offsets, which the parser uses as locations, to token indexes. */
  private readonly byLocation = new Map<number, number>()

  private constructor(
    private readonly sql: string,
    readonly tokens: readonly Token[],
    readonly tree: Node,
  ) {
    let [bytes, end] = [0, 0]
    for (const [index, { start }] of tokens.entries()) {
      bytes += Buffer.byteLength(sql.slice(end, start))
      end = start
      this.byLocation.set(bytes, index)
    }
  }

  /** Parses one statement. Returns undefined if PostgreSQL rejects it, as it does DuckDB-only syntax. */
  static read(sql: string): Source | undefined {
    // PostgreSQL's lexer takes quadratic time on comments that open many others at once.
    const isSlow = ({ kind, text }: Token) => kind !== 'string' && /(?:\/\*){100}/.test(text)
    if (sql.includes('/*/*') && tokenize(sql).some(isSlow)) return undefined
    try {
      const [only, ...others] = parseSync(sql).stmts ?? []
      if (!only?.stmt || others.length > 0) return undefined
      return new Source(sql, significantTokens(sql), only.stmt)
    } catch {
      return undefined
    }
  }

  /** Converts a parse tree location to a token index. */
  at(location = 0): number {
    return this.byLocation.get(location) ?? this.tokens.length
  }

  /**
   * Finds the first matching word at or after `from`, outside brackets. Returns the token count if
   * there is none.
   */
  find(words: RegExp, from = 0): number {
    for (const at of iterateTopLevelIndexes(this.tokens, from))
      if (words.test(this.word(at))) return at
    return this.tokens.length
  }

  /** Returns the word or operator at this index in upper case, or an empty string for other tokens. */
  word(at: number): string {
    const token = this.tokens[at]
    return token?.kind === 'word' || token?.kind === 'operator' ? token.text.toUpperCase() : ''
  }

  /** Returns the comma-separated items inside the brackets that open at this index. */
  parts(open: number, close = findClosingBracket(this.tokens, open)): readonly Range[] {
    const commas = [...iterateTopLevelIndexes(this.tokens, open + 1, close)].filter(
      (at) => this.tokens[at]?.text === ',',
    )
    if (close <= open + 1) return []
    return [open, ...commas].map((before, at) => ({ from: before + 1, to: commas[at] ?? close }))
  }

  replace({ from, to }: Range, text: string, side: Side = 'both'): void {
    const [before, first, last] = [from - 1, from, to - 1].map((at) => this.tokens[at])
    if (!first || !last || to <= from) return
    // A deletion also removes the whitespace before it.
    const start = text === '' && before ? getTokenEnd(before) : first.start
    const end = getTokenEnd(last)
    // The new text supersedes earlier replacements inside its range.
    if (side === 'both' && text !== '')
      this.edits = this.edits.filter(
        (edit) => edit.start < start || edit.end > end || edit.start === edit.end,
      )
    this.edits.push({ start, end, text, side })
  }

  /** Removes the parts of a list that are not kept, each with one comma. */
  removeParts(parts: readonly Range[], isKept: readonly boolean[], side: Side = 'both'): void {
    const first = isKept.indexOf(true)
    for (const [at, { from, to }] of parts.entries()) {
      const range = at < first ? { from, to: to + 1 } : { from: from - (at === 0 ? 0 : 1), to }
      if (isKept[at] === false) this.replace(range, '', side)
    }
  }

  /** Inserts text directly after the token that precedes this index. */
  insert(at: number, text: string, side: Side = 'both'): void {
    const before = this.tokens[at - 1]
    const start = before ? getTokenEnd(before) : 0
    this.edits.push({ start, end: start, text, side })
  }

  /** Returns the qualified name that begins at a location, as written. */
  name(location: number | undefined): string {
    const from = this.at(location)
    return this.written({ from, to: this.nameEnd(from) }).sql
  }

  nameEnd(from: number): number {
    let to = from + 1
    while (this.tokens[to]?.text === '.') to += 2
    return to
  }

  /** Returns the statement, or a range of it, with all edits so far applied. */
  written(range?: Range): DialectTexts {
    const [first, last] = range ? [this.tokens[range.from], this.tokens[range.to - 1]] : []
    if (range && (!first || !last || range.to <= range.from)) return { sql: '' }
    const [start, end] = [first?.start ?? 0, last ? getTokenEnd(last) : this.sql.length]
    const inside = this.edits
      .filter((edit) => edit.start >= start && edit.end <= end)
      // At the same position, an insertion sorts before a deletion.
      .toSorted((a, b) => a.end - b.end)
      .map((edit) => ({ ...edit, start: edit.start - start, end: edit.end - start }))
    const text = this.sql.slice(start, end)
    const without = (other: Side) => inside.filter(({ side }) => side !== other)
    return toDialectTexts(
      applyTextEdits(text, without('postgres')),
      applyTextEdits(text, without('duckdb')),
    )
  }
}

export function toDialectTexts(sql: string, postgres: string): DialectTexts {
  return sql === postgres ? { sql } : { sql, postgres }
}

/** Joins fragments for each dialect. A plain string is the same in both. */
export function joinTexts(
  parts: readonly (DialectTexts | string | false | undefined)[],
  separator = ' ',
): DialectTexts {
  const texts = parts.flatMap((part): DialectTexts[] =>
    part ? [typeof part === 'string' ? { sql: part } : part] : [],
  )
  return toDialectTexts(
    texts.map(({ sql }) => sql).join(separator),
    texts.map(({ sql, postgres = sql }) => postgres).join(separator),
  )
}

/**
 * Visits each property of a tree before those of its value, which are left out if `visit` returns
 * `skip`. It does not recurse, because `1 + 1 + ...` is as deep as it is long.
 */
export function walkTree(
  tree: unknown,
  visit: (name: string, value: unknown) => 'skip' | undefined,
): void {
  const pending: [string, unknown][] = []
  const addProperties = (node: unknown) => {
    if (typeof node === 'object' && node !== null)
      appendAll(pending, Object.entries(node).reverse())
  }
  addProperties(tree)
  for (let next = pending.pop(); next; next = pending.pop())
    if (visit(next[0], next[1]) !== 'skip') addProperties(next[1])
}

/** All nodes of one kind in a tree. */
export function findNodes<T extends Tag>(tag: T, tree: unknown): readonly NodeOf<T>[] {
  const found: NodeOf<T>[] = []
  walkTree(tree, (name, value) => {
    if (name === tag) found.push(value as NodeOf<T>)
  })
  return found
}

/** Whether any property in the tree, at any depth, satisfies the predicate. */
export function hasMatchingProperty(
  tree: unknown,
  predicate: (name: string, value: unknown) => boolean,
): boolean {
  let isFound = false
  walkTree(tree, (name, value) => {
    isFound ||= predicate(name, value)
    return isFound ? 'skip' : undefined
  })
  return isFound
}
