import type { SqlText } from '../sql-text.js'

/** Names, types and expressions are SQL, as the statement wrote them. */
export interface ColumnDefinition {
  readonly name: string
  readonly type: string
  readonly defaultValue?: string
  readonly isGenerated?: true
}

/** A constraint or an index. */
export interface ConstraintDefinition {
  readonly kind: 'not-null' | 'primary-key' | 'unique' | 'check' | 'foreign-key' | 'index'
  /** Its columns or expressions. */
  readonly terms: readonly string[]
  readonly parent?: { readonly table: string; readonly terms: readonly string[] }
}

export interface Definitions {
  readonly columns: readonly ColumnDefinition[]
  readonly constraints: readonly ConstraintDefinition[]
  /** The clauses that the other fields do not describe, such as `COLLATE nocase` or `NOT VALID`. */
  readonly otherClauses: readonly string[]
}

const TABLE_CLAUSES = ['CONSTRAINT', 'PRIMARY KEY', 'UNIQUE', 'CHECK', 'FOREIGN KEY']
const COLUMN_CLAUSES = ['NOT NULL', 'DEFAULT', 'REFERENCES', 'COLLATE', 'GENERATED', 'AS', 'USING']
const CLAUSES = [...TABLE_CLAUSES, ...COLUMN_CLAUSES]
const KINDS: Readonly<Record<string, ConstraintDefinition['kind']>> = {
  'PRIMARY KEY': 'primary-key',
  'NOT NULL': 'not-null',
  UNIQUE: 'unique',
  CHECK: 'check',
}

export function mergeDefinitions(parts: readonly Partial<Definitions>[]): Definitions {
  return {
    columns: parts.flatMap(({ columns = [] }) => columns),
    constraints: parts.flatMap(({ constraints = [] }) => constraints),
    otherClauses: parts.flatMap(({ otherClauses = [] }) => otherClauses).filter(Boolean),
  }
}

/** Reads a column definition or a table constraint. */
export function readTableElement(sql: SqlText): Definitions {
  const nameEnd = TABLE_CLAUSES.some((one) => sql.isAt(0, one)) ? 0 : sql.readPath(0).end
  const starts = sql
    .listTopLevel(nameEnd)
    .filter((at) => sql.word(at - 1) !== 'IS' && CLAUSES.some((one) => sql.isAt(at, one)))
  const clauses = starts.map((at, index) => sql.part(at, starts[index + 1]))
  const find = (phrase: string) => clauses.find((clause) => clause.isAt(0, phrase))
  const name = sql.slice(0, nameEnd)
  const type = sql.slice(nameEnd, starts[0])
  const generated = find('AS') && { isGenerated: true as const }
  const own = find('FOREIGN KEY')?.readList(2).items.map(getText) ?? [name]
  return mergeDefinitions([
    {
      columns: name ? [{ name, type, defaultValue: find('DEFAULT')?.slice(1), ...generated }] : [],
    },
    ...clauses.map((clause) => readClause(clause, own)),
  ])
}

/** `own` has the columns that the clause applies to if it lists none. */
function readClause(sql: SqlText, own: readonly string[]): Partial<Definitions> {
  const phrase = CLAUSES.find((one) => sql.isAt(0, one)) ?? ''
  if (phrase === 'DEFAULT' || phrase === 'FOREIGN KEY') return {}
  if (phrase === 'REFERENCES') {
    const open = sql.readPath(1).end
    const { items, end } = sql.readList(open)
    const parent = { table: sql.slice(1, open), terms: items.map(getText) }
    return {
      constraints: [{ kind: 'foreign-key', terms: own, parent }],
      otherClauses: [sql.slice(end)],
    }
  }
  const kind = KINDS[phrase]
  const { items, end } = sql.readList(sql.skip(0, phrase))
  const terms = items.length > 0 ? items.map(getText) : own
  if (!kind || terms.includes('')) return { otherClauses: [sql.text] }
  return { constraints: [{ kind, terms }], otherClauses: [sql.slice(end)] }
}

/** Reads the text after `CREATE INDEX name ON table`. */
export function readIndex(sql: SqlText, isUnique: boolean): Definitions {
  const open = sql.isAt(0, 'USING') ? 2 : 0
  const { items, end } = sql.readList(open)
  const orders = items.map((item) =>
    item.listTopLevel(1).find((at) => /^(?:ASC|DESC|NULLS)$/.test(item.word(at))),
  )
  const terms = items.map((item, index) => item.slice(0, orders[index]))
  return mergeDefinitions([
    { constraints: [{ kind: isUnique ? 'unique' : 'index', terms }] },
    { otherClauses: [sql.slice(0, open), sql.slice(end)] },
    { otherClauses: items.map((item, index) => item.slice(orders[index] ?? item.tokens.length)) },
  ])
}

function getText({ text }: SqlText): string {
  return text
}
