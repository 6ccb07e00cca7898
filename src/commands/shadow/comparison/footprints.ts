import { memoizeByText } from '../../../sql/cached-by-text.js'
import { readEffects } from '../../../sql/effects.js'
import { listIdentifiers } from '../../../sql/identifiers.js'
import { placedTokens } from '../../../sql/query-tokens.js'
import { splitStatements } from '../../../sql/split.js'
import { statementKind } from '../../../sql/statement-kind.js'
import { isUnstable } from './generated-columns.js'
import { type KeyedStatement, parseKeyed } from './keyed-statement.js'
import { type Ask, IN_USER_SCHEMAS } from './user-tables.js'
import { listWrittenTables } from './written-tables.js'

/** The tables that one statement may read and write, also through views, functions, triggers and foreign keys. */
export interface Footprint {
  /** A superset of the tables that it reads; undefined if it may read any. */
  readonly reads: ReadonlySet<string> | undefined
  /** Undefined if it may write any table. */
  readonly writes: readonly string[] | undefined
  /** The tables that a function, trigger or foreign key writes for it. */
  readonly indirectWrites: readonly string[]
  /** The tables in which a function or trigger may store the time or a random value. */
  readonly volatileWrites: readonly string[]
  readonly keyed: KeyedStatement | undefined
  /** An INSERT or COPY of given values: the stored rows don't depend on other rows. */
  readonly isBlind: boolean
  /** Its result also depends on locks or sequences, which change without a commit. */
  readonly seesUncommitted: boolean
}

const USER_SCHEMAS = `(SELECT oid FROM pg_namespace WHERE nspname NOT IN ('pg_catalog', 'information_schema'))`

/** Each row has an event, the name of a table or function, and SQL that stands for what the event causes. */
const POSTGRES_DEPENDENCIES = `WITH r AS (SELECT oid, relname, relkind FROM pg_class WHERE relnamespace IN ${USER_SCHEMAS})
SELECT 'use', relname, pg_get_viewdef(oid) FROM r WHERE relkind = 'v'
UNION ALL SELECT 'write', relname, 'EXECUTE' FROM r WHERE oid IN (SELECT ev_class FROM pg_rewrite)
UNION ALL SELECT 'use', proname, coalesce(nullif(prosrc, ''), 'EXECUTE') FROM pg_proc WHERE pronamespace IN ${USER_SCHEMAS} AND provolatile <> 'i'
UNION ALL SELECT 'use', relname, pg_get_expr(polqual, polrelid) FROM r JOIN pg_policy ON polrelid = r.oid
UNION ALL SELECT 'write', relname, tgfoid::regproc::text FROM r JOIN pg_trigger ON tgrelid = r.oid WHERE NOT tgisinternal
UNION ALL SELECT 'cascade', relname, 'DELETE FROM ' || conrelid::regclass FROM r JOIN pg_constraint ON confrelid = r.oid WHERE confdeltype IN ('c', 'n', 'd') OR confupdtype IN ('c', 'n', 'd')
UNION ALL SELECT 'write', relname, 'UPDATE ' || (CASE r.oid WHEN inhrelid THEN inhparent ELSE inhrelid END)::regclass FROM r JOIN pg_inherits ON r.oid IN (inhrelid, inhparent)`
const VIEWS = `SELECT 'use', table_name, view_definition FROM information_schema.views WHERE ${IN_USER_SCHEMAS}`
const MACROS = `SELECT 'use', function_name, macro_definition FROM duckdb_functions() WHERE NOT internal`
/** Floating-point addition depends on its order. */
const FLOATS = `SELECT DISTINCT 'float', table_name, '' FROM information_schema.columns WHERE ${IN_USER_SCHEMAS} AND lower(data_type) IN ('real', 'float', 'double', 'double precision')`

const KEEPS_ROWS =
  /^(?:VACUUM|ANALYZE|CHECKPOINT|LOCK|NOTIFY|COMMENT|REINDEX|(?:CREATE|DROP) INDEX)$/
const UNCOMMITTED = /\b(?:skip\s+locked|nowait|nextval|currval|lastval|pg_\w*lock\w*)\b/i
const RANDOM = /\b(?=\w*(?:random|uuid)|nextval\b)\w+\s*\(/i

/** Computes footprints from a statement's text and the catalog. */
export class Footprints {
  private readonly effects = new Map<string, string[]>()

  /** One footprint for each statement of a text. */
  readonly of = memoizeByText((sql) => splitStatements(sql).map(({ text }) => this.compute(text)))

  static async load(ask: Ask, isDuckDB: boolean): Promise<Footprints> {
    const footprints = new Footprints()
    for (const sql of [FLOATS, ...(isDuckDB ? [VIEWS, MACROS] : [POSTGRES_DEPENDENCIES])]) {
      const outcome = await ask(sql)
      for (const [event, name, text] of outcome.kind === 'rows' ? outcome.rows : []) {
        const key = `${event} ${name?.toLowerCase()}`
        footprints.effects.set(key, [...(footprints.effects.get(key) ?? []), text ?? ''])
      }
    }
    return footprints
  }

  private compute(sql: string): Footprint {
    const kind = statementKind(sql)
    const keyed = parseKeyed(sql)
    const direct = KEEPS_ROWS.test(kind) ? [] : listWrittenTables(sql)
    const hidden = this.expand(sql, kind !== 'INSERT' && keyed?.verb !== 'UPDATE')
    const hiddenNames = hidden.flatMap(listIdentifiers)
    const isOpaque = direct === undefined || hiddenNames.includes('execute')
    // In procedural code, SELECT INTO sets a variable.
    const indirectWrites = hidden
      .flatMap((text) => readEffects(text).writes)
      .flatMap(({ type, action, name }) => (type === 'TABLE' && action !== 'create' ? name : []))
    const reads = new Set([...listIdentifiers(sql), ...hiddenNames])
    const isLocal = !isOpaque && indirectWrites.length === 0 && !hiddenNames.includes('from')
    const isExact = hidden.length === 0 && !this.effects.has(`float ${keyed?.table}`)
    const readsRows = ['select', 'conflict', 'or', 'update'].some((word) => reads.has(word))
    return {
      reads: isOpaque || kind === 'FETCH' ? undefined : reads,
      writes: isOpaque ? undefined : [...direct, ...indirectWrites],
      indirectWrites,
      volatileWrites: [
        ...(hidden.some((text) => isUnstable(placedTokens(text))) ? indirectWrites : []),
        ...(hidden.some((text) => RANDOM.test(text)) ? (direct ?? []) : []),
      ],
      keyed: keyed && isLocal ? { ...keyed, isIncrement: keyed.isIncrement && isExact } : undefined,
      isBlind:
        isLocal && !readsRows && (kind === 'COPY' || (kind === 'INSERT' && !reads.has('from'))),
      seesUncommitted: [sql, ...hidden].some((text) => UNCOMMITTED.test(text)),
    }
  }

  /** Collects the SQL that a statement runs indirectly. */
  private expand(sql: string, cascades: boolean): readonly string[] {
    const texts = new Set([sql])
    const add = (event: string, names: readonly string[] = []) => {
      for (const name of names)
        for (const text of this.effects.get(`${event} ${name}`) ?? []) texts.add(text)
    }
    for (const text of texts) {
      add('use', listIdentifiers(text))
      add('write', listWrittenTables(text))
      if (cascades || text !== sql) add('cascade', listWrittenTables(text))
    }
    return [...texts].slice(1)
  }
}
