import {
  type Column,
  listIn,
  normalizeIdentifier,
  type Outcome,
  quoteIdentifier,
  type SyntaxNode,
} from '../../src/building-blocks.js'
import {
  type Command,
  collectIdentifiers,
  findChildByRule,
  listReferencedTables,
  printNodeSql,
} from './command.js'
import type { Change, ModelContext } from './model-context.js'
import { buildValuesCte, buildWithClause, runModelQuery } from './queries.js'
import type { ModelTable } from './tables.js'

const ACTION = 'merge_action'

export async function predictWriteOutcome(
  command: Command,
  { table, affected, shown, actions }: Change,
  moment: ModelContext & { readonly alias?: string },
): Promise<Outcome> {
  const list = listIn(findChildByRule(command.node, 'ReturningClause'))
  if (!list) return { kind: 'done', affected }
  const plain = resolvePlainColumns(command, list, table)
  if (plain) {
    const columns = plain.map((at) => buildResultColumn(table, at))
    return { kind: 'rows', columns, rows: shown.map((row) => plain.map((at) => row[at] ?? null)) }
  }
  const name = moment.alias ?? table.name
  const others = new Map([...moment.tables].filter(([other]) => other !== name))
  const hasAction = actions && collectIdentifiers(command, list).has(ACTION)
  const given = hasAction
    ? buildValuesCte(
        name,
        [...table.columns, { name: ACTION, type: 'VARCHAR' }],
        shown.map((row, at) => [...row, actions[at] ?? null]),
      )
    : buildValuesCte(name, table.columns, shown)
  const items = list.children
    .map((item) => printNodeSql(command, item))
    .map((text) => (hasAction && text === '*' ? `* EXCLUDE (${ACTION})` : text))
  const query = `SELECT ${items.join(', ')} FROM ${quoteIdentifier(name)}`
  return runModelQuery(
    moment.evaluate,
    buildWithClause(others, listReferencedTables(command, list), 'all', [given]) + query,
  )
}

export function buildResultColumn({ columns }: ModelTable, at: number): Column {
  const { name = '', type = '' } = columns[at] ?? {}
  return { name, type: { kind: 'duckdb', name: type } }
}

/**
 * Returns the column positions if the list has only column names or a single `*`, and otherwise
 * undefined.
 */
export function resolvePlainColumns(
  { tree }: Command,
  list: SyntaxNode,
  { columns }: ModelTable,
): readonly number[] | undefined {
  const texts = list.children.map(({ start, end }) =>
    end - start === 1 ? (tree.tokens[start]?.text ?? '') : '',
  )
  if (texts.length === 1 && texts[0] === '*') return [...columns.keys()]
  const places = texts.map((text) => {
    const name = normalizeIdentifier(text)
    return columns.findIndex((column) => column.name.toLowerCase() === name)
  })
  return places.includes(-1) ? undefined : places
}
