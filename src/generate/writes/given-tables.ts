import type { Statement } from '../../core/statement.js'
import type { WorkloadContext } from '../../core/workload.js'
import { significantTokens } from '../../sql/lexer.js'
import { COLUMN_TYPES } from '../columns/types.js'
import type { Dice } from '../dice.js'
import { freshNumber } from '../plan-state.js'
import { newScript } from '../script.js'
import { pickAny, pickWeighted } from '../swarm.js'
import { ROW_WRITES } from './actions.js'
import { drawBlueprint } from './blueprints.js'
import { protectName, type Query } from './compile.js'
import { fillTable } from './inserts.js'
import { chooseSqlDialect, type Language } from './language.js'
import { tryAction } from './moves.js'
import { listSmallTypes } from './small-types.js'
import { drawWriteStyle } from './style.js'
import {
  type Action,
  type Actor,
  type Column,
  createWriteWorld,
  listStored,
  listTables,
  setTable,
  type Table,
} from './world.js'

export interface GivenColumn {
  /** The name as SQL, quoted if necessary. */
  readonly name: string
  /** The type as DuckDB prints it, or a common alias. A column of an unknown type gets only NULL. */
  readonly type: string
  readonly isRequired?: boolean
  readonly isGenerated?: boolean
  /** The texts to write, instead of the values of its type. */
  readonly values?: readonly string[]
}

/** A table that the generator did not create. */
export interface GivenTable {
  /** The name as SQL, quoted and qualified if necessary. */
  readonly name: string
  readonly columns: readonly GivenColumn[]
  /** The primary key and the unique keys, as lists of column names. */
  readonly keys?: readonly (readonly string[])[]
}

/** Draws statements for one session. They may fail, but their outcome is deterministic. */
export interface WriteGenerator {
  /** Inserts a few rows into each table, in the given order. List parent tables first. */
  readonly fill: () => readonly Statement[]
  /** Draws one write, sometimes with a read of its table. Empty if no enabled form suits the tables. */
  readonly next: () => readonly Statement[]
  /** The features of the statements drawn so far. */
  readonly features: ReadonlySet<string>
}

export interface WriteGeneratorOptions {
  readonly context: WorkloadContext
  readonly dice: Dice
  /** The forms from which a random subset is enabled. Default: `ROW_WRITES`. */
  readonly actions?: readonly Action[]
  /** Observes each statement before its values are printed, so that it can be sent in other ways. */
  readonly onQuery?: (query: Query) => void
  /** The number of keys, counted from 0, that existing rows may have. Plain inserts mostly avoid them. */
  readonly usedKeyCount?: number
  /** Whether the tables may grow by thousands of rows. */
  readonly allowsManyRows?: boolean
}

const SESSION = 'writer'
const ATTEMPTS_MAX = 20

/** Generates writes for existing tables, within the subject's capabilities. */
export function createWriteGenerator(
  given: readonly GivenTable[],
  {
    context,
    dice,
    actions = ROW_WRITES,
    allowsManyRows,
    onQuery,
    usedKeyCount = 0,
  }: WriteGeneratorOptions,
): WriteGenerator {
  const language = chooseSqlDialect(context)
  const drawn = drawWriteStyle(language, actions, dice)
  const traits = new Set(
    [...drawn.traits].filter(
      (one) => allowsManyRows || (one !== 'write-many' && one !== 'write-dozens'),
    ),
  )
  // Any table may be a parent, and this trait fills it with every value that its children use.
  const style = { ...drawn, traits: traits.add('foreign-key') }
  const script = newScript([{ name: SESSION, node: 'leader' }])
  const blueprints = [drawBlueprint(language, style, dice)]
  const world = createWriteWorld({
    script,
    context,
    language,
    style,
    blueprints,
    isScratch: false,
    onQuery,
  })
  const actor = { world, session: SESSION, dice }
  for (const table of given.map((one) => adoptTable(actor, one)))
    if (listStored(table).length > 0) setTable(actor, table.id, table)
  for (const id of world.tables.keys()) world.nextKeys.set(id, usedKeyCount)
  const take = () =>
    script.steps.splice(0).flatMap((step) => (step.kind === 'statement' ? [step.statement] : []))
  return {
    features: script.features,
    fill: () => {
      for (const table of listTables(actor)) fillTable({ ...actor, table })
      return take()
    },
    next: () => {
      for (let left = ATTEMPTS_MAX; left > 0 && script.steps.length === 0; left -= 1) {
        const table = pickAny(dice, listTables(actor))
        if (table && style.actions.length > 0)
          tryAction({ ...actor, table }, pickWeighted(dice, style.actions))
      }
      return take()
    },
  }
}

