import type { DuckLakeVersion, Plan, Statement, Step } from '../../src/building-blocks.js'
import { isCommitOrRollback } from '../../src/building-blocks.js'
import {
  type MetadataStatement,
  parseMetadataStatements,
  type QualifiedTable,
} from './statements.js'

export interface CatalogState {
  /** The qualifier of the catalog's table names, including the final dot. */
  readonly prefix: string
  /** The DuckLake specification version, as far as the plan reveals it. */
  readonly spec: DuckLakeVersion
  /** The tables in which DuckLake keeps rows of lake tables, or deleted row positions of their data files. */
  readonly inlined: readonly string[]
  readonly hasExpired: boolean
}

export const UNKNOWN: Omit<CatalogState, 'prefix'> = { spec: '1.0', inlined: [], hasExpired: false }

/** A step after which a catalog is in a new committed state. */
export interface CatalogCheckpoint {
  readonly after: number
  readonly session: string
  readonly catalog: CatalogState
  /** The metadata tables written since the previous checkpoint, without the `ducklake_` prefix. */
  readonly written: ReadonlySet<string>
}

interface CatalogCheckpoints {
  readonly between: readonly CatalogCheckpoint[]
  readonly atEnd: readonly CatalogState[]
}

interface SessionTransaction {
  isTransaction: boolean
  /** A statement in the transaction is expected to fail, so none of it can commit. */
  isDoomed: boolean
  readonly changes: MetadataStatement[]
}

const PREFIX_LENGTH = 'ducklake_'.length
const ONLY_IN_1_1 = 'ducklake_view_column_tag'
const INLINED = /^ducklake_inlined_(?:data_\d+_\d+|delete_\d+)$/

/**
 * Finds the steps after which to check a catalog. It only reads the SQL, so it works for any plan.
 * A lone write may be part of a larger change, so it is not a checkpoint.
 */
export function findCatalogCheckpoints(plan: Plan): CatalogCheckpoints {
  if (!plan.steps.some(isAboutCatalog)) return { between: [], atEnd: [] }
  const walk = new Walk()
  for (const [index, step] of plan.steps.entries()) walk.step(step, index)
  // Assume expired snapshots if the plan may hide the DELETE: it lacks the SQL of concurrent
  // clients, and a DuckLake client only calls a function.
  const mayHave = plan.clients !== undefined || plan.steps.some(isSnapshotExpiryStep)
  const hasExpired = (catalog: CatalogState) => catalog.hasExpired || mayHave
  const atEnd = walk.catalogs().map((one) => ({ ...one, hasExpired: hasExpired(one) }))
  return { between: walk.between, atEnd }
}

function isAboutCatalog(step: Step): boolean {
  return step.kind === 'statement' && step.statement.sql.includes('ducklake_snapshot')
}

function isSnapshotExpiryStep(step: Step): boolean {
  return step.kind === 'statement' && step.statement.sql.includes('ducklake_expire_snapshots(')
}

/** Makes one pass over a plan, tracking its sessions and catalogs. */
class Walk {
  readonly between: CatalogCheckpoint[] = []
  private readonly sessions = new Map<string, SessionTransaction>()
  private readonly byPrefix = new Map<string, CatalogState>()
  /** The tables that the current step changed or tried to change, by catalog. */
  private ended = new Map<string, Set<string>>()
  /** The highest snapshot id that the plan has inserted, by catalog. It is NaN once an id was not a literal. */
  private readonly newest = new Map<string, number>()

  catalogs(): readonly CatalogState[] {
    return [...this.byPrefix.values()]
  }

  step(step: Step, index: number): void {
    if (step.kind !== 'statement') {
      this.sessions.delete(step.session)
      return
    }
    const open = this.sessions.get(step.session) ?? {
      isTransaction: false,
      isDoomed: false,
      changes: [],
    }
    this.sessions.set(step.session, open)
    this.ended = new Map()
    const all = parseMetadataStatements(step.statement.sql)
    for (const one of all) this.statement(one, open, step.statement)
    if (open.isTransaction && abortsTransaction(step.statement)) open.isDoomed = true
    const written = all.filter(({ target }) => target !== undefined).length
    if (!open.isTransaction) this.finish(open, written > 1, isExpectedToSucceed(step.statement))
    for (const [prefix, written] of this.ended) {
      const catalog = this.byPrefix.get(prefix)
      if (catalog) this.between.push({ after: index, session: step.session, catalog, written })
    }
  }

  private statement(one: MetadataStatement, open: SessionTransaction, sent: Statement): void {
    for (const { prefix, table } of one.tables) {
      if (table === 'ducklake_snapshot' && !this.byPrefix.has(prefix))
        this.byPrefix.set(prefix, { ...UNKNOWN, prefix })
    }
    if (!one.target && isExpectedToSucceed(sent)) this.noteSpec(one)
    if (one.kind === 'BEGIN') open.isTransaction = true
    else if (isCommitOrRollback(one.kind)) {
      this.finish(open, true, one.kind === 'COMMIT' && isExpectedToSucceed(sent))
      open.isTransaction = false
    } else if (one.target) {
      open.changes.push(one)
    }
  }

  private finish(open: SessionTransaction, isMarked: boolean, isKept: boolean): void {
    for (const one of open.changes) {
      if (isMarked && one.target) this.note(one.target)
      if (isKept && !open.isDoomed) this.keep(one)
    }
    open.changes.length = 0
    open.isDoomed = false
  }

  private note({ prefix, table }: QualifiedTable): void {
    const written = this.ended.get(prefix) ?? new Set()
    this.ended.set(prefix, written.add(table.slice(PREFIX_LENGTH)))
  }

  /** Infers the catalog's version from a table that exists only in specification 1.1. */
  private noteSpec({ tables }: MetadataStatement): void {
    for (const { prefix, table } of tables) {
      const catalog = table === ONLY_IN_1_1 ? this.byPrefix.get(prefix) : undefined
      if (catalog) this.byPrefix.set(prefix, { ...catalog, spec: '1.1' })
    }
  }

  private keep(one: MetadataStatement): void {
    this.noteSpec(one)
    const { kind, target } = one
    const catalog = target && this.byPrefix.get(target.prefix)
    if (!catalog) return
    const hasExpired =
      catalog.hasExpired || (target.table === 'ducklake_snapshot' && this.leavesGap(one, target))
    const inlined = new Set(catalog.inlined)
    if (kind === 'DROP TABLE') inlined.delete(target.table)
    if (kind === 'CREATE TABLE' && INLINED.test(target.table)) inlined.add(target.table)
    this.byPrefix.set(catalog.prefix, { ...catalog, hasExpired, inlined: [...inlined] })
  }

  /** Whether the plan itself omits snapshots: it deletes some, skips an id, or loads rows that the SQL does not show. */
  private leavesGap(
    { kind, leadingNumbers = [] }: MetadataStatement,
    { prefix }: QualifiedTable,
  ): boolean {
    const skips = leadingNumbers.filter((id) => {
      const before = this.newest.get(prefix) ?? -1
      this.newest.set(prefix, Math.max(before, id))
      return id > before + 1
    })
    return kind === 'DELETE' || kind === 'COPY' || skips.length > 0
  }
}

/** Expected outcomes that do not abort a DuckDB transaction. Clients rely on this to probe for tables. */
const HARMLESS = new Set(['ok', 'catalog', 'binder', 'parser'])

function abortsTransaction({ expect = 'ok' }: Statement): boolean {
  return !HARMLESS.has(expect)
}

function isExpectedToSucceed({ expect }: Statement): boolean {
  return expect === undefined || expect === 'ok'
}
