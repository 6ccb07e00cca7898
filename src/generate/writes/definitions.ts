import { type Expression, sql } from 'kysely'
import { quoteString } from '../../sql/identifiers.js'
import { describeType } from '../columns/types.js'
import { freshNumber, reach } from '../plan-state.js'
import { shuffle } from '../swarm.js'
import { type Clause, joinClauses, ref } from './compile.js'
import { drawComputed, drawCondition, drawScalar } from './expressions.js'
import { printTable } from './names.js'
import { isComparable } from './scope.js'
import { isStruct } from './small-types.js'
import type { Trait } from './traits.js'
import { CHECK_LIMIT, DOMAIN_SIZE, drawNonNull, getValue, isInteger } from './values.js'
import type { Blueprint, Column, Table, Turn } from './world.js'
/** A foreign key. */
export interface Reference {
  readonly parent: Table
  readonly key: readonly string[]
  readonly columns: readonly string[]
}

/** Methods that every storage version has. */
const COMPRESSIONS: Readonly<Record<string, readonly string[]>> = {
  INTEGER: ['rle', 'bitpacking'],
  BIGINT: ['rle', 'bitpacking'],
  DATE: ['rle', 'bitpacking'],
  DOUBLE: ['rle', 'alp', 'alprd'],
  FLOAT: ['rle', 'alp', 'alprd'],
}

/** A DEFAULT clause. Undefined for a nested column of a lake, which cannot have one. */
export function drawDefault(turn: Turn, column: Column): Clause {
  const { world, dice } = turn
  const { isLake, isShared } = world.language
  if (isLake && describeType(column.type).nested) return undefined
  reach(world, 'default-value')
  const computed = (!isLake || dice.chance(1, 3)) && drawComputed(turn, column, [])
  if (computed) return sql`DEFAULT (${computed})`
  const value = drawNonNull(turn, column)
  if (value.text === null || (!column.isRequired && dice.chance(1, 12))) return 'DEFAULT NULL'
  // DuckLake adds a column only with a default that has no cast.
  const isUncast = isLake || (!isShared && column.isSmall && dice.chance(1, 3))
  return isUncast && !isInteger(column)
    ? `DEFAULT ${quoteString(value.text)}`
    : sql`DEFAULT ${isUncast ? sql.raw(value.text) : value}`
}

/** The column list of CREATE TABLE. Each constraint is either part of its column or follows the columns. */
export function drawTableElements(
  turn: Turn,
  blueprint: Blueprint,
  reference: Reference | undefined,
): Clause {
  const { world, table, dice } = turn
  const constraints = listConstraints(turn, reference)
  const inline = constraints.filter(({ columns }) => columns.length === 1 && dice.chance(3, 4))
  const columns = table.columns.map((column, at) =>
    joinClauses(
      defineColumn(turn, column, blueprint.columns[at]?.traits ?? new Set()),
      ...inline.map((one) => one.columns[0] === column.name && one.inColumn),
    ),
  )
  const rest = constraints
    .filter((one) => !inline.includes(one))
    .map(({ inTable }) =>
      joinClauses(dice.chance(1, 2) && `CONSTRAINT k${freshNumber(world)}`, inTable),
    )
  return sql`(${sql.join([...columns, ...shuffle(dice, rest)])})`
}

interface Constraint {
  readonly columns: readonly string[]
  readonly inColumn: Clause
  readonly inTable: Clause
}

function listConstraints(turn: Turn, reference: Reference | undefined): readonly Constraint[] {
  const { world, table } = turn
  if (table.keys.length > 1) reach(world, 'several-keys')
  if (table.keys.some((key) => key.length > 1)) reach(world, 'compound-key')
  const keys = table.keys.map((columns, at) => {
    const kind = at === 0 && table.hasPrimaryKey ? 'PRIMARY KEY' : 'UNIQUE'
    return { columns, inColumn: kind, inTable: `${kind} (${columns.join(', ')})` }
  })
  const checks = table.columns
    .filter(({ usedBy }) => usedBy === 'check')
    .map((column) => {
      const check = sql`CHECK (${drawCheck(turn, column)})`
      return { columns: [column.name], inColumn: check, inTable: check }
    })
  if (!reference) return [...keys, ...checks]
  reach(world, 'foreign-key')
  const { parent, key, columns } = reference
  const action = turn.dice.pick(['', '', ' ON DELETE RESTRICT', ' ON UPDATE NO ACTION'])
  // DuckDB cannot parse a database name before the parent's schema.
  const schema = parent.schema?.replace(/^\$\{db:\w+\}\./, '')
  const inColumn = `REFERENCES ${printTable({ schema, name: parent.name })} (${key.join(', ')})${action}`
  return [
    ...keys,
    ...checks,
    { columns, inColumn, inTable: `FOREIGN KEY (${columns.join(', ')}) ${inColumn}` },
  ]
}

/** Most rows pass, but ordinary updates can violate a tight check. PostgreSQL would also apply one to rows that an upsert skips. */
function drawCheck(turn: Turn, column: Column): Expression<unknown> {
  const { world, table, dice } = turn
  reach(world, 'check')
  const own = ref(column.name)
  if (world.language.isShared || dice.chance(1, 3))
    return sql`${own} <> ${getValue(turn, column, CHECK_LIMIT)}`
  const inputs = [column, ...table.columns.filter(({ isInput }) => isInput)]
  if (isInteger(column) && dice.chance(1, 2))
    return sql`${own} + ${ref(dice.pick(inputs.filter(isInteger)).name)} <> 9`
  const test = sql`${drawComputed(turn, column, inputs) ?? own} <> ${getValue(turn, column, DOMAIN_SIZE + 1)}`
  return dice.chance(1, 2) ? test : sql`${test} OR ${drawCondition(turn, inputs)}`
}

function defineColumn(turn: Turn, column: Column, traits: ReadonlySet<Trait>): Clause {
  const { world, table, dice } = turn
  const start = `${column.name} ${world.language.inColumn(column.type)}`
  if (column.isGenerated) {
    reach(world, 'generated-column')
    const position = table.columns.indexOf(column)
    const inputs = table.columns.filter((one, at) =>
      one.isGenerated ? at < position : one.isInput,
    )
    return joinClauses(
      start,
      dice.chance(3, 4) && 'GENERATED ALWAYS',
      sql`AS (${drawScalar(turn, column, inputs.flatMap(extractFields))})`,
      dice.chance(1, 4) && 'VIRTUAL',
    )
  }
  return joinClauses(
    start,
    traits.has('default-value') && drawDefault(turn, column),
    traits.has('not-null') && 'NOT NULL',
    traits.has('compression') &&
      isComparable(column) &&
      `USING COMPRESSION ${dice.pick(['uncompressed', ...(COMPRESSIONS[column.type] ?? [])])}`,
  )
}

/** Replaces a struct with calls that read its fields, because a generated column cannot contain a dotted name. */
function extractFields(column: Column): readonly Column[] {
  if (!isStruct(column)) return [column]
  return (column.parts ?? []).flatMap((field) =>
    extractFields({
      ...field,
      isSmall: true,
      name: `struct_extract(${column.name}, '${field.name}')`,
    }),
  )
}
