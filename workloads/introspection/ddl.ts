import { applyDdl, hasDependents, isReferenced } from '../../oracles/introspection/apply-ddl.js'
import type { DeclaredColumn, Relation, Relations } from '../../oracles/introspection/relations.js'
import {
  assert,
  type Dice,
  freshNumber,
  quoteIdentifier,
  reach,
  send,
  statement,
} from '../../src/building-blocks.js'
import type { PlanState } from '../plan-state.js'
import { UNUSUAL_NAMES } from '../unusual-names.js'

export interface SchemaState extends PlanState {
  relations: Relations
  /** The names of the tables and views that were dropped or renamed. */
  readonly formerNames: string[]
}

export const DDL_SESSION = 'a'

const KEY_TYPES = ['INTEGER', 'BIGINT', 'VARCHAR', 'UUID']
const TYPES = [
  ...KEY_TYPES,
  ...['BOOLEAN', 'SMALLINT', 'REAL', 'DOUBLE PRECISION', 'DECIMAL(18, 2)', 'DECIMAL(9, 4)'],
  ...['TEXT', 'VARCHAR(20)', 'BYTEA', 'DATE', 'TIME', 'TIMESTAMP', 'TIMESTAMPTZ', 'INTERVAL'],
]

/** psql would escape a dot, so its query would differ from the recorded one. */
const NAMES = UNUSUAL_NAMES.filter((name) => !name.includes('.'))

function drawName(world: SchemaState, dice: Dice, prefix: string): string {
  const number = freshNumber(world)
  if (dice.chance(2, 3)) return `${prefix}${number}`
  reach(world, 'unusual-names')
  return `${dice.pick(NAMES)}${number}`
}

function formatName(name: string): string {
  return /^[a-z]\d+$/.test(name) ? name : quoteIdentifier(name)
}

function formatNames(names: readonly string[]): string {
  return names.map(formatName).join(', ')
}

function sendDdl(world: SchemaState, feature: string, sql: string): void {
  const after = applyDdl(world.relations, sql)
  assert(after, `the oracle introspection cannot follow ${sql}`)
  world.formerNames.push(...[...world.relations.keys()].filter((name) => !after.has(name)))
  world.relations = after
  reach(world, feature)
  send(world.script, DDL_SESSION, statement(sql, { expect: 'ok' }))
}

function pickRelation(
  { relations }: SchemaState,
  dice: Dice,
  fits: (relation: Relation, name: string) => boolean,
): (Relation & { readonly name: string }) | undefined {
  const all = [...relations].flatMap(([name, one]) => (fits(one, name) ? { ...one, name } : []))
  return all.length === 0 ? undefined : dice.pick(all)
}

/** Draws up to `count` different items, in random order. */
function drawSome<T>(dice: Dice, items: readonly T[], count: number): readonly T[] {
  const rest = [...items]
  return items.slice(0, count).flatMap(() => rest.splice(dice.below(rest.length), 1))
}

function drawDefault(dice: Dice, type: string): string | undefined {
  if (/^(?:integer|bigint|smallint)$/i.test(type)) return `${dice.below(100)}`
  return /^(?:varchar|text)/i.test(type) ? dice.pick(["'none'", "'Two Words'"]) : undefined
}

function drawColumn(world: SchemaState, dice: Dice): string {
  const type = dice.pick(TYPES)
  const value = dice.chance(1, 2) ? drawDefault(dice, type) : undefined
  if (value) reach(world, 'default')
  return `${formatName(drawName(world, dice, 'c'))} ${type}${value ? ` DEFAULT ${value}` : ''}`
}

/** Key columns come first, because DuckDB cannot drop a column that precedes an indexed one. */
export function createTable(world: SchemaState, dice: Dice): void {
  const name = drawName(world, dice, 't')
  const key = Array.from({ length: dice.pick([0, 1, 1, 2]) }, () => drawName(world, dice, 'k'))
  const columns = key.map((column) => `${formatName(column)} ${dice.pick(KEY_TYPES)}`)
  for (let count = 1 + dice.below(4); count > 0; count -= 1)
    columns.push(`${drawColumn(world, dice)}${dice.chance(1, 3) ? ' NOT NULL' : ''}`)
  const constraints = key.length > 0 ? [`PRIMARY KEY (${formatNames(drawSome(dice, key, 2))})`] : []
  if (key.length > 0) reach(world, key.length > 1 ? 'composite-key' : 'primary-key')
  const parent = pickRelation(world, dice, ({ primaryKey }) => primaryKey.length > 0)
  if (parent && dice.chance(1, 2)) {
    const own = parent.primaryKey.map((target) => {
      const column = drawName(world, dice, 'f')
      const type = parent.columns.find((one) => one.name === target)?.type
      columns.push(`${formatName(column)} ${type?.toUpperCase()}`)
      return column
    })
    const target = `${formatName(parent.name)} (${formatNames(parent.primaryKey)})`
    constraints.push(`FOREIGN KEY (${formatNames(own)}) REFERENCES ${target}`)
    reach(world, 'foreign-key')
  }
  const body = [...columns, ...constraints].join(', ')
  sendDdl(world, 'create-table', `CREATE TABLE ${formatName(name)} (${body})`)
}

