import { mapStatements, type Plan, type Step, statementsOf } from '../../../../core/plan.js'
import { normalizeIdentifier } from '../../../../sql/identifiers.js'
import { isKeyword } from '../../../../sql/keywords.js'
import { type Token, tokenize } from '../../../../sql/lexer.js'
import type { Grammar } from '../../../../sql/peg/grammar.js'
import type { SyntaxNode, SyntaxTree } from '../../../../sql/peg/parse.js'
import { lastName, nodeOf, nodesOf } from '../../../../sql/peg/tree.js'
import type { Search } from '../search.js'
import { parseColumnDefinition, parseSteps } from './shapes.js'

const LETTERS = {
  table: 'tuvw',
  view: 'tuvw',
  column: 'cdefghijk',
  alias: 'xyz',
  other: 'opqrs',
} as const
type NameKind = keyof typeof LETTERS

/** Renames sessions to a, b, c, tables and views to t, u, v, and columns to c, d, e. */
export async function renameAll(search: Search, grammar: Grammar | undefined): Promise<void> {
  await search.attempt(renameSessionsInOrder(search.plan))
  if (!grammar) return
  const renames = buildRenameMap(search.plan, grammar)
  if (renames.size === 0 || (await search.attempt(applyRenames(search.plan, renames)))) return
  for (const [from, to] of renames) {
    const isTaken = collectNames(search.plan).includes(to)
    if (!isTaken) await search.attempt(applyRenames(search.plan, new Map([[from, to]])))
  }
}

function renameSessionsInOrder(plan: Plan): Plan {
  const names = new Map(
    [...new Set(plan.steps.map(({ session }) => session))].map((name, index) => [
      name,
      generateSessionName(index),
    ]),
  )
  const of = (name: string) => names.get(name) ?? name
  return {
    ...plan,
    sessions: plan.sessions.map((session) => ({ ...session, name: of(session.name) })),
    steps: plan.steps.map((step): Step => ({ ...step, session: of(step.session) })),
  }
}

function generateSessionName(index: number): string {
  return index < 26 ? String.fromCharCode('a'.charCodeAt(0) + index) : `s${index}`
}

/** Maps old lower-case names to new ones, omitting names that do not change. */
function buildRenameMap(plan: Plan, grammar: Grammar): ReadonlyMap<string, string> {
  const defined = new Map<string, NameKind>()
  for (const tree of parseSteps(plan, grammar).values()) {
    for (const statement of tree.statements) collectDefinedNames(statement, tree, defined)
  }
  // A statement's PostgreSQL variant is never changed, so its names are kept.
  for (const name of collectNames(plan, 'postgres')) defined.delete(name)
  for (const name of plan.volatileColumns ?? []) defined.delete(name)
  const taken = new Set(collectNames(plan).filter((name) => !defined.has(name)))
  const renames = new Map<string, string>()
  for (const [name, kind] of defined) {
    const short = pickUnusedName(LETTERS[kind], taken)
    taken.add(short)
    if (short !== name) renames.set(name, short)
  }
  return renames
}

function pickUnusedName(letters: string, taken: ReadonlySet<string>): string {
  for (const letter of letters) if (!taken.has(letter)) return letter
  for (let number = 1; ; number += 1) {
    const name = `${letters.charAt(0)}${number}`
    if (!taken.has(name)) return name
  }
}

/** Collects the names that a statement defines, with their kinds. If a name is defined twice, the first kind counts. */
function collectDefinedNames(
  statement: SyntaxNode,
  tree: SyntaxTree,
  defined: Map<string, NameKind>,
): void {
  const add = (kind: NameKind, nodes: readonly (SyntaxNode | undefined)[]) => {
    for (const node of nodes) {
      const name = node && lastName(tree, node)
      if (name && mayBeRenamed(name, defined)) defined.set(name, kind)
    }
  }
  const create = nodeOf(statement, 'CreateStatementVariation')
  if (create) {
    const kind = CREATED[create.children[0]?.rule ?? ''] ?? 'other'
    add(kind, [nodeOf(create, 'QualifiedName', 'IndexName')])
  }
  for (const element of nodesOf(statement, 'CreateTableColumnElement')) {
    const name = parseColumnDefinition(tree, element)?.name
    if (name !== undefined && mayBeRenamed(name, defined)) defined.set(name, 'column')
  }
  for (const [rule, kind, ...names] of DEFINING)
    add(
      kind,
      nodesOf(statement, rule).map((node) => nodeOf(node, ...names)),
    )
}

const CREATED: Readonly<Record<string, NameKind>> = {
  CreateTableStmt: 'table',
  CreateViewStmt: 'view',
}

/** Each entry has a grammar rule that defines a name, the name's kind, and the rules that hold the name. */
const DEFINING: readonly (readonly [string, NameKind, ...string[]])[] = [
  ['PrepareStatement', 'other', 'Identifier'],
  ['AddColumnEntry', 'column', 'DottedIdentifier'],
  ['WithStatement', 'table', 'ColIdOrString'],
  ['TableAlias', 'alias', 'Identifier', 'IdentifierOrStringLiteral'],
  ['ColLabelOrString', 'alias', 'ColLabelOrString'],
]

function mayBeRenamed(name: string, defined: ReadonlyMap<string, NameKind>): boolean {
  return !defined.has(name) && !isKeyword(name) && !name.startsWith('${')
}

function collectNames(plan: Plan, dialect: 'sql' | 'postgres' = 'sql'): readonly string[] {
  const tokens = statementsOf(plan).flatMap((one) => tokenize(one[dialect] ?? ''))
  return tokens.flatMap((token) => readTokenName(token) ?? [])
}

/** Returns the lower-case name in a token. A string literal may also hold a name. */
function readTokenName({ kind, text }: Token): string | undefined {
  if (kind === 'word' || kind === 'quoted-identifier') return normalizeIdentifier(text)
  return kind === 'string' && /^'[A-Za-z_]\w*'$/.test(text)
    ? text.slice(1, -1).toLowerCase()
    : undefined
}

function applyRenames(plan: Plan, renames: ReadonlyMap<string, string>): Plan {
  return mapStatements(plan, (one) => {
    const texts = tokenize(one.sql).map((token) => {
      const to = renames.get(readTokenName(token) ?? '')
      if (to === undefined) return token.text
      return token.kind === 'string' ? `'${to}'` : to
    })
    return { ...one, sql: texts.join('') }
  })
}
