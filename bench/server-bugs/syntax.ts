import { normalizeIdentifier } from '../../src/sql/identifiers.js'
import { getTokenEnd, isIdentifier, significantTokens, type Token } from '../../src/sql/lexer.js'
import type { TextEdit } from '../../src/sql/text-edits.js'

/** A token, or a pair of brackets with its contents. */
export interface Node {
  /** For brackets, the opening one. */
  readonly token: Token
  /** In upper case if it is a word, and otherwise the token's text. */
  readonly word: string
  readonly end: number
  readonly inside: Nodes
}

export type Nodes = readonly Node[]

/** The clauses of one SELECT by their first word, without their keywords. */
export type Select = Readonly<Partial<Record<string, Nodes>>>

/** A word with parentheses after it. */
export interface Call {
  readonly name: Node
  readonly parentheses: Node
  readonly args: readonly Nodes[]
  readonly following: Nodes
}

const words = (text: string): ReadonlySet<string> => new Set(text.split(' '))
const CLAUSES = words('SELECT FROM WHERE GROUP HAVING WINDOW QUALIFY ORDER LIMIT OFFSET RETURNING')
const SET_OPERATORS = words('UNION INTERSECT EXCEPT')
const QUERY_STARTS = words('SELECT WITH FROM VALUES')
const NOT_COLUMNS = words(
  'ALL AND AS ASC BETWEEN BY CASE DESC DISTINCT ELSE END FALSE ILIKE IN INTERVAL IS LIKE NOT NULL OR ORDER THEN TRUE WHEN',
)
const AGGREGATES = words(
  'ARBITRARY ARRAY_AGG AVG COUNT GEOMETRIC_MEAN MAX MEAN MIN STDDEV STRING_AGG SUM VARIANCE',
)

/** Deeper nesting could overflow the stack, and DuckDB refuses it anyway. */
const DEPTH_MAX = 1000

