import type { TransactionStmt, VariableSetStmt } from 'libpg-query'
import { LIMITATION } from '../../../core/input.js'
import { memoizeByText } from '../../../sql/cached-by-text.js'
import { quoteString } from '../../../sql/identifiers.js'
import { isCursorKind } from '../../../sql/original.js'
import { rewriteSetConfig } from '../../../sql/set-config.js'
import { splitStatements } from '../../../sql/split.js'
import {
  controlsTransaction,
  isReadKind,
  listStatementKinds,
  statementKind,
  writesInCte,
} from '../../../sql/statement-kind.js'
import { readTarget } from '../../../sql/statement-target.js'
import { splitStorageClause } from '../../../sql/storage-clause.js'
import { isPostgresOnlySetting } from '../../../targets/containment/settings.js'
import type { OmittedForeignKey } from '../loaded-case.js'
import { translateAlterTable } from './alter.js'
import { Context } from './context.js'
import { createTable, defineView } from './create.js'
import { replaceVolatileDefaults } from './defaults.js'
import { dropObjects, PUBLIC_EXISTS, truncateTables } from './drop.js'
import { createEnum, translateAlterEnum } from './enums.js'
import { rewriteByteaLiterals, rewriteExpressions } from './expressions.js'
import { translateExtensionSetting } from './extension-settings.js'
import { createIndex } from './indexes.js'
import { extractNameParts, quoteNames } from './names.js'
import type { Origin } from './origin.js'
import { renameObject } from './rename.js'
import { rewriteRowSources } from './row-sources.js'
import { alignResultTypes, keepPostgresSemantics } from './semantics.js'
import { createSequence, translateSequenceOptions } from './sequences.js'
import { SessionState } from './session-state.js'
import {
  type DialectTexts,
  type NodeOf,
  Source,
  type Tag,
  type Translation,
  unwrapNode,
} from './source.js'
import { toStatementTemplate } from './statement-template.js'
import { findUnsupported, writesRandomRows } from './unsupported.js'
import { hasByteaLiteral, nameLeadingColumns, rewriteInsertValues } from './values.js'

type Rules = { readonly [T in Tag]?: (source: Source, node: NodeOf<T>) => Translation }

/** Statements that both dialects have. Only their expressions and types need translation. */
const SHARED_STATEMENTS: ReadonlySet<string> = new Set([
  ...['UpdateStmt', 'DeleteStmt', 'MergeStmt', 'ExplainStmt', 'ExecuteStmt', 'CallStmt'],
  ...['CheckPointStmt', 'VacuumStmt', 'DeallocateStmt', 'LoadStmt', 'AlterObjectSchemaStmt'],
])

/** Statements whose rule omits only the clause with an unsupported expression. */
const DEFINITIONS = /^(?:Create|AlterTable|Index|CreateDomain|CreateFunction)Stmt$/

/** Translates PostgreSQL's SQL into statements that mean the same on both sides, and skips what has no equivalent. */
export class Translator {
  private readonly context: Context
  private readonly sessions = new Map<string, SessionState>()

  /** Caches, per statement template, whether translation changes anything. Any DDL resets it. */
  private templates = createTemplateCache()

  constructor(private readonly origin: Origin) {
    this.context = new Context(origin)
  }

  /**
   * Translates a session's next SQL text. Set `fails` if the input says that it failed, so that it
   * changes no definition.
   */
  translate(sql: string, session = '', { fails = false } = {}): Translation {
    if (this.origin.isDuckDB)
      return (rewriteSetConfig(sql) ?? [sql]).flatMap((one) => this.keepAsWritten(one))
    const state = this.sessions.getOrInsertComputed(
      session,
      () => new SessionState((one) => this.translateCached(one)),
    )
    this.context.session = state
    this.followCursors(sql, state)
    const translate = () =>
      sql.includes(';') ? this.translateBatch(sql, state) : state.translate(sql)
    return fails ? state.translateFailing(translate) : translate()
  }

  private followCursors(sql: string, own: SessionState): void {
    for (const state of this.sessions.values()) {
      if (state.cursors.isEmpty) continue
      const isHarmless = (kind: string): boolean =>
        isReadKind(kind) ||
        isCursorKind(kind) ||
        kind === 'BEGIN' ||
        (state === own && controlsTransaction(kind))
      if (!listStatementKinds(sql).every(isHarmless)) state.cursors.markChanged()
    }
  }

