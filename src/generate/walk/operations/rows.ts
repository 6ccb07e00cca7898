import { isInteger } from '../../columns/types.js'
import { pickAny, pickSome, shuffle } from '../../swarm.js'
import { drawExpression, drawPresent, typed } from '../pools/expressions.js'
import { isExact } from '../pools/types.js'
import {
  type Column,
  hasSequence,
  isInKey,
  isReferencing,
  listNames,
  listStored,
  MANY_ROWS,
  qualify,
  type Scene,
} from '../scene.js'
import { type Part, q, type Value } from '../sql.js'

const NEW_KEY_ATTEMPTS = 4

export function drawCell(scene: Scene, column: Column): Value {
  const { dice, values, table, tables, language } = scene
  const { type, allowed } = column
  if (allowed) return { type, text: pickAny(dice, allowed) ?? null }
  if (isReferencing(table, column) && dice.chance(7, 8)) {
    const keys = tables
      .filter((one) => one !== table)
      .flatMap((one) => one.columns.filter((key) => key.type === type && isInKey(one, key)))
    return drawPresent(scene, pickAny(dice, keys) ?? column)
  }
  // PostgreSQL also checks the rows that an upsert skips.
  return values.draw(type, !column.isRequired || (!language.isShared && dice.chance(1, 30)))
}

function drawNewCell(scene: Scene, column: Column): Value {
  let value = drawCell(scene, column)
  if (!isInKey(scene.table, column) || scene.dice.chance(1, 20)) return value
  for (
    let left = NEW_KEY_ATTEMPTS;
    left > 0 && column.texts().includes(value.text ?? '\0');
    left -= 1
  )
    value = column.allowed
      ? drawCell(scene, column)
      : { ...value, text: scene.values.drawFresh(column.type) }
  return value
}

interface RowRules {
  readonly count?: number
  /** Half of the rows take the values of these columns from the table. */
  readonly colliding?: readonly string[]
}

/** No two rows have the same key, unless the episode allows ties. */
export function drawRows(
  scene: Scene,
  columns: readonly Column[],
  { count = 1 + scene.dice.below(3), colliding = [] }: RowRules = {},
): readonly (readonly Value[])[] {
  const { dice, table } = scene
  const rows = Array.from({ length: count }, () => {
    const at = dice.chance(1, 2) ? dice.below(MANY_ROWS) : undefined
    return columns.map((column): Value => {
      const texts = at !== undefined && colliding.includes(column.name) ? column.texts() : []
      const text = texts[(at ?? 0) % texts.length]
      return text === undefined ? drawNewCell(scene, column) : { type: column.type, text }
    })
  })
  if (table.keys.length === 0 && colliding.length === 0)
    return scene.uses('duplicate-rows') ? [...rows, dice.pick(rows)] : rows
  if (scene.allowsTies && colliding.length > 0)
    return [
      ...rows,
      ...pickSome(dice, rows, 1).map((row) =>
        row.map((value, at) =>
          colliding.includes(columns[at]?.name ?? '')
            ? value
            : drawCell(scene, columns[at] as Column),
        ),
      ),
    ]
  const isTwin = (row: readonly Value[], other: readonly Value[]): boolean =>
    [...table.keys, colliding].some((key) => {
      const given = columns.flatMap(({ name }, at) => (key.includes(name) ? at : []))
      return (
        given.length > 0 &&
        given.every((at) => row[at]?.text?.toLowerCase() === other[at]?.text?.toLowerCase())
      )
    })
  return rows.filter((row, at) => !rows.slice(0, at).some((other) => isTwin(row, other)))
}

/** All stored columns, or some in any order. A sequence may fill a column only if the rows have an order. */
export function drawColumns({ table, dice }: Scene, isOrdered = true): readonly Column[] {
  const stored = listStored(table)
  const hasDefaults = stored.some(({ hasDefault }) => hasDefault)
  if (dice.chance(hasDefaults ? 1 : 3, 4) || (!isOrdered && hasSequence(table))) return stored
  const some = shuffle(dice, stored).filter((one) =>
    one.hasDefault ? dice.chance(1, 3) : one.isRequired || isInKey(table, one) || dice.chance(2, 3),
  )
  return some.length > 0 ? some : stored
}

/** A SET clause that may read `scope`. Undefined if no column can be set. */
export function drawSet(scene: Scene, scope: readonly Column[]): Part {
  const { table, dice, language } = scene
  // PostgreSQL checks keys after each row, and DuckDB after each vector.
  // DuckDB 1.5 also accepts some updates that break a foreign key.
  const others = listStored(table).filter(
    (one) => !isInKey(table, one) && !(language.isShared && isReferencing(table, one)),
  )
  const setsKeys = !language.isShared && (others.length === 0 || dice.chance(1, 5))
  const settable = setsKeys ? listStored(table) : others
  const columns = pickSome(dice, settable, dice.pick([1, 2, 2, 8]))
  const values = columns.map((column) => {
    // Unlike most assignments, a counter shows a write that is applied twice.
    const own = scope.find(({ name }) => name === column.name || name === `x.${column.name}`)
    if (own && !column.allowed && isInteger(column.type) && dice.chance(1, 3))
      return `${own.name} + ${1 + dice.below(2)}`
    if (column.allowed || dice.chance(1, 2)) return drawCell(scene, column)
    const isDefault = dice.chance(1, 6) && !hasSequence(table) && !language.isLake
    return isDefault ? 'DEFAULT' : drawExpression(scene, column.type, scope)
  })
  if (columns.length > 1 && scene.uses('update-tuple', 4))
    return q`SET (${listNames(columns)}) = (${values})`
  return columns.length > 0 && q`SET ${columns.map(({ name }, at) => q`${name} = ${values[at]}`)}`
}

/** A query that a write joins as `s` to its table `x`. Each row of the table matches at most one of its rows. */
export interface Source {
  readonly query: Part
  readonly columns: readonly Column[]
  /** The column of the table that the join compares. */
  readonly key: Column
  /** What the join compares it with. */
  readonly joined: string
  /** It has the stored columns of the table. */
  readonly isAligned: boolean
}

export function drawSource(scene: Scene, mustAlign = false): Source | undefined {
  const { table, tables, dice } = scene
  const stored = listStored(table)
  const exact = stored.filter(({ type }) => isExact(type))
  const key =
    pickAny(
      dice,
      exact.filter((one) => isInKey(table, one)),
    ) ?? pickAny(dice, exact)
  if (!key) return undefined
  const other = dice.pick(tables)
  const joined = pickAny(
    dice,
    other.columns.filter(({ type }) => type === key.type),
  )
  const describe = (query: Part, columns: readonly Column[], own: Column): Source => ({
    ...{ query, key, columns: qualify('s', columns), isAligned: columns === stored },
    joined: `s.${own.name}`,
  })
  if (joined && !mustAlign && !key.allowed && other.countRows() < MANY_ROWS && dice.chance(1, 3)) {
    const single = `WHERE ${joined.name} IN (SELECT ${joined.name} FROM ${other.name} GROUP BY 1 HAVING count(*) = 1)`
    return describe(
      q`SELECT ${listNames(other.columns)} FROM ${other.name}${!scene.allowsTies && ` ${single}`}`,
      other.columns,
      joined,
    )
  }
  const rows = drawRows(scene, stored, { colliding: [key.name] }).map(
    (row) => q`(${row.map(typed)})`,
  )
  return describe(q`SELECT * FROM (VALUES ${rows}) AS given(${listNames(stored)})`, stored, key)
}
