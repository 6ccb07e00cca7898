import {
  type ClientCall,
  type Committed,
  type Dice,
  defineProgram,
  diceOf,
  readArguments,
} from '../../src/building-blocks.js'
import { listTableSpecs } from '../ducklake-metadata/catalog/tables.js'
import type { CreatedTables } from '../ducklake-metadata/postgres/changes.js'
import { chooseScanComparison, scanTexts } from '../ducklake-metadata/postgres/scan.js'
import { BAG, type ClientQuery, ORDERED } from '../ducklake-metadata/read.js'
import { latestSnapshot } from '../ducklake-metadata/reads/snapshots.js'
import { drawExtraReads } from './choice.js'
import {
  beginSnapshotTransaction,
  type Client,
  type ClientRoutine,
  emitFactNote,
  emitNote,
  Failed,
  queryLakeRows,
  type ResultRows,
  readFirstRowInteger,
  runReadAttempt,
  sendLakeOrThrow,
  sendLakeStatement,
  waitMilliseconds,
} from './client-routines.js'
import { getLedgerFactory, type Ledger, OLD_LAKE } from './ledger.js'
import { loadCatalogAtSnapshot } from './operate.js'

const READER_DEFAULTS = {
  /** The maximum number of polls for the newest commit. After that, the reader reads whatever is visible. */
  tries: 100,
  waitMs: 50,
  /** Also read everything outside a transaction, which some clusters route to another node. */
  apart: false,
  lake: OLD_LAKE,
}

/**
 * Waits until its node shows every acknowledged commit, and then reads the commit order and the
 * rows of every table.
 */
export const ducklakeReader = defineProgram({
  name: 'ducklake-reader',
  summary: 'Reads every row of a catalog after the writers have finished.',
  read: (args) => readArguments('ducklake-reader', args, READER_DEFAULTS),
  start: runLakeReader,
})

function* runLakeReader(
  { tries, waitMs, apart, lake }: typeof READER_DEFAULTS,
  { share }: ClientCall,
): Client {
  const ledger = share(getLedgerFactory(lake))
  for (let left = tries; left > 0; left -= 1) {
    const isOver = yield* readOnce(ledger, left === 1)
    if (isOver) break
    yield* waitMilliseconds(waitMs)
  }
  if (apart) yield* runReadAttempt(readWithoutTransaction(ledger))
}

/** Returns false if this node does not show all acknowledged commits yet. */
function* readOnce(ledger: Ledger, isLast: boolean): ClientRoutine<boolean> {
  let isWhole = false
  const reading = function* (): ClientRoutine<void> {
    yield* beginSnapshotTransaction()
    const position = readFirstRowInteger(yield* queryLakeRows(latestSnapshot), 0) ?? -1
    yield* emitNote({ kind: 'read', position })
    const isBehind = position < ledger.acknowledged
    if (!isBehind || isLast) yield* readWholeCatalog(ledger)
    yield* sendLakeOrThrow('COMMIT')
    isWhole = !isBehind
  }
  yield* runReadAttempt(reading(), isLast)
  return isWhole
}

/**
 * Reads everything without a transaction. If the snapshot changes meanwhile, no read position is
 * recorded.
 */
function* readWithoutTransaction(ledger: Ledger): ClientRoutine<void> {
  const before = readFirstRowInteger(yield* queryLakeRows(latestSnapshot), 0)
  const commits = (yield* queryLakeRows(allCommits)).map(parseCommitRow)
  yield* readAllMetadataTables(ledger, commits)
  const after = readFirstRowInteger(yield* queryLakeRows(latestSnapshot), 0)
  if (before !== undefined && before === after) yield* emitNote({ kind: 'read', position: before })
}

function* readWholeCatalog(ledger: Ledger): ClientRoutine<void> {
  const commits = (yield* queryLakeRows(allCommits)).map(parseCommitRow)
  yield* emitNote({ kind: 'order', commits })
  yield* readAllMetadataTables(ledger, commits)
}

