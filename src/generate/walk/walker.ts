import type { SessionSpec } from '../../core/plan.js'
import type { Statement } from '../../core/statement.js'
import type { WorkloadContext } from '../../core/workload.js'
import { listIdentifiers } from '../../sql/identifiers.js'
import { changesSchema, isDml } from '../../sql/statement-classes.js'
import { statementKind } from '../../sql/statement-kind.js'
import { describeType } from '../columns/types.js'
import type { Dice } from '../dice.js'
import { reach } from '../plan-state.js'
import { pickAny } from '../swarm.js'
import { Episode } from './episode.js'
import { chooseSqlDialect, type Language } from './language.js'
import type { Annotations, Operation, Privacy, Turn } from './operation.js'
import { CREATE_TABLE } from './operations/tables.js'
import { INSERT, toOperation } from './operations/writes.js'
import { Names } from './pools/names.js'
import { printStatement } from './print-statement.js'
import { createPools, hasSequence, type PoolOptions, type Pools, type Table } from './scene.js'
import { type Part, printSql } from './sql.js'

export interface WalkerSettings extends Pick<PoolOptions, 'names' | 'hasTrait'> {
  readonly context: WorkloadContext
  readonly dice: Dice
  readonly sessions: readonly SessionSpec[]
  readonly privacy: Privacy
  readonly language?: Language
  /** Only the nodes are compared, so a statement may have several right results. */
  readonly allowsTies?: boolean
  /** The start of the names of new objects that are in no schema or database of the walk. */
  readonly prefix?: string
  readonly accepts?: (sql: string) => boolean
}

/** Stands for the table of a session that sees none. */
const NO_TABLE: Table = {
  name: '',
  prefix: '',
  columns: [],
  keys: [],
  definition: '',
  countRows: () => 0,
}
const CREATE_ATTEMPTS = 8

/** Runs operations in an episode, within the limits that protect a server's other clients. */
export class Walker implements Disposable {
  readonly episode: Episode
  readonly pools: Pools
  /** The names of the tables in which a statement may have deleted or replaced rows. */
  private readonly overwritten = new Set<string>()
  private lastTable = ''

  constructor(private readonly settings: WalkerSettings) {
    const {
      context,
      dice,
      sessions,
      privacy,
      language = chooseSqlDialect(context),
      accepts,
    } = settings
    this.episode = new Episode(language, sessions, accepts)
    this.pools = createPools(language, dice, {
      names: settings.names ?? new Names(language, dice, privacy !== 'shared'),
      hasTrait: settings.hasTrait,
      onTrait: (trait) => reach(this.episode, trait),
    })
  }

  [Symbol.dispose](): void {
    this.episode[Symbol.dispose]()
  }

  isAvailable({ needs = [] }: Pick<Operation, 'needs'>): boolean {
    return needs.every(this.pools.language.has)
  }

  /** Mostly stays with the last table, so that changes and writes meet. Undefined if the session sees none that fits. */
  takeTurn(session: string, fits: (table: Table) => boolean = () => true): Turn | undefined {
    const { dice } = this.pools
    const tables = (this.episode.listTables(session) ?? []).filter(
      (table) => fits(table) && !this.episode.broken.has(table.name),
    )
    const last = dice.chance(2, 3) && tables.find(({ name }) => name === this.lastTable)
    const table = last || pickAny(dice, tables)
    this.lastTable = table?.name ?? ''
    return table && this.createTurn(session, table)
  }

  /** Returns whether the operation sent anything. */
  run(operation: Operation, session: string, given?: Turn): boolean {
    const { episode } = this
    const { scansRows, kind, name } = operation
    const fits = (table: Table): boolean => !scansRows || this.canScan(table)
    const turn = given && fits(given.table) ? given : this.takeTurn(session, fits)
    if (!turn || !this.isAvailable(operation) || this.mustWait(operation, session)) return false
    const before = episode.script.steps.length
    const isOverwritten = kind === 'change' || !this.canScan(turn.table)
    if (isOverwritten) this.overwritten.add(readBareName(turn.table))
    operation.run(turn)
    if (episode.script.steps.length === before) return false
    reach(episode, name)
    if (kind !== 'read') this.recordWrite(session)
    const tables = kind === 'ddl' ? episode.listTables(session) : undefined
    if (!tables) return true
    const own = tables.find(({ name }) => name === turn.table.name)
    const gone = own ? findMissing(turn.table.columns, own.columns) : turn.table
    if (gone) this.pools.names.release(readBareName(gone))
    const fresh = findMissing(tables, turn.tables)
    if (!fresh) return true
    this.lastTable = fresh.name
    if (isOverwritten && name === 'rename-table') this.overwritten.add(readBareName(fresh))
    return true
  }

  /** Creates a table, and returns a turn on it. */
  createTable(session: string): Turn | undefined {
    const { episode } = this
    const before = episode.listTables(session)
    if (!before || this.mustWait(CREATE_TABLE, session)) return undefined
    for (let left = CREATE_ATTEMPTS; left > 0; left -= 1) {
      CREATE_TABLE.run(this.createTurn(session, NO_TABLE))
      const table = findMissing(episode.listTables(session) ?? [], before)
      if (!table) continue
      reach(episode, CREATE_TABLE.name)
      this.recordWrite(session)
      this.lastTable = table.name
      return this.createTurn(session, table)
    }
    return undefined
  }

