import { GRAMMAR_DEPTH_MAX } from '../../core/limits.js'
import { significantTokens, type Token } from '../lexer.js'
import { splitStatements } from '../split.js'
import type { Grammar } from './grammar.js'
import type { GrammarPart } from './part.js'
import { isIn } from './terminal-set.js'
import { getTerminalNumber } from './vocabulary.js'

/** `start` and `end` are indices of tokens. Keywords have no nodes; repetitions and lists have one for each item. */
export interface SyntaxNode {
  readonly kind: 'rule' | 'optional' | 'repeat' | 'list' | 'item'
  /** The rule's name; empty for the other kinds. */
  readonly rule: string
  readonly start: number
  readonly end: number
  readonly children: readonly SyntaxNode[]
}

export interface SyntaxTree {
  readonly sql: string
  readonly tokens: readonly Token[]
  readonly statements: readonly SyntaxNode[]
}

/**
 * Parses a text, or returns undefined if the grammar rejects any of it. With `rules`, the tree
 * keeps only nodes of those rules.
 */
export function parseText(
  sql: string,
  grammar: Grammar,
  rules?: ReadonlySet<string>,
): SyntaxTree | undefined {
  const tree = parseOrExplain(sql, grammar, rules)
  return typeof tree === 'string' ? undefined : tree
}

export type ParseFailure = 'syntax' | 'too-deep'

/** Like `parseText`, but says why a text is rejected. */
export function parseOrExplain(
  sql: string,
  grammar: Grammar,
  rules?: ReadonlySet<string>,
): SyntaxTree | ParseFailure {
  const tokens = significantTokens(sql)
  const parser = new Parser(tokens, grammar, rules)
  const statements: SyntaxNode[] = []
  let at = 0
  for (const { start, end } of splitStatements(sql)) {
    while ((tokens[at]?.start ?? end) < start) at += 1
    const from = at
    while (at < tokens.length && (tokens[at]?.start ?? end) < end) at += 1
    const node = parser.parse('Statement', from)
    if (parser.isTooDeep) return 'too-deep'
    if (node?.end !== at) return 'syntax'
    statements.push(node)
  }
  return statements.length === 0 ? 'syntax' : { sql, tokens, statements }
}

/**
 * Only results that took at least this many match attempts are memoized. Cheaper ones are numerous
 * and rarely reused.
 */
const MEMOIZE_ATTEMPTS_MIN = 24

interface MemoEntry {
  readonly node: SyntaxNode | null
  /** The index of the last token that the result depends on, or a later one. */
  readonly reached: number
}

function shiftNode({ kind, rule, start, end, children }: SyntaxNode, by: number): SyntaxNode {
  const below = children.length === 0 ? children : children.map((child) => shiftNode(child, by))
  return { kind, rule, start: start + by, end: end + by, children: below }
}

/** A packrat parser, which memoizes the result of a rule at a position. */
class Parser {
  /** Once set, no rule matches: another alternative would misread the text. */
  isTooDeep = false
  private readonly terminals: Int32Array
  private readonly known = new Map<number, MemoEntry>()
  private depth = 0
  private attempts = 0
  /** The index of the furthest token examined. */
  private reached = 0

  constructor(
    tokens: readonly Token[],
    private readonly grammar: Grammar,
    private readonly rules: ReadonlySet<string> | undefined,
  ) {
    this.terminals = new Int32Array(tokens.length)
    tokens.forEach((token, at) => {
      this.terminals[at] = getTerminalNumber(token, grammar.vocabulary)
    })
  }

  parse(rule: string, at: number): SyntaxNode | undefined {
    const number = this.grammar.ruleNumber.get(rule)
    this.depth = 0
    return number === undefined ? undefined : (this.rule(number, at) ?? undefined)
  }

  private rule(number: number, at: number): SyntaxNode | null {
    const key = number * (this.terminals.length + 1) + at
    const before = this.known.get(key)
    if (before !== undefined) {
      if (before.reached > this.reached) this.reached = before.reached
      return before.node
    }
    const body = this.grammar.bodies[number]
    this.isTooDeep ||= this.depth > GRAMMAR_DEPTH_MAX
    if (!body || this.isTooDeep) return null
    this.depth += 1
    const attemptsBefore = this.attempts
    const children: SyntaxNode[] = []
    const end = this.match(body, at, children)
    this.depth -= 1
    const rule = this.grammar.ruleNames[number] ?? ''
    const node = end < 0 ? null : { kind: 'rule' as const, rule, start: at, end, children }
    if (this.attempts - attemptsBefore >= MEMOIZE_ATTEMPTS_MIN) {
      this.known.set(key, { node, reached: this.reached })
      this.attempts = attemptsBefore
    }
    return node
  }

