import { type ColumnDefinitionBuilder, type CreateTableBuilder, type Expression, sql } from 'kysely'
import { columnType } from '../columns/types.js'
import { builder } from '../kysely.js'
import { freshNumber, reach } from '../plan-state.js'
import { pickAny } from '../swarm.js'
import type { Blueprint, ColumnBlueprint } from './blueprints.js'
import { drawFilter, eb, isComparable, listAlike, selectFrom } from './expressions.js'
import { canIndex, createIndex } from './indexes.js'
import { fillTable } from './inserts.js'
import { CHECK_LIMIT, drawNonNull, isInteger } from './values.js'
import {
  type Action,
  type Actor,
  type Column,
  isParent,
  listTables,
  sendDdl,
  setTable,
  type Table,
  type Turn,
} from './world.js'

export const TABLE_ACTIONS: readonly Action[] = [
  { name: 'create-table', kind: 'ddl', weight: 1, run: addTable },
  { name: 'create-table-as', kind: 'ddl', weight: 1, run: copyTable },
  { name: 'table-replaced', kind: 'ddl', weight: 1, run: replaceTable },
]

const TABLES_MAX = 3

type Create = CreateTableBuilder<string, string>

interface Reference {
  readonly parent: Table
  readonly key: string
  readonly column: string
}

export function createColumnFromBlueprint(
  { world }: Actor,
  { type, isSmall }: ColumnBlueprint,
): Column {
  reach(world, columnType(type).feature)
  return { name: `c${freshNumber(world)}`, type, isSmall }
}

export function drawDefault(actor: Actor, column: Column): Expression<unknown> {
  reach(actor.world, 'default-value')
  const value = sql.val(drawNonNull(actor, column))
  return isInteger(column) && actor.dice.chance(1, 8) ? sql`(${value} + 1)` : value
}

/** Creates a table with its first rows and indexes. It takes the place and the name of `replaced`. */
export function createFilledTable(actor: Actor, blueprint: Blueprint, replaced?: Table): void {
  const { world, dice } = actor
  const id = replaced?.id ?? freshNumber(world)
  const draft = {
    ...resolveTableBlueprint(actor, blueprint),
    id,
    name: replaced?.name ?? `t${id}`,
    indexes: [],
  }
  const reference = drawReference({ ...actor, table: draft })
  const columns = draft.columns.map(
    (column): Column =>
      column.name === reference?.column ? { ...column, usedBy: 'foreign-key' } : column,
  )
  const turn = { ...actor, table: { ...draft, columns, parentId: reference?.parent.id } }
  const create = buildCreate(turn, blueprint, reference)
  const exists = listTables(actor).some((table) => table.id === id)
  const expect = world.script.steps.length === 0 ? 'ok' : undefined
  sendDdl(actor, exists ? create.modifyFront(sql`OR REPLACE`) : create, { expect })
  setTable(actor, id, turn.table)
  world.nextKeys.delete(id)
  fillTable(turn)
  if (world.style.traits.has('index') && dice.chance(3, 4)) createIndex(turn)
}

/** Names the columns, and drops the parts of a blueprint that contradict each other. */
function resolveTableBlueprint(
  actor: Actor,
  blueprint: Blueprint,
): Pick<Table, 'columns' | 'keys' | 'hasPrimaryKey'> {
  const named = blueprint.columns.map((column) => createColumnFromBlueprint(actor, column))
  const toKey = (positions: readonly number[]) =>
    positions
      .flatMap((at) => named[at] ?? [])
      .filter((column) => canIndex(actor, column))
      .map(({ name }) => name)
  const primary = toKey(blueprint.primaryKey)
  const all = [primary, ...blueprint.uniqueKeys.map(toKey)].filter((key) => key.length > 0)
  const keys = [...new Map(all.map((key) => [key.toSorted().join(), key])).values()]
  const columns = named.map((column, index): Column => {
    const traits = blueprint.columns[index]?.traits
    const isFree = column !== named.findLast(isInteger) && !keys.flat().includes(column.name)
    if (traits?.has('generated-column') && isFree)
      return { name: column.name, type: 'INTEGER', isSmall: true, isGenerated: true }
    return {
      ...column,
      isRequired: primary.includes(column.name) || traits?.has('not-null'),
      isUnique: keys.some((key) => key.join() === column.name),
      usedBy: traits?.has('check') && isInteger(column) ? 'check' : undefined,
    }
  })
  return { columns, keys, hasPrimaryKey: primary.length > 0 }
}

