import { quoteString } from '../../../sql/identifiers.js'
import { anyDuckType, type DuckType } from '../../../values/types/duck-type.js'
import { describeType } from '../../columns/types.js'
import { pickAny, pickSome } from '../../swarm.js'
import { defineStatement, mayMoveTable, type Operation, type Turn } from '../operation.js'
import { convert, drawExpression } from '../pools/expressions.js'
import { printName } from '../pools/names.js'
import { isWidening } from '../pools/types.js'
import { type Column, hasSequence, isInKey, listNames } from '../scene.js'
import { type Part, q, words } from '../sql.js'
import { drawColumnType, drawDefault, listIndexable } from './definitions.js'

export const ALTERS: readonly Operation[] = [
  defineAlter('add-column', addColumn, { weight: 4 }),
  defineAlter('drop-column', dropColumn, { weight: 3 }),
  defineAlter(
    'rename-column',
    (turn, { name }) => words(drawVerb(turn, 'RENAME'), name, 'TO', turn.names.drawNew()),
    { weight: 2 },
  ),
  defineAlter('rename-table', (turn) => mayMoveTable(turn) && `RENAME TO ${turn.names.drawNew()}`, {
    weight: 2,
  }),
  defineAlter('alter-type', changeType, { weight: 3, scansRows: true }),
  defineAlter('alter-default', changeDefault, { weight: 2 }),
  defineAlter(
    'set-not-null',
    (turn, { name }) => words(drawVerb(turn, 'ALTER'), name, 'SET NOT NULL'),
    { scansRows: true },
  ),
  defineAlter('drop-not-null', dropNotNull),
  defineAlter('add-primary-key', addPrimaryKey, {
    weight: 2,
    scansRows: true,
    needs: ['on-conflict'],
  }),
  defineAlter('alter-struct-field', changeField, { needs: ['duckdb-types'] }),
  defineStatement('comment', drawComment),
]

function defineAlter(
  name: string,
  draw: (turn: Turn, column: Column) => Part,
  more: Partial<Operation> = {},
): Operation {
  const drawAlter = (turn: Turn): Part => {
    const { table, dice } = turn
    // Prefer the newest column, so that several ALTERs meet on one.
    const action = draw(
      turn,
      dice.pick(dice.chance(1, 4) ? table.columns.slice(-1) : table.columns),
    )
    return action && words('ALTER TABLE', dice.chance(1, 10) && 'IF EXISTS', table.name, action)
  }
  return defineStatement(name, drawAlter, more)
}

function drawVerb({ dice }: Turn, verb: string): string {
  return dice.chance(1, 5) ? verb : `${verb} COLUMN`
}

function addColumn(turn: Turn, existing: Column): Part {
  const { dice, names } = turn
  const { type, sql } = drawColumnType(turn)
  const isNew = dice.chance(9, 10)
  return words(
    drawVerb(turn, 'ADD'),
    (!isNew || dice.chance(1, 5)) && 'IF NOT EXISTS',
    isNew ? names.drawNew() : existing.name,
    sql,
    // In DuckDB 1.5.6, a nested default can invalidate the database for all of its clients.
    dice.chance(1, 2) && !describeType(type).nested && drawDefault(turn, type, !!turn.allowsTies),
  )
}

function dropColumn(turn: Turn, { name }: Column): Part {
  const { dice, table } = turn
  const cascades = dice.chance(1, 8) && dice.pick(['CASCADE', 'RESTRICT'])
  return (
    table.columns.length > 1 &&
    words(drawVerb(turn, 'DROP'), dice.chance(1, 5) && 'IF EXISTS', name, cascades)
  )
}

