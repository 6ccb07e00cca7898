import type { Step } from '../../../core/plan.js'
import { type Definition, findParent, listMentionedNames } from '../../../generate/corpus/schema.js'
import { getSql, type Steps, toStep } from '../../../generate/corpus/steps.js'
import { readDdl } from '../../../sql/ddl/read-ddl.js'
import { readEffects } from '../../../sql/effects.js'
import {
  listIdentifiers,
  normalizeIdentifier,
  normalizeQualifiedName,
  quoteIdentifier,
} from '../../../sql/identifiers.js'
import { tokenize } from '../../../sql/lexer.js'
import { SqlText } from '../../../sql/sql-text.js'
import type { Catalog, ObjectEntry } from './catalog.js'
import { type LinkedTable, printForeignKey } from './foreign-keys.js'
import { toPortableSql } from './portable-sql.js'

/** What a history left in a private DuckDB. */
export interface HistoryResult {
  /** The steps that succeeded and were not rolled back. */
  readonly applied: Steps
  readonly catalog: Catalog
  readonly tables: readonly LinkedTable[]
  readonly session: string
  /** The history changes its default schema. */
  readonly movesSession: boolean
}

export interface FinalDefinition extends Definition {
  readonly table?: LinkedTable
}

type Created = Omit<FinalDefinition, 'needs'>

/** One CREATE statement for each object that a history leaves, in an order in which they can run. */
export function listFinalDefinitions(result: HistoryResult): readonly FinalDefinition[] {
  const created = listUnchanged(result)
  const all = [
    ...result.tables.map((table) => defineTable(table, created, result)),
    ...created.filter(({ kind }) => kind !== 'CREATE TABLE'),
  ]
  const definitions = all.map((one) => ({ ...one, needs: listNeeds(one, all, result) }))
  const [seen, sorted] = [new Set<FinalDefinition>(), new Set<FinalDefinition>()]
  const visit = (one: FinalDefinition): void => {
    if (seen.has(one)) return
    seen.add(one)
    for (const other of definitions)
      if (other.kind !== 'CREATE INDEX' && one.needs.includes(other.name)) visit(other)
    sorted.add(one)
  }
  definitions.forEach(visit)
  return [...sorted]
}

/** The CREATE statements whose objects were neither altered nor dropped afterward. */
function listUnchanged({ applied, catalog, session }: HistoryResult): readonly Created[] {
  const live = new Map<string, Created>()
  const altered = new Set<string>()
  for (const step of applied) {
    const ddl = readDdl(getSql(step))
    if (!ddl || ddl.kind.endsWith(' SCHEMA') || ddl.isTemporary) continue
    const [verb, kind] = ddl.kind.replace('FUNCTION', 'MACRO').split(' ')
    const toKey = (name: string): string =>
      `${kind} ${normalizeQualifiedName(name).replace(/^(?:public|main)\./, '')}`
    const [key, name] = [toKey(ddl.name), listIdentifiers(ddl.name).at(-1)]
    if (verb === 'ALTER')
      altered.add(toKey(readEffects(getSql(step)).writes[0]?.renamed?.text ?? ddl.name))
    if (verb === 'DROP' || (verb === 'ALTER' && kind === 'TABLE')) live.delete(key)
    // A dropped table takes its indexes with it.
    if (ddl.kind === 'DROP TABLE')
      for (const [other, one] of live)
        if (one.kind === 'CREATE INDEX' && one.name === name) live.delete(other)
    if (verb !== 'CREATE' || (ddl.isConditional && (live.has(key) || altered.has(key)))) continue
    const entry = catalog.objects.find(
      (one) => one.kind === kind && one.name.toLowerCase() === name,
    )
    if (!entry && kind !== 'TABLE' && kind !== 'MACRO') continue
    const restart = entry && findRestart(entry, catalog)
    live.set(key, {
      kind: ddl.kind,
      name: listIdentifiers(ddl.table).at(-1) ?? '',
      step: restart
        ? toStep(session, `CREATE SEQUENCE ${ddl.name} ${restart}`)
        : ({ ...step, session } as Step),
    })
  }
  return [...live.values()]
}

