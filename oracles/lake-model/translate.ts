import { quoteIdentifier, SqlText } from '../../src/building-blocks.js'
import { ADDED, buildChangeFeed, REMOVED } from './change-feed.js'
import {
  findTable,
  type Mirror,
  Rejected,
  type TableName,
  type Tables,
  type TableVersion,
  Unmodelled,
  VISIBLE_COLUMNS,
} from './mirror.js'
import type { Snapshots } from './snapshots.js'

/** The lake as one statement sees it. */
export interface LakeView {
  readonly mirror: Mirror
  readonly snapshots: Snapshots
  readonly alias: string
  readonly tables: Tables
  readonly snapshotId: number
  /** The default schema, if USE has selected the lake. */
  readonly schema: string | undefined
  /** The session's variables, as SQL expressions. */
  readonly variables: ReadonlyMap<string, string>
  /** The names that views have had. Views are not modelled. */
  readonly views: ReadonlySet<string>
}

interface Replacement {
  readonly text: string
  readonly end: number
}

const BEFORE_TABLE = /^(?:FROM|JOIN|USING)$/
const NO_ALIAS =
  /^(?:|\W|AT|WHERE|GROUP|HAVING|ORDER|LIMIT|OFFSET|QUALIFY|WINDOW|SELECT|UNION|EXCEPT|INTERSECT|JOIN|LEFT|RIGHT|FULL|INNER|CROSS|NATURAL|ASOF|SEMI|ANTI|POSITIONAL|ON|USING|SET|WHEN|RETURNING)$/

/** Rewrites a statement, from a token on, so that it reads mirror tables. */
export async function rewriteForMirrorTables(
  sql: SqlText,
  view: LakeView,
  from = 0,
): Promise<string> {
  const pieces: string[] = []
  let copied = from
  for (let at = from; at < sql.tokens.length; at = Math.max(at + 1, copied)) {
    if (sql.tokens[at]?.kind === 'string' || sql.word(at - 1) === '.') continue
    const isCall = sql.word(sql.readPath(at).end) === '('
    const replacement = await (isCall ? replaceCall : replaceTable)(sql, at, view)
    if (!replacement) continue
    pieces.push(sql.slice(copied, at), replacement.text)
    copied = replacement.end
  }
  return [...pieces, sql.slice(copied)].join(' ')
}

/** Returns undefined for a name outside the lake. */
export function resolveName(parts: readonly string[], view: LakeView): TableName | undefined {
  const isQualified = parts.length > 1 && parts[0] === view.alias
  const [name = '', schema = view.schema ?? 'main', ...more] = parts
    .slice(isQualified ? 1 : 0)
    .reverse()
  return (isQualified || view.schema) && more.length === 0 ? { schema, name } : undefined
}

export function requireTable(tables: Tables, name: TableName, view: LakeView): TableVersion {
  const table = findTable(tables, name)
  if (table) return table
  if (view.views.has(name.name) || view.schema)
    throw new Unmodelled('it does not name a lake table')
  throw new Rejected('catalog', 'the table does not exist')
}

/** Reads the optional alias at `at`. Without one, the mirror table takes the lake table's name. */
export function readAlias(sql: SqlText, at: number, { name }: TableName): Replacement {
  if (NO_ALIAS.test(sql.word(at))) return { text: `AS ${quoteIdentifier(name)}`, end: at }
  const end = at + (sql.word(at) === 'AS' ? 2 : 1)
  return { text: sql.slice(at, end), end }
}

async function replaceTable(sql: SqlText, at: number, view: LakeView) {
  const { parts, end } = sql.readPath(at)
  const isInFrom = BEFORE_TABLE.test(sql.word(at - 1)) && sql.word(at - 2) !== 'DISTINCT'
  const isQualified = parts[0] === view.alias
  const isTable = isQualified || (isInFrom && sql.word(at) !== '(')
  const name = isTable && resolveName(parts, view)
  if (!name || (!isQualified && sql.has(`${sql.word(at)} AS (`))) return undefined
  if (!isInFrom && !findTable(view.tables, name)) return undefined
  const alias = readAlias(sql, end, name)
  const travel = sql.word(alias.end) === 'AT' ? sql.readList(alias.end + 1) : undefined
  const [clause] = travel?.items ?? []
  const tables = clause
    ? view.snapshots.read(
        await evaluateSnapshot(new SqlText(clause.slice(2)), view, clause.word(0)),
      )
    : view.tables
  const { mirror } = requireTable(tables, name, view)
  const text = `(SELECT ${VISIBLE_COLUMNS} FROM ${mirror}) ${alias.text}`
  return { text, end: travel?.end ?? alias.end }
}

