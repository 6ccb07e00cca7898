import type { Grammar } from '../../src/sql/peg/grammar.js'
import { parseText, type SyntaxNode } from '../../src/sql/peg/parse.js'
import type { GrammarPart } from '../../src/sql/peg/part.js'

/** The root rules of queries. The `queries` workload covers everything below them. */
const QUERIES = ['SelectStatement', 'SelectStatementInternal', 'Expression', 'TableRef']
/** Rules that can contain any statement. Their descendants do not count for the enclosing statement. */
const OUTER = ['Statement', 'SelectStatementInternal']

/** Lists the rules that these statements use and queries do not. */
export function ownRules(grammar: Grammar, statements: readonly string[]): ReadonlySet<string> {
  const ofQueries = rulesBelow(grammar, QUERIES)
  return new Set([...rulesBelow(grammar, statements)].filter((rule) => !ofQueries.has(rule)))
}

function rulesBelow(
  { bodies, ruleNames, ruleNumber }: Grammar,
  roots: readonly string[],
): ReadonlySet<string> {
  const found = new Set<string>()
  const visit = (part: GrammarPart | undefined): void => {
    if (part?.kind === 'rule') enter(ruleNames[part.number] ?? '')
    part?.items.forEach(visit)
  }
  const enter = (rule: string): void => {
    if (found.has(rule) || (OUTER.includes(rule) && !roots.includes(rule))) return
    found.add(rule)
    visit(bodies[ruleNumber.get(rule) ?? -1])
  }
  roots.forEach(enter)
  return found
}

/** Lists the grammar rules used by each statement of the SQL. Returns an empty list if it does not parse. */
export function rulesUsed(sql: string, grammar: Grammar): readonly ReadonlySet<string>[] {
  return (parseText(sql, grammar)?.statements ?? []).map((statement) => {
    const used = new Set<string>()
    const visit = ({ rule, children }: SyntaxNode): void => {
      used.add(rule)
      children.forEach(visit)
    }
    visit(statement)
    return used
  })
}