  /** Returns the index after the match, or -1 if there is no match. Adds the matched nodes to `into`. */
  private match(part: GrammarPart, at: number, into: SyntaxNode[]): number {
    this.attempts += 1
    if (!this.canBegin(part, at)) return -1
    switch (part.kind) {
      case 'token':
        return at + 1
      case 'rule': {
        const node = this.rule(part.number, at)
        if (node) this.add(node, into)
        return node ? node.end : -1
      }
      case 'sequence':
        return this.sequence(part, at, into)
      case 'choice':
        return this.choice(part, at, into)
      case 'optional':
        return this.optional(part, at, into)
      case 'repeat':
        return this.repeat(part, at, into)
      case 'list':
        return this.list(part, at, into)
      case 'never':
        return -1
    }
  }

  private canBegin({ starts, isOptional }: GrammarPart, at: number): boolean {
    if (at > this.reached) this.reached = at
    const terminal = this.terminals[at]
    return terminal === undefined ? isOptional : isIn(starts, terminal)
  }

  private sequence({ items }: GrammarPart, at: number, into: SyntaxNode[]): number {
    const before = into.length
    let end = at
    for (const item of items) {
      end = this.match(item, end, into)
      if (end >= 0) continue
      if (into.length > before) into.length = before
      return -1
    }
    return end
  }

  private choice({ items }: GrammarPart, at: number, into: SyntaxNode[]): number {
    for (const item of items) {
      const end = this.match(item, at, into)
      if (end >= 0) return end
    }
    return -1
  }

  private optional({ items: [item] }: GrammarPart, at: number, into: SyntaxNode[]): number {
    if (!item || !this.canBegin(item, at)) return at
    const children: SyntaxNode[] = []
    const end = this.match(item, at, children)
    if (end <= at) return at
    this.add({ kind: 'optional', rule: '', start: at, end, children }, into)
    return end
  }

  private repeat({ items: [item], number }: GrammarPart, at: number, into: SyntaxNode[]): number {
    const children: SyntaxNode[] = []
    let end = at
    let count = 0
    for (let next = item ? this.item(item, end, children) : -1; next > end; count += 1) {
      end = next
      next = item ? this.item(item, end, children) : -1
    }
    if (count < number) return -1
    if (end > at) this.add({ kind: 'repeat', rule: '', start: at, end, children }, into)
    return end
  }

  private list({ items: [item] }: GrammarPart, at: number, into: SyntaxNode[]): number {
    const children: SyntaxNode[] = []
    let end = item ? this.item(item, at, children) : -1
    if (!item || end < 0) return -1
    const comma = this.grammar.vocabulary.numberOf.get(',')
    while (this.terminals[end] === comma) {
      const next = this.parseRepeatedItems(item, end + 1, children)
      end = next < 0 ? end + 1 : next
      if (next < 0) break
    }
    this.add({ kind: 'list', rule: '', start: at, end, children }, into)
    return end
  }

  /**
   * Parses a list item, and copies its tree for following items with the same token kinds. Most
   * rows of a long INSERT then need no parsing.
   */
  private parseRepeatedItems(item: GrammarPart, start: number, into: SyntaxNode[]): number {
    const [count, reachedBefore] = [into.length, this.reached]
    this.reached = start
    let end = this.item(item, start, into)
    const size = end - start + 1
    const looked = this.reached - start
    const nodes = into.slice(count)
    for (let by = size; end >= 0 && this.isAlike(start - 1, end, looked + 1); by += size) {
      for (const node of nodes) into.push(shiftNode(node, by))
      end += size
    }
    this.reached = Math.max(reachedBefore, this.reached, end + looked + 1)
    return end
  }

  private isAlike(one: number, other: number, last: number): boolean {
    const { terminals } = this
    for (let at = 0; at <= last; at += 1)
      if (terminals[one + at] !== terminals[other + at]) return false
    return true
  }

  private item(item: GrammarPart, at: number, into: SyntaxNode[]): number {
    if (!this.canBegin(item, at)) return -1
    const children: SyntaxNode[] = []
    const end = this.match(item, at, children)
    if (end >= 0) this.add({ kind: 'item', rule: '', start: at, end, children }, into)
    return end
  }

  /** Adds a node, or only its children if `rules` excludes it. */
  private add(node: SyntaxNode, into: SyntaxNode[]): void {
    if (!this.rules || this.rules.has(node.rule)) into.push(node)
    else for (const child of node.children) into.push(child)
  }
}
