import type { Expression } from 'kysely'
import type { Statement } from '../../core/statement.js'
import type { WorkloadContext } from '../../core/workload.js'
import type { Dice } from '../dice.js'
import type { CatalogObject, TransactionObjects } from '../objects/catalog-object.js'
import { reach } from '../plan-state.js'
import type { QueryGenerator } from '../queries/given-tables.js'
import { type Script, send } from '../script.js'
import { statementWriter } from '../writer.js'
import { printQuery, type Query } from './compile.js'
import type { Language } from './language.js'
import type { SmallType } from './small-types.js'
import type { Need, Trait } from './traits.js'

/** See `OPAQUE_COLUMNS`. */
export type OpaqueKind = 'volatile' | 'payload'

export interface Column extends SmallType {
  /** Usually unique in the case, so a statement that assumes the wrong table definition fails to bind. */
  readonly name: string
  /** Its values come from a tiny domain. Other columns get boundary values. */
  readonly isSmall: boolean
  /** Replaces the values of its type. Without any, the column gets only NULL. */
  readonly values?: readonly string[]
  readonly opaque?: OpaqueKind
  /** The SQL expression that the current write stores in this opaque column. */
  readonly assigned?: string
  readonly isRequired?: boolean
  readonly isGenerated?: boolean
  /** Declared unique by CREATE TABLE, so it is certain to have no duplicates. */
  readonly isUnique?: boolean
  /** A generated column or a CHECK of another column may read it. */
  readonly isInput?: boolean
  /** The constraint that depends on it. */
  readonly usedBy?: 'check' | 'foreign-key'
}

interface Index {
  readonly name: string
  readonly columns: readonly string[]
  readonly isUnique: boolean
  /** It has an expression, so its columns are not a key. */
  readonly isComputed: boolean
}

/**
 * A table as the generator assumes it to be. The generator does not know which statements fail, so
 * a result must be deterministic even if the assumption is wrong.
 */
export interface Table {
  /** Stays the same when the table is renamed. */
  readonly id: number
  readonly name: string
  /** The SQL that qualifies its name, if any. */
  readonly schema?: string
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
  readonly objects: TransactionObjects
  hasWritten: boolean
  /** See `expectFailure`. */
  isLikelyAborted?: boolean
  /** The tables in which it has updated or deleted rows. */
  readonly modified: Set<number>
  /** DuckDB 1.5 rejects the COMMIT if such a table has also had a column added, dropped or converted. */
  failsAtCommit?: boolean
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
  /** The scratch database as SQL, unless `addStorage` attaches it. */
  readonly database?: string
  /** The schemas for new tables, as SQL. By default, names are not qualified. */
  readonly schemas?: string[]
  /** Turns a new name such as `t3` into the SQL for another unique name. */
  readonly decorateName?: (name: string) => string
  /** Observes each query or write before its values are printed. */
  readonly onQuery?: (query: Query) => void
}

export interface NumberRange {
  readonly first: number
  readonly count: number
}

/** The state of the generator while it writes one case. */
export interface World extends WorldSettings {
  nextNumber: number
  /** A rough upper bound on the row count of any table. */
  rowEstimate: number
  /** The committed views, sequences and other objects, by path. */
  readonly objects: Map<string, CatalogObject>
  /** The paths of the objects that any definition has named. */
  readonly usedObjects: Set<string>
  /** The triggers that the case has tried to create, as `name ON table`. */
  readonly triggers: Set<string>
  /** Created on first use. */
  drawQuery?: QueryGenerator
  readonly tables: Map<number, Table>
  readonly open: Map<string, OpenTransaction>
  /** For each table, the first position in the value domain that no plain INSERT has used as a key. */
  readonly nextKeys: Map<number, number>
  /** The tables in which a statement may have deleted or replaced rows. */
  readonly deletedFrom: Set<number>
  /** For each table, a guess at the share of its rows that deletes have left. Missing means all. */
  readonly fullness: Map<number, number>
  /** For each table, the numbers from which its bulk rows were computed. */
  readonly bulkRanges: Map<number, readonly NumberRange[]>
  /** The names of the columns whose definition is uncertain, because of ALTER TYPE or because the name is reused. */
  readonly retyped: Set<string>
}