export function parseNodes(sql: string): Nodes {
  const tokens = significantTokens(sql)
  let at = 0
  const readLevel = (depth: number): Nodes => {
    const nodes: Node[] = []
    for (let token = tokens[at++]; token && !/^[)\]}]$/.test(token.text); token = tokens[at++]) {
      const inside = /^[([{]$/.test(token.text) && depth < DEPTH_MAX ? readLevel(depth + 1) : []
      const word = token.kind === 'word' ? token.text.toUpperCase() : token.text
      nodes.push({ token, word, inside, end: getTokenEnd(tokens[at - 1]) })
    }
    return nodes
  }
  return readLevel(0)
}

function split(nodes: Nodes, isSeparator: (word: string) => boolean): readonly Nodes[] {
  const parts: Node[][] = [[]]
  for (const node of nodes)
    if (isSeparator(node.word)) parts.push([])
    else parts.at(-1)?.push(node)
  return parts.filter((part) => part.length > 0)
}

export function splitAt(nodes: Nodes | undefined, separator: string): readonly Nodes[] {
  return split(nodes ?? [], (word) => word === separator)
}

/** Removes the parentheses around a whole expression. */
export function unwrap(nodes: Nodes): Nodes {
  return nodes.length === 1 && nodes[0]?.word === '(' ? unwrap(nodes[0].inside) : nodes
}

export function textOf(sql: string, nodes: Nodes): string {
  return sql.slice(nodes[0]?.token.start ?? 0, nodes.at(-1)?.end ?? 0)
}

export function surround(nodes: Nodes, before: string, after: string): readonly TextEdit[] {
  const [start, end] = [nodes[0]?.token.start ?? 0, nodes.at(-1)?.end ?? 0]
  return [
    { start, end: start, text: before },
    { start: end, end, text: after },
  ]
}

export function replace(nodes: Nodes, text: string): TextEdit {
  return { start: nodes[0]?.token.start ?? 0, end: nodes.at(-1)?.end ?? 0, text }
}

export function isSubquery(nodes: Nodes): boolean {
  return QUERY_STARTS.has(unwrap(nodes)[0]?.word ?? '')
}

/** The nodes and the contents of all their brackets, optionally without subqueries. */
function listLevels(nodes: Nodes, entersSubqueries: boolean): readonly Nodes[] {
  const entered = nodes.filter(
    ({ inside }) => inside.length > 0 && (entersSubqueries || !isSubquery(inside)),
  )
  return [nodes, ...entered.flatMap(({ inside }) => listLevels(inside, entersSubqueries))]
}

export function flatten(nodes: Nodes, { entersSubqueries = false } = {}): Nodes {
  return listLevels(nodes, entersSubqueries).flat()
}

export function listCalls(nodes: Nodes, { entersSubqueries = false } = {}): readonly Call[] {
  return listLevels(nodes, entersSubqueries).flatMap((level) =>
    level.flatMap((name, at) => {
      const parentheses = level[at + 1]
      if (name.token.kind !== 'word' || parentheses?.word !== '(') return []
      const args = splitAt(parentheses.inside, ',')
      return { name, parentheses, args, following: level.slice(at + 2, at + 5) }
    }),
  )
}

/** Calls of the aggregate functions that both CrateDB and DuckDB have, except over a window. */
export function listAggregates(nodes: Nodes): readonly Call[] {
  return listCalls(nodes).filter(({ name, following }) => {
    const next = following[following[0]?.word === 'FILTER' ? 2 : 0]
    return AGGREGATES.has(name.word) && next?.word !== 'OVER'
  })
}

export function hasParameter(nodes: Nodes): boolean {
  return flatten(nodes).some(({ token }) => token.kind === 'parameter')
}

/** The names in an expression that are neither keywords, functions, types nor qualifiers. */
export function listColumns(nodes: Nodes): readonly string[] {
  return listLevels(nodes, false).flatMap((level) =>
    level.flatMap(({ token, word }, at) => {
      const [before, after] = [level[at - 1], level[at + 1]]
      const isOther =
        NOT_COLUMNS.has(word) ||
        /^(?:AS|::?)$/.test(before?.word ?? '') ||
        /^[(.]$/.test(after?.word ?? '') ||
        after?.token.kind === 'string' ||
        level[at - 2]?.word === 'INTERVAL'
      return isIdentifier(token) && !isOther ? normalizeIdentifier(token.text) : []
    }),
  )
}

/** Every SELECT of a statement. The ORDER BY of a set operation belongs to none of them. */
export function listSelects(nodes: Nodes): readonly Select[] {
  return listLevels(nodes, true).flatMap(listSelectsOfLevel)
}

export function listSelectsOfLevel(level: Nodes): readonly Select[] {
  const operands = split(level, (word) => SET_OPERATORS.has(word))
  return operands
    .map(readClauses)
    .filter((select) => select.SELECT)
    .map((select) => (operands.length > 1 ? { ...select, ORDER: undefined } : select))
}

function readClauses(nodes: Nodes): Select {
  const clauses: Record<string, Node[]> = {}
  let current: Node[] = []
  for (const [at, node] of nodes.entries()) {
    const before = nodes[at - 1]?.word ?? ''
    if (CLAUSES.has(node.word) && !['DISTINCT', 'AS', '.', 'WITHIN'].includes(before)) {
      current = []
      clauses[node.word] = current
    } else if (node.word !== 'BY' || current.length > 0) current.push(node)
  }
  return clauses
}

/** The only table of a SELECT, with the name by which the query refers to it. */
export function findOnlyTable({ FROM = [] }: Select): { path: Nodes; alias: Node } | undefined {
  const shape = FROM.map(({ token, word }) => {
    if (word === 'AS' || word === '.') return word
    return isIdentifier(token) ? 'n' : '?'
  })
  const path = /^(n(?:\.n)*)(?:(?:AS)?n)?$/.exec(shape.join(''))?.[1]
  const alias = FROM.at(-1)
  return path && alias ? { path: FROM.slice(0, path.length), alias } : undefined
}

/** Whether each result row comes from one row of one table. */
export function isPlainScan(select: Select): boolean {
  const { SELECT = [], GROUP, HAVING, QUALIFY, ORDER = [] } = select
  if (!findOnlyTable(select) || GROUP || HAVING || QUALIFY) return false
  const computed = [...SELECT, ...ORDER]
  return (
    SELECT[0]?.word !== 'DISTINCT' &&
    listAggregates(computed).length === 0 &&
    !flatten(computed).some(({ word }) => word === 'OVER' || word === 'UNNEST')
  )
}

export interface Output {
  readonly expression: Nodes
  readonly alias: string | undefined
}

export function listOutputs({ SELECT }: Select): readonly Output[] {
  return splitAt(SELECT, ',').map((item) =>
    item.at(-2)?.word === 'AS'
      ? { expression: item.slice(0, -2), alias: normalizeIdentifier(item.at(-1)?.token.text) }
      : { expression: item, alias: undefined },
  )
}

export interface SortKey {
  readonly written: Nodes
  /** For a position or an alias, the expression in the select list. */
  readonly expression: Nodes
  readonly isDescending: boolean
}

export function listSortKeys(select: Select): readonly SortKey[] {
  const outputs = listOutputs(select)
  return splitAt(select.ORDER, ',').flatMap((written): readonly SortKey[] => {
    const [key = []] = split(written, (word) => /^(?:ASC|DESC|NULLS)$/.test(word))
    const isDescending = written.some(({ word }) => word === 'DESC')
    const only = key.length === 1 ? key[0] : undefined
    const named = outputs.filter(
      ({ alias }, at) =>
        only &&
        (['ALL', String(at + 1)].includes(only.word) ||
          alias === normalizeIdentifier(only.token.text)),
    )
    const expressions = named.length > 0 ? named.map(({ expression }) => expression) : [key]
    return expressions.map((expression) => ({ written, expression, isDescending }))
  })
}
