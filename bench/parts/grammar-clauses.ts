import type { Grammar } from '../../src/sql/peg/grammar.js'
import { parseText, type SyntaxNode, type SyntaxTree } from '../../src/sql/peg/parse.js'
import type { GrammarPart } from '../../src/sql/peg/part.js'
import { isIn } from '../../src/sql/peg/terminal-set.js'
import { getTerminalNumber } from '../../src/sql/peg/vocabulary.js'

// A clause is one decision within a grammar rule: an alternative (`OrAction: IGNORE`), an optional
// part (`AddColumn: COLUMN`), or its absence (`AddColumn: no COLUMN`).

/** Lists every clause of these rules. */
export function listClauses(grammar: Grammar, rules: Iterable<string>): readonly string[] {
  const list = (part: GrammarPart): readonly string[] => [
    ...(part.kind === 'choice' ? part.items.map(printPart) : []),
    ...(mayBeAbsent(part) ? part.items.flatMap((one) => [printPart(one), printAbsence(one)]) : []),
    ...part.items.flatMap(list),
  ]
  return [...rules].flatMap((rule) => {
    const body = findBody(grammar, rule)
    return [...new Set(body && list(body))].map((clause) => `${rule}: ${clause}`)
  })
}

/** Lists the clauses that the SQL takes in these rules. Returns an empty list if it does not parse. */
export function listUsedClauses(
  sql: string,
  grammar: Grammar,
  rules: ReadonlySet<string>,
): readonly string[] {
  const tree = parseText(sql, grammar)
  if (!tree) return []
  const visit = (node: SyntaxNode): readonly string[] => [
    ...(rules.has(node.rule) ? retrace(node, tree, grammar) : []),
    ...node.children.flatMap(visit),
  ]
  return tree.statements.flatMap(visit)
}

interface Match {
  readonly end: number
  readonly clauses: readonly string[]
}

/** A syntax tree omits keywords and absent parts, so this matches the body of one rule again. */
function retrace(node: SyntaxNode, { tokens }: SyntaxTree, grammar: Grammar): readonly string[] {
  const inner = node.children.flatMap(listRuleNodes)
  const matchAll = (parts: readonly GrammarPart[], at: number): Match | undefined =>
    parts.reduce<Match | undefined>((head, part) => head && join(head, match(part, head.end)), {
      end: at,
      clauses: [],
    })
  const matchNamed = (part: GrammarPart, at: number): Match | undefined =>
    join({ end: at, clauses: [printPart(part)] }, match(part, at))
  const match = (part: GrammarPart, at: number): Match | undefined => {
    const { kind, items, text, starts } = part
    const [item, token] = [items[0], at < node.end ? tokens[at] : undefined]
    if (kind === 'rule') {
      const end = inner.find((one) => one.rule === text && one.start === at)?.end
      return end === undefined && !part.isOptional ? undefined : { end: end ?? at, clauses: [] }
    }
    if (kind === 'token')
      return token && isIn(starts, getTerminalNumber(token, grammar.vocabulary))
        ? { end: at + 1, clauses: [] }
        : undefined
    if (kind === 'sequence') return matchAll(items, at)
    if (kind === 'choice') return items.map((one) => matchNamed(one, at)).find(Boolean)
    if (!item) return undefined
    let all = matchNamed(item, at)
    if (!all || all.end === at)
      return mayBeAbsent(part) ? { end: at, clauses: [printAbsence(item)] } : all
    while (kind === 'repeat' || (kind === 'list' && tokens[all.end]?.text === ',')) {
      const from: number = all.end + (kind === 'list' ? 1 : 0)
      const next = match(item, from)
      if (!next || next.end === from) return { ...all, end: from }
      all = join(all, next) ?? all
    }
    return all
  }
  const body = findBody(grammar, node.rule)
  const clauses = (body && match(body, node.start)?.clauses) ?? []
  return clauses.map((clause) => `${node.rule}: ${clause}`)
}

function join(head: Match, tail: Match | undefined): Match | undefined {
  return tail && { end: tail.end, clauses: [...head.clauses, ...tail.clauses] }
}

function listRuleNodes(node: SyntaxNode): readonly SyntaxNode[] {
  return node.kind === 'rule' ? [node] : node.children.flatMap(listRuleNodes)
}

function findBody({ bodies, ruleNumber }: Grammar, rule: string): GrammarPart | undefined {
  return bodies[ruleNumber.get(rule) ?? -1]
}

function mayBeAbsent({ kind, number }: GrammarPart): boolean {
  return kind === 'optional' || (kind === 'repeat' && number === 0)
}

function printPart({ kind, text, items }: GrammarPart): string {
  return text || items.map(printPart).join(kind === 'choice' ? '/' : ' ')
}

function printAbsence(part: GrammarPart): string {
  return `no ${printPart(part)}`
}
