import type { A_Expr, DropStmt, Node, TransactionStmt, VariableSetStmt } from 'libpg-query'
import { cachedByText } from '../../../sql/cached-by-text.js'
import { quoteString } from '../../../sql/identifiers.js'
import { splitStatements } from '../../../sql/split.js'
import { isOnlyOfPostgres } from '../../../targets/containment/settings.js'
import { Alterations, dropIndex, type Translation } from './alter.js'
import { type Origin, sequenceOptions } from './columns.js'
import { editBytes, editExpressions, editResults } from './expressions.js'
import { formOf } from './form.js'
import { namesIn, quoteNames } from './names.js'
import { as, type BothTexts, has, type NodeOf, Source, type Tag } from './source.js'
import { keyOf, Tables } from './tables.js'
import { TransactionScope } from './transaction-scope.js'
import { nameOf, Types } from './types.js'

type Rules = { readonly [T in Tag]?: (source: Source, node: NodeOf<T>) => Translation }

/** Statements that both have, with nothing that must be said in other words but expressions and types. */
const SHARED: ReadonlySet<string> = new Set([
  ...['UpdateStmt', 'DeleteStmt', 'MergeStmt', 'ExplainStmt', 'ExecuteStmt', 'CallStmt'],
  ...['CheckPointStmt', 'VacuumStmt', 'RenameStmt', 'LoadStmt', 'AlterObjectSchemaStmt'],
])

/** Says PostgreSQL's statements in words that DuckDB has, too, and leaves out what only PostgreSQL has. */
export class Translator {
  private readonly types: Types
  private readonly tables: Tables
  private readonly alterations: Alterations
  private readonly scopes = new Map<string, TransactionScope>()

  /** By the form of statements that were read since the last definition. */
  private forms = newForms()

  constructor(private readonly origin: Origin) {
    this.types = new Types(origin.isPostgres)
    this.tables = new Tables(origin)
    this.alterations = new Alterations(this.tables, origin)
  }

  /** Translates the next text of a session. */
  translate(sql: string, session = ''): Translation {
    const scope =
      this.scopes.get(session) ?? new TransactionScope((one) => this.translateCached(one))
    this.scopes.set(session, scope)
    return sql.includes(';') ? this.translateBatch(sql, scope) : scope.translate(sql)
  }

  /** Call when a session is closed or reset. */
  forget(session: string): void {
    this.scopes.delete(session)
  }

  /** An application sends few forms of statements, and most of them stay as they are. */
  private translateCached(sql: string): Translation {
    const text = formOf(sql)
    if (text === undefined && /\b(?:create|alter|drop)\b/i.test(sql)) this.forms = newForms()
    const form = text === undefined ? undefined : this.forms(text)
    if (form?.staysAsItIs) return [{ sql }]
    const all = this.statement(sql)
    const [only] = all
    if (form && all.length === 1 && typeof only === 'object')
      form.staysAsItIs = only.sql === sql && only.postgres === undefined
    return all
  }

  /** Several statements that were sent as one text stay one. */
  private translateBatch(sql: string, scope: TransactionScope): Translation {
    const slices = splitStatements(sql)
    // A function may have semicolons inside.
    if (slices.length < 2 || Source.read(sql)) return scope.translate(sql)
    const all = slices.flatMap(({ text }) => scope.translate(text))
    const texts = all.filter((one) => typeof one !== 'string')
    const reasons = all.filter((one) => typeof one === 'string')
    const isSame =
      reasons.length === 0 &&
      texts.every(({ sql, postgres }, at) => sql === slices[at]?.text && postgres === undefined)
    if (isSame) return [{ sql }]
    const joined = (side: (one: BothTexts) => string) => `${texts.map(side).join(';\n')};`
    const [duckdb, postgres] = [joined((one) => one.sql), joined((one) => one.postgres ?? one.sql)]
    const text = duckdb === postgres ? { sql: duckdb } : { sql: duckdb, postgres }
    return texts.length === 0 ? reasons : [text, ...reasons]
  }

  /** Sentences for the report: which types were changed. */
  remarks(): readonly string[] {
    const changed = [...this.types.changed].map(([from, to]) => `${from} is ${to}`)
    return changed.length === 0 ? [] : [`types that DuckDB does not have: ${changed.join(', ')}`]
  }

  private statement(sql: string): Translation {
    const source = Source.read(sql)
    if (!source) return [{ sql }]
    const [[tag = '', node] = []] = Object.entries(source.tree)
    const rule = this.rules[tag as Tag] as
      | ((source: Source, node: unknown) => Translation)
      | undefined
    if (usesJsonb(source)) return ['only PostgreSQL has operators of jsonb']
    if (!this.origin.isByHand) quoteNames(source, this.origin.isPostgres)
    editExpressions(source, this.types)
    if (!this.origin.isByHand && this.tables.meansBytes(source)) editBytes(source)
    if (rule) return rule(source, node)
    if (SHARED.has(tag)) return [source.written()]
    const words = /^(?:CREATE|ALTER|DROP) \w+|^\w+/i.exec(
      source.tokens.map(({ text }) => text).join(' '),
    )
    return [`only PostgreSQL has ${words?.[0].toUpperCase()}`]
  }

