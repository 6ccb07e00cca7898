import {
  listIn,
  nodeOf,
  nodesOf,
  quoteIdentifier,
  type SyntaxNode,
} from '../../src/building-blocks.js'
import { type Command, findChildByRule, NotPredicted, printNodeSql } from './command.js'
import { ROW } from './queries.js'
import { type Assignment, parseSetAssignments } from './set-values.js'
import { listStoredColumns, type ModelTable } from './tables.js'

export interface Branch {
  readonly when: string
  readonly does: 'update' | 'insert' | 'delete' | 'nothing'
  readonly set: readonly Assignment[]
}

interface Names {
  readonly alias: string
  readonly source: string
  readonly sourceColumns: readonly string[] | undefined
}

/** Parses the WHEN branches of a MERGE. `names` gives the aliases of its tables in the model's query. */
export function parseMergeBranches(
  command: Command,
  table: ModelTable,
  names: Names,
): readonly Branch[] {
  const clauses = nodesOf(command.node, 'MergeMatch')
  const [old, fresh] = [names.alias, names.source].map((name) => `${quoteIdentifier(name)}.${ROW}`)
  return clauses.map((item, index) => {
    const clause = nodeOf(item, 'MatchedClause', 'NotMatchedClause') as SyntaxNode
    const isLeft = nodeOf(clause, 'BySource') !== undefined
    const pair =
      clause.rule === 'MatchedClause'
        ? `${old} IS NOT NULL AND ${fresh} IS NOT NULL`
        : `${isLeft ? fresh : old} IS NULL`
    const and = findChildByRule(clause, 'AndExpression')?.children[0]
    if (
      !and &&
      clauses
        .slice(index + 1)
        .some((later) => classifyMergeBranch(later) === classifyMergeBranch(item))
    )
      throw new NotPredicted(WITHOUT_CONDITION)
    const when = and ? `${pair} AND (${printNodeSql(command, and)})` : pair
    const action = findChildByRule(clause, 'MatchedClauseAction')?.children[0] as SyntaxNode
    return {
      when,
      ...(expandWholeRow(printNodeSql(command, action), table, names) ??
        parseMergeAction(command, table, action)),
    }
  })
}

/** DuckDB evaluates an unconditional branch last: https://github.com/duckdb/duckdb/issues/22624 */
const WITHOUT_CONDITION = 'a MERGE branch follows an unconditional one'

function classifyMergeBranch(branch: SyntaxNode): string {
  const clause = nodeOf(branch, 'MatchedClause', 'NotMatchedClause')
  return `${clause?.rule} ${clause && nodeOf(clause, 'BySource') !== undefined}`
}

/** Expands `UPDATE` or `INSERT` without a list, which is by position unless it says `BY NAME`. Returns undefined for other actions. */
function expandWholeRow(
  action: string,
  table: ModelTable,
  { source, sourceColumns }: Names,
): Pick<Branch, 'does' | 'set'> | undefined {
  const [, verb, by] =
    /^(update|insert)(?:\s+by\s+(name|position)|(?:\s+set)?\s*\*)?$/.exec(action.toLowerCase()) ??
    []
  if (!verb) return undefined
  const stored = listStoredColumns(table).map(({ name }) => name)
  if (sourceColumns?.length !== stored.length)
    throw new NotPredicted('the source of a MERGE does not list every column')
  const set = (by === 'name' ? sourceColumns : stored).map((column, at) => ({
    column,
    text: `${quoteIdentifier(source)}.${sourceColumns[at]}`,
  }))
  return { does: verb === 'update' ? 'update' : 'insert', set }
}

function parseMergeAction(
  command: Command,
  table: ModelTable,
  action: SyntaxNode,
): Pick<Branch, 'does' | 'set'> {
  switch (action.rule) {
    case 'DeleteMatchClause':
      return { does: 'delete', set: [] }
    case 'DoNothingMatchClause':
      return { does: 'nothing', set: [] }
    case 'UpdateMatchClause':
      return { does: 'update', set: parseSetAssignments(command, action) }
    case 'InsertMatchClause': {
      if (nodeOf(action, 'InsertDefaultValues')) return { does: 'insert', set: [] }
      const values = nodeOf(action, 'InsertValuesList')
      if (!values) throw new NotPredicted('MERGE inserts without a list of values')
      const names =
        listIn(findChildByRule(values, 'InsertColumnList'))?.children.map((one) =>
          printNodeSql(command, one),
        ) ?? listStoredColumns(table).map(({ name }) => name)
      const texts =
        listIn(values.children.at(-1))?.children.map((one) => printNodeSql(command, one)) ?? []
      if (texts.length !== names.length) throw new NotPredicted('it has too many or too few values')
      const set = names.map((column, at) => {
        const text = texts[at] ?? ''
        return { column, text: /^default$/i.test(text) ? undefined : text }
      })
      return { does: 'insert', set }
    }
    default:
      throw new NotPredicted('MERGE ends with an error')
  }
}
