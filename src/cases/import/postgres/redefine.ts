import type { Context } from './context.js'
import { printElements } from './create.js'
import { quoteIfNeeded } from './names.js'
import { type DialectTexts, joinTexts } from './source.js'
import { getTableQualifier, type Index, type Table } from './tables.js'

/** A change to a table's definition. */
export interface Redefinition {
  readonly before: Table
  readonly after: Table
  /** The statements that make the change in place. */
  readonly statements: readonly DialectTexts[]
  /** What DuckDB requires: nothing, that the table has no indexes, or a new table. */
  readonly method: 'direct' | 'without-indexes' | 'rebuild'
  /** For a rebuild: the expressions that fill changed columns from an old row, by the new column's name. */
  readonly values?: ReadonlyMap<string, DialectTexts>
  /** For a rebuild: statements to run while the table does not exist. */
  readonly meanwhile?: readonly DialectTexts[]
}

/** Records the new definition, and returns statements that lead to it within DuckDB's limits on ALTER TABLE. */
export function redefineTable(change: Redefinition, context: Context): readonly DialectTexts[] {
  const { before, after, statements, method } = change
  const { tables, session } = context
  if (session.isFailing) return statements
  if (before.key !== after.key) tables.remove(before)
  tables.save(after)
  // A dropped index keeps its name and its columns until the commit.
  const keepsIndexes = session.isInTransaction && before.indexes.some(({ keys }) => keys)
  if (
    method === 'rebuild' ||
    (method === 'without-indexes' && keepsIndexes) ||
    session.hasUpdated(before.name)
  )
    return rebuildTable(change, context)
  if (method === 'direct') return statements
  return [
    ...before.indexes.flatMap((index) => printDropIndex(before, index)),
    ...statements,
    ...after.indexes.flatMap((index) => printCreateIndex(after, index)),
  ]
}

/** Creates the table anew and copies its rows, in one transaction. */
function rebuildTable(
  { before, after, values, meanwhile = [] }: Redefinition,
  context: Context,
): readonly DialectTexts[] {
  context.note('changes that DuckDB cannot make in place rebuild the table')
  const copy = `${getTableQualifier(before)}goldeneye_rebuild`
  const create = `CREATE ${before.isTemporary ? 'TEMP ' : ''}TABLE`
  const views = context.tables.findViewsOn(before)
  const filled = after.columns.filter(
    ({ name, generated }) =>
      !generated && (values?.has(name) || before.columns.some((old) => old.name === name)),
  )
  const selected = joinTexts(
    filled.map(({ name, written }) => values?.get(name) ?? written),
    ', ',
  )
  const insert = `INSERT INTO ${after.written} (${filled.map(({ written }) => written).join(', ')}) SELECT`
  const steps = [
    { sql: `${create} ${copy} AS SELECT * FROM ${before.written}` },
    ...views.toReversed().map(({ written }) => ({ sql: `DROP VIEW IF EXISTS ${written}` })),
    { sql: `DROP TABLE ${before.written}` },
    ...meanwhile,
    joinTexts([create, after.written, printElements(after)]),
    ...after.indexes.flatMap((index) => printCreateIndex(after, index)),
    joinTexts([insert, selected, `FROM ${copy} AS ${quoteIfNeeded(before.name)}`]),
    { sql: `DROP TABLE ${copy}` },
    ...views.flatMap(({ view }) => view?.create ?? []),
  ]
  return context.session.isInTransaction ? steps : [{ sql: 'BEGIN' }, ...steps, { sql: 'COMMIT' }]
}

export function printCreateIndex(
  { written }: Pick<Table, 'written'>,
  { name, isUnique, keys }: Index,
): readonly DialectTexts[] {
  return keys
    ? [
        joinTexts([
          'CREATE',
          isUnique && 'UNIQUE',
          `INDEX ${quoteIfNeeded(name)} ON ${written}`,
          keys,
        ]),
      ]
    : []
}

export function printDropIndex(table: Table, { name, keys }: Index): readonly DialectTexts[] {
  return keys ? [{ sql: `DROP INDEX ${getTableQualifier(table)}${quoteIfNeeded(name)}` }] : []
}
