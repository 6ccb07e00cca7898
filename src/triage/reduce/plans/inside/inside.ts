import { mapStatements, type Plan, statementAt } from '../../../../core/plan.js'
import type { Grammar } from '../../../../sql/peg/grammar.js'
import { parseText, type SyntaxTree } from '../../../../sql/peg/parse.js'
import { listIn, nodeOf, nodesOf, textOf } from '../../../../sql/peg/tree.js'
import type { Search } from '../search.js'
import { minimizeByChunks } from '../sweep.js'
import { replaceStepSql } from '../with-text.js'
import { listColumnRemovals, reduceColumns } from './columns.js'
import { listCopyRowRemovals, reduceCopiedRows, reduceInsertedRows } from './copied-rows.js'
import { applyEditsAndFormat, formatSqlOnOneLine, replaceRange } from './edits.js'
import { listRemovableGroups } from './groups.js'
import { inlineTables, listInlinedPrepared, listInlinedQueries } from './inline.js'
import { minimizeCounts, shortenStrings, simplifyLiterals } from './literals.js'
import { renameAll } from './names.js'
import { listReplacementSites, replaceInsertQueries } from './replacements.js'
import { buildSanityCheck } from './sensible.js'
import {
  type CreatedRelation,
  listCreatedRelations,
  listReferencedTables,
  parseSteps,
} from './shapes.js'
import { simplifyTypes } from './types.js'

export type InsidePhase = (search: Search, grammar: Grammar | undefined) => Promise<void>

/**
 * The largest removals come first, then renaming, so that the many small candidates do not depend
 * on the original names.
 */
export const INSIDE_PHASES: readonly InsidePhase[] = [
  async (search) => void (await search.attempt(normalizeWhitespace(search.plan))),
  (search) => reduceCopiedRows(search),
  (search) => reduceInsertedRows(search),
  requireGrammar((search, grammar) => search.repeat((plan) => listInlinedPrepared(plan, grammar))),
  requireGrammar((search, grammar) => search.repeat((plan) => listInlinedQueries(plan, grammar))),
  requireGrammar(reduceColumns),
  renameAll,
  requireGrammar(replaceInsertSelects),
  reduceTexts,
  (search) => simplifyLiterals(search),
  (search) => minimizeCounts(search),
  requireGrammar(simplifyTypes),
  (search) => shortenStrings(search),
  requireGrammar(inlineTables),
  requireGrammar(expandSingleColumnStars),
]

function requireGrammar(phase: (search: Search, grammar: Grammar) => Promise<void>): InsidePhase {
  return async (search, grammar) => (grammar ? phase(search, grammar) : undefined)
}

async function replaceInsertSelects(search: Search, grammar: Grammar): Promise<void> {
  for (let index = search.plan.steps.length - 1; index >= 0; index -= 1) {
    const tree = parseText(statementAt(search.plan, index)?.sql ?? '', grammar)
    const edits = tree ? replaceInsertQueries(tree) : []
    const plan = tree && replaceStepSql(search.plan, index, applyEditsAndFormat(tree.sql, edits))
    if (plan && edits.length > 0) await search.attempt(plan)
  }
}

async function reduceTexts(search: Search, grammar: Grammar | undefined): Promise<void> {
  for (let index = search.plan.steps.length - 1; index >= 0; index -= 1) {
    await reduceText(search, index, grammar)
    if (grammar) await simplifyText(search, index, grammar)
  }
}

function normalizeWhitespace(plan: Plan): Plan {
  return mapStatements(
    plan,
    (one) => one.postgres === undefined && { ...one, sql: formatSqlOnOneLine(one.sql) },
  )
}

/**
 * Caches the last result, because a long statement has thousands of positions to try and most leave
 * it unchanged.
 */
function memoizeLast<T>(compute: (sql: string) => T): (sql: string) => T {
  let last: { readonly sql: string; readonly result: T } | undefined
  return (sql) => {
    if (last?.sql !== sql) last = { sql, result: compute(sql) }
    return last.result
  }
}

async function reduceText(search: Search, index: number, grammar: Grammar | undefined) {
  const groupsIn = memoizeLast((sql) => listRemovableGroups(sql, grammar))
  for (let at = 0; !search.isStopped; at += 1) {
    const base = search.plan
    const sql = statementAt(base, index)?.sql
    const group = sql === undefined ? undefined : groupsIn(sql)[at]
    if (!group) return
    const items = [...group.labels.keys()]
    if (items.length > 0)
      await minimizeByChunks(search, items, (kept) =>
        replaceStepSql(base, index, group.textWith(kept)),
      )
  }
}

/** Replaces an expression, a query or a FROM item with one of its parts. */
async function simplifyText(search: Search, index: number, grammar: Grammar): Promise<void> {
  const listSites = memoizeLast((sql) => {
    const tree = parseText(sql, grammar)
    if (!tree) return []
    const isSensible = buildSanityCheck(tree, grammar)
    return listReplacementSites(tree).map(
      (edits) => () => edits.map((edit) => applyEditsAndFormat(sql, [edit])).filter(isSensible),
    )
  })
  for (let at = 0; !search.isStopped; at += 1) {
    const { plan } = search
    const texts = listSites(statementAt(plan, index)?.sql ?? '')[at]?.()
    if (!texts) return
    await search.first(texts.map((sql) => replaceStepSql(plan, index, sql)))
  }
}

/** Yields every single removal within a statement: a column, a row, a list item, a clause or a token. */
export function* listInStatementRemovals(plan: Plan, grammar: Grammar | undefined) {
  yield* listCopyRowRemovals(plan)
  if (grammar) yield* listColumnRemovals(plan, grammar)
  for (let index = plan.steps.length - 1; index >= 0; index -= 1) {
    const sql = statementAt(plan, index)?.sql
    for (const { labels, textWith } of sql === undefined ? [] : listRemovableGroups(sql, grammar)) {
      const all = [...labels.keys()]
      for (const [item, what] of [...labels.entries()].toReversed()) {
        const shorter = replaceStepSql(plan, index, textWith(all.toSpliced(item, 1)))
        if (shorter) yield { what, plan: shorter }
      }
    }
  }
}

/** Replaces `SELECT * FROM t` with `SELECT c FROM t` if c is the only column. */
async function expandSingleColumnStars(search: Search, grammar: Grammar): Promise<void> {
  for (let index = search.plan.steps.length - 1; index >= 0; index -= 1)
    await search.attempt(expandStar(search.plan, index, grammar))
}

function expandStar(plan: Plan, index: number, grammar: Grammar): Plan | undefined {
  const parsed = parseSteps(plan, grammar)
  const tree = parsed.get(index)
  const column = tree && findSoleColumnName(tree, listCreatedRelations(parsed))
  const stars = (tree?.statements ?? []).flatMap((one) => nodesOf(one, 'TargetList'))
  const star = stars.find((list) => tree && textOf(tree, list) === '*')
  if (!tree || !star || column === undefined) return undefined
  const sql = applyEditsAndFormat(tree.sql, [replaceRange(tree, star, column)])
  return replaceStepSql(plan, index, sql)
}

function findSoleColumnName(
  tree: SyntaxTree,
  shapes: readonly CreatedRelation[],
): string | undefined {
  const [table, ...others] = tree.statements.flatMap((one) => listReferencedTables(one, tree))
  const shape = shapes.find(({ name }) => name === table)
  const isOne = others.length === 0 && shape?.columns.length === 1
  const isTable = !tree.statements.some((one) => listIn(nodeOf(one, 'CreateTableColumnList')))
  return isOne && isTable ? shape.columns[0]?.name : undefined
}
