import { listIn, nodeOf, normalizeIdentifier } from '../../src/building-blocks.js'
import { type Command, findChildByRule, NotPredicted } from './command.js'
import { evaluateAsTable } from './create.js'
import type { ModelContext } from './model-context.js'
import { Refused } from './queries.js'

/** Evaluates the WITH clause of a write, and adds its results to the tables that the write can read. */
export async function addCommonTables(
  command: Command,
  moment: ModelContext,
): Promise<ModelContext> {
  const clause = findChildByRule(command.node, 'WithClause')
  if (!clause) return moment
  const tables = new Map(moment.tables)
  for (const item of listIn(clause)?.children ?? []) {
    const [first, second] = command.tree.tokens.slice(item.start)
    const name = normalizeIdentifier(first?.text)
    const query = nodeOf(item, 'SelectStatementInternal')
    const isWhole =
      query?.end === item.end - 1 && command.tree.tokens[query.start - 1]?.text === '('
    if (!isWhole || tables.has(name) || second?.text.toUpperCase() !== 'AS')
      throw new NotPredicted('the model does not support this WITH clause')
    try {
      tables.set(name, await evaluateAsTable(command, { name, query }, { ...moment, tables }))
    } catch (error) {
      // The write may never read the value that fails.
      throw error instanceof Refused ? new NotPredicted('its WITH clause can fail') : error
    }
  }
  return { ...moment, tables }
}
