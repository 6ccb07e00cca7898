import { createLookupTable } from '../../core/word-table.js'
import { normalizeIdentifier } from '../identifiers.js'
import type { Token } from '../lexer.js'
import type { SyntaxNode } from '../peg/parse.js'

export type ObjectKind =
  | 'table'
  | 'index'
  | 'sequence'
  | 'type'
  | 'function'
  | 'schema'
  | 'database'
  /** A column that is qualified by its table: `public.orders.id`. */
  | 'column'
  /** The target of a sequence's OWNED BY: a table in DuckDB, or a column in PostgreSQL. */
  | 'owner'

/** How a statement uses an object. The guard checks `creates` and `changes`; dropping counts as a change. */
type ObjectUse = 'reads' | 'creates' | 'changes'

/** `start` and `end` are indices of tokens; the name consists of identifiers and the dots between them. */
export interface ObjectName {
  readonly kind: ObjectKind
  readonly use: ObjectUse
  readonly start: number
  readonly end: number
  /** The object is temporary and belongs to the session: `CREATE TEMP TABLE t`. */
  readonly isTemporary?: true
  /** The name is the content of a string: `nextval('s.ids')`. */
  readonly isString?: true
  /** The name cannot be schema-qualified, as in `('s').nextval()` or `PRAGMA show_tables`. */
  readonly isFixed?: true
  /** The name may be that of a setting: `SHOW x` shows a table or a setting. */
  readonly maybeSetting?: true
  /** A qualifier may be the function's first argument: `name.upper()`. */
  readonly maybeMethod?: true
}

/** The last part of a name, without quotes and in lower case: `t` for `main."T"`. */
export function getUnqualifiedName(
  { end }: Pick<ObjectName, 'end'>,
  tokens: readonly Token[],
): string {
  return normalizeIdentifier(tokens[end - 1]?.text)
}

/** The parts of a name, without the dots between them. */
export function listNameTokens(
  { start, end }: ObjectName,
  tokens: readonly Token[],
): readonly Token[] {
  return tokens.slice(start, end).filter((_, index) => index % 2 === 0)
}

/** The lowercase names of the common table expressions (CTEs) in scope. */
type Visible = ReadonlySet<string>

interface NameContext {
  readonly visible: Visible
  readonly use: ObjectUse
}

/** Grammar rules that change the table that they name. */
const CHANGES_TABLE = new Set([
  'InsertTarget',
  'UpdateTarget',
  'TargetOptAlias',
  'TruncateStatement',
  'DropTable',
  'AlterTableStmt',
  'AlterViewStmt',
  'CreateIndexStmt',
  'AnalyzeTarget',
  'TriggerTable',
])

/** Grammar rules inside of which tables are only read, even in a statement that changes another table. */
const READS = new Set(['Expression', 'SelectStatementInternal', 'TableRef'])

/** Grammar rules with a `QualifiedName`: the kind of object that it names, and how the object is used. */
const NAMED_BY: Readonly<Record<string, readonly [ObjectKind, ObjectUse]>> = {
  CreateTableStmt: ['table', 'creates'],
  CreateViewStmt: ['table', 'creates'],
  CreateSequenceStmt: ['sequence', 'creates'],
  CreateTypeStmt: ['type', 'creates'],
  CreateMacroStmt: ['function', 'creates'],
  CreateSchemaStmt: ['schema', 'creates'],
  AlterSchemaStmt: ['schema', 'changes'],
  ShowTables: ['schema', 'reads'],
}

/** Grammar rules that match nothing but a name. */
const NAME_RULES: Readonly<Record<string, readonly [ObjectKind, ObjectUse]>> = {
  QualifiedIndexName: ['index', 'changes'],
  QualifiedSequenceName: ['sequence', 'changes'],
  QualifiedSchemaName: ['schema', 'changes'],
  QualifiedTypeName: ['type', 'reads'],
  SchemaReservedTableColumnName: ['column', 'reads'],
  CatalogReservedSchemaTableColumnName: ['column', 'reads'],
}

