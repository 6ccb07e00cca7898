import { cpSync, mkdirSync, rmSync } from 'node:fs'
import { join, relative } from 'node:path'
import { quoteIdentifier, quoteString } from '../sql/identifiers.js'
import { EngineError, type EngineSession } from './engine.js'
import type { MachineSession, SavedSession } from './machine.js'

/** The name of DuckDB's default in-memory database. */
const MAIN = 'memory'
/** The alias under which a snapshot file is attached while it is written or read. */
const COPY = 'goldeneye_lab_snapshot'
/** The folder with the files of attached databases. */
const FILES = 'files'

/**
 * A checkpoint can change values, such as -0.0 to 0.0, and a snapshot would do that on the leader
 * only. It therefore waits up to this many intervals for a case to detach its files.
 */
const CHECKPOINT_INTERVALS_MAX = 10

/**
 * A snapshot blocks all statements while it saves each database, which takes seconds in an attach
 * storm. With more than a few databases, it therefore waits for more entries than a storm logs.
 */
const FEW_DATABASES = 8
const MANY_DATABASES_INTERVALS_MAX = 100

/** The state after applying the log up to `index`. The data files are in a folder named after the index. */
export interface Snapshot {
  readonly index: number
  readonly databases: readonly SavedDatabase[]
  readonly sessions: readonly SavedSession[]
  /** Global settings that have changed since the process started. */
  readonly settings: readonly (readonly [name: string, value: string])[]
}

interface SavedDatabase {
  readonly name: string
  /** Relative to a node's working directory. Undefined for an in-memory database. */
  readonly path?: string
  readonly isReadOnly: boolean
}

export class SnapshotTaker {
  private constructor(
    private readonly admin: EngineSession,
    /** The folder of all snapshots. */
    private readonly folder: string,
    /** The settings at the start of the process. */
    private readonly defaults: ReadonlyMap<string, string>,
    private readonly storageVersion: string,
  ) {}

  static async open(
    admin: EngineSession,
    folder: string,
    storageVersion = 'latest',
  ): Promise<SnapshotTaker> {
    return new SnapshotTaker(admin, folder, await readGlobalSettings(admin), storageVersion)
  }

  /** Returns how many intervals a due snapshot may wait for the current databases to be detached. */
  async countIntervalsToWait(): Promise<number> {
    const databases = await this.databases().catch((error: unknown) => {
      if (!(error instanceof EngineError)) throw error
      return [] // `take` fails in the same way, and skips this snapshot.
    })
    if (databases.length > FEW_DATABASES) return MANY_DATABASES_INTERVALS_MAX
    const checkpoints = databases.some(({ path, isReadOnly }) => path !== undefined && !isReadOnly)
    return checkpoints ? CHECKPOINT_INTERVALS_MAX : 0
  }

  /** Takes a snapshot. The database must be idle. Returns undefined if DuckDB cannot copy its contents. */
  async take(
    index: number,
    sessions: ReadonlyMap<string, MachineSession>,
  ): Promise<Snapshot | undefined> {
    const place = join(this.folder, String(index))
    rmSync(place, { recursive: true, force: true })
    mkdirSync(place, { recursive: true })
    try {
      const databases = await this.databases()
      for (const database of databases) await this.save(database, place)
      cpSync('.', join(place, FILES), { recursive: true })
      const settings = [...(await readGlobalSettings(this.admin))].filter(
        ([name, value]) => this.defaults.get(name) !== value,
      )
      const saved = [...sessions]
        .map(([id, session]) => ({ id, login: session.login, settings: session.settings }))
        .filter((session) => session.settings.length > 0)
      return { index, databases, sessions: saved, settings }
    } catch (error) {
      if (!(error instanceof EngineError)) throw error
      rmSync(place, { recursive: true, force: true })
      return undefined
    }
  }

