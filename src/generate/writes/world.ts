import type { Statement } from '../../model/statement.js'
import type { WorkloadContext } from '../../model/workload.js'
import type { Dice } from '../dice.js'
import { reach } from '../plan-state.js'
import { type Script, send } from '../script.js'
import { statementWriter } from '../writer.js'
import type { Blueprint } from './blueprints.js'
import { printQuery, type Query } from './compile.js'
import type { Language } from './language.js'
import type { WriteStyle } from './style.js'

export interface Column {
  /** Unique in the case, so a statement that assumes the wrong table definition fails to bind. */
  readonly name: string
  readonly type: string
  /** Its values come from a tiny domain. Other columns get boundary values. */
  readonly isSmall: boolean
  /** Replaces the values of its type. Without any, the column gets only NULL. */
  readonly values?: readonly string[]
  readonly isRequired?: boolean
  readonly isGenerated?: boolean
  /** Declared unique by CREATE TABLE, so it is certain to have no duplicates. */
  readonly isUnique?: boolean
  /** The constraint that depends on it. */
  readonly usedBy?: 'check' | 'foreign-key'
}

export interface Index {
  readonly name: string
  readonly columns: readonly string[]
  readonly isUnique: boolean
}

/**
 * A table as the generator assumes it to be. The generator does not know which statements fail, so
 * a result must be deterministic even if the assumption is wrong.
 */
export interface Table {
  /** Stays the same when the table is renamed. */
  readonly id: number
  readonly name: string
  readonly columns: readonly Column[]
  readonly keys: readonly (readonly string[])[]
  readonly indexes: readonly Index[]
  readonly hasPrimaryKey?: boolean
  readonly parentId?: number
}

export interface OpenTransaction {
  readonly snapshot: ReadonlyMap<number, Table>
  /** Its uncommitted definitions. A dropped table is undefined. */
  readonly changes: Map<number, Table | undefined>

  hasWritten: boolean
  /** Another session has written since it began. */
  isOutdated: boolean
}

export interface WorldSettings {
  readonly script: Script
  readonly context: WorkloadContext
  readonly language: Language
  readonly style: WriteStyle
  /** The case runs in a database that it attaches itself. */
  readonly isScratch: boolean
  readonly blueprints: readonly Blueprint[]
}

/** The state of the generator while it writes one case. */
export interface World extends WorldSettings {
  nextNumber: number
  readonly tables: Map<number, Table>
  readonly open: Map<string, OpenTransaction>
  /** For each table, the first position in the value domain that no plain INSERT has used as a key. */
  readonly nextKeys: Map<number, number>
  /** The tables in which a statement may have deleted or replaced rows. */
  readonly deletedFrom: Set<number>
  /** The names of the columns that an ALTER has tried to give another type. */
  readonly retyped: Set<string>
}

export function createWriteWorld(settings: WorldSettings): World {
  return {
    ...settings,
    nextNumber: 0,
    tables: new Map(),
    open: new Map(),
    nextKeys: new Map(),
    deletedFrom: new Set(),
    retyped: new Set(),
  }
}

/** A session that is about to send a statement. */
export interface Actor {
  readonly world: World
  readonly session: string
  readonly dice: Dice
}

export interface Turn extends Actor {
  readonly table: Table
}

/** A family of statements that a case can enable. Its name is the feature that reports count. */
export interface Action {
  readonly name: string
  /** `change` may delete or replace rows, and `ddl` takes an exclusive lock in PostgreSQL. */
  readonly kind: 'read' | 'insert' | 'change' | 'ddl'
  readonly weight: number
  readonly needs?: readonly Need[]
  /** DDL that reads the existing rows. See `canValidate`. */
  readonly scansRows?: boolean
  /** Sends nothing if the table does not suit the action. */
  readonly run: (turn: Turn) => void
}

export type Need = 'duckdb' | 'postgres' | 'keys'

export function listTables({ world, session }: Actor): readonly Table[] {
  const open = world.open.get(session)
  const tables = open ? new Map([...open.snapshot, ...open.changes]) : world.tables
  return [...tables.values()].filter((table) => table !== undefined)
}

/** Records a new definition, or with `undefined` that the table is dropped. */
export function setTable({ world, session }: Actor, id: number, table: Table | undefined): void {
  const open = world.open.get(session)
  if (open) open.changes.set(id, table)
  else if (table) world.tables.set(id, table)
  else world.tables.delete(id)
}

export function listStored({ columns }: Table): readonly Column[] {
  return columns.filter(({ isGenerated }) => !isGenerated)
}

export function listKeys({ keys, indexes }: Table): Table['keys'] {
  return [...keys, ...indexes.filter(({ isUnique }) => isUnique).map(({ columns }) => columns)]
}

export function isInKey(table: Table, { name }: Column): boolean {
  return listKeys(table).some((key) => key.includes(name))
}

export function isParent(turn: Turn): boolean {
  return listTables(turn).some(({ parentId }) => parentId === turn.table.id)
}

export function listNames(columns: readonly Column[]): string[] {
  return columns.map(({ name }) => name)
}

type Annotations = Pick<Statement, 'expect' | 'compare'>

/** Sends a query or a write, with its values as literals or as parameters. */
export function sendQuery(actor: Actor, query: Query, more: Annotations = {}): void {
  const { world, session, dice } = actor
  const delivery = dice.pick(['simple', 'simple', 'simple', 'extended', 'prepared'] as const)
  const writer = statementWriter(delivery, !world.style.isSmall && dice.chance(1, 2))
  const text = printQuery(query, (value) => world.language.cast(writer.value(value)))
  const sent = writer.done(text, more)
  reach(world, sent.params.length > 0 ? 'parameter' : 'literal')
  send(world.script, session, sent)
}

/** Sends a statement that cannot have parameters. */
export function sendDdl({ world, session }: Actor, query: Query, more: Annotations = {}): void {
  const writer = statementWriter('simple')
  const text = printQuery(query, (value) => world.language.cast(writer.value(value)))
  send(world.script, session, writer.done(text, more))
}