const FUNCTION_RULES = new Set(['FunctionIdentifier', 'QualifiedTableFunction'])

/** Functions whose first argument is the name of a table or sequence, in a string. */
const NAMING_FUNCTIONS = createLookupTable<readonly [ObjectKind, ObjectUse]>({
  nextval: ['sequence', 'changes'],
  setval: ['sequence', 'changes'],
  currval: ['sequence', 'reads'],
  query_table: ['table', 'reads'],
  pragma_table_info: ['table', 'reads'],
  pragma_storage_info: ['table', 'reads'],
  pragma_show: ['table', 'reads'],
  duckdb_table_sample: ['table', 'reads'],
  to_regclass: ['table', 'reads'],
})

/** `ducklake_snapshots('lake')` names a database. */
const LAKE = ['database', 'changes'] as const

const COMMENTED: Readonly<Record<string, ObjectKind>> = {
  TABLE: 'table',
  VIEW: 'table',
  SEQUENCE: 'sequence',
  INDEX: 'index',
  TYPE: 'type',
  FUNCTION: 'function',
  MACRO: 'function',
  SCHEMA: 'schema',
  DATABASE: 'database',
}

/**
 * Lists the object names in a statement, in text order. The statement's tree must contain at least
 * the nodes of NAMING_RULES.
 */
export function findObjectNames(
  statement: SyntaxNode,
  tokens: readonly Token[],
): readonly ObjectName[] {
  const finder = new Finder(tokens)
  finder.visit(statement, { visible: new Set(), use: 'reads' })
  return finder.names.sort((a, b) => a.start - b.start)
}

class Finder {
  readonly names: ObjectName[] = []
  /** The start positions of the names found so far. Several rules may match the same name. */
  private readonly starts = new Set<number>()

  constructor(private readonly tokens: readonly Token[]) {}

  visit(node: SyntaxNode, place: NameContext): void {
    const { rule } = node
    const named = NAME_RULES[rule]
    if (rule === 'BaseTableName') this.table(node, place)
    else if (named) this.add(named, node)
    else if (FUNCTION_RULES.has(rule))
      this.add(
        ['function', place.use],
        node,
        rule === 'FunctionIdentifier' ? { maybeMethod: true } : {},
      )
    else {
      const creates = NAMED_BY[rule]
      if (creates) this.created(creates, node, this.isTemporary(node))
      else SPECIAL[rule]?.(this, node)
      if (rule === 'AlterSchemaStmt') this.add(['schema', 'creates'], getLastTokenRange(node))
      const use = inferObjectUse(node, this.tokens) ?? place.use
      const inner = use === place.use ? place : { ...place, use }
      this.inside(node, rule === 'CreateViewStmt' ? this.insideView(node, inner) : inner)
    }
  }

  /** A recursive view refers to itself by its unqualified name, like a CTE. */
  private insideView(node: SyntaxNode, place: NameContext): NameContext {
    const name = node.children.find(({ rule }) => rule === 'QualifiedName')
    const words = [node.start, node.start + 1].map((at) => this.word(at))
    if (!name || !/^(?:SECURE )?RECURSIVE\b/.test(words.join(' '))) return place
    return { ...place, visible: new Set([...place.visible, this.nameAt(name.end - 1)]) }
  }

  /** Visits the children in order. CTEs and a trigger's transition tables are visible to everything that comes after them. */
  private inside(node: SyntaxNode, before: NameContext): void {
    let place = before
    for (const child of node.children) {
      if (child.rule === 'WithClause')
        place = { ...place, visible: this.expressions(child, place.visible) }
      else if (child.rule === 'TransitionTable')
        place = { ...place, visible: new Set([...place.visible, this.nameAt(child.end - 1)]) }
      else if (child.rule !== 'QualifiedName') this.visit(child, place)
    }
  }

