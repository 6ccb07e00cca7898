import type { ColumnDef, CreateStmt, InsertStmt, Node, RangeVar } from 'libpg-query'
import { closingBracket } from '../../../sql/brackets.js'
import { identifierName } from '../../../sql/identifiers.js'
import { createSequence, editColumn, isLeftOut, type Origin, type Sequence } from './columns.js'
import { literalFor } from './expressions.js'
import { namesIn } from './names.js'
import { as, type BothTexts, bothTexts, type Range, type Source } from './source.js'
import { endOfType, nameOf } from './types.js'

interface Column {
  readonly name: string
  readonly text: BothTexts
  readonly type: string
  readonly isList: boolean
  readonly isBytes: boolean
  readonly hasZone: boolean
  readonly isGenerated: boolean
}

/** A unique constraint that is added to a table is one, too. */
export interface Index {
  /** As the file calls it. */
  readonly name: string
  readonly isUnique: boolean
  /** What stands behind the name of the table. */
  readonly columns: string
  /** DuckDB changes no table that has an index, and gives no name twice in a transaction. */
  readonly turn: number
}

export interface Table {
  readonly columns: readonly Column[]
  hasKey: boolean
  readonly sequences: readonly string[]
  readonly indexes: Index[]
  readonly isView?: true
}

export function keyOf({ schemaname, relname = '' }: RangeVar = {}): string {
  return nameOf(schemaname === undefined ? [relname] : [schemaname, relname])
}

/** The tables that a file has made so far. */
export class Tables {
  private readonly all = new Map<string, Table>()

  constructor(private readonly origin: Origin) {}

  get(key: string): Table | undefined {
    return this.all.get(key)
  }

  set(key: string, table: Table): void {
    this.all.set(key, table)
  }

  drop(key: string): Table | undefined {
    const table = this.all.get(key)
    this.all.delete(key)
    return table
  }

  /** The table that has an index of this name. */
  withIndex(name: string): Table | undefined {
    return [...this.all.values()].find(({ indexes }) =>
      indexes.some((index) => index.name === name),
    )
  }

  /** Whether a statement names the type of bytes or such a column. In `INSERT ... VALUES` each value has its column. */
  meansBytes({ tokens, tree }: Source): boolean {
    if (!tokens.some(({ text }) => text.startsWith("'\\x"))) return false
    if (as('SelectStmt', as('InsertStmt', tree)?.selectStmt)?.valuesLists) return false
    const columns = [...this.all.values()].flatMap((table) => table.columns)
    const names = ['bytea', ...columns.flatMap(({ name, isBytes }) => (isBytes ? [name] : []))]
    const nameIn = (text: string) =>
      text.startsWith('"') ? identifierName(text) : text.toLowerCase()
    return tokens.some(({ text }) => names.includes(nameIn(text)))
  }

  /** `CREATE TABLE` with what DuckDB has of it, behind the sequences of its columns. */
  create(source: Source, node: CreateStmt): readonly BothTexts[] {
    const { relation, tableElts = [] } = node
    const open = source.nameEnd(source.at(relation?.location))
    const isListed = source.word(open) === '(' && !node.ofTypename
    const close = isListed ? closingBracket(source.tokens, open) : open - 1
    const parts = isListed ? source.parts(open) : []
    const sequences: Sequence[] = []
    const columns: Column[] = []
    const isKept = parts.map((part, at) => {
      const constraint = as('Constraint', tableElts[at])
      if (constraint) return !isLeftOut(constraint, this.origin)
      const def = as('ColumnDef', tableElts[at])
      if (!def) return false
      const place = { def, to: part.to, relation }
      const sequence = editColumn(source, place, (one) => isLeftOut(one, this.origin))
      if (sequence) sequences.push(sequence)
      columns.push(columnOf(source, def, part))
      return true
    })
    const parents = [...(node.inhRelations ?? []), ...tableElts].flatMap((one) =>
      this.columnsOf(one),
    )
    takeOut(source, parts, isKept)
    source.replace({ from: close + 1, to: source.tokens.length }, '')
    const hasKey = /"CONSTR_(?:PRIMARY|UNIQUE)"/.test(JSON.stringify(tableElts))
    const all = [...parents, ...columns]
    this.all.set(keyOf(relation), {
      ...{ columns: all, hasKey, sequences: sequences.map(({ name }) => name), indexes: [] },
    })
    const made = sequences.map(createSequence)
    if (parents.length === 0) return [...made, source.written()]
    const head = source.written({ from: 0, to: open }).sql
    const others = parts
      .filter((_, at) => isKept[at] && as('Constraint', tableElts[at]))
      .map((part) => source.written(part))
    const list = [...all.map(({ text }) => text), ...others]
    const withList = (texts: readonly string[]) => `${head} (\n    ${texts.join(',\n    ')}\n)`
    const postgres = withList(list.map((one) => one.postgres ?? one.sql))
    return [...made, bothTexts(withList(list.map(({ sql }) => sql)), postgres)]
  }

