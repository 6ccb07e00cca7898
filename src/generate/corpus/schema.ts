import type { Step } from '../../core/plan.js'
import { listIdentifiers } from '../../sql/identifiers.js'
import type { GivenColumn, GivenTable } from '../walk/given-tables.js'
import { getSql, type Steps } from './steps.js'

export interface ValueType {
  /** The type as DuckDB prints it. */
  readonly type: string
  /** Its name in a cast, if that is different: an enum's own name, or one that PostgreSQL knows too. */
  readonly castType?: string
}

export interface CatalogColumn extends GivenColumn, ValueType {
  /** The type with its collation. */
  readonly queryType: string
  /** The conditions of the CHECK constraints that read only this column. */
  readonly checks: readonly string[]
}

/** Column names are quoted, as in `CatalogColumn`. */
export interface ForeignKey {
  readonly columns: readonly string[]
  /** The `name` of the referenced table. */
  readonly parent: string
  readonly parentColumns: readonly string[]
}

/** Values as text, by column name. A list is a JSON array of texts. */
export type TableRow = Readonly<Record<string, string | null>>

export interface CatalogTable extends GivenTable {
  /** The name in lower case, without quotes and qualifiers. */
  readonly bareName: string
  readonly columns: readonly CatalogColumn[]
  readonly keys: readonly (readonly string[])[]
  readonly foreignKeys: readonly ForeignKey[]
  /** The conditions of the CHECK constraints that read several columns. */
  readonly checks: readonly string[]
  /** The number of rows that the user's files leave in it. `rows` has the first of them. */
  readonly rowCount: number
  readonly rows: readonly TableRow[]
}

/** The statement that creates one object in its final form. */
export interface Definition {
  /** As returned by `statementKind`. */
  readonly kind: string
  /** The object's name in lower case, without qualifiers. An index has the name of its table. */
  readonly name: string
  readonly step: Step
  /** The same table with the foreign keys that translation had omitted. */
  readonly withKeys?: Step
  /** The names of the objects that must exist first. */
  readonly needs: readonly string[]
}

/** The result of a schema file or a migration history. Objects come after those that they need. */
export interface CorpusSchema {
  /** What every case runs first: settings, and the creation of schemas and databases. */
  readonly prelude: Steps
  /** Empty if the result cannot be rebuilt. The prelude is then the whole history, with its rows. */
  readonly definitions: readonly Definition[]
  readonly tables: readonly CatalogTable[]
  readonly session: string
}

/** All steps that create a schema. */
export function listSchemaSteps(schema: CorpusSchema | undefined): Steps {
  return schema ? [...schema.prelude, ...schema.definitions.map(({ step }) => step)] : []
}

/** A superset of the objects that a step uses. Some are named in a string, as in `nextval('ids')`. */
export function listMentionedNames(step: Step): readonly string[] {
  const sql = getSql(step)
  const inCalls = [...sql.matchAll(/\w\s*\(\s*'([^']{1,200})'/g)].map(([, text = '']) => text)
  return [sql, ...inCalls].flatMap(listIdentifiers)
}

/** The part of a schema that has the named objects and all that they need. */
export function sliceSchema(schema: CorpusSchema, names: readonly string[]): CorpusSchema {
  const needed = new Set(names)
  for (const name of needed) {
    for (const one of schema.definitions)
      if (one.name === name) for (const need of one.needs) needed.add(need)
    for (const one of schema.tables)
      if (one.bareName === name)
        for (const key of one.foreignKeys) needed.add(findParent(schema.tables, key).bareName)
  }
  return {
    ...schema,
    definitions: schema.definitions.filter(({ name }) => needed.has(name)),
    tables: schema.tables.filter(({ bareName }) => needed.has(bareName)),
  }
}

export function findParent(tables: readonly CatalogTable[], key: ForeignKey): CatalogTable {
  return tables.find(({ name }) => name === key.parent) as CatalogTable
}