  /** Only a PostgreSQL server gets casts to DuckDB's result types. */
  private keepAsWritten(sql: string): Translation {
    const source = /\b(?:default|avg|extract|date_part)\b/i.test(sql) ? Source.read(sql) : undefined
    if (!source) return [{ sql }]
    const select = unwrapNode('SelectStmt', source.tree)
    if (select) alignResultTypes(source, select, this.origin)
    return [
      ...replaceVolatileDefaults(source, this.context).flatMap(createSequence),
      source.written(),
    ]
  }

  /** Call when a session is closed or reset. */
  forget(session: string): void {
    this.sessions.get(session)?.undoDefinitions()
    this.sessions.delete(session)
  }

  /** An application sends few distinct statement templates, and most of them need no translation. */
  private translateCached(sql: string): Translation {
    const text = toStatementTemplate(sql)
    if (text === undefined && /\b(?:create|alter|drop)\b/i.test(sql))
      this.templates = createTemplateCache()
    const form = text === undefined ? undefined : this.templates(text)
    if (form?.staysAsItIs) return [{ sql }]
    const all = this.translateStatement(sql)
    const [only] = all
    if (form && all.length === 1 && typeof only === 'object')
      form.staysAsItIs = only.sql === sql && only.postgres === undefined
    return all
  }

  /** Translates a multi-statement text into a single text. */
  private translateBatch(sql: string, state: SessionState): Translation {
    const slices = splitStatements(sql)
    // A function body may contain semicolons.
    if (slices.length < 2 || Source.read(sql)) return state.translate(sql)
    const all = state.translateBatch(slices.map(({ text }) => text))
    const texts = all.filter((one) => typeof one !== 'string')
    const reasons = all.filter((one) => typeof one === 'string')
    const isSame =
      reasons.length === 0 &&
      texts.every(({ sql, postgres }, at) => sql === slices[at]?.text && postgres === undefined)
    if (isSame) return [{ sql }]
    const joined = (side: (one: DialectTexts) => string) => `${texts.map(side).join(';\n')};`
    const [duckdb, postgres] = [joined((one) => one.sql), joined((one) => one.postgres ?? one.sql)]
    const text = duckdb === postgres ? { sql: duckdb } : { sql: duckdb, postgres }
    return texts.length === 0 ? reasons : [text, ...reasons]
  }

  /** Sentences for the report about how the translated schema differs from the input's. */
  remarks(): readonly string[] {
    return this.context.remarks()
  }

  listSimplified(): readonly string[] {
    return this.context.listSimplified()
  }

  listOmittedForeignKeys(): readonly OmittedForeignKey[] {
    return this.context.tables.listOmittedForeignKeys()
  }

  private translateStatement(sql: string): Translation {
    const setting = translateExtensionSetting(sql)
    if (setting) return setting
    const storage = splitStorageClause(sql)
    // A server gets the clause back with the statement's original form.
    if (storage?.method !== undefined) return this.translateStatement(storage.rest)
    const source = Source.read(sql)
    const { tables, types } = this.context
    if (!source) {
      tables.forgetChangedBy(sql)
      const macro = /^CREATE (?:MACRO|FUNCTION)$/.test(statementKind(sql)) && readTarget(sql)
      if (macro) this.context.functions.set(macro.name, 'macro')
      return [{ sql }]
    }
    const [[tag = '', node] = []] = Object.entries(source.tree)
    const rule = this.rules[tag as Tag] as
      | ((source: Source, node: unknown) => Translation)
      | undefined
    const unsupported = DEFINITIONS.test(tag)
      ? undefined
      : findUnsupported(source.tree, this.context)
    if (unsupported) return [unsupported]
    // Without its cast, the name would be compared with an OID.
    if (this.origin.isScript && /\battrelid\s*=\s*'[^']*'::regclass/i.test(sql))
      return ['only PostgreSQL has regclass']
    if (writesInCte(sql))
      return [`writes in a WITH clause, which the reference cannot run ${LIMITATION}`]
    if (this.origin.isPostgres && !this.origin.keepsVolatile && writesRandomRows(source.tree))
      return ['stores a random value in each row, so the sides would differ']
    if (this.origin.isPostgres || this.origin.hasPsqlPrompt || !this.origin.isScript)
      quoteNames(source, this.origin.isPostgres)
    rewriteExpressions(source, types)
    if (this.origin.isPostgres || this.origin.isScript) rewriteRowSources(source)
    if (this.origin.isPostgres) keepPostgresSemantics(source, tables)
    if (hasByteaLiteral(source, tables)) rewriteByteaLiterals(source)
    if (rule) return rule(source, node)
    if (SHARED_STATEMENTS.has(tag)) return [source.written()]
    const words = /^(?:CREATE(?: OR REPLACE)?|ALTER|DROP) \w+|^\w+/i.exec(
      source.tokens.map(({ text }) => text).join(' '),
    )
    return [`only PostgreSQL has ${words?.[0].toUpperCase()}`]
  }