async function replaceCall(sql: SqlText, at: number, view: LakeView) {
  const { parts, end: open } = sql.readPath(at)
  const called = parts.at(-1) ?? ''
  const name = called.replace(/^ducklake_/, '')
  if (
    !/^(?:getvariable|current_snapshot|snapshots|table_(?:changes|insertions|deletions))$/.test(
      name,
    )
  )
    return undefined
  const { items, end } = sql.readList(open)
  if (name === 'getvariable') {
    const text = view.variables.get(items[0]?.name(0) ?? '')
    if (text === undefined) throw new Unmodelled('the value of a variable is not known')
    return { text, end }
  }
  const isMethod = name === called
  const schema = isMethod ? resolveName(parts, view)?.schema : items[1]?.name(0)
  if (isMethod ? schema === undefined : items[0]?.name(0) !== view.alias) return undefined
  if (name.startsWith('table_')) {
    const args = items.slice(isMethod ? 0 : 2)
    return { text: await selectFeed(sql, { name, schema: schema ?? '', args }, view), end }
  }
  if (sql.word(0) !== 'SET') throw new Unmodelled('it reads the list of snapshots')
  if (name === 'current_snapshot')
    return { text: `(SELECT ${view.snapshotId}::UBIGINT AS id)`, end }
  // The model's clock counts snapshots: snapshot n is n microseconds after the epoch.
  const ids = view.snapshots.listUpTo(view.snapshotId).join()
  const text = `(SELECT id AS snapshot_id, make_timestamp(id) AS snapshot_time FROM unnest([${ids}]) ids(id))`
  return { text, end }
}

interface FeedCall {
  readonly name: string
  readonly schema: string
  readonly args: readonly SqlText[]
}

async function selectFeed(sql: SqlText, call: FeedCall, view: LakeView): Promise<string> {
  const [tableName, first, last] = call.args
  if (tableName?.tokens.length !== 1 || !first || !last || call.args.length > 3)
    throw new Unmodelled('the arguments of the change feed are not known')
  const [firstId, lastId] = [
    await evaluateSnapshot(first, view),
    await evaluateSnapshot(last, view),
  ]
  // Raises the same error as DuckLake for an argument that is not a BIGINT.
  await view.mirror.run(
    `FROM range(${await rewriteForMirrorTables(first, view)}, ${await rewriteForMirrorTables(last, view)})`,
  )
  if (firstId > lastId) throw new Unmodelled('the range of snapshots is empty')
  const name = { schema: call.schema, name: tableName.name(0) }
  const table = requireTable(view.snapshots.read(lastId), name, view)
  const feed = await buildChangeFeed(view.mirror, view.snapshots, { table, firstId, lastId })
  if (call.name === 'table_changes') return `(${feed})`
  // The other two functions have snapshot_id and rowid as virtual columns, which `*` omits.
  const isNamed = sql.has('SNAPSHOT_ID') || sql.has('ROWID')
  if (isNamed && (sql.has('*') || sql.word(0) !== 'SELECT'))
    throw new Unmodelled('it combines * with virtual columns')
  const hidden = isNamed ? 'change_type' : 'change_type, snapshot_id, rowid'
  const types = call.name === 'table_insertions' ? ADDED : REMOVED
  return `(SELECT * EXCLUDE (${hidden}) FROM (${feed}) WHERE change_type IN ${types})`
}

async function evaluateSnapshot(sql: SqlText, view: LakeView, unit = 'VERSION'): Promise<number> {
  const isTime = unit === 'TIMESTAMP'
  if (isTime && (sql.word(0) !== 'GETVARIABLE' || sql.tokens.length !== 4))
    throw new Unmodelled('the times of snapshots are not known')
  const value = await rewriteForMirrorTables(sql, view)
  const id = await view.mirror.readCell(`SELECT ${isTime ? `epoch_us(${value})` : value}`)
  if (!/^\d+$/.test(id ?? '') || Number(id) > view.snapshotId)
    throw new Unmodelled('the snapshot is not visible')
  return Number(id)
}
