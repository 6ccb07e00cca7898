import { sql } from 'kysely'
import { columnType } from '../columns/types.js'
import { builder } from '../kysely.js'
import { freshNumber } from '../plan-state.js'
import { pickAny, pickSome } from '../swarm.js'
import type { Query } from './compile.js'
import { drawScalar } from './expressions.js'
import { canIndex, canValidate } from './indexes.js'
import { createColumnFromBlueprint, drawDefault } from './tables.js'
import { isInteger, SMALL_STRUCT } from './values.js'
import {
  type Action,
  type Column,
  isInKey,
  isParent,
  listNames,
  listStored,
  sendDdl,
  setTable,
  type Table,
  type Turn,
} from './world.js'

export const ALTERS: readonly Action[] = [
  defineAlter('add-column', addColumn, { weight: 3 }),
  defineAlter('drop-column', dropColumn, { weight: 2 }),
  defineAlter('rename-column', renameColumn),
  defineAlter('rename-table', renameTable),
  defineAlter('alter-type', drawTypeChange, { weight: 2, scansRows: true }),
  defineAlter('alter-default', drawDefaultChange),
  defineAlter('alter-not-null', drawNullabilityChange, { weight: 2, scansRows: true }),
  defineAlter('add-primary-key', addPrimaryKey, { weight: 2, scansRows: true, needs: ['keys'] }),
  defineAlter('alter-struct-field', drawStructFieldChange, { needs: ['duckdb'] }),
  defineAlter('comment', drawCommentOn),
]

interface Alteration {
  readonly queries: readonly Query[]
  readonly changes?: Partial<Table>
  /** DuckDB rejects it because something depends on the column. */
  readonly isBlocked?: boolean
  /** DuckDB allows it although an index or a foreign key depends on the table. */
  readonly ignoresDependents?: boolean
}

/** An ALTER that DuckDB should reject is sent only now and then, and never to PostgreSQL, which accepts it. */
function defineAlter(
  name: string,
  draw: (turn: Turn, column: Column) => Alteration | undefined,
  more: Partial<Action> = {},
): Action {
  const run = (turn: Turn): void => {
    const { world, table, dice } = turn
    const column = pickAny(dice, listStored(table))
    const alteration = column && draw(turn, column)
    if (!alteration) return
    const hasDependents = table.indexes.length > 0 || isParent(turn)
    const isBlocked = alteration.isBlocked || (hasDependents && !alteration.ignoresDependents)
    if (isBlocked && (world.language.isShared || dice.chance(3, 4))) return
    for (const query of alteration.queries) sendDdl(turn, query)
    if (!isBlocked) setTable(turn, table.id, { ...table, ...alteration.changes })
  }
  return { name, kind: 'ddl', weight: 1, run, ...more }
}

function startAlterTable({ table }: Turn) {
  return builder.schema.alterTable(table.name)
}

function applyColumnChanges(
  { table }: Turn,
  column: Column,
  changes: Partial<Column>,
): Partial<Table> {
  const changed = { ...column, ...changes }
  return {
    columns: table.columns.map((one) => (one === column ? changed : one)),
    keys: table.keys.map((key) => key.map((name) => (name === column.name ? changed.name : name))),
  }
}

function isConstrained({ table }: Turn, column: Column): boolean {
  const mayBeInput = isInteger(column) && table.columns.some(({ isGenerated }) => isGenerated)
  return mayBeInput || column.usedBy !== undefined || isInKey(table, column)
}

function addColumn(turn: Turn, existing: Column): Alteration {
  const { world, table, dice } = turn
  const isNew = dice.chance(3, 4)
  const column = isNew
    ? createColumnFromBlueprint(turn, dice.pick(dice.pick(world.blueprints).columns))
    : existing
  // In DuckDB 1.5.6, a nested default can invalidate the database for all of its clients.
  const hasDefault = dice.chance(2, 3) && !columnType(column.type).nested
  const query = startAlterTable(turn).addColumn(
    column.name,
    sql.raw(world.language.inColumn(column.type)),
    (empty) => {
      const definition = !isNew || dice.chance(1, 4) ? empty.ifNotExists() : empty
      return hasDefault ? definition.defaultTo(drawDefault(turn, column)) : definition
    },
  )
  const columns = isNew ? [...table.columns, column] : table.columns
  return { queries: [query], changes: { columns }, ignoresDependents: !world.language.isShared }
}

function dropColumn(turn: Turn, column: Column): Alteration | undefined {
  const { table, dice } = turn
  if (listStored(table).length <= 2) return undefined
  const later = table.columns.slice(table.columns.indexOf(column))
  const ifExists = sql`ALTER TABLE ${sql.table(table.name)} DROP COLUMN IF EXISTS ${sql.ref(column.name)}`
  return {
    queries: [dice.chance(1, 4) ? ifExists : startAlterTable(turn).dropColumn(column.name)],
    changes: { columns: table.columns.filter((one) => one !== column) },
    isBlocked:
      later.some((one) => isInKey(table, one) || one.usedBy === 'foreign-key') ||
      isConstrained(turn, column),
  }
}

