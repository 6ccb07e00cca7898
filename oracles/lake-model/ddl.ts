import {
  type Alteration,
  type Ddl,
  type Failure,
  isIdentifier,
  normalizeIdentifier,
  readTarget,
  SqlText,
} from '../../src/building-blocks.js'
import { isLakeLimit, isPromotion } from './limits.js'
import {
  findTable,
  type Mirror,
  Rejected,
  type TableName,
  type Tables,
  type TableVersion,
  Unmodelled,
} from './mirror.js'
import { type LakeView, requireTable, resolveName, rewriteForMirrorTables } from './translate.js'

/** A DDL statement, the object that it names, and the text after that name. */
export interface LakeDdl {
  readonly sql: SqlText
  readonly ddl: Ddl
  readonly name: TableName
  readonly body: SqlText
}

export function resolveDdl(sql: SqlText, ddl: Ddl, view: LakeView): LakeDdl {
  const name = resolveName(new SqlText(ddl.table).readPath(0).parts, view)
  if (!name || ddl.isTemporary) throw new Unmodelled(`this form of ${ddl.kind} is not modelled`)
  return { sql, ddl, name, body: sql.part(readTarget(sql.text)?.end ?? 0) }
}

/** Returns the tables after the statement. Throws Rejected if it has to fail, or Unmodelled. */
export async function applyDdl(statement: LakeDdl, view: LakeView): Promise<Tables> {
  const { ddl, name } = statement
  if (ddl.kind === 'DROP SCHEMA') return dropSchema(statement, view)
  if (ddl.kind === 'CREATE TABLE') return createTable(statement, view)
  if (!ddl.kind.endsWith(' TABLE')) throw new Unmodelled(`${ddl.kind} is not modelled`)
  if (ddl.isConditional && !findTable(view.tables, name)) return view.tables
  const table = requireTable(view.tables, name, view)
  const tables = new Map(view.tables)
  if (ddl.kind === 'DROP TABLE') tables.delete(table.id)
  else tables.set(table.id, await alterTable(table, statement, view))
  return tables
}

/** Whether the lake may reject a statement that the mirror accepts. Throws Unmodelled if the model cannot tell. */
export async function mayRejectDdl(
  { sql, ddl, name }: LakeDdl,
  view: LakeView,
  { message, isInTransaction }: Failure & { readonly isInTransaction: boolean },
): Promise<boolean> {
  const { mirror, tables, views } = view
  const hasSchema = [...tables.values()].some(({ schema }) => schema === name.schema)
  if (ddl.kind === 'DROP SCHEMA' || (!hasSchema && name.schema !== 'main'))
    throw new Unmodelled('the model does not know which schemas exist')
  if (views.has(name.name) || views.has(normalizeIdentifier(ddl.alteration?.value)))
    throw new Unmodelled('a view may have the name')
  const table = findTable(tables, name)
  const columns = table ? await mirror.describe(table.mirror) : []
  const column = columns.find((one) => one.name === normalizeIdentifier(ddl.alteration?.column))
  const isEmpty = !table || (await mirror.readCell(`SELECT count(*) FROM ${table.mirror}`)) === '0'
  if (isLakeLimit({ sql, ddl, message, table, column, isEmpty, isInTransaction })) return true
  // DuckLake casts a default when it is defined, and DuckDB only when a row needs it.
  for (const { type, defaultValue } of ddl.columns)
    if (defaultValue) await mirror.define(`SELECT CAST(${defaultValue} AS ${type})`)
  return false
}

function dropSchema({ sql, name }: LakeDdl, { tables }: LakeView): Tables {
  const kept = new Map([...tables].filter(([, { schema }]) => schema !== name.name))
  if (kept.size < tables.size && !sql.has('CASCADE'))
    throw new Rejected('catalog', 'the schema contains a table')
  return kept
}

async function createTable({ ddl, name, body }: LakeDdl, view: LakeView): Promise<Tables> {
  const existing = findTable(view.tables, name)
  if (existing && ddl.isConditional) return view.tables
  if (existing && !ddl.isReplacing) throw new Rejected('catalog', 'the table already exists')
  const mirror = await view.mirror.create(await rewriteForMirrorTables(body, view))
  const tables = new Map(view.tables)
  if (existing) tables.delete(existing.id)
  return tables.set(mirror, { ...name, id: mirror, mirror, log: [{ kind: 'insert' }] })
}

async function alterTable(
  table: TableVersion,
  statement: LakeDdl,
  view: LakeView,
): Promise<TableVersion> {
  const { alteration } = statement.ddl
  if (!alteration) throw new Unmodelled('this form of ALTER TABLE is not modelled')
  const { action, value } = alteration
  if (action === 'PARTITIONED BY' || action === 'SORTED BY')
    return setLayout(table, alteration, view.mirror)
  if (action === 'RENAME TO') {
    const renamed = { ...table, name: normalizeIdentifier(value) }
    if ((findTable(view.tables, renamed) ?? table) !== table)
      throw new Rejected('catalog', 'the table already exists')
    return renamed
  }
  const text = castFieldDefault(statement)
  const mirror = await view.mirror.alter(table.mirror, text)
  if (action === 'DROP' || action === 'TYPE') await checkColumns(view.mirror, table.mirror, mirror)
  const layout = action === 'RENAME' ? renameLayoutKey(table, alteration) : table.layout
  return { ...table, mirror, layout, log: [...table.log, { kind: 'alter', action: text }] }
}

/** DuckLake casts the default of a new struct field. DuckDB requires it to have the field's type. */
function castFieldDefault({ ddl: { columns }, body }: LakeDdl): string {
  const { name = '', type, defaultValue } = columns[0] ?? {}
  if (!defaultValue || !new SqlText(name).has('.')) return body.text
  return `${body.slice(0, body.find('DEFAULT'))} DEFAULT CAST(${defaultValue} AS ${type})`
}

/** The mirror allows both of these changes, the first because of its hidden columns. */
async function checkColumns(mirror: Mirror, older: string, newer: string): Promise<void> {
  const [before, after] = [await mirror.describe(older), await mirror.describe(newer)]
  if (after.length === 0) throw new Rejected('catalog', 'a table needs a column')
  const types = new Map(before.map(({ name, type }) => [name, type]))
  if (after.some(({ name, type }) => isPromotion(type, types.get(name))))
    throw new Rejected('catalog', 'the new type is narrower')
}

async function setLayout(table: TableVersion, { action, value = '' }: Alteration, mirror: Mirror) {
  const keys = new SqlText(value)
  // Plain DuckDB has no `bucket`, and a key's column must exist whatever its type.
  const columns = keys.readList(0).items.map((key) => key.readList(1).items.at(-1) ?? key)
  for (const { tokens } of columns)
    if (tokens.every(isIdentifier))
      await mirror.define(`SELECT ${tokens[0]?.text} FROM ${table.mirror} LIMIT 0`)
  return { ...table, layout: { ...table.layout, [action]: keys.listNames() } }
}

function renameLayoutKey({ layout }: TableVersion, { column, value }: Alteration) {
  const rename = (key: string): string =>
    key === normalizeIdentifier(column) ? normalizeIdentifier(value) : key
  return (
    layout &&
    Object.fromEntries(Object.entries(layout).map(([kind, keys]) => [kind, keys.map(rename)]))
  )
}