/** Above the keys of a dump's first rows and of generated rows, and still a SMALLINT. */
const START_AFTER_DUMP = 20_000

/** The options that keep a sequence from repeating existing keys. A dump advances it with `setval`, which DuckDB lacks. */
function findRestart(
  { kind, name, restart }: ObjectEntry,
  { tables }: Catalog,
): string | undefined {
  if (kind !== 'SEQUENCE') return undefined
  const hasRows = tables.some(
    ({ sql, rowCount }) =>
      rowCount > 0 && listMentionedNames(toStep('', sql)).includes(name.toLowerCase()),
  )
  return restart ?? (hasRows ? `START ${START_AFTER_DUMP}` : undefined)
}

/** A table keeps the user's statement if that still describes it. Any other is printed from the catalog. */
function defineTable(
  table: LinkedTable,
  created: readonly Created[],
  result: HistoryResult,
): Created {
  const { bareName: name, entry, foreignKeys } = table
  const own = created.find((one) => one.kind === 'CREATE TABLE' && one.name === name)
  const isUnambiguous = result.tables.every((one) => one === table || one.bareName !== name)
  const isListed = own && readDdl(getSql(own.step))?.columns.length === table.columns.length
  if (isListed && isUnambiguous && !result.movesSession) return { ...own, table }
  const sql = new SqlText(entry.sql)
  const elements = [
    ...sql
      .readList(sql.find('('))
      .items.filter((item) => !item.isAt(0, 'FOREIGN KEY'))
      .map(({ text }) => toPortableSql(quoteColumns(text, table), result.catalog)),
    ...foreignKeys.filter(({ isOmitted }) => !isOmitted).map(printForeignKey),
  ]
  const step = toStep(result.session, `CREATE TABLE ${table.name} (${elements.join(', ')})`)
  return { kind: 'CREATE TABLE', name, table, step }
}

/** The catalog prints `userId` without quotes, whether or not it had any. The two dialects would read it differently. */
function quoteColumns(sql: string, { columns }: LinkedTable): string {
  const texts = tokenize(sql).map(({ text }, at) => {
    const { name } =
      columns.find((one) => normalizeIdentifier(one.name) === normalizeIdentifier(text)) ?? {}
    // After the first word, `DATE` is the type even if a column is named `date`.
    const isName = at === 0 || /[a-z]/.test(text) || name === quoteIdentifier(text)
    return name && isName && /[A-Z]/.test(text) ? name : text
  })
  return texts.join('')
}

/** A column may have the name of a table, so only queries count as uses of tables and views. */
function listNeeds(
  one: Created,
  all: readonly Created[],
  { tables }: HistoryResult,
): readonly string[] {
  const mentioned = new Set(listMentionedNames(one.step))
  const hasQuery = !/ (?:TABLE|INDEX|SEQUENCE)$/.test(one.kind)
  return [
    ...all
      .filter(
        ({ kind, name }) =>
          mentioned.has(name) && (hasQuery || !/ (?:TABLE|VIEW|INDEX)$/.test(kind)),
      )
      .map(({ name }) => name),
    ...(one.table?.foreignKeys ?? []).map((key) => findParent(tables, key).bareName),
  ].filter((name) => name !== one.name)
}

/** Adds constraints to a CREATE TABLE statement. */
export function addTableElements(step: Step, elements: readonly string[]): Step {
  if (step.kind !== 'statement' || elements.length === 0) return step
  const add = (text: string): string => {
    const sql = new SqlText(text)
    const close = sql.readList(sql.find('(')).end - 1
    const end = sql.word(close - 1) === ',' ? close - 1 : close
    return `${[sql.slice(0, end), ...elements].join(', ')}${sql.slice(close)}`
  }
  const { sql, postgres } = step.statement
  return {
    ...step,
    statement: { ...step.statement, sql: add(sql), postgres: postgres && add(postgres) },
  }
}