export function createWriteWorld(settings: WorldSettings): World {
  return {
    ...settings,
    nextNumber: 0,
    rowEstimate: 20,
    objects: new Map(),
    usedObjects: new Set(),
    triggers: new Set(),
    tables: new Map(),
    open: new Map(),
    nextKeys: new Map(),
    deletedFrom: new Set(),
    fullness: new Map(),
    bulkRanges: new Map(),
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
  /** The table's alias in this write. */
  readonly alias?: string
  /** Collects the WITH clause of this write. */
  readonly ctes?: Expression<unknown>[]
  readonly allowsSubquery?: boolean
}

/** A family of statements that a case can enable. Its name is the feature that reports count. */
export interface Action {
  readonly name: string
  /** `change` may delete or replace rows, and `ddl` takes an exclusive lock in PostgreSQL. */
  readonly kind: 'read' | 'insert' | 'change' | 'ddl'
  readonly weight: number
  readonly needs?: readonly Need[]
  /** A short case that enables the action mostly enables this, without which it would rarely apply. */
  readonly trait?: Trait
  /** DDL that reads the existing rows. See `canValidate`. */
  readonly scansRows?: boolean
  /** Sends nothing if the table does not suit the action. */
  readonly run: (turn: Turn) => void
}

/** Decides whether to use an optional part here: half of the time, if the case has enabled it. */
export function usesTrait({ world, dice }: Actor, trait: Trait): boolean {
  const isUsed = world.style.traits.has(trait) && dice.chance(1, 2)
  if (isUsed) reach(world, trait)
  return isUsed
}

export function listTables({ world, session }: Actor): readonly Table[] {
  const open = world.open.get(session)
  const tables = open ? new Map([...open.snapshot, ...open.changes]) : world.tables
  return [...tables.values()].filter((table) => table !== undefined)
}

/** Whether another transaction has uncommitted DDL on a table, which makes most changes fail. A lake decides only at COMMIT. */
export function isLockedByDdl({ world, session }: Omit<Actor, 'dice'>, id: number): boolean {
  return (
    !world.language.isLake &&
    [...world.open].some(([other, { changes }]) => other !== session && changes.has(id))
  )
}

/** Records a new definition, or with `undefined` that the table is dropped. */
export function setTable({ world, session }: Actor, id: number, table: Table | undefined): void {
  const open = world.open.get(session)
  if (isLockedByDdl({ world, session }, id)) return
  if (open) open.changes.set(id, table)
  else if (table) world.tables.set(id, table)
  else world.tables.delete(id)
}

/** Notes that the next statement probably aborts the session's transaction, so that few statements are wasted on it. */
export function expectFailure({ world, session }: Actor): void {
  const open = world.open.get(session)
  if (open) open.isLikelyAborted = true
}

export function listStored({ columns }: Table): readonly Column[] {
  return columns.filter(({ isGenerated }) => !isGenerated)
}

export function listKeys({ keys, indexes }: Table): Table['keys'] {
  return [
    ...keys,
    ...indexes
      .filter(({ isUnique, isComputed }) => isUnique && !isComputed)
      .map(({ columns }) => columns),
  ]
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
  world.onQuery?.(query)
  // The lake model cannot follow parameters.
  const delivery = world.language.isLake
    ? 'simple'
    : dice.pick(['simple', 'simple', 'simple', 'extended', 'prepared'] as const)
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

/** The features of one case. With only a few enabled, they interact often (swarm testing). */
export interface WriteStyle {
  readonly traits: ReadonlySet<Trait>
  readonly actions: readonly Action[]
  /** Only a few actions are enabled. */
  readonly isNarrow: boolean
  /** Tables start with one or two rows and NULL is common, so a single write decides whether a constraint holds. */
  readonly isSparse?: boolean
  /** Every column has a tiny domain. */
  readonly isSmall: boolean
  readonly smallTypes: readonly SmallType[]
  /** See `printSmallValue`. */
  readonly awkwardFrom: number | undefined
  readonly sessionCount: number
  /** How often a session outside a transaction begins one. */
  readonly beginPercent: number
  readonly stepCount: number
  /** How often a write is followed by a read of its table, if not as often as usual. */
  readonly readBackPercent?: number
  /** Columns without a tiny domain get only the boundary values of their type. */
  readonly hasOnlyExtremes?: boolean
  /** The sizes that the case's size dimension draws from. Default: `usual`. */
  readonly size?: 'usual' | 'large' | 'extreme'
  /** Set if tables get too large to fetch or join. These counts then replace those of `write-many`. */
  readonly bulkRowCounts?: readonly number[]
  /** The number of rows in each COPY, if not just a few. */
  readonly copyRowCount?: number
}

export interface ColumnBlueprint extends SmallType {
  /** Set if the workload's own statements name the column. */
  readonly fixedName?: string
  readonly isSmall: boolean
  readonly opaque?: OpaqueKind
  readonly traits: ReadonlySet<Trait>
}

/** A table without names. Keys are lists of column positions. */
export interface Blueprint {
  readonly columns: readonly ColumnBlueprint[]
  readonly isTemporary?: boolean
  readonly primaryKey: readonly number[]
  readonly uniqueKeys: readonly (readonly number[])[]
}
