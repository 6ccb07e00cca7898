import { createGrammarPart, type GrammarPart, printPart } from './part.js'
import { readRules } from './read-rules.js'
import { addAll, createTerminalSet, setOf, type TerminalSet } from './terminal-set.js'
import { buildVocabulary, KEYWORD_LISTS, type Vocabulary } from './vocabulary.js'

export interface Grammar {
  readonly vocabulary: Vocabulary
  readonly ruleNames: readonly string[]
  readonly bodies: readonly GrammarPart[]
  readonly ruleNumber: ReadonlyMap<string, number>
}

/** Selects alternatives of rules by their text, such as `DropSchema <- 'SCHEMA' IfExists? List(QualifiedName)`. */
export type AlternativeFilter = (text: string) => boolean

/** Ends the name of the rule that a marked alternative gets, so that a syntax tree shows where it matched. */
export const MARK = ' (marked)'

/**
 * Parses a grammar in DuckDB's notation, or returns undefined. This takes about 30 ms, so cache the
 * result.
 */
export function readGrammar(text: string, isMarked?: AlternativeFilter): Grammar | undefined {
  const rules = readRules(text)
  if (!rules) return undefined
  const vocabulary = buildVocabulary(rules)
  const ruleNames = [...rules.keys()]
  const marked: GrammarPart[] = []
  const mark = (name: string, part: GrammarPart): GrammarPart => {
    if (!isMarked?.(`${name} <- ${printPart(part)}`)) return part
    const text = `${name}#${marked.push(part)}${MARK}`
    ruleNames.push(text)
    return createGrammarPart('rule', [], { text })
  }
  const own = [...rules].map(([name, body]) => {
    const starts = vocabulary.tokenRules.get(name)
    if (starts) return { ...createGrammarPart('token'), starts }
    if (KEYWORD_LISTS.includes(name)) return body
    if (body.kind !== 'choice') return mark(name, body)
    return { ...body, items: body.items.map((item) => mark(name, item)) }
  })
  const bodies = [...own, ...marked]
  const ruleNumber = new Map(ruleNames.map((name, index) => [name, index]))
  const grammar = { vocabulary, ruleNames, bodies, ruleNumber }
  new FirstSets(grammar).fillIn()
  return grammar
}

/**
 * Computes the FIRST set of each grammar part. Most parts have the same set as another, so sets are
 * shared.
 */
class FirstSets {
  private readonly seen = new Set<GrammarPart>()
  private readonly anything: TerminalSet

  constructor(private readonly grammar: Grammar) {
    this.anything = createTerminalSet(grammar.vocabulary).fill(-1)
  }

  fillIn(): void {
    const visit = (parts: readonly GrammarPart[]) => {
      for (const part of parts) {
        this.computeFirstSet(part)
        visit(part.items)
      }
    }
    visit(this.grammar.bodies)
    for (const part of this.seen) if (part.isOptional) part.starts = this.anything
  }

  private computeFirstSet(part: GrammarPart): void {
    if (this.seen.has(part)) return
    this.seen.add(part)
    const { vocabulary, ruleNumber } = this.grammar
    if (part.kind === 'token') {
      if (part.text !== '') part.starts = setOf(vocabulary, [part.text])
      return
    }
    if (part.kind === 'rule') part.number = ruleNumber.get(part.text) ?? -1
    // A left-recursive rule sees this placeholder, and so excludes no token.
    part.starts = this.anything
    const first = this.firstIn(part)
    part.isOptional = mayBeEmpty(part, first)
    part.starts = this.union(first)
  }

  /** Returns the inner parts that this part can start with, after computing their FIRST sets. */
  private firstIn(part: GrammarPart): readonly GrammarPart[] {
    const first: GrammarPart[] = []
    const inner = part.kind === 'rule' ? [this.grammar.bodies[part.number]] : part.items
    for (const item of inner) {
      if (!item) continue
      this.computeFirstSet(item)
      first.push(item)
      if (part.kind === 'sequence' && !item.isOptional) break
    }
    return first
  }

  private union(parts: readonly GrammarPart[]): TerminalSet {
    const [one] = parts
    if (one && parts.length === 1) return one.starts
    const all = createTerminalSet(this.grammar.vocabulary)
    for (const { starts } of parts) addAll(all, starts)
    return all
  }
}

function mayBeEmpty({ kind, number }: GrammarPart, first: readonly GrammarPart[]): boolean {
  if (kind === 'optional' || (kind === 'repeat' && number === 0)) return true
  if (kind === 'sequence') return first.every((item) => item.isOptional)
  return first.some((item) => item.isOptional)
}