  /** Visits a WITH clause. A CTE can refer to earlier ones, and to itself if the clause is recursive. */
  private expressions(clause: SyntaxNode, before: Visible): Visible {
    const isRecursive = this.word(clause.start + 1) === 'RECURSIVE'
    let visible = before
    for (const one of findOutermostNodes(clause, 'WithStatement')) {
      const withItself = new Set([...visible, this.nameAt(one.start)])
      this.inside(one, { visible: isRecursive ? withItself : visible, use: 'reads' })
      visible = withItself
    }
    return visible
  }

  private table(node: SyntaxNode, { visible, use }: NameContext): void {
    // `recurring.c` reads a recursive CTE that has USING KEY.
    const isRecurring =
      this.word(node.start) === 'RECURRING' &&
      this.tokens.some((_, at) => this.word(at) === 'USING' && this.word(at + 1) === 'KEY')
    const isExpression =
      node.end === node.start + (isRecurring ? 3 : 1) && visible.has(this.nameAt(node.end - 1))
    if (use !== 'reads' || !isExpression) this.add(['table', use], node)
  }

  private created(what: readonly [ObjectKind, ObjectUse], node: SyntaxNode, isTemporary: boolean) {
    const name = node.children.find(({ rule }) => rule === 'QualifiedName')
    if (name) this.add(what, name, isTemporary ? { isTemporary: true } : {})
  }

  private isTemporary({ start }: SyntaxNode): boolean {
    const words = [1, 2, 3].map((back) => this.word(start - back))
    return words.some((word) => word === 'TEMP' || word === 'TEMPORARY')
  }

  below(node: SyntaxNode, rule: string, what: readonly [ObjectKind, ObjectUse]): void {
    for (const name of findOutermostNodes(node, rule)) this.add(what, name)
  }

  /** Two databases: `COPY FROM DATABASE a TO b`, `ALTER DATABASE a SET ALIAS TO b`. */
  databases(node: SyntaxNode, rule: string, uses: readonly [ObjectUse, ObjectUse]): void {
    for (const [at, name] of findOutermostNodes(node, rule).entries())
      this.add(['database', uses[at === 0 ? 0 : 1]], name)
  }

  commented(node: SyntaxNode): void {
    const [name] = findOutermostNodes(node, 'DottedIdentifier')
    if (!name) return
    const what = this.word(name.start - 1)
    const named = what === 'COLUMN' ? getTableQualifierRange(name) : name
    this.add([COMMENTED[what] ?? 'table', 'changes'], named)
  }

  shown(node: SyntaxNode): void {
    const isShow = this.word(node.start) === 'SHOW'
    for (const name of findOutermostNodes(node, 'BaseTableName'))
      this.add(['table', 'reads'], name, isShow ? { maybeSetting: true } : {})
  }

  /** `'t'::regclass` */
  cast({ start }: SyntaxNode): void {
    if (this.word(start + 1) === 'REGCLASS') this.string(['table', 'reads'], start - 1)
  }

  /** `nextval('s.ids')`, `pragma_table_info('t')` */
  called({ start, end }: SyntaxNode): void {
    let open = start
    while (open < end && this.tokens[open]?.text !== '(') open += 1
    const called = this.nameAt(open - 1)
    const named = /^ducklake_/.test(called) ? LAKE : NAMING_FUNCTIONS[called]
    if (named) this.string(named, open + 1)
  }

  /** A function that is called without a schema. */
  fixed(start: number): void {
    this.add(['function', 'reads'], { start, end: start + 1 }, { isFixed: true })
  }

  string(what: readonly [ObjectKind, ObjectUse], at: number): void {
    if (this.tokens[at]?.kind !== 'string') return
    this.add(what, { start: at, end: at + 1 }, { isString: true })
  }

  private add(
    [kind, use]: readonly [ObjectKind, ObjectUse],
    { start, end }: Pick<SyntaxNode, 'start' | 'end'>,
    more: Omit<ObjectName, 'kind' | 'use' | 'start' | 'end'> = {},
  ): void {
    if (this.starts.has(start)) return
    this.starts.add(start)
    this.names.push({ kind, use, start, end, ...more })
  }