function renameColumn(turn: Turn, column: Column): Alteration {
  const name = `c${freshNumber(turn.world)}`
  return {
    queries: [startAlterTable(turn).renameColumn(column.name, name)],
    changes: applyColumnChanges(turn, column, { name }),
    isBlocked: column.usedBy === 'foreign-key',
  }
}

function renameTable(turn: Turn): Alteration | undefined {
  // DuckDB leaves the old name in the parent table, which then cannot be dropped.
  if (turn.table.parentId !== undefined) return undefined
  const name = `t${freshNumber(turn.world)}`
  return { queries: [startAlterTable(turn).renameTo(name)], changes: { name } }
}

/** The conversion never fails, because DuckDB also converts deleted rows until a checkpoint removes them. */
function drawTypeChange(turn: Turn, column: Column): Alteration | undefined {
  const { world, table, dice } = turn
  const { isShared, inColumn } = world.language
  if (!canValidate(turn) || (isShared && !isInteger(column))) return undefined
  const wider = isInteger(column) ? ['BIGINT', 'DECIMAL(18,2)'] : [column.type]
  const type = dice.pick(isShared || !column.isSmall ? wider : [...wider, 'VARCHAR'])
  world.retyped.add(column.name)
  const hasUsing = !column.isRequired && dice.chance(1, 2)
  const using = hasUsing ? sql` USING ${drawScalar(turn, column, listStored(table))}` : sql``
  const query = startAlterTable(turn).alterColumn(column.name, (one) =>
    one.setDataType(sql`${sql.raw(inColumn(type))}${using}`),
  )
  // PostgreSQL rejects a prepared statement whose result type has changed. A new name avoids reusing one.
  const name = isShared ? `c${freshNumber(world)}` : column.name
  return {
    queries: isShared ? [query, startAlterTable(turn).renameColumn(column.name, name)] : [query],
    changes: applyColumnChanges(turn, column, { type, name }),
    isBlocked: isConstrained(turn, column),
  }
}

function drawDefaultChange(turn: Turn, column: Column): Alteration {
  const query = startAlterTable(turn).alterColumn(column.name, (one) =>
    turn.dice.chance(1, 3) ? one.dropDefault() : one.setDefault(drawDefault(turn, column)),
  )
  return { queries: [query] }
}

function drawNullabilityChange(turn: Turn, column: Column): Alteration | undefined {
  const isRequired = !column.isRequired
  if (isRequired ? !canValidate(turn) : isInKey(turn.table, column)) return undefined
  const query = startAlterTable(turn).alterColumn(column.name, (one) =>
    isRequired ? one.setNotNull() : one.dropNotNull(),
  )
  return { queries: [query], changes: applyColumnChanges(turn, column, { isRequired }) }
}

function addPrimaryKey(turn: Turn): Alteration | undefined {
  const { world, table, dice } = turn
  const key = listNames(
    pickSome(
      dice,
      listStored(table).filter((one) => canIndex(turn, one)),
      2,
    ),
  )
  if (key.length === 0 || !canValidate(turn)) return undefined
  return {
    queries: [startAlterTable(turn).addPrimaryKeyConstraint(`k${freshNumber(world)}`, key)],
    changes: { keys: [key, ...table.keys], hasPrimaryKey: true },
    isBlocked: table.hasPrimaryKey,
  }
}

/** Leaves the declared fields in place, so that later values still fit the column. */
function drawStructFieldChange({ world, table, dice }: Turn): Alteration | undefined {
  const column = pickAny(
    dice,
    table.columns.filter(({ type }) => type === SMALL_STRUCT),
  )
  if (!column) return undefined
  const { name } = column
  const field = `f${freshNumber(world)}`
  const add = (added: string) =>
    `ADD COLUMN ${name}.${added} INTEGER${dice.pick(['', ' DEFAULT 1'])}`
  const actions = dice.pick([
    [add(field)],
    [`DROP COLUMN ${name}.a`, add('a')],
    [`RENAME COLUMN ${name}.a TO ${field}`, add('a')],
  ])
  return { queries: actions.map((action) => sql.raw(`ALTER TABLE ${table.name} ${action}`)) }
}

function drawCommentOn({ table, dice }: Turn, column: Column): Alteration {
  const object = dice.pick([`TABLE ${table.name}`, `COLUMN ${table.name}.${column.name}`])
  const query = sql.raw(`COMMENT ON ${object} IS ${dice.pick(["'a note'", "'it''s'", 'NULL'])}`)
  return { queries: [query], ignoresDependents: true }
}
