import {
  describeOutcome,
  type Evaluate,
  type Failure,
  isSuccess,
  type Outcome,
  readDdl,
} from '../../src/building-blocks.js'

/** Hidden columns of a mirror table. A row keeps its ROW_ID for life, and each write gives it a new WRITE_ID. */
export const ROW_ID = 'goldeneye_row'
export const WRITE_ID = 'goldeneye_write'
export const NEXT_ID = "nextval('goldeneye_ids')"
export const VISIBLE_COLUMNS = `* EXCLUDE (${ROW_ID}, ${WRITE_ID})`

/** `modify` is a write that can update or delete rows. `action` is the text after `ALTER TABLE name`. */
export type TableChange =
  { readonly kind: 'insert' | 'modify' } | { readonly kind: 'alter'; readonly action: string }

/** One immutable version of a lake table. */
export interface TableVersion {
  /** Survives a rename. A table that is dropped and created again gets a new id. */
  readonly id: string
  readonly schema: string
  readonly name: string
  /** The plain table that holds the rows. */
  readonly mirror: string
  /** Every change since the table was created. */
  readonly log: readonly TableChange[]
  /** The names in its PARTITIONED BY and SORTED BY clauses, by clause. */
  readonly layout?: Readonly<Record<string, readonly string[]>>
}

export interface MirrorColumn {
  /** In lower case. */
  readonly name: string
  readonly type: string
  readonly isNotNull: boolean
}

/** Errors in DDL that a lake need not share: it may have other objects, and it can replace all fields of a struct. */
const MIRROR_LIMIT =
  /(?:Function|Type|Table|Sequence) with name|(?:Catalog|schema) .* does not exist|STRUCT to STRUCT/

/** The tables of a snapshot or a transaction, by id. */
export type Tables = ReadonlyMap<string, TableVersion>

/** The model cannot compute a result. */
export class Unmodelled extends Error {}

/** The statement has to fail. */
export class Rejected extends Error {
  readonly failure: Failure

  constructor(errorClass: Failure['errorClass'], message: string) {
    super(message)
    this.failure = { kind: 'error', errorClass, message }
  }
}

/** Plain DuckDB tables. Every change goes to a copy, so snapshots and transactions can share versions. */
export class Mirror {
  private tableCount = 0
  private readonly definitions = new Map<string, string>()

  private constructor(private readonly evaluate: Evaluate) {}

  static async open(evaluate: Evaluate): Promise<Mirror> {
    await evaluate('CREATE SEQUENCE goldeneye_ids')
    return new Mirror(evaluate)
  }

  /** Throws Rejected for a constraint violation. Any other error may be a limit of the mirror, and throws Unmodelled. */
  async run(sql: string): Promise<Outcome> {
    return this.requireSuccess(await this.evaluate(sql))
  }

  /** Like `run`, but also throws Rejected for an invalid name or value. */
  async define(sql: string): Promise<void> {
    const outcome = await this.evaluate(sql)
    const isInvalid =
      outcome.kind === 'error' && /^(?:catalog|binder|conversion)$/.test(outcome.errorClass)
    if (isInvalid && !MIRROR_LIMIT.test(outcome.message))
      throw new Rejected(outcome.errorClass, outcome.message)
    this.requireSuccess(outcome)
  }

  private requireSuccess(outcome: Outcome): Outcome {
    if (isSuccess(outcome)) return outcome
    if (outcome.kind === 'error' && outcome.errorClass === 'constraint')
      throw new Rejected('constraint', outcome.message.replace(/mirror_\d+\./, ''))
    throw new Unmodelled(`plain DuckDB cannot run it: ${describeOutcome(outcome)}`)
  }

  /** Keeps the optimizer from skipping an expression that would fail. */
  async withoutOptimizer<T>(work: () => Promise<T>): Promise<T> {
    await this.evaluate('PRAGMA disable_optimizer')
    try {
      return await work()
    } finally {
      await this.evaluate('PRAGMA enable_optimizer')
    }
  }

  async readCell(sql: string): Promise<string | null> {
    const outcome = await this.run(sql)
    return outcome.kind === 'rows' ? (outcome.rows[0]?.[0] ?? null) : null
  }

  /** `body` is the text after `CREATE TABLE name`. Returns the new table's name. */
  async create(body: string): Promise<string> {
    const name = this.nextName()
    const sql = `CREATE TABLE ${name} ${body}`
    await (readDdl(sql)?.query ? this.run(sql) : this.define(sql))
    for (const column of [ROW_ID, WRITE_ID])
      await this.run(`ALTER TABLE ${name} ADD COLUMN ${column} BIGINT DEFAULT ${NEXT_ID}`)
    return name
  }

  /** Copies a table with its defaults and constraints, and fills it from `rows`. */
  async copy(source: string, rows = `FROM ${source}`): Promise<string> {
    const definition = this.definitions.get(source) ?? (await this.readDefinition(source))
    const name = this.nextName()
    await this.run(`CREATE TABLE ${name} ${definition} INSERT INTO ${name} ${rows}`)
    this.definitions.set(name, definition)
    return name
  }

  async alter(
    source: string,
    action: string,
    method: 'define' | 'run' = 'define',
  ): Promise<string> {
    const name = await this.copy(source)
    this.definitions.delete(name)
    await this[method](`ALTER TABLE ${name} ${action}`)
    return name
  }

  /** Returns the rows of `source` with the columns that they have after `changes`. Old rows need not satisfy new constraints. */
  async evolve(source: string, changes: readonly TableChange[]): Promise<string> {
    let name = source
    for (const change of changes)
      if (change.kind === 'alter' && !/\bNOT\s+NULL\s*$/i.test(change.action))
        name = await this.alter(name, change.action, 'run')
    return name
  }

  async listColumns(table: string): Promise<readonly string[]> {
    const outcome = await this.run(`SELECT ${VISIBLE_COLUMNS} FROM ${table} LIMIT 0`)
    return outcome.kind === 'rows' ? outcome.columns.map(({ name }) => name) : []
  }

  async describe(table: string): Promise<readonly MirrorColumn[]> {
    const outcome = await this.run(`DESCRIBE ${table}`)
    return (outcome.kind === 'rows' ? outcome.rows : [])
      .filter(([name]) => name !== ROW_ID && name !== WRITE_ID)
      .map(([name, type, nullable]) => ({
        name: name?.toLowerCase() ?? '',
        type: type ?? '',
        isNotNull: nullable === 'NO',
      }))
  }

  private async readDefinition(table: string): Promise<string> {
    const sql = await this.readCell(`SELECT sql FROM duckdb_tables() WHERE table_name = '${table}'`)
    return sql?.slice(sql.indexOf('(')) ?? ''
  }

  private nextName(): string {
    this.tableCount += 1
    return `mirror_${this.tableCount}`
  }
}

/** A query for the row versions that `table` has and `other` lacks. */
export function selectMissing(table: string, other: string): string {
  return `FROM ${table} ANTI JOIN ${other} other USING (${WRITE_ID})`
}

export type TableName = Pick<TableVersion, 'schema' | 'name'>

export function findTable(tables: Tables, { schema, name }: TableName): TableVersion | undefined {
  return [...tables.values()].find((table) => table.schema === schema && table.name === name)
}