  /** Saves only the in-memory databases. That needs no checkpoint, so transactions may be open. */
  async copyState(index: number, place: string): Promise<Snapshot | undefined> {
    mkdirSync(join(place, FILES))
    try {
      const databases = (await this.databases()).filter(({ path }) => path === undefined)
      for (const database of databases) await this.save(database, place)
      return { index, databases, sessions: [], settings: [] }
    } catch (error) {
      if (!(error instanceof EngineError)) throw error
      return undefined
    }
  }

  /** Restores a snapshot in an empty DuckDB, except for its sessions. */
  async load(
    { index, databases, settings }: Snapshot,
    place = join(this.folder, String(index)),
  ): Promise<void> {
    cpSync(join(place, FILES), '.', { recursive: true })
    for (const [name, value] of settings)
      await this.run(`SET GLOBAL ${quoteIdentifier(name)} = ${quoteString(value)}`)
    for (const { name, path, isReadOnly } of databases) {
      const how = isReadOnly ? ' (READ_ONLY)' : ''
      if (name !== MAIN)
        await this.run(
          `ATTACH ${quoteString(path ?? ':memory:')} AS ${quoteIdentifier(name)}${how}`,
        )
      if (path === undefined) await this.copy(name, { place, isSaved: true })
    }
  }

  private async databases(): Promise<readonly SavedDatabase[]> {
    const { rows } = await this.admin.execute(
      'SELECT database_name, path, readonly FROM duckdb_databases() WHERE NOT internal ORDER BY database_oid',
      [],
    )
    return rows.map(([name, path, isReadOnly]) => ({
      name: String(name),
      ...(path && path !== ':memory:' ? { path: relative('.', String(path)) } : {}),
      isReadOnly: isReadOnly === true,
    }))
  }

  private async save(
    { name, path, isReadOnly }: SavedDatabase,
    snapshotFolder: string,
  ): Promise<void> {
    if (path === undefined) await this.copy(name, { place: snapshotFolder, isSaved: false })
    else if (!isReadOnly) await this.run(`CHECKPOINT ${quoteIdentifier(name)}`)
  }

  /** Copies an in-memory database to its snapshot file, or back if `isSaved` is set. */
  private async copy(
    name: string,
    { place, isSaved }: { readonly place: string; readonly isSaved: boolean },
  ): Promise<void> {
    const file = quoteString(join(place, `${Buffer.from(name).toString('hex')}.duckdb`))
    const how = isSaved ? 'READ_ONLY' : `STORAGE_VERSION '${this.storageVersion}'`
    await this.run(`ATTACH ${file} AS ${COPY} (HIDDEN, ${how})`).catch((error: Error) => {
      // DuckDB 1.4 cannot hide a database.
      if (!/Unrecognized option.*hidden/i.test(error.message)) throw error
      return this.run(`ATTACH ${file} AS ${COPY} (${how})`)
    })
    const [from, to] = isSaved ? [COPY, quoteIdentifier(name)] : [quoteIdentifier(name), COPY]
    try {
      await this.run(`COPY FROM DATABASE ${from} TO ${to}`)
    } finally {
      await this.run(`DETACH ${COPY}`)
    }
  }

  private async run(sql: string): Promise<void> {
    await this.admin.execute(sql, [])
  }
}

/** Returns the newest storage format that all of these DuckDB releases can read. */
export function chooseStorageVersion(own: string, others: readonly string[]): string {
  const series = [own, ...others].map((release) => release.split('.', 2).join('.'))
  const [oldest] = series.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }))
  return oldest === series[0] ? 'latest' : `v${oldest}.0`
}

/** Reads the global settings, through a session that has not changed any. */
async function readGlobalSettings(admin: EngineSession): Promise<ReadonlyMap<string, string>> {
  const { rows } = await admin.execute(
    `SELECT name, value FROM duckdb_settings() WHERE value IS NOT NULL
     AND name NOT IN ('schema', 'search_path', 'TimeZone', 'threads', 'memory_limit', 'max_memory')`,
    [],
  )
  return new Map(rows.map(([name, value]) => [String(name), String(value)]))
}