  private readonly rules: Rules = {
    CreateStmt: (source, node) => this.tables.create(source, node),
    AlterTableStmt: (source, node) => this.alterations.alterTable(source, node),
    IndexStmt: (source, node) => this.alterations.createIndex(source, node),
    InsertStmt: (source, node) => {
      this.tables.insert(source, node)
      return [source.written()]
    },
    SelectStmt: (source, node) => {
      const { targetList: [only, ...others] = [], fromClause } = node
      if (!this.origin.isByHand) editResults(source, node)
      // `SELECT setval(...)`, and `SELECT * FROM pg_restore_relation_stats(...)` as pg_dump 18 writes it.
      const from = as('List', as('RangeFunction', fromClause?.[0])?.functions?.[0])?.items?.[0]
      const call = as('FuncCall', fromClause ? from : as('ResTarget', only)?.val)
      const called = others.length === 0 ? namesIn(call?.funcname).at(-1) : undefined
      const own = fromClause ? /^pg_restore_\w+_stats$/ : /^(?:set_config|setval|pg_\w+)$/
      return called && own.test(called) ? [`only PostgreSQL has ${called}()`] : [source.written()]
    },
    CopyStmt: (source, { options = [] }) => {
      const names = options.map((one) => as('DefElem', one)?.defname?.toUpperCase() ?? '')
      const other = names.find((name) => /^(?:ON_ERROR|DEFAULT)$/.test(name))
      return [other ? `only PostgreSQL has COPY with ${other}` : source.written()]
    },
    TransactionStmt: transaction,
    VariableSetStmt: (source, node) => this.setting(source, node),
    VariableShowStmt: (source, { name = '' }) =>
      this.origin.isPostgres || isOnlyOfPostgres(name)
        ? ['only PostgreSQL shows these settings']
        : [source.written()],
    PrepareStmt: (source, { argtypes }) => {
      const open = source.nameEnd(1)
      if (argtypes) source.replace({ from: open, to: source.find(/^AS$/) }, '', 'duckdb')
      return [source.written()]
    },
    DeallocateStmt: (source, { isall }) =>
      isall ? ['only PostgreSQL has DEALLOCATE ALL'] : [source.written()],
    DropStmt: (source, node) => this.drop(source, node),
    TruncateStmt: (source, { relations = [], restart_seqs, behavior }) => [
      ...relations.map((one) => ({
        sql: `TRUNCATE ${source.name(as('RangeVar', one)?.location)}`,
      })),
      ...(restart_seqs
        ? [
            'only PostgreSQL has RESTART IDENTITY: the tables are emptied, but their sequences continue',
          ]
        : []),
      ...(behavior === 'DROP_CASCADE'
        ? ['only PostgreSQL has TRUNCATE CASCADE: only the named tables are emptied']
        : []),
    ],
    CreateSchemaStmt: (source, { schemaname, authrole }) => {
      if (schemaname === 'public') return [PUBLIC]
      const from = source.find(/^AUTHORIZATION$/)
      if (authrole && schemaname) source.replace({ from, to: source.nameEnd(from + 1) }, '')
      return [source.written()]
    },
    CreateSeqStmt: (source, { options }) => {
      sequenceOptions(source, options)
      return [source.written()]
    },
    AlterSeqStmt: (source) =>
      this.origin.isPostgres ? ['only PostgreSQL has ALTER SEQUENCE'] : [source.written()],
    CommentStmt: (source) =>
      this.origin.isPostgres ? ['only PostgreSQL has comments on all objects'] : [source.written()],
    CreateEnumStmt: (source, { typeName }) => {
      this.types.define(namesIn(typeName), undefined)
      return [source.written()]
    },
    CreateDomainStmt: (source, { domainname, typeName = {} }) => {
      this.types.define(namesIn(domainname), this.types.written(source, typeName))
      return ['only PostgreSQL has domains; columns have the type below it']
    },
    CompositeTypeStmt: (_, { typevar }) => {
      this.types.define([typevar?.schemaname ?? 'public', typevar?.relname ?? ''], 'text')
      return ['only PostgreSQL has such types; columns have text']
    },
    ViewStmt: (source, { options }) => {
      const from = source.find(/^WITH$/)
      if (options) source.replace({ from, to: source.find(/^AS$/) }, '')
      return [source.written()]
    },
    CreateTableAsStmt: (source, { into, objtype }) => {
      const as = source.find(/^AS$/)
      if (into?.options || into?.accessMethod)
        source.replace({ from: source.find(/^(?:WITH|USING)$/), to: as }, '')
      if (objtype !== 'OBJECT_MATVIEW') return [source.written()]
      // It becomes a view: it is filled at the end of a dump, with what it would show then.
      source.replace({ from: 1, to: 2 }, '')
      const data = source.tokens.findLastIndex((_, at) => source.word(at) === 'WITH')
      if (data > as && source.word(source.tokens.length - 1) === 'DATA')
        source.replace({ from: data, to: source.tokens.length }, '')
      this.tables.set(keyOf(into?.rel), { ...VIEW, indexes: [] })
      return [source.written()]
    },
  }