  /** Inserts a few rows into the table of a turn. */
  fill(turn: Turn): void {
    toOperation(INSERT).run(turn)
    this.recordWrite(turn.session)
  }

  createTurn(session: string, table = NO_TABLE): Turn {
    const { episode, pools, settings } = this
    const { context, privacy, allowsTies } = settings
    return {
      ...pools,
      ...{ episode, session, table, context, privacy, allowsTies },
      tables: episode.listTables(session) ?? [],
      objects: episode.objects,
      send: (sql, annotations) => this.send({ session, table }, sql, annotations),
      drawPrefix: () => {
        const places = episode.objects.filter(
          ({ kind }) => kind === 'SCHEMA' || (kind === 'DATABASE' && privacy !== 'scratch'),
        )
        const place = pools.dice.chance(1, 2) && pickAny(pools.dice, places)
        return place
          ? `${place.name}${place.kind === 'DATABASE' ? '.main' : ''}.`
          : (settings.prefix ?? '')
      },
      remember: (object) => {
        const others = episode.objects.filter(
          ({ kind, name }) => kind !== object.kind || name !== object.name,
        )
        episode.objects = [...others, object]
      },
    }
  }

  /**
   * Whether it is safe to build an index, validate a constraint or convert a column. While any client of a database has an
   * older transaction open, DuckDB still sees deleted rows here: the outcome changes, and 1.5 can abort
   * when that transaction ends.
   */
  private canScan(table: Table): boolean {
    return this.settings.privacy !== 'shared' || !this.overwritten.has(readBareName(table))
  }

  /** DuckDB never waits for a lock, so anything can run at any time. In PostgreSQL, no step may wait for a later one. */
  private mustWait({ kind, name, scansRows }: Operation, session: string): boolean {
    const open = [...this.episode.open]
    if (!this.pools.language.isShared) return false
    if (kind === 'read') return false
    // DuckDB 1.5 does not check a transaction's own rows as PostgreSQL does.
    if (scansRows) return open.length > 0
    // TRUNCATE waits for readers too, and ignores their snapshots.
    if (kind === 'ddl' || name === 'truncate')
      return open.some(([other, { mayOverlap }]) => other !== session || mayOverlap)
    return open.some(([other, one]) => (other === session ? one.isOutdated : one.hasWritten))
  }

  private recordWrite(session: string): void {
    if ([...this.episode.open].some(([other, { hasWritten }]) => other !== session && hasWritten))
      reach(this.episode, 'concurrent-writers')
    for (const [other, transaction] of this.episode.open)
      if (other === session) transaction.hasWritten = true
      else transaction.isOutdated = true
  }

  private send(
    { session, table }: Pick<Turn, 'session' | 'table'>,
    sql: Part,
    annotations: Annotations = {},
  ): boolean {
    const { mayFail, failsEverywhere, ...more } = annotations
    const { episode, pools } = this
    const text = printSql(sql, () => '')
    const kind = statementKind(text)
    const hasParameters =
      (isDml(kind) || kind === 'SELECT') && !pools.language.isLake && pools.uses('parameter', 2)
    const sent: Statement = { ...more, ...printStatement(sql, pools, hasParameters) }
    // A sequence keeps the values that a failed or undone statement drew, but only on its own node.
    const draws =
      !this.settings.allowsTies &&
      (text.includes('nextval(') ||
        (hasSequence(table) && /\b(?:INSERT|COPY)\b/.test(text)) ||
        (kind === 'EXECUTE' && episode.objects.some((one) => one.kind === 'SEQUENCE')))
    const mustSucceed = draws && kind !== 'SELECT' && !changesSchema(kind)
    if ((draws && episode.open.has(session)) || (mustSucceed && !episode.canRewind)) return false
    const isDone = episode.send(session, sent, {
      mayFail,
      failsEverywhere,
      mustSucceed,
      // Not every write computes the generated columns, and a row that has no value for one makes its table unreadable.
      check:
        isDml(kind) && table.columns.some(({ isGenerated }) => isGenerated)
          ? `SELECT count(COLUMNS(*)::VARCHAR) FROM ${table.name}`
          : undefined,
    })
    // A walk with a focus does not claim to cover the types that it happens to draw.
    if (isDone && isDml(kind) && !pools.language.isLake && !this.settings.hasTrait)
      reach(episode, ...table.columns.map(({ type }) => describeType(type).feature))
    return isDone
  }
}

interface Named {
  readonly name: string
}

/** The first of `some` whose name `others` lack. */
function findMissing<T extends Named>(some: readonly T[], others: readonly Named[]): T | undefined {
  return some.find((one) => !others.some(({ name }) => name === one.name))
}

function readBareName({ name }: Named): string {
  return listIdentifiers(name).at(-1) ?? ''
}