  /** The columns of a parent, or of a table that `LIKE` names: the text does not repeat them. */
  private columnsOf(node: Node): readonly Column[] {
    const table = as('RangeVar', node) ?? as('TableLikeClause', node)?.relation
    return table ? (this.all.get(keyOf(table))?.columns ?? []) : []
  }

  /** Rewrites lists and bytes in `INSERT INTO t VALUES ...`, and leaves out the values of generated columns. */
  insert(source: Source, { relation, cols = [], selectStmt, onConflictClause }: InsertStmt): void {
    const table = this.all.get(keyOf(relation))
    if (!table) return
    // Without a key nothing can be in conflict, and DuckDB asks for one.
    if (onConflictClause && !onConflictClause.infer && !table.hasKey) {
      const from = source.find(/^ON$/)
      const to = source.find(/^NOTHING$/, from) + 1
      source.replace({ from, to }, '', 'duckdb')
    }
    const named = cols.map((node) => as('ResTarget', node)?.name)
    const columns =
      cols.length === 0
        ? table.columns
        : named.map((name) => table.columns.find((column) => column.name === name))
    if (
      !columns.some(
        (column) => column?.isList || column?.isBytes || column?.hasZone || column?.isGenerated,
      )
    )
      return
    const rows = as('SelectStmt', selectStmt)?.valuesLists ?? []
    const isKept = columns.map((column) => !column?.isGenerated)
    const afterName = source.nameEnd(source.at(relation?.location))
    if (cols.length > 0) takeOut(source, source.parts(afterName), isKept, 'duckdb')
    let open = source.find(/^VALUES$/) + 1
    for (const row of rows) {
      const parts = source.parts(open)
      const items = as('List', row)?.items ?? []
      for (const [at, item] of items.entries()) {
        const [column, part] = [columns[at], parts[at]]
        const constant = as('A_Const', item)?.sval?.sval
        const value = column && constant !== undefined ? literalFor(constant, column) : undefined
        const cast = column?.isList ? `::${column.type}` : ''
        if (value && part) source.replace(part, value.text + cast, value.side)
      }
      takeOut(source, parts, isKept, 'duckdb')
      open = closingBracket(source.tokens, open) + 2
    }
  }
}

function columnOf(source: Source, def: ColumnDef, part: Range): Column {
  const { colname = '', typeName, constraints } = def
  const name = namesIn(typeName?.names).at(-1)
  const type = typeName && { from: source.at(typeName.location), to: endOfType(source, typeName) }
  return {
    name: colname,
    text: source.written(part),
    type: type ? source.written(type).sql : 'text',
    isList: typeName?.arrayBounds !== undefined,
    isBytes: name === 'bytea',
    hasZone: name === 'timestamptz',
    isGenerated: JSON.stringify(constraints ?? []).includes('"CONSTR_GENERATED"'),
  }
}

/** Takes out the parts of a list that are not kept, each with one comma. */
function takeOut(
  source: Source,
  parts: readonly Range[],
  isKept: readonly boolean[],
  side: 'both' | 'duckdb' = 'both',
): void {
  const first = isKept.indexOf(true)
  for (const [at, { from, to }] of parts.entries()) {
    if (isKept[at] !== false) continue
    source.replace(
      at < first ? { from, to: to + 1 } : { from: from - (at === 0 ? 0 : 1), to },
      '',
      side,
    )
  }
}