/** Describes an existing table to the generator. */
function adoptTable({ world }: Actor, given: GivenTable): Table {
  const { name, columns, keys = [] } = omitUnsharedColumns(given, world.language)
  const smallTypes = listSmallTypes(world.language)
  return {
    id: freshNumber(world),
    name: protectName(name),
    columns: columns.map((column) => {
      const resolved = resolveType(column.type)
      const values = column.values ?? resolved.values
      const isSmall = !values && smallTypes.includes(resolved.type)
      return { ...column, name: protectName(column.name), type: resolved.type, values, isSmall }
    }),
    keys: keys.map((key) => key.map(protectName)),
    indexes: [],
  }
}

/** Leaves enums and arrays to their defaults on PostgreSQL, which does not accept DuckDB's text for them. */
function omitUnsharedColumns(table: GivenTable, { isShared, types }: Language): GivenTable {
  if (!isShared) return table
  const columns = table.columns.filter((column) => {
    const { type, values } = resolveType(column.type)
    return !values && types.some(({ name }) => name === type)
  })
  const isKept = (name: string): boolean => columns.some((column) => column.name === name)
  return { ...table, columns, keys: (table.keys ?? []).filter((key) => key.every(isKept)) }
}

const SIMILAR_TYPES: readonly (readonly [RegExp, string])[] = [
  [/^(?:INT4?|SERIAL)$/, 'INTEGER'],
  [/^(?:INT8|LONG|BIGSERIAL)$/, 'BIGINT'],
  [/^INT2$/, 'SMALLINT'],
  [/^(?:DECIMAL|NUMERIC)\b[^[]*$/, 'DECIMAL(18,2)'],
  [/^(?:REAL|FLOAT4)$/, 'FLOAT'],
  [/^(?:DOUBLE PRECISION|FLOAT8)$/, 'DOUBLE'],
  [/^BOOL$/, 'BOOLEAN'],
  [/^BYTEA$/, 'BLOB'],
  [/^(?:TEXT|STRING|VARCHAR|CHAR|CHARACTER)\b[^[]*$/, 'VARCHAR'],
  [/^TIMESTAMPTZ$/, 'TIMESTAMP WITH TIME ZONE'],
  [/^(?:DATETIME|TIMESTAMP)\b[^[]*$/, 'TIMESTAMP'],
]

/** Finds a known type whose values can be assigned to a column of the declared type. */
export function resolveType(declared: string): Pick<Column, 'type' | 'values'> {
  const upper = declared.toUpperCase()
  const type =
    COLUMN_TYPES.find(({ name }) => name === declared || name === upper)?.name ??
    SIMILAR_TYPES.find(([pattern]) => pattern.test(upper))?.[1]
  if (type) return { type }
  if (upper.endsWith('[]')) return { type: 'VARCHAR', values: ['[]', '[NULL]'] }
  const labels = significantTokens(upper.startsWith('ENUM') ? declared : '')
    .filter(({ text }) => text.startsWith("'"))
    .map(({ text }) => text.slice(1, -1).replaceAll("''", "'"))
  return { type: 'VARCHAR', values: labels }
}