  private setting(source: Source, { kind, name = '', args = [] }: VariableSetStmt): Translation {
    const isOther = this.origin.isPostgres && !/^(?:search_path|timezone)$/i.test(name)
    if (kind === 'VAR_SET_MULTI' || kind === 'VAR_RESET_ALL' || isOther || isOnlyOfPostgres(name))
      return ['only PostgreSQL has these settings']
    if (name !== 'search_path' || !this.origin.isPostgres) return [source.written()]
    if (kind === 'VAR_RESET' || kind === 'VAR_SET_DEFAULT') return [{ sql: 'RESET search_path' }]
    const schemas = args
      .map((one) => as('A_Const', one)?.sval?.sval ?? '')
      .filter((schema) => schema !== '' && schema !== 'pg_catalog')
    if (schemas.length === 0) return ['only PostgreSQL has these settings']
    return [{ sql: `SET search_path = ${quoteString(schemas.join(','))}` }]
  }

  /** DuckDB drops one object at a time. PostgreSQL drops the sequences of a table with it. */
  private drop(source: Source, { objects = [], removeType }: DropStmt): Translation {
    const first = source.find(/^(?:TABLE|VIEW|INDEX|SEQUENCE|SCHEMA|TYPE)$/) + 1
    if (first > source.tokens.length) return [`only PostgreSQL has DROP ${source.word(1)}`]
    const exists = source.find(/^EXISTS$/, first)
    const from = exists < source.tokens.length ? exists + 1 : first
    const behind = source.find(/^(?:CASCADE|RESTRICT)$/, from)
    const parts = source.parts(from - 1, behind)
    const isDropped = (kind: string) => removeType === `OBJECT_${kind}`
    return objects.flatMap((object, at): Translation => {
      const names = namesIn(as('List', object)?.items ?? [object])
      const key = nameOf(names)
      if (isDropped('SCHEMA') && key === 'public') return [PUBLIC]
      if (isDropped('TYPE') && this.types.isOther(key)) return ['only PostgreSQL has such types']
      const written = source.written(parts[at]).sql
      const name = names.at(-1) ?? ''
      const index = isDropped('INDEX')
        ? dropIndex(this.tables.withIndex(name), name, written)
        : undefined
      if (index) return index
      const sequences = isDropped('TABLE') ? (this.tables.drop(key)?.sequences ?? []) : []
      const head = source.written({ from: 0, to: from }).sql.replace(/ materialized /i, ' ')
      const end = behind < source.tokens.length ? ` ${source.word(behind)}` : ''
      return [
        objects.length === 1 ? source.written() : { sql: `${head} ${written}${end}` },
        ...sequences.map((sequence) => ({ sql: `DROP SEQUENCE IF EXISTS ${sequence}` })),
      ]
    })
  }
}

/** Translating takes much longer than making the form of a text. */
function newForms() {
  return cachedByText((_): { staysAsItIs: boolean } => ({ staysAsItIs: false }))
}

/** `meta @> '{"a":1}'::jsonb`. On both sides the columns have `json`, which has `->` and `->>` alone. */
function usesJsonb({ tree }: Source): boolean {
  return has(tree, (name, value) => {
    if (name !== 'A_Expr') return false
    const { name: sign, lexpr, rexpr } = value as A_Expr
    const isJsonb = (one: Node | undefined) =>
      namesIn(as('TypeCast', one)?.typeName?.names).at(-1) === 'jsonb'
    return !namesIn(sign)[0]?.startsWith('->') && (isJsonb(lexpr) || isJsonb(rexpr))
  })
}

/** The place of the case stands for it. */
const PUBLIC = 'is about the schema public, which is there'
const VIEW = { columns: [], hasKey: false, sequences: [], isView: true } as const

/** DuckDB has one isolation level, and no savepoints. */
function transaction(
  source: Source,
  { kind = 'TRANS_STMT_BEGIN', options = [] }: TransactionStmt,
): Translation {
  if (!/^TRANS_STMT_(?:BEGIN|START|COMMIT|ROLLBACK)$/.test(kind))
    return [`only PostgreSQL has ${kind.replace('TRANS_STMT_', '').replaceAll('_', ' ')}`]
  const text = JSON.stringify(options)
  const [first] = options
  if (first && /"transaction_(?:isolation|deferrable)"/.test(text)) {
    const isReadOnly = /"transaction_read_only","arg":{"A_Const":{"ival":{"ival":1}/.test(text)
    const range = { from: source.at(as('DefElem', first)?.location), to: source.tokens.length }
    source.replace(range, isReadOnly ? 'READ ONLY' : '', 'duckdb')
  }
  return [source.written()]
}
