import { type Statement, statement } from '../../core/statement.js'
import type { Dice } from '../dice.js'

/** The session that runs storage steps. Their protocol mode is not varied, so their results can be compared as text. */
export const STORAGE_SESSION = 'storage'

/** The scratch database into which `addStorage` moves a plan. */
export const STORE_ALIAS = 'store'
export const STORE = `\${db:${STORE_ALIAS}}`

/** `reopening` still compares the values before and after, and `state` compares the other columns with the reference. */
export const VOLATILE_ROWS = { rows: 'count', because: 'the table has a volatile column' } as const

/** A file holds these types only with the latest storage version. */
export const NEWEST_TYPES = /\b(?:VARIANT|GEOMETRY)\b/i

/** A database file that the case has attached for writing. */
export interface StoredDatabase {
  /** The name inside `${db:...}`. */
  readonly alias: string
  /** The file name inside `${dir:files}`, without its extension. */
  readonly file: string
  /** The options of ATTACH, such as `ROW_GROUP_SIZE 2048`. */
  readonly options: readonly string[]
  /** Table names as SQL, relative to the database: `t0`, `app.t0`. */
  readonly tables: readonly string[]
}

export interface StorageSteps {
  readonly statements: readonly Statement[]
  readonly features: readonly string[]
  /** The file that is attached afterwards. */
  readonly file: string
}

const OPERATIONS = [
  'checkpoint',
  'reopen',
  'wal-replay',
  'wal-replay',
  'parquet-round-trip',
] as const
const PARQUET_OPTIONS = [
  'COMPRESSION zstd',
  'COMPRESSION uncompressed',
  'ROW_GROUP_SIZE 2048',
  'PARQUET_VERSION v2',
]

/**
 * Draws one or two operations that must not change a database's contents, between two reads of its
 * tables. No transaction may be open. `id` must be unique in the plan, because it names new files.
 */
export function drawStorageSteps(database: StoredDatabase, id: number, dice: Dice): StorageSteps {
  const reads = database.tables.map((table) => `SELECT * FROM \${db:${database.alias}}.${table}`)
  const features = Array.from({ length: 1 + dice.below(2) }, () => dice.pick(OPERATIONS))
  const texts: string[] = []
  let { file } = database
  for (const [at, operation] of features.entries()) {
    const copy = `copy_${id}_${at}`
    if (operation === 'parquet-round-trip') texts.push(...buildRoundTrip(reads, copy, dice))
    else texts.push(...buildFileOperation(operation, { ...database, file }, copy))
    if (operation === 'wal-replay') file = copy
  }
  return { statements: [...reads, ...texts, ...reads].map((sql) => statement(sql)), features, file }
}

export type FileOperation = 'checkpoint' | 'reopen' | 'wal-replay'

/** After a WAL replay, the attached file is the one named `copy`. */
export function buildFileOperation(
  operation: FileOperation,
  database: Omit<StoredDatabase, 'tables'>,
  copy: string,
): readonly string[] {
  const name = `\${db:${database.alias}}`
  if (operation === 'checkpoint') return [`CHECKPOINT ${name}`]
  if (operation === 'reopen') return [`DETACH ${name}`, buildAttach(database)]
  const image = buildCrashImage(database.file, copy)
  return [...image, `DETACH ${name}`, buildAttach({ ...database, file: copy })]
}

export function buildAttach({ alias, file, options }: Omit<StoredDatabase, 'tables'>): string {
  const list = options.length > 0 ? ` (${options.join(', ')})` : ''
  return `ATTACH '\${dir:files}/${file}.duckdb' AS \${db:${alias}}${list}`
}

/**
 * Copies a database file and its WAL as a crash would leave them, so that attaching the copy replays
 * the WAL. The alternative, PRAGMA disable_checkpoint_on_shutdown, would affect every database of the server.
 */
function buildCrashImage(from: string, to: string): readonly string[] {
  const copy = (suffix: string) =>
    `COPY (SELECT coalesce(first(content), ''::BLOB) FROM read_blob('\${dir:files}/${from}${suffix}')) TO '\${dir:files}/${to}${suffix}' (FORMAT blob)`
  // A server that checkpoints while it is idle must not do so between the two copies.
  return ['BEGIN', copy('.duckdb'), copy('.duckdb.wal'), 'COMMIT']
}

function buildRoundTrip(reads: readonly string[], file: string, dice: Dice): readonly string[] {
  if (reads.length === 0) return []
  const path = `'\${dir:files}/${file}.parquet'`
  return [
    `COPY (${dice.pick(reads)}) TO ${path} (FORMAT parquet, ${dice.pick(PARQUET_OPTIONS)})`,
    `SELECT * FROM read_parquet(${path})`,
  ]
}