function* readAllMetadataTables(
  ledger: Ledger,
  commits: readonly Committed[],
): ClientRoutine<void> {
  yield* queryLakeRows(allTables)
  const catalog = ledger.catalogOf(commits.at(-1)?.key ?? null)
  const known = listTableSpecs(catalog?.spec ?? '1.0').map(([table]) => table)
  for (const table of known) yield* queryLakeRows(buildSelectAllQuery(table))
  if (!catalog) yield* emitFactNote('reader-failed', 'the newest commit has an unknown key')
  const made = [...(catalog?.tables.keys() ?? [])].filter((table) => !known.includes(table))
  const types: CreatedTables = catalog ? ledger.madeIn(catalog) : new Map()
  for (const table of made) yield* readClientCreatedTable(table, types)
}

/** The rows of a table that a client has created. PostgreSQL stores some of its columns with other types. */
function* readClientCreatedTable(table: string, made: CreatedTables): ClientRoutine<void> {
  const columns = [...(made.get(table)?.keys() ?? [])]
  const scan = { table, columns, conditions: [] }
  const texts = scanTexts(scan, made)
  const reply = yield* sendLakeStatement(texts.sql, {
    ...texts,
    compare: chooseScanComparison(scan, made),
  })
  if (reply.outcomes.at(-1)?.kind !== 'rows') throw new Failed(reply)
}

const allCommits: ClientQuery = {
  sql: `SELECT snapshot_id, commit_extra_info FROM {M}.ducklake_snapshot \
LEFT JOIN {M}.ducklake_snapshot_changes USING (snapshot_id) ORDER BY snapshot_id`,
  compare: ORDERED,
  features: [],
}

/** Lists all tables, because a failed batch must leave none behind. */
const allTables: ClientQuery = {
  sql: `SELECT table_name FROM information_schema.tables WHERE table_schema = '\${schema:lake}'`,
  compare: BAG,
  features: [],
}

function parseCommitRow([position, key = null]: ResultRows[number]): Committed {
  return { position: Number(position), key }
}

function buildSelectAllQuery(table: string): ClientQuery {
  return { sql: `SELECT * FROM {M}.${table}`, compare: BAG, features: [] }
}

const WATCHER_DEFAULTS = {
  seed: 0,
  /** The watcher stops once this many writers have finished. */
  writers: 1,
  waitMs: 100,
  /** The number of additional queries in every second read. */
  reads: 0,
  looks: 100_000,
  lake: OLD_LAKE,
}

/** Polls the catalog during the writes. It must never see an older snapshot after a newer one. */
export const ducklakeWatcher = defineProgram({
  name: 'ducklake-watcher',
  summary: 'Reads a catalog repeatedly while other clients write.',
  read: (args) => readArguments('ducklake-watcher', args, WATCHER_DEFAULTS),
  start: runSnapshotWatcher,
})

function* runSnapshotWatcher(args: typeof WATCHER_DEFAULTS, { share }: ClientCall): Client {
  const ledger = share(getLedgerFactory(args.lake))
  const watching: Watching = { ledger, dice: diceOf(args.seed), reads: args.reads }
  for (let look = 0; look < args.looks && ledger.ended < args.writers; look += 1) {
    yield* runReadAttempt(look % 2 === 0 ? readNewestSnapshot() : runWatcherTransaction(watching))
    yield { kind: 'wait', ms: args.waitMs }
  }
}

interface Watching {
  readonly ledger: Ledger
  readonly dice: Dice
  readonly reads: number
}

function* readNewestSnapshot(): ClientRoutine<number> {
  const position = readFirstRowInteger(yield* queryLakeRows(latestSnapshot), 0) ?? -1
  yield* emitNote({ kind: 'read', position })
  return position
}

function* runWatcherTransaction(watching: Watching): ClientRoutine<void> {
  yield* beginSnapshotTransaction()
  const position = yield* readNewestSnapshot()
  const catalog = watching.reads > 0 ? yield* loadCatalogAtSnapshot(watching, position) : undefined
  for (const read of catalog ? drawExtraReads(catalog, watching) : []) yield* queryLakeRows(read)
  yield* sendLakeOrThrow('COMMIT')
}
