import type { RangeVar } from 'libpg-query'
import { normalizeIdentifier } from '../../../sql/identifiers.js'
import { significantTokens } from '../../../sql/lexer.js'
import { statementKind } from '../../../sql/statement-kind.js'
import type { OmittedForeignKey } from '../loaded-case.js'
import type { Column, TableConstraint } from './definitions.js'
import { quoteIfNeeded } from './names.js'
import type { SessionState } from './session-state.js'
import { type DialectTexts, hasMatchingProperty } from './source.js'

/** An index, or a unique constraint that was added to an existing table. */
export interface Index {
  readonly name: string
  readonly isUnique: boolean
  readonly columns: readonly string[]
  /** The parenthesized key list. Undefined if the index exists only in the input. */
  readonly keys: DialectTexts | undefined
}

export interface Table {
  readonly key: string
  readonly name: string
  /** The name to use in generated statements. */
  readonly written: string
  readonly isTemporary?: boolean
  readonly columns: readonly Column[]
  readonly constraints: readonly TableConstraint[]
  readonly indexes: readonly Index[]
  /** Set for a view: its CREATE statement, and the keys of the tables that it reads. */
  readonly view?: { readonly create: DialectTexts; readonly reads: readonly string[] }
}

/** The definitions of the tables and views that an input has created so far. */
export class Tables {
  private readonly all = new Map<string, Table>()

  constructor(private readonly session: () => SessionState) {}

  /** Resolves a name through the session's search path. A new table goes into the first schema. */
  keyOf({ catalogname, schemaname, relname = '' }: RangeVar = {}, isNew = false): string {
    const schemas = schemaname ? [schemaname] : [...this.session().searchPath, 'public']
    const keys = schemas.map((schema) =>
      [catalogname, schema.replace(/^(?:main|\$user)$/, 'public'), relname.toLowerCase()].join('.'),
    )
    return keys.find((key) => isNew || this.all.has(key)) ?? keys[0] ?? relname
  }

  /** `written` is adapted to the given name, which is known to resolve in the current session. */
  find(relation: RangeVar | undefined): Table | undefined {
    const table = this.all.get(this.keyOf(relation))
    if (!table) return undefined
    const parts = [relation?.catalogname, relation?.schemaname].flatMap((part) =>
      part ? quoteIfNeeded(part) : [],
    )
    return {
      ...table,
      written: [...parts, table.written.slice(getTableQualifier(table).length)].join('.'),
    }
  }

  /** Finds an index and its table. An index is in the schema of its table. */
  findIndex(name: RangeVar = {}): { readonly table: Table; readonly index: Index } | undefined {
    const isNamed = (index: Index): boolean => index.name === name.relname
    for (const candidate of this.list().filter(({ indexes }) => indexes.some(isNamed))) {
      const table = this.find({ ...name, relname: candidate.name })
      const index = table?.indexes.find(isNamed)
      if (table && index) return { table, index }
    }
    return undefined
  }

  /** The columns of all known tables that a statement names. */
  findColumnsIn(tree: unknown): readonly Column[] {
    const columns: Column[] = []
    hasMatchingProperty(tree, (name, value) => {
      if (name === 'RangeVar' || name === 'relation')
        columns.push(...(this.all.get(this.keyOf(value as RangeVar))?.columns ?? []))
      return false
    })
    return columns
  }

  list(): readonly Table[] {
    return [...this.all.values()]
  }

  save(table: Table): void {
    this.session().define(this.all, table.key, table)
  }

  remove({ key }: Pick<Table, 'key'>): void {
    this.session().define(this.all, key, undefined)
  }

  /** Changes the foreign keys that reference a table. */
  changeReferences(key: string, change: (one: TableConstraint) => Partial<TableConstraint>): void {
    for (const table of this.list()) {
      if (!table.constraints.some(({ references }) => references === key)) continue
      const constraints = table.constraints.map((one) =>
        one.references === key ? { ...one, ...change(one) } : one,
      )
      this.save({ ...table, constraints })
    }
  }

  listOmittedForeignKeys(): readonly OmittedForeignKey[] {
    const toName = (key: string): OmittedForeignKey['table'] => {
      const [, schema = '', ...name] = key.split('.')
      return { schema, name: name.join('.') }
    }
    return this.list().flatMap(({ key, constraints }) =>
      constraints.flatMap(({ isOmitted, references, columns, parentColumns = [] }) =>
        isOmitted && references
          ? { table: toName(key), columns, parent: toName(references), parentColumns }
          : [],
      ),
    )
  }

  /** The views that read a table, directly or not, in the order of their creation. */
  findViewsOn({ key }: Table): readonly Table[] {
    const keys = new Set([key])
    return this.list().filter(
      (one) => one.view?.reads.some((read) => keys.has(read)) && keys.add(one.key),
    )
  }

  /** Forgets the tables that a statement in DuckDB's own syntax may redefine, so that none is rebuilt from a stale definition. */
  forgetChangedBy(sql: string): void {
    const kind = statementKind(sql)
    if (!/^(?:USE|DETACH|(?:ALTER|CREATE|DROP) (?:TABLE|INDEX))/.test(kind)) return
    const names = new Set(significantTokens(sql).map(({ text }) => normalizeIdentifier(text)))
    for (const table of this.list())
      if (!kind.includes(' ') || names.has(table.name.toLowerCase())) this.remove(table)
  }
}

/** Returns a table's qualifier with its trailing dot, or an empty string. */
export function getTableQualifier({ written }: Pick<Table, 'written'>): string {
  return /^(?:(?:"[^"]*(?:""[^"]*)*"|[^."]+)\.)*/.exec(written)?.[0] ?? ''
}

export function hasKey({ constraints, indexes }: Table): boolean {
  return (
    constraints.some(
      ({ kind, isOmitted }) => !isOmitted && (kind === 'PRIMARY KEY' || kind === 'UNIQUE'),
    ) || indexes.some(({ isUnique, keys }) => isUnique && keys)
  )
}

export function changeColumn(table: Table, name: string, change: Partial<Column>): Table {
  return {
    ...table,
    columns: table.columns.map((one) => (one.name === name ? { ...one, ...change } : one)),
  }
}
