import { isInteger } from '../../columns/types.js'
import { pickAny } from '../../swarm.js'
import type { Column, Scene } from '../scene.js'
import { fill, type Part, q, type Value } from '../sql.js'
import { isComparable, isExact } from './types.js'

/** Each `?` is an operand of the result's type. No form makes values grow quickly. */
const FORMS: readonly (readonly [
  types: RegExp,
  shared: readonly string[],
  own: readonly string[],
])[] = [
  [/^(?!.*\[\d)/, ['coalesce(?, ?)'], ['CASE WHEN ? IS NULL THEN ? END']],
  [/./, [], ['([?, ?][2])', "struct_extract({'v': ?}, 'v')"]],
  [
    /^[^[]*$/,
    [],
    ['nullif(?, ?)', 'least(?, ?)', 'greatest(?, ?)', 'CASE ? WHEN ? THEN ? ELSE ? END'],
  ],
  [
    /^(?:\w*INT|U?INTEGER)$/,
    ['(? % 7 + 1)'],
    ['(? + 1)', '(? - ?)', 'abs(?)', '(? // 2)', '(? & 3)'],
  ],
  [/^(?:DECIMAL[^[]*|FLOAT|DOUBLE)$/, [], ['(- ?)', 'round(?, 1)', '(? + 1)', '(? / 3)']],
  [
    /^VARCHAR$/,
    ["(? || 'b')"],
    ['upper(?)', 'reverse(?)', "replace(?, 'a', '%')", 'left(concat(?, ?), 30)'],
  ],
  [/^BOOLEAN$/, ['(NOT ?)', '(? AND ?)'], []],
  [/^DATE$/, [], ['(? + 1)', 'last_day(?)']],
  [/^TIMESTAMP[^[]*$/, [], ["(? + INTERVAL '11 hours')", "date_trunc('day', ?)"]],
  [/\[\]$/, [], ['list_reverse(?)', 'list_slice(list_concat(?, ?), 2, 4)']],
]

const COMPARISONS = ['=', '=', '=', '=', '<>', '<', '>=', 'IS NOT DISTINCT FROM']

export const typed = (value: Value): Value => ({ ...value, isTyped: true })

/** Prefers a value that the column has. */
export function drawPresent({ dice, values }: Scene, column: Column): Value {
  const text = dice.chance(4, 5) ? pickAny(dice, column.texts()) : undefined
  return text === undefined ? values.draw(column.type, false) : { type: column.type, text }
}

/** A value, a column of `scope`, or a function of them, of the given type. */
export function drawExpression(
  scene: Scene,
  type: string,
  scope: readonly Column[],
  depth = 1,
): Part {
  const { dice, language, values, objects } = scene
  const drawOperand = (): Part => drawExpression(scene, type, scope, depth - 1)
  if (depth > 0 && dice.chance(2, 3)) {
    const forms = FORMS.filter(([types]) => types.test(type)).flatMap(([, shared, own]) =>
      language.isShared ? shared : [...shared, ...own],
    )
    const call = pickAny(
      dice,
      objects.filter((one) => one.call && one.type === type),
    )?.call
    return call && dice.chance(1, 2) ? call(drawOperand) : fill(dice.pick(forms), drawOperand)
  }
  const alike = pickAny(
    dice,
    scope.filter((one) => one.type === type),
  )
  if (alike && dice.chance(3, 4)) return alike.name
  const other = language.has('plain') && dice.chance(1, 3) && pickAny(dice, scope)
  return (other && convert(other.name, type)) || typed(values.draw(type, dice.chance(1, 2)))
}

/**
 * A cast that cannot fail. In DuckDB 1.5, TRY_CAST to GEOMETRY can, and one that gives NULL can leave the parts of a
 * nested value uninitialized, which crashes at times.
 */
export function convert(sql: string, type: string): string | undefined {
  if (type === 'VARCHAR') return `CAST(${sql} AS VARCHAR)`
  return /\b(?:UNION|STRUCT|MAP)\(|\[\d|GEOMETRY/.test(type)
    ? undefined
    : `TRY_CAST(${sql} AS ${type})`
}

/** An expression that gives each number `i` its own value, if the type has enough. */
export function drawNumbered({ dice, language }: Scene, type: string): string | undefined {
  const number = `(i + ${dice.pick([0, 100, 10_000])})`
  const cast = (text: string): string => language.cast(`(${text})::${type}`)
  if (isInteger(type) || /^(?:DECIMAL[^[]*|DOUBLE)$/.test(type)) return cast(number)
  if (type === 'VARCHAR') return dice.pick([cast(number), `'a long shared prefix ' || ${number}`])
  if (type === 'UUID') return cast(`md5(${number}::VARCHAR)`)
  return /^(?:DATE|TIMESTAMP)$/.test(type)
    ? cast(`DATE '2000-01-01' + ${number}::INTEGER`)
    : undefined
}

export function drawCondition(scene: Scene, scope: readonly Column[], depth = 1): Part {
  const { dice, language } = scene
  const column = dice.pick(scope)
  const drawInner = (): Part => drawCondition(scene, scope, depth - 1)
  const drawValue = (): Value => drawPresent(scene, column)
  const isNull = (): Part => `${column.name} IS ${dice.pick(['', 'NOT '])}NULL`
  if (!isComparable(column.type, language)) return isNull()
  if (dice.chance(2, 3)) return q`${column.name} ${dice.pick(COMPARISONS)} ${drawValue()}`
  return dice.pick([
    isNull,
    () => q`${column.name} ${dice.pick(['IN', 'IN', 'NOT IN'])} (${[drawValue(), drawValue()]})`,
    () =>
      isExact(column.type) ? q`${column.name} BETWEEN ${drawValue()} AND ${drawValue()}` : isNull(),
    () => q`${column.name} = ${drawExpression(scene, column.type, scope)}`,
    () =>
      depth > 0
        ? q`(${drawInner()} ${dice.pick(['AND', 'OR', 'OR NOT'])} ${drawInner()})`
        : isNull(),
  ])()
}

/** A condition for the WHERE clause of a query or a write, which may have a subquery. */
export function drawFilter(scene: Scene, scope = scene.table.columns): Part {
  const { dice, language, tables } = scene
  const column = dice.pick(scope)
  const other = dice.pick(tables)
  const alike = pickAny(
    dice,
    other.columns.filter(({ type }) => type === column.type),
  )
  if (!alike || !isComparable(column.type, language) || dice.chance(7, 8))
    return drawCondition(scene, scope)
  return q`${column.name} IN (SELECT ${alike.name} FROM ${other.name} WHERE ${drawCondition(scene, other.columns)})`
}