function drawReference(turn: Turn): Reference | undefined {
  const { world, table, dice } = turn
  if (!world.style.traits.has('foreign-key')) return undefined
  const isOwnParent = !world.language.isShared && dice.chance(1, 8)
  const parents = isOwnParent ? [table] : listTables(turn).filter(({ id }) => id !== table.id)
  const references = parents.flatMap((parent) =>
    parent.columns
      .filter((key) => key.isUnique && isComparable(key))
      .flatMap((key) =>
        listAlike(table.columns, key)
          .filter((column) => !column.isGenerated && column !== key)
          .map(({ name }) => ({ parent, key: key.name, column: name })),
      ),
  )
  const outsideKeys = references.filter(({ column }) => !table.keys.flat().includes(column))
  return pickAny(dice, dice.chance(1, 6) ? references : outsideKeys)
}

function buildCreate(turn: Turn, blueprint: Blueprint, reference: Reference | undefined): Create {
  const { world, table, dice } = turn
  const primary = table.hasPrimaryKey ? table.keys[0] : undefined
  const inline = table.keys.filter((key) => key.length === 1 && dice.chance(3, 4))
  let create: Create = builder.schema.createTable(table.name)
  for (const [index, column] of table.columns.entries()) {
    create = create.addColumn(
      column.name,
      sql.raw(world.language.inColumn(column.type)),
      (empty) => {
        let definition = defineColumn(turn, empty, {
          ...column,
          traits: blueprint.columns[index]?.traits ?? new Set(),
        })
        const key = inline.find(([name]) => name === column.name)
        if (key) definition = key === primary ? definition.primaryKey() : definition.unique()
        if (reference?.column !== column.name) return definition
        reach(world, 'foreign-key')
        return definition.references(`${reference.parent.name}.${reference.key}`)
      },
    )
  }
  for (const key of table.keys.filter((one) => !inline.includes(one))) {
    const name = `k${freshNumber(world)}`
    create =
      key === primary
        ? create.addPrimaryKeyConstraint(name, [...key])
        : create.addUniqueConstraint(name, [...key])
  }
  if (table.keys.length > 1) reach(world, 'several-keys')
  if (table.keys.some((key) => key.length > 1)) reach(world, 'compound-key')
  return create
}

function defineColumn(
  turn: Turn,
  empty: ColumnDefinitionBuilder,
  column: Column & ColumnBlueprint,
): ColumnDefinitionBuilder {
  const { world, table, dice } = turn
  const integers = table.columns.filter((one) => isInteger(one) && !one.isGenerated)
  const other = sql.ref(dice.pick(integers).name)
  if (column.isGenerated) {
    reach(world, 'generated-column')
    return empty.generatedAlwaysAs(eb(other, dice.pick(['+', '%'] as const), sql.lit(2)))
  }
  let definition = column.traits.has('not-null') ? empty.notNull() : empty
  if (column.traits.has('default-value'))
    definition = definition.defaultTo(drawDefault(turn, column))
  if (column.usedBy !== 'check') return definition
  reach(world, 'check')
  const own = sql.ref(column.name)
  // Ordinary updates reach the tight limit. PostgreSQL would also apply it to rows that an upsert skips.
  const isTight = !world.language.isShared && dice.chance(1, 2)
  return definition.check(
    isTight ? sql`${own} + ${other} <> 9` : eb(own, '<', sql.lit(CHECK_LIMIT)),
  )
}

function addTable(turn: Turn): void {
  const { world, table, dice } = turn
  if (listTables(turn).length < TABLES_MAX) createFilledTable(turn, dice.pick(world.blueprints))
  else if (dice.chance(2, 3)) dropTable(turn)
  else
    sendDdl(
      turn,
      builder.schema.createTable(table.name).ifNotExists().addColumn('other', 'integer'),
    )
}

function copyTable(turn: Turn): void {
  const { world, table } = turn
  if (listTables(turn).length >= TABLES_MAX) return
  const id = freshNumber(world)
  const columns = table.columns.map(({ name, type, isSmall }) => ({
    name: `${name}_${id}`,
    type,
    isSmall,
  }))
  const query = selectFrom(table.name)
    .select(table.columns.map(({ name }) => sql.ref(name).as(`${name}_${id}`)))
    .where(drawFilter(turn))
  sendDdl(turn, builder.schema.createTable(`t${id}`).as(query))
  setTable(turn, id, { id, name: `t${id}`, columns, keys: [], indexes: [] })
}

function dropTable(turn: Turn): void {
  if (isParent(turn)) return
  const drop = builder.schema.dropTable(turn.table.name)
  sendDdl(turn, turn.dice.pick([drop, drop.ifExists(), drop.cascade()]))
  setTable(turn, turn.table.id, undefined)
}

function replaceTable(turn: Turn): void {
  const { world, table, dice } = turn
  if (isParent(turn)) return
  if (world.language.isShared || dice.chance(1, 2)) dropTable(turn)
  createFilledTable(turn, dice.pick(world.blueprints), table)
}