  private nameAt(at: number): string {
    return normalizeIdentifier(this.tokens[at]?.text)
  }

  private word(at: number): string {
    const token = this.tokens[at]
    return token?.kind === 'word' ? token.text.toUpperCase() : ''
  }
}

/** Grammar rules that need special handling to find their names. */
const SPECIAL: Readonly<Record<string, (finder: Finder, node: SyntaxNode) => void>> = {
  DropType: (finder, node) => finder.below(node, 'QualifiedTypeName', ['type', 'changes']),
  DropTableFunction: (finder, node) =>
    finder.below(node, 'TableFunctionName', ['function', 'changes']),
  SeqOwnedBy: (finder, node) => finder.below(node, 'QualifiedName', ['owner', 'changes']),
  AlterDatabaseStmt: (finder, node) => finder.databases(node, 'Identifier', ['changes', 'creates']),
  DetachStatement: recordDetachedDatabase,
  CheckpointStatement: recordDetachedDatabase,
  ExportSource: recordDetachedDatabase,
  CopyFromDatabase: (finder, node) => finder.databases(node, 'ColId', ['reads', 'changes']),
  CommentStatement: (finder, node) => finder.commented(node),
  ShowQualifiedName: (finder, node) => finder.shown(node),
  CastOperator: (finder, node) => finder.cast(node),
  PragmaFunction: (finder, { start }) => {
    finder.fixed(start)
    finder.string(['table', 'reads'], start + 2)
  },
  MethodExpression: (finder, { start }) => finder.fixed(start),
  FunctionExpression: (finder, node) => finder.called(node),
  TableFunctionLateralOpt: (finder, node) => finder.called(node),
  CallStatement: (finder, node) => finder.called(node),
}

function recordDetachedDatabase(finder: Finder, node: SyntaxNode): void {
  finder.below(node, 'CatalogName', ['database', 'changes'])
}

/** The rules whose nodes this module reads. A full tree has several hundred more. */
export const NAMING_RULES: ReadonlySet<string> = new Set([
  ...[
    'BaseTableName',
    'DropFunction',
    'CopyTable',
    'WithClause',
    'WithStatement',
    'TransitionTable',
  ],
  ...[
    'QualifiedName',
    'TableFunctionName',
    'Identifier',
    'CatalogName',
    'ColId',
    'DottedIdentifier',
  ],
  ...[NAME_RULES, NAMED_BY, SPECIAL].flatMap((rules) => Object.keys(rules)),
  ...FUNCTION_RULES,
  ...CHANGES_TABLE,
  ...READS,
])

function inferObjectUse({ rule, start, end }: SyntaxNode, tokens: readonly Token[]) {
  if (CHANGES_TABLE.has(rule) || rule === 'DropFunction') return 'changes'
  if (READS.has(rule)) return 'reads'
  if (rule !== 'CopyTable') return undefined
  const direction = tokens
    .slice(start, end)
    .find(({ kind, text }) => kind === 'word' && /^(?:from|to)$/i.test(text))
  return /^from$/i.test(direction?.text ?? '') ? 'changes' : 'reads'
}

/** The table in a column's name: `public.orders` in `public.orders.id`. */
function getTableQualifierRange({ start, end }: SyntaxNode): Pick<SyntaxNode, 'start' | 'end'> {
  return { start, end: Math.max(start + 1, end - 2) }
}

function getLastTokenRange({ end }: SyntaxNode): Pick<SyntaxNode, 'start' | 'end'> {
  return { start: end - 1, end }
}

/** The outermost nodes of a rule below a node. */
function findOutermostNodes(node: SyntaxNode, rule: string): readonly SyntaxNode[] {
  return node.children.flatMap((child) =>
    child.rule === rule ? [child] : findOutermostNodes(child, rule),
  )
}
