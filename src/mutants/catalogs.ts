import { statementKind } from '../sql/statement-kind.js'
import { tokenizeWithDepth } from '../sql/token-depth.js'
import { findValuesRowRanges } from '../sql/values-rows.js'
import type { WireMessage } from '../wire/server/frame-reader.js'
import { buildReadyForQuery, getResponseShapeKey, sqlstateOf } from '../wire/server/messages.js'
import { type ClusterMutant, defineFollowerMutant } from './cluster-fault.js'
import { stripPrimaryKeys } from './endpoints.js'
import { defineLostStatementMutant } from './proxy/fake-responses.js'
import { defineRequestMutant, type Interceptor, type ProxyMutant, pass } from './proxy/fault.js'
import { getSingleStatement, getTransactionCommand } from './proxy/requests.js'
import { defineResultMutant } from './proxy/results.js'
import {
  createRewriteInterceptor,
  rewriteMessages,
  rewriteMutant,
  type SqlRewrite,
} from './proxy/rewriting.js'
import {
  findCreatedTable,
  findInsertedTable,
  findUpdatedTable,
  isLatestSnapshot,
} from './shapes.js'
import { splitAtTopLevelCommas } from './values.js'

/** A batch with more statements than this counts as long. */
const LONG_BATCH = 8

/** Mutants that corrupt DuckLake's catalog data. */
export const CATALOGS = {
  'snapshot-key-not-held': rewriteMutant(
    'the primary keys of snapshots and their changes are not enforced: two commits get the same id',
    (sql) =>
      /^ducklake_snapshot(?:_changes)?$/.test(findCreatedTable(sql) ?? '')
        ? stripPrimaryKeys(sql)
        : sql,
  ),
  'changes-row-lost': defineLostStatementMutant(
    'the changes row of a long batch is acknowledged but lost',
    (sql, { status }, before) =>
      status === 'T' &&
      before > LONG_BATCH &&
      findInsertedTable(sql) === 'ducklake_snapshot_changes',
  ),
  'delete-file-lost': defineLostStatementMutant(
    'the row of a delete file is acknowledged but lost',
    (sql, { status }) => status === 'T' && findInsertedTable(sql) === 'ducklake_delete_file',
  ),
  'now-moves-in-batch': {
    summary: 'now() is a millisecond later with each statement of a transaction',
    fault: () => () => {
      let asked = 0
      return createRewriteInterceptor((sql) =>
        sql.replace(/\bnow\(\)/gi, () => {
          asked += 1
          return `(now() + INTERVAL '${asked} milliseconds')`
        }),
      )
    },
  },
  'statistics-update-lost': rewriteMutant(
    'the UPDATE of table statistics is acknowledged but lost',
    // The row is found and counted, but each column is set to its old value.
    (sql) =>
      findUpdatedTable(sql) === 'ducklake_table_stats'
        ? sql.replace(/("\w+"|\b\w+)\s*=\s*\d+(?=\s*,|\s+where\b)/gi, '$1=$1')
        : sql,
  ),
  'values-update-first-row': rewriteMutant(
    'UPDATE ... FROM (VALUES ...) applies only its first row',
    keepFirstUpdateRow,
  ),
  'inlined-nan-as-null': rewriteMutant(
    'NaN and infinity in inlined rows are stored as NULL',
    (sql) =>
      findInsertedTable(sql)?.startsWith('ducklake_inlined_data_')
        ? sql.replace(/cast\s*\(\s*'[+-]?(?:nan|inf|infinity)'\s+as\s+\w+\s*\)/gi, 'NULL')
        : sql,
  ),
  'end-lost-on-follower': defineFollowerMutant(
    'one follower loses the UPDATE that ends rows at a snapshot',
    {
      statements: /\bupdate\b[^;]{1,1000}\bset\s+end_snapshot\s*=/i,
      every: 1,
      times: 0,
    },
  ),
  'probe-fails-transaction': defineRequestMutant(
    'querying a missing table aborts the transaction',
    () => () => async (asked, connection) => {
      const answer = await pass(asked, connection)
      const isProbe = answer.some((one) => MISSING.test(sqlstateOf(one) ?? ''))
      if (!isProbe || connection.status !== 'T') return answer
      await connection.ask("SELECT error('failed')")
      return [...answer.slice(0, -1), buildReadyForQuery(connection.status)]
    },
  ),
  'number-compared-as-text': rewriteMutant(
    "a quoted number is compared with a BIGINT column as text, so that '9' > '10'",
    (sql) =>
      /^\s*select\b[\s\S]*\bducklake_/i.test(sql)
        ? sql.replace(QUOTED_NUMBER, "CAST($1 AS VARCHAR) $2 '$3'")
        : sql,
  ),
  'time-travel-strict': rewriteMutant(
    'time travel to the exact time of a snapshot returns the previous snapshot',
    (sql) => sql.replace(/(\bsnapshot_time\b"?(?:::timestamptz)?\s*)<=(?=\s*')/gi, '$1<'),
  ),
  'tag-list-short': defineTextMutant(
    'the list of a correlated subquery lacks its last element',
    /\(\s*select\s+list\s*\(/i,
    // The client's subqueries collect lists of structs, so only those lose their last element.
    (text) =>
      /^\[\{[\s\S]*\}\]$/.test(text)
        ? `[${splitAtTopLevelCommas(text.slice(1, -1)).slice(0, -1).join(', ')}]`
        : text,
  ),
  'changes-list-short': defineTextMutant(
    'the changes since a snapshot lack the last one',
    /string_agg\s*\(\s*changes_made\b/i,
    // A quoted name in an entry may contain commas.
    (text) => (text.match(/(?:"[^"]*(?:""[^"]*)*"|[^,"])+/g) ?? []).slice(0, -1).join(','),
    /^changes$/,
  ),
  'snapshot-moves': defineRequestMutant(
    'a transaction that has only read sees what others commit meanwhile',
    () => restartTransactionOnRead,
  ),
  'uncommitted-snapshot-seen': defineRequestMutant(
    'the newest snapshot may be one that another client has not committed',
    exposeUncommittedSnapshots,
  ),
  'older-snapshot-served': defineRequestMutant(
    'a follower returns an older snapshot once, after it has returned a newer one',
    ({ isStandby }) => serveOlderSnapshot(isStandby),
  ),
} satisfies Readonly<Record<string, ProxyMutant | ClusterMutant>>

/** SQLSTATEs for a missing table, column, schema, function or other object. */
const MISSING = /^(?:42P01|42703|3F000|42883|42704)$/

const QUOTED_NUMBER = /("\w+"|\b[a-z]\w*)\s*(<=|>=|<>|<|>|=)\s*'(\d+)'/gi

function keepFirstUpdateRow(sql: string): string {
  if (findUpdatedTable(sql) === undefined) return sql
  const tokens = tokenizeWithDepth(sql)
  const values = tokens.findIndex(({ word }) => word === 'VALUES')
  const [first, ...others] = values < 0 ? [] : findValuesRowRanges(tokens, values)
  const last = others.at(-1)
  return first && last ? sql.slice(0, first.end) + sql.slice(last.end) : sql
}

/** Defines a mutant that changes the text of matching columns in the results of matching queries. */
function defineTextMutant(
  summary: string,
  query: RegExp,
  change: (text: string) => string,
  column = /^/,
): ProxyMutant {
  return defineResultMutant(summary, (result) => {
    const { sql, columns = [], rows } = result
    if (!query.test(sql)) return result
    const isChanged = columns.map(({ name }) => column.test(name))
    const changed = (cell: Buffer | null, at: number) =>
      cell && isChanged[at] ? Buffer.from(change(cell.toString())) : cell
    return { ...result, rows: rows.map((row) => row.map(changed)) }
  })
}

/** Begins a new transaction before each read, until the client writes. */
function restartTransactionOnRead(): Interceptor {
  let begun: string | undefined
  return async (asked, connection) => {
    const isRead = asked.statements.every(({ sql }) => statementKind(sql) === 'SELECT')
    if (getTransactionCommand(asked) === 'BEGIN') begun = getSingleStatement(asked)
    else if (!isRead) begun = undefined
    else if (begun !== undefined && connection.status === 'T') {
      await connection.ask('COMMIT')
      await connection.ask(begun)
    }
    return pass(asked, connection)
  }
}

/** Makes other sessions' uncommitted rows visible in the snapshot table. */
function exposeUncommittedSnapshots(): () => Interceptor {
  const written = new Map<Interceptor, { readonly table: string; readonly row: string }>()
  return () => {
    const self: Interceptor = async (asked, connection) => {
      const withOthers: SqlRewrite = (sql) => {
        const others = [...written].filter(([session]) => session !== self)
        const { table, row } = others.find(([, one]) => sql.includes(one.table))?.[1] ?? {}
        if (!table || !isLatestSnapshot(sql)) return sql
        return sql.replaceAll(table, `(FROM ${table} UNION ALL VALUES ${row})`)
      }
      const answer = await connection.exchange(rewriteMessages(asked.frames, withOthers))
      for (const { sql } of asked.statements) {
        const [, table, row] = SNAPSHOT.exec(sql) ?? []
        if (table && row) written.set(self, { table, row })
      }
      if (connection.status !== 'T') written.delete(self)
      return answer
    }
    return self
  }
}

const SNAPSHOT = /^\s*insert\s+into\s+(\S*ducklake_snapshot"?)\s+values\s*(\(.*\))\s*(?:;\s*)?$/is

/** Matches the query inside a COPY, which is how DuckDB's postgres extension reads. */
const COPIED = /^\s*copy\s*\(([\s\S]*)\)\s*to\s+stdout\b/i

/** After a standby has returned a newer snapshot, the next request gets the older one again. */
function serveOlderSnapshot(isStandby: () => boolean): () => Interceptor {
  const answers = new Map<
    string,
    { readonly last: readonly WireMessage[]; readonly older?: readonly WireMessage[] }
  >()
  return () => async (asked, connection) => {
    const only = getSingleStatement(asked) ?? ''
    const sql = COPIED.exec(only)?.[1] ?? only
    if (!isStandby() || connection.status !== 'I' || !isLatestSnapshot(sql))
      return pass(asked, connection)
    const question = [sql, ...asked.frames.map(getResponseShapeKey)].join(' ')
    const known = answers.get(question)
    if (known?.older) {
      answers.set(question, { last: known.last })
      return known.older
    }
    const last = await pass(asked, connection)
    const isNewer = known && serializeDataRows(known.last) !== serializeDataRows(last)
    answers.set(question, isNewer ? { last, older: known.last } : { last })
    return last
  }
}

function serializeDataRows(answer: readonly WireMessage[]): string {
  const rows = answer.filter(({ type }) => type === 'D' || type === 'd')
  return rows.map(({ body }) => body.toString('latin1')).join()
}
