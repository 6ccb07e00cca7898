import {
  type Outcome,
  quoteIdentifier,
  readTarget,
  SqlText,
  statementKind,
} from '../../src/building-blocks.js'
import { expandMergeShorthand } from './merge-shorthand.js'
import {
  NEXT_ID,
  type TableChange,
  type TableName,
  type Tables,
  type TableVersion,
  Unmodelled,
  WRITE_ID,
} from './mirror.js'
import {
  type LakeView,
  readAlias,
  requireTable,
  resolveName,
  rewriteForMirrorTables,
} from './translate.js'

export interface WriteResult {
  readonly tables: Tables
  /** The expected row count. */
  readonly outcome: Outcome
}

/** A statement, the table that it changes, and the position of that table's name. */
interface Write {
  /** The WITH clause, rewritten for the mirror. `sql` is the rest. */
  readonly prefix: string
  readonly sql: SqlText
  readonly name: TableName
  readonly start: number
  readonly end: number
}

type Apply = (write: Write, view: LakeView) => Promise<WriteResult>

const APPLY: ReadonlyMap<string, Apply> = new Map([
  ['INSERT', insertRows],
  ['UPDATE', modifyRows],
  ['DELETE', modifyRows],
  ['TRUNCATE', modifyRows],
  ['MERGE', modifyRows],
])

/** Applies DML to the mirror. Throws Rejected or Unmodelled. */
export async function applyWrite(whole: SqlText, view: LakeView): Promise<WriteResult> {
  const verbAt =
    whole.word(0) === 'WITH'
      ? whole.tokens.findIndex((_, at) => APPLY.has(whole.word(at)) && whole.word(at - 1) === ')')
      : 0
  const sql = verbAt > 0 ? new SqlText(whole.slice(verbAt)) : whole
  const kind = statementKind(sql.text)
  const start = readTarget(sql.text)?.start ?? 0
  const { parts, end } = sql.readPath(start)
  const name = resolveName(parts, view)
  const apply = APPLY.get(kind)
  if (!apply || !name || sql.word(0) === 'WITH')
    throw new Unmodelled(`this form of ${kind} is not modelled`)
  // With a default schema, the name of a CTE could be mistaken for a table.
  if (verbAt > 0 && view.schema) throw new Unmodelled('WITH after USE is not modelled')
  const prefix =
    verbAt > 0 ? await rewriteForMirrorTables(new SqlText(whole.slice(0, verbAt)), view) : ''
  return apply({ prefix, sql, name, start, end }, view)
}

async function insertRows(
  { prefix, sql, name, end: nameEnd }: Write,
  view: LakeView,
): Promise<WriteResult> {
  const end = sql.word(nameEnd) === 'AS' ? nameEnd + 2 : nameEnd
  const table = requireTable(view.tables, name, view)
  const hasList = sql.word(end) === '(' && !/^(?:SELECT|FROM|VALUES|WITH)$/.test(sql.word(end + 1))
  const isPositional = !hasList && !/^(?:BY|DEFAULT)$/.test(sql.word(end))
  const columns = isPositional ? await printColumns(table, view) : ''
  const source = await rewriteForMirrorTables(sql, view, end)
  const mirror = await view.mirror.copy(table.mirror)
  const outcome = await view.mirror.run(`${prefix} INSERT INTO ${mirror} ${columns} ${source}`)
  return { outcome, tables: addVersion(view, { ...table, mirror }, { kind: 'insert' }) }
}

async function modifyRows(
  { prefix, sql, name, start, end }: Write,
  view: LakeView,
): Promise<WriteResult> {
  const table = requireTable(view.tables, name, view)
  const alias = readAlias(sql, end, name)
  const rest = new SqlText(await rewriteForMirrorTables(sql, view, alias.end))
  const clauses = await maintainHiddenColumns(
    await expandMergeShorthand(rest, () => view.mirror.listColumns(table.mirror)),
    () => printColumns(table, view),
  )
  const mirror = await view.mirror.copy(table.mirror)
  const outcome = await view.mirror.run(
    `${prefix} ${sql.slice(0, start)} ${mirror} ${alias.text} ${clauses}`,
  )
  if (outcome.kind === 'done' && outcome.affected === 0) return { outcome, tables: view.tables }
  return { outcome, tables: addVersion(view, { ...table, mirror }, { kind: 'modify' }) }
}

/** Makes each SET assign a new write id, and each INSERT branch of a MERGE name its columns. */
async function maintainHiddenColumns(sql: SqlText, columns: () => Promise<string>) {
  const pieces: string[] = []
  let copied = 0
  for (const at of sql.tokens.keys()) {
    const [word, next] = [sql.word(at), sql.word(at + 1)]
    if (word === 'UPDATE' && next !== 'SET') throw new Unmodelled('UPDATE has no SET list')
    if (word !== 'SET' && (word !== 'INSERT' || next !== 'VALUES')) continue
    const added = word === 'SET' ? `${WRITE_ID} = ${NEXT_ID},` : await columns()
    pieces.push(sql.slice(copied, at + 1), added)
    copied = at + 1
  }
  return [...pieces, sql.slice(copied)].join(' ')
}

async function printColumns(table: TableVersion, { mirror }: LakeView): Promise<string> {
  return `(${(await mirror.listColumns(table.mirror)).map(quoteIdentifier).join()})`
}

function addVersion({ tables }: LakeView, table: TableVersion, change: TableChange): Tables {
  return new Map(tables).set(table.id, { ...table, log: [...table.log, change] })
}
