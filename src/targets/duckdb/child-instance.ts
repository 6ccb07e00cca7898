import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { type DuckDBConnection, DuckDBInstance } from '@duckdb/node-api'
import type { Reply } from '../../core/outcome.js'
import { quoteIdentifier, quoteString } from '../../sql/identifiers.js'
import { splitStatements } from '../../sql/split.js'
import { ParameterBinder } from './bind-parameters.js'
import { ChildSession } from './child-session.js'
import { restrictFileAccess } from './confine.js'
import { mayChangeInstance } from './instance-changes.js'
import { setDuckDBLibrary } from './library-functions.js'
import { keepByteOrderMarks } from './node-api-fixes.js'
import { ALL_OPTIMIZERS, type InstanceSettings } from './protocol.js'

const MAY_LEAVE_THINGS = /^(?:attach|create\b.*\b(?:schema|main|secret|memory)\b)/is

/** After this error the instance answers every statement with the same error. */
const INVALIDATED = /^FATAL Error|database has been invalidated/

/** One DuckDB instance, with connections for goldeneye's own statements, its reads of the state, and casts. */
export class ChildInstance {
  /** Set when a plan may have changed state that all cases share. */
  private isChanged = false
  private mayHaveLeft = false
  readonly binder: ParameterBinder
  readonly admin: DuckDBConnection
  /** Its optimizer is off. The queries of a state scan whole tables, and mostly take longer to optimize than to run. */
  readonly reader: DuckDBConnection
  private readonly casts: DuckDBConnection

  private constructor(
    private readonly database: CreatedDatabase,
    { admin, reader, casts }: Readonly<Record<'admin' | 'reader' | 'casts', DuckDBConnection>>,
    readonly settings: InstanceSettings,
  ) {
    this.admin = admin
    this.reader = reader
    this.casts = casts
    this.binder = new ParameterBinder(casts)
  }

  static async create(settings: InstanceSettings): Promise<ChildInstance> {
    setDuckDBLibrary(settings.library)
    keepByteOrderMarks()
    const { instance, folder } = await createDatabase(settings)
    const admin = await instance.connect()
    await admin.run("SET GLOBAL TimeZone = 'UTC'")
    for (const file of settings.extensions ?? []) await admin.run(`LOAD ${quoteString(file)}`)
    await setGlobal(admin, settings)
    if (settings.folders) await restrictFileAccess(admin, settings.folders)
    const [reader, casts] = [await instance.connect(), await instance.connect()]
    await reader.run('PRAGMA disable_optimizer')
    return new ChildInstance({ instance, folder }, { admin, reader, casts }, settings)
  }

  async open(schema: string): Promise<ChildSession> {
    const connection = await this.database.instance.connect()
    const path = quoteString(quoteIdentifier(schema))
    await connection.run(`SET TimeZone = 'UTC'; SET search_path = ${path}`)
    const { reusesPrepared } = this.settings
    return new ChildSession(connection, { binder: this.binder, reusesPrepared })
  }

  /** Notes whether a plan's statements may have changed the instance, so that the next case needs a fresh one. */
  watch(sql: string): void {
    if (this.isChanged) return
    for (const { text } of splitStatements(sql)) {
      if (mayChangeInstance(text)) {
        this.isChanged = true
        this.binder.keepNothing()
      }
      if (MAY_LEAVE_THINGS.test(text)) this.mayHaveLeft = true
    }
  }

  /** An internal error invalidates the database if it occurs during execution, but not during parsing. */
  async isInvalidatedBy({ outcomes }: Reply): Promise<boolean> {
    const last = outcomes.at(-1)
    if (last?.kind !== 'error' || last.errorClass !== 'internal') return false
    if (INVALIDATED.test(last.message)) return true
    return this.admin.run('SELECT 1').then(
      () => false,
      (error: Error) => INVALIDATED.test(error.message),
    )
  }

  /**
   * Returns the instance for the next case: this one, or a new one if a plan left changes that
   * other cases could see.
   */
  async renewed(isForced: boolean): Promise<ChildInstance> {
    const isDirty = isForced || this.isChanged || (this.mayHaveLeft && (await this.hasLeftovers()))
    this.mayHaveLeft = false
    if (!isDirty) return this
    this.close()
    return ChildInstance.create(this.settings)
  }

  close(): void {
    this.casts.closeSync()
    this.reader.closeSync()
    this.admin.closeSync()
    this.database.instance.closeSync()
    if (this.database.folder !== undefined) rmSync(this.database.folder, { recursive: true })
  }

  private async hasLeftovers(): Promise<boolean> {
    const result = await this.reader.run(`
      SELECT (SELECT count(*) FROM duckdb_databases() WHERE NOT internal AND database_name <> 'memory')
           + (SELECT count(*) FROM duckdb_schemas() WHERE NOT internal AND schema_name <> 'main')
           + (SELECT count(*) FROM duckdb_tables() WHERE NOT internal)
           + (SELECT count(*) FROM duckdb_views() WHERE NOT internal)
           + (SELECT count(*) FROM duckdb_secrets())`)
    return result.getChunk(0).getColumnVector(0).getItem(0) !== 0n
  }
}

interface CreatedDatabase {
  readonly instance: DuckDBInstance
  /** The folder of the database file; undefined for an in-memory database. */
  readonly folder: string | undefined
}

/** DuckDB names a database after its file, so this gives it the same name as an in-memory database. */
const FILE_NAME = 'memory'

async function createDatabase({ creation, file }: InstanceSettings): Promise<CreatedDatabase> {
  if (!file) {
    return { instance: await DuckDBInstance.create(':memory:', { ...creation }), folder: undefined }
  }
  mkdirSync(file.folder, { recursive: true })
  const folder = mkdtempSync(join(file.folder, 'database-'))
  const open = (storage: string) =>
    DuckDBInstance.create(join(folder, FILE_NAME), {
      ...creation,
      storage_compatibility_version: storage,
    })
  // A DuckDB older than the endpoint's does not know the endpoint's storage version.
  return { instance: await open(file.storage).catch(() => open('latest')), folder }
}

/**
 * Applies the global settings. A setting that another DuckDB version lacks is skipped, since it
 * cannot affect results. For the bundled version, an unknown setting is an error.
 */
async function setGlobal(admin: DuckDBConnection, { global, environment }: InstanceSettings) {
  const asked = Object.entries(global)
  if (asked.length === 0) return
  const listed = async (sql: string) =>
    (await admin.runAndReadAll(sql)).getRows().map(([name]) => String(name))
  for (const [name, value] of asked) {
    // duckdb_settings() is no help here: DuckDB 2.0 does not list its debug settings.
    const read = `SELECT current_setting(${quoteString(name)})`
    if (environment && !(await listed(read).catch(() => undefined))) continue
    const text =
      name === 'disabled_optimizers' && value === ALL_OPTIMIZERS
        ? (await listed("SELECT name FROM duckdb_optimizers() WHERE name <> 'extension'")).join()
        : value
    await admin.run(`SET GLOBAL ${name} = ${quoteString(text)}`)
  }
}