/** The conversion never fails, because DuckDB also converts deleted rows until a checkpoint removes them. */
function changeType(turn: Turn, column: Column): Part {
  const { dice, language, table, types } = turn
  const head = words(drawVerb(turn, 'ALTER'), column.name, dice.chance(1, 4) && 'SET DATA', 'TYPE')
  const wider = types.find((type) => isWidening(column.type, type))
  if (!language.has('plain') || (wider && dice.chance(1, 3))) return wider && words(head, wider)
  const { type, sql } = drawColumnType(turn)
  if (type === 'VARCHAR' && dice.chance(2, 3)) return words(head, sql)
  // DuckDB 1.5.6 keeps NOT NULL even if USING gives NULL.
  if (column.isRequired) return wider && words(head, wider)
  const using =
    (dice.chance(2, 3) && convert(column.name, type)) ||
    drawExpression(turn, type, table.columns, 0)
  return words(head, sql, 'USING', using)
}

function changeDefault(turn: Turn, { name, type }: Column): Part {
  const allowsSequence = !turn.language.isShared || !hasSequence(turn.table)
  const value = turn.dice.chance(3, 4) && drawDefault(turn, type, allowsSequence)
  return words(drawVerb(turn, 'ALTER'), name, value ? words('SET', value) : 'DROP DEFAULT')
}

function dropNotNull(turn: Turn, fallback: Column): Part {
  const { table, dice } = turn
  // PostgreSQL rejects it for a primary key.
  const column =
    pickAny(
      dice,
      table.columns.filter(({ isRequired }) => isRequired),
    ) ?? fallback
  return !isInKey(table, column) && words(drawVerb(turn, 'ALTER'), column.name, 'DROP NOT NULL')
}

function addPrimaryKey(turn: Turn): Part {
  const { table, dice } = turn
  if (table.definition.includes('PRIMARY KEY') && dice.chance(7, 8)) return undefined
  const indexable = listIndexable(turn, table.columns)
  const unique = indexable.filter(({ texts }) => new Set(texts()).size === table.countRows())
  const key = listNames(pickSome(dice, unique.length > 0 ? unique : indexable, 2))
  const name = turn.uses('named-constraint') && `CONSTRAINT ${turn.names.drawNew()}`
  return key.length > 0 && words('ADD', name, q`PRIMARY KEY (${key})`)
}

/** The paths of the structs in a type, at any depth, with the names of their fields. */
function listStructs(
  path: string,
  type: DuckType,
): readonly (readonly [string, readonly string[]])[] {
  if (type.id === 'LIST') return listStructs(`${path}.element`, type.child)
  if (type.id === 'MAP') return listStructs(`${path}.value`, type.value)
  if (type.id !== 'STRUCT') return []
  const inner = type.fields.flatMap((one) =>
    listStructs(`${path}.${printName(one.name)}`, one.type),
  )
  return [[path, type.fields.map(({ name }) => printName(name))], ...inner]
}

function changeField({ table, dice, names, types }: Turn): Part {
  const struct = pickAny(
    dice,
    table.columns.flatMap(({ name, type }) => listStructs(name, anyDuckType(type))),
  )
  if (!struct) return undefined
  const [path, fields] = struct
  return dice.pick([
    () => `ADD COLUMN ${path}.${names.drawNew()} ${types.draw().type}`,
    () => `DROP COLUMN ${path}.${dice.pick(fields)}`,
    () => `RENAME COLUMN ${path}.${dice.pick(fields)} TO ${names.drawNew()}`,
  ])()
}

function drawComment({ table, dice, values, objects, privacy }: Turn): Part {
  // The comment of another object is a new version of it.
  const others = privacy === 'scratch' ? objects : objects.filter(({ kind }) => kind === 'INDEX')
  const object = dice.pick([
    `TABLE ${table.name}`,
    `COLUMN ${table.name}.${dice.pick(table.columns).name}`,
    ...pickSome(dice, others, 1).map(({ kind, name }) => `${kind} ${name}`),
  ])
  return `COMMENT ON ${object} IS ${dice.chance(1, 5) ? 'NULL' : quoteString(values.drawText())}`
}
