import { quoteString } from '../../../sql/identifiers.js'
import { describeType, isInteger } from '../../columns/types.js'
import { VOLATILE_COLUMN } from '../../combinations/combination.js'
import { pickAny, pickSome, shuffle } from '../../swarm.js'
import type { Turn } from '../operation.js'
import { drawExpression, typed } from '../pools/expressions.js'
import { type DrawnType, isComparable } from '../pools/types.js'
import { type Column, listNames, type Scene } from '../scene.js'
import { type Part, q, words } from '../sql.js'

/** Counts that overflow a bit mask of 32 or 64 bits. */
const WIDE_COUNTS = [33, 65]

/** A type of the pool, or one that the episode has created. */
export function drawColumnType({ types, objects, dice }: Scene): DrawnType {
  const own = pickAny(
    dice,
    objects.filter(({ kind }) => kind === 'TYPE'),
  )
  return own?.type && dice.chance(1, 3) ? { type: own.type, sql: own.name } : types.draw()
}

/**
 * A DEFAULT clause. A sequence needs an order. Existing rows have none, and PostgreSQL fills several columns
 * row by row, while DuckDB fills them column by column.
 */
export function drawDefault(turn: Turn, type: string, allowsSequence: boolean): Part {
  const { dice, values, language, objects } = turn
  const sequence = pickAny(
    dice,
    objects.filter(({ kind }) => kind === 'SEQUENCE'),
  )
  if (sequence && isInteger(type) && allowsSequence && dice.chance(1, 2))
    return `DEFAULT nextval(${quoteString(sequence.name)})`
  const value = values.draw(type)
  // DuckLake adds a column only with a default that has no cast, and a nested column has none.
  if (language.isLake)
    return (
      !describeType(type).nested &&
      `DEFAULT ${value.text === null ? 'NULL' : quoteString(value.text)}`
    )
  // A variable belongs to one session.
  const scene = { ...turn, objects: objects.filter(({ kind }) => kind !== 'VARIABLE') }
  return turn.uses('default-expression')
    ? q`DEFAULT (${drawExpression(scene, type, [])})`
    : q`DEFAULT ${value}`
}

/** The list of CREATE TABLE. Each constraint is either part of its column or follows the columns. */
export function drawTableElements(turn: Turn, prefix: string): Part {
  const { dice, language, uses } = turn
  const count = uses('many-columns', 25)
    ? dice.pick(WIDE_COUNTS)
    : dice.pick([1, 2, 2, 3, 3, 4, 5, 6, 8])
  const columns = turn.names
    .drawParts(count)
    .map((name) => ({ name, ...drawColumnType(turn), texts: () => [] }))
  const hasKeys = language.has('on-conflict')
  const generated =
    hasKeys && !language.isShared && count > 1 && uses('generated-column')
      ? dice.pick(columns)
      : undefined
  const stored = columns.filter((one) => one !== generated)
  const constraints = hasKeys ? drawConstraints(turn, stored, prefix) : []
  const inline = constraints.filter(({ columns: { length } }) => length === 1 && dice.chance(2, 3))
  const bare = { ...turn, objects: [] }
  const firstInteger = stored.find(({ type }) => isInteger(type))
  const definitions = columns.map((column) =>
    column === generated
      ? q`${column.name} ${column.type} GENERATED ALWAYS AS (${drawExpression(bare, column.type, stored)})`
      : words(
          column.name,
          column.sql,
          uses('default-value') &&
            drawDefault(turn, column.type, !language.isShared || column === firstInteger),
          uses('not-null', 4) && 'NOT NULL',
          ...inline.map((one) => one.columns[0] === column.name && one.inColumn),
        ),
  )
  const volatile = !language.isLake && uses('volatile-column', 2) && `${VOLATILE_COLUMN} VARCHAR`
  const rest = constraints
    .filter((one) => !inline.includes(one))
    .map(({ inTable }) =>
      words(uses('named-constraint') && `CONSTRAINT ${turn.names.drawNew()}`, inTable),
    )
  return q`(${[...definitions, volatile, ...shuffle(dice, rest)]})`
}

interface Constraint {
  readonly columns: readonly string[]
  readonly inColumn: Part
  readonly inTable: Part
}

/** The columns that DuckDB can index. */
export function listIndexable({ language }: Scene, columns: readonly Column[]): readonly Column[] {
  return columns.filter(({ type }) => isComparable(type, language) && !describeType(type).nested)
}

function drawConstraints(
  turn: Turn,
  columns: readonly Column[],
  prefix: string,
): readonly Constraint[] {
  const { dice, uses, language } = turn
  const indexable = listIndexable(turn, columns)
  if (indexable.length === 0) return []
  const drawKey = (kind: string): Constraint => {
    const key = listNames(pickSome(dice, indexable, dice.pick([1, 1, 3, 8])))
    return { columns: key, inColumn: kind, inTable: q`${kind} (${key})` }
  }
  const drawCheck = (): Constraint[] => {
    // The oracle `constraints` sends a check as DuckDB prints it, with type names that PostgreSQL lacks.
    const column = pickAny(
      dice,
      indexable.filter(({ type }) => !language.isShared || isInteger(type)),
    )
    const check =
      column && q`CHECK (${column.name} <> ${typed(turn.values.draw(column.type, false))})`
    return column ? [{ columns: [column.name], inColumn: check, inTable: check }] : []
  }
  return [
    ...(dice.chance(3, 5) ? [drawKey('PRIMARY KEY')] : []),
    ...(uses('unique') ? [drawKey('UNIQUE')] : []),
    ...(uses('check') ? drawCheck() : []),
    ...drawReference(turn, indexable, prefix),
  ]
}

/** The guard leaves the name of a parent as it is, so both tables are in the session's own schema. DuckDB prints that name without quotes. */
function drawReference(
  turn: Turn,
  columns: readonly Column[],
  prefix: string,
): readonly Constraint[] {
  const { dice, tables } = turn
  const pairs = tables
    .filter(
      (one) => one.prefix === '' && prefix === '' && !one.isTemporary && /^\w+$/.test(one.name),
    )
    .flatMap((parent) =>
      parent.columns
        .filter(({ name }) => parent.keys.some((key) => key.join() === name))
        .flatMap((key) =>
          columns.filter(({ type }) => type === key.type).map((own) => ({ parent, key, own })),
        ),
    )
  // A transaction that does not see the key could rename one of its tables.
  if (turn.episode.open.size > 0 || pairs.length === 0 || !turn.uses('foreign-key', 2)) return []
  const { parent, key, own } = dice.pick(pairs)
  const inColumn = `REFERENCES ${parent.name} (${key.name})`
  return [{ columns: [own.name], inColumn, inTable: `FOREIGN KEY (${own.name}) ${inColumn}` }]
}
