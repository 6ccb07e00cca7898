import { identifierName, listIn, type Row, type SyntaxNode } from '../../src/building-blocks.js'
import { type Command, NotPredicted, partOf, tableName, textIn } from './command.js'
import { checkChildren, withRows } from './constraints.js'
import type { Change, ModelContext } from './model-context.js'
import { assignmentsIn, findMatchingRows, setRows } from './set-values.js'
import { knownTable } from './tables.js'

/** Returns the target table's alias, written with or without AS. */
export function aliasIn(command: Command, target: SyntaxNode | undefined): string | undefined {
  const alias = partOf(target, 'UpdateAlias') ?? target
  const name = partOf(alias, 'ColId')
  return name && identifierName(textIn(command, name))
}

function sourcesIn(command: Command, rule: string): string | undefined {
  const list = listIn(partOf(command.node, rule))
  return list && textIn(command, list)
}

export async function update(command: Command, moment: ModelContext): Promise<Change> {
  const { node } = command
  if (partOf(node, 'WithClause')) throw new NotPredicted('it begins with WITH')
  const target = partOf(partOf(node, 'UpdateTarget'), 'BaseTableSet', 'BaseTableAliasSet')
  const table = knownTable(moment.tables, tableName(command, partOf(target, 'BaseTableName')))
  const clause = partOf(node, 'UpdateSetClause')
  const how = {
    command,
    about: node,
    alias: aliasIn(command, target),
    from: sourcesIn(command, 'FromClause'),
    where: partOf(node, 'WhereClause'),
    set: clause ? assignmentsIn(command, clause) : [],
  }
  const changed = await setRows(table, how, moment)
  const after = await withRows(table, changed, moment)
  checkChildren(table, after, moment)
  const shown = [...changed.keys()].map((number) => after.rows.get(number) as Row)
  return { table: after, affected: changed.size, shown }
}

/** Applies DELETE, with or without USING. A row with several matches is deleted and counted once. */
export async function remove(command: Command, moment: ModelContext): Promise<Change> {
  const { node } = command
  if (partOf(node, 'WithClause')) throw new NotPredicted('it begins with WITH')
  const target = partOf(node, 'TargetOptAlias')
  const table = knownTable(moment.tables, tableName(command, partOf(target, 'BaseTableName')))
  const how = {
    command,
    about: node,
    alias: aliasIn(command, target),
    from: sourcesIn(command, 'DeleteUsingClause'),
    where: partOf(node, 'WhereClause'),
  }
  const found = await findMatchingRows(table, [], how, moment)
  return without(table, new Set(found.map(([key]) => Number(key))), moment)
}

/** TRUNCATE counts the rows that it removes. */
export function truncate(command: Command, moment: ModelContext): Change {
  const table = knownTable(moment.tables, tableName(command, partOf(command.node, 'BaseTableName')))
  return without(table, new Set(table.rows.keys()), moment)
}

function without(table: Change['table'], gone: ReadonlySet<number>, moment: ModelContext): Change {
  const after = { ...table, rows: new Map([...table.rows].filter(([number]) => !gone.has(number))) }
  checkChildren(table, after, moment)
  const shown = [...table.rows].flatMap(([number, row]) => (gone.has(number) ? [row] : []))
  return { table: after, affected: gone.size, shown }
}