  private readonly rules: Rules = {
    CreateStmt: (source, node) => createTable(source, node, this.context),
    AlterTableStmt: (source, node) => translateAlterTable(source, node, this.context),
    RenameStmt: (source, node) => renameObject(source, node, this.context),
    IndexStmt: (source, node) => createIndex(source, node, this.context),
    InsertStmt: (source, node) => {
      rewriteInsertValues(source, node, this.context.tables)
      if (this.origin.isPostgres) nameLeadingColumns(source, node, this.context.tables)
      return [source.written()]
    },
    SelectStmt: (source, node) => {
      const { targetList: [only, ...others] = [], fromClause } = node
      alignResultTypes(source, node, this.origin)
      // Matches `SELECT pg_advisory_lock(1)` and pg_dump 18's `SELECT * FROM pg_restore_relation_stats(...)`.
      const from = unwrapNode('List', unwrapNode('RangeFunction', fromClause?.[0])?.functions?.[0])
        ?.items?.[0]
      const call = unwrapNode('FuncCall', fromClause ? from : unwrapNode('ResTarget', only)?.val)
      const called = others.length === 0 ? extractNameParts(call?.funcname).at(-1) : undefined
      const own = fromClause ? /^pg_restore_\w+_stats$/ : /^pg_\w+$/
      return called && own.test(called) ? [`only PostgreSQL has ${called}()`] : [source.written()]
    },
    CopyStmt: (source, { options = [] }) => {
      const names = options.map((one) => unwrapNode('DefElem', one)?.defname?.toUpperCase() ?? '')
      const other = names.find((name) => /^(?:ON_ERROR|DEFAULT)$/.test(name))
      return [other ? `only PostgreSQL has COPY with ${other}` : source.written()]
    },
    DeclareCursorStmt: (source, node) => {
      const { cursors, isInTransaction } = this.context.session
      return cursors.declare(source, node, isInTransaction)
    },
    FetchStmt: (source, node) => this.context.session.cursors.fetch(source, node),
    ClosePortalStmt: (_, node) => this.context.session.cursors.close(node),
    TransactionStmt: translateTransaction,
    VariableSetStmt: (source, node) => this.translateSetting(source, node),
    VariableShowStmt: (source, { name = '' }) =>
      this.origin.isPostgres || isPostgresOnlySetting(name)
        ? ['only PostgreSQL shows these settings']
        : [source.written()],
    PrepareStmt: (source, { argtypes }) => {
      const open = source.nameEnd(1)
      if (argtypes) source.replace({ from: open, to: source.find(/^AS$/) }, '', 'duckdb')
      return [source.written()]
    },
    DropStmt: (source, node) => dropObjects(source, node, this.context),
    TruncateStmt: (source, node) => truncateTables(source, node, this.context),
    CreateSchemaStmt: (source, { schemaname, authrole }) => {
      if (schemaname === 'public') return [PUBLIC_EXISTS]
      const from = source.find(/^AUTHORIZATION$/)
      if (authrole && schemaname) source.replace({ from, to: source.nameEnd(from + 1) }, '')
      return [source.written()]
    },
    CreateSeqStmt: (source, { options }) => {
      translateSequenceOptions(source, options)
      return [source.written()]
    },
    AlterSeqStmt: (source) =>
      this.origin.isPostgres ? ['only PostgreSQL has ALTER SEQUENCE'] : [source.written()],
    CommentStmt: (source) =>
      this.origin.isPostgres ? ['only PostgreSQL has comments on all objects'] : [source.written()],
    CreateEnumStmt: (source, node) => createEnum(source, node, this.context),
    AlterEnumStmt: (_, node) => translateAlterEnum(node, this.context),
    CreateFunctionStmt: (_, { funcname }) => {
      this.context.functions.set(extractNameParts(funcname).at(-1) ?? '', 'skipped')
      return ['only PostgreSQL has CREATE FUNCTION']
    },
    CreateDomainStmt: (source, { domainname, typeName = {} }) => {
      this.context.types.define(
        extractNameParts(domainname),
        this.context.types.written(source, typeName),
      )
      return ['only PostgreSQL has domains; columns use the base type']
    },
    CompositeTypeStmt: (_, { typevar }) => {
      this.context.types.define([typevar?.schemaname ?? 'public', typevar?.relname ?? ''], 'text')
      return ['only PostgreSQL has such types; columns use text instead']
    },
    ViewStmt: (source, { options, view }) => {
      const from = source.find(/^WITH$/)
      if (options) source.replace({ from, to: source.find(/^AS$/) }, '')
      return defineView(source, view, this.context)
    },
    CreateTableAsStmt: (source, { into, objtype }) => {
      const as = source.find(/^AS$/)
      if (into?.options || into?.accessMethod)
        source.replace({ from: source.find(/^(?:WITH|USING)$/), to: as }, '')
      if (objtype !== 'OBJECT_MATVIEW') return [source.written()]
      // A plain view is equivalent for a dump, which refreshes materialized views at its end.
      source.replace({ from: 1, to: 2 }, '')
      const data = source.tokens.findLastIndex((_, at) => source.word(at) === 'WITH')
      if (data > as && source.word(source.tokens.length - 1) === 'DATA')
        source.replace({ from: data, to: source.tokens.length }, '')
      this.context.note('materialized views are plain views')
      return defineView(source, into?.rel, this.context)
    },
  }