export function createView(world: SchemaState, dice: Dice): void {
  const table = pickRelation(world, dice, ({ kind }) => kind === 'table')
  if (!table) return
  const columns = drawSome(dice, table.columns, 1 + dice.below(3)).map(({ name }) => name)
  const query = `SELECT ${formatNames(columns)} FROM ${formatName(table.name)}`
  sendDdl(world, 'create-view', `CREATE VIEW ${formatName(drawName(world, dice, 'v'))} AS ${query}`)
}

export function createIndex(world: SchemaState, dice: Dice): void {
  const table = pickRelation(world, dice, ({ kind }) => kind === 'table')
  // An index on a key's columns could be mistaken for the key's own index.
  const keys = [
    table?.primaryKey,
    ...(table?.foreignKeys ?? []).map(({ columns }) => columns),
  ].flat()
  const free = table?.columns.filter(
    ({ name, type }) => !keys.includes(name) && type !== 'interval',
  )
  if (!table || !free?.length) return
  const columns = drawSome(dice, free, 1 + dice.below(2)).map(({ name }) => name)
  const index = `${dice.chance(1, 3) ? 'UNIQUE ' : ''}INDEX ${formatName(drawName(world, dice, 'i'))}`
  const target = `${formatName(table.name)} (${formatNames(columns)})`
  sendDdl(world, 'create-index', `CREATE ${index} ON ${target}`)
}

export function dropIndex(world: SchemaState, dice: Dice): void {
  const table = pickRelation(world, dice, ({ indexes }) => indexes.length > 0)
  if (table) sendDdl(world, 'drop-index', `DROP INDEX ${formatName(dice.pick(table.indexes).name)}`)
}

export function dropRelation(world: SchemaState, dice: Dice): void {
  const one = pickRelation(world, dice, (_, name) => !isReferenced(world.relations, name))
  if (!one || world.relations.size < 2) return
  sendDdl(world, `drop-${one.kind}`, `DROP ${one.kind.toUpperCase()} ${formatName(one.name)}`)
}

export function alterTable(world: SchemaState, dice: Dice): void {
  const table = pickRelation(
    world,
    dice,
    ({ kind }, name) => kind === 'table' && !hasDependents(world.relations, name),
  )
  if (!table) return
  const free = table.columns.filter(({ name }) => !table.primaryKey.includes(name))
  const column = dice.pick(free)
  const name = formatName(column.name)
  const changes: readonly Change[] = [
    ['add-column', () => `ADD COLUMN ${drawColumn(world, dice)}`],
    ['rename-table', () => `RENAME TO ${formatName(drawName(world, dice, 't'))}`],
    ['rename-column', () => `RENAME COLUMN ${name} TO ${formatName(drawName(world, dice, 'c'))}`],
    ...(free.length > 1 ? [['drop-column', () => `DROP COLUMN ${name}`] as const] : []),
    ...listColumnChanges(column, dice).map(
      ([feature, change]): Change => [feature, () => `ALTER COLUMN ${name} ${change}`],
    ),
  ]
  const [feature, drawSql] = dice.pick(changes)
  sendDdl(world, feature, `ALTER TABLE ${formatName(table.name)} ${drawSql()}`)
}

type Change = readonly [feature: string, drawSql: () => string]

function listColumnChanges(
  { type, isNotNull, defaultValue }: DeclaredColumn,
  dice: Dice,
): readonly (readonly [feature: string, sql: string])[] {
  const value = drawDefault(dice, type)
  const changes = [
    ['change-not-null', isNotNull ? 'DROP NOT NULL' : 'SET NOT NULL'],
    defaultValue === undefined
      ? value && ['change-default', `SET DEFAULT ${value}`]
      : ['change-default', 'DROP DEFAULT'],
    defaultValue === undefined && type !== 'text' && ['change-type', 'TYPE TEXT'],
  ] as const
  return changes.flatMap((change) => (change ? [change as readonly [string, string]] : []))
}