  private translateSetting(
    source: Source,
    { kind, name = '', args = [] }: VariableSetStmt,
  ): Translation {
    const isOther = this.origin.isPostgres && !/^(?:search_path|timezone)$/i.test(name)
    if (
      kind === 'VAR_SET_MULTI' ||
      kind === 'VAR_RESET_ALL' ||
      isOther ||
      isPostgresOnlySetting(name)
    )
      return ['only PostgreSQL has these settings']
    const values = args.map((one) => unwrapNode('A_Const', one)?.sval?.sval ?? '')
    const schemas = values.filter((schema) => schema !== '' && schema !== 'pg_catalog')
    if (/^(?:search_path|schema)$/.test(name))
      this.context.session.searchPath = schemas.flatMap((list) => list.split(/(?:(?<!\s)\s+)?,\s*/))
    // DuckDB takes a list of schemas only as one string.
    if (name !== 'search_path' || !(this.origin.isPostgres || args.length > 1))
      return [source.written()]
    if (kind === 'VAR_RESET' || kind === 'VAR_SET_DEFAULT') return [{ sql: 'RESET search_path' }]
    if (schemas.length === 0) return ['only PostgreSQL has these settings']
    return [{ sql: `SET search_path = ${quoteString(schemas.join(','))}` }]
  }
}

/** Computing a statement's template is much cheaper than translating it. */
function createTemplateCache() {
  return memoizeByText((_): { staysAsItIs: boolean } => ({ staysAsItIs: false }))
}

/** Translates transaction control. DuckDB has one isolation level and no savepoints. */
function translateTransaction(
  source: Source,
  { kind = 'TRANS_STMT_BEGIN', options = [] }: TransactionStmt,
): Translation {
  if (!/^TRANS_STMT_(?:BEGIN|START|COMMIT|ROLLBACK)$/.test(kind))
    return [`only PostgreSQL has ${kind.replace('TRANS_STMT_', '').replaceAll('_', ' ')}`]
  const text = JSON.stringify(options)
  const [first] = options
  if (first && /"transaction_(?:isolation|deferrable)"/.test(text)) {
    const isReadOnly = /"transaction_read_only","arg":{"A_Const":{"ival":{"ival":1}/.test(text)
    const range = {
      from: source.at(unwrapNode('DefElem', first)?.location),
      to: source.tokens.length,
    }
    source.replace(range, isReadOnly ? 'READ ONLY' : '', 'duckdb')
  }
  return [source.written()]
}
