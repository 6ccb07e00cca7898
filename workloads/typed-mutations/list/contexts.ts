import {
  type Entry,
  type Line,
  listEntries,
  type Named,
  reconnect,
  type Statement,
  sendIn,
  toStatement,
} from '../../../src/building-blocks.js'
import { allowRejection, DUCKDB, expectError, inline, printLiteral, type Write } from './writes.js'

/** A way to send the writes of a combination. */
export interface Context extends Entry {
  readonly send: (writes: readonly Statement[]) => readonly Line[]
  /** The writes must have no effect. */
  readonly undoes?: true
  /** Each write is a transaction of its own, so one may fail without affecting the others. */
  readonly commitsEach?: true
  /** It sends each statement unchanged, so it also suits COPY. */
  readonly isPlain?: true
  /** It relies on rows that only its combination writes, or on writes that cannot fail. */
  readonly needsOwnRows?: true
  /** The statements that it cannot send. */
  readonly excludes?: RegExp
}

const FAILURE = expectError('conversion', "SELECT CAST(x AS INTEGER) FROM (VALUES ('no')) AS f(x)")

/** The contexts for any statement. */
export const CONTEXTS = listEntries<Context>({
  autocommit: { isCommon: true, isPlain: true, commitsEach: true, send: (all) => all.map(inline) },
  'committed transaction': { ...enclose('BEGIN', 'COMMIT'), isCommon: true },
  rollback: { ...enclose('BEGIN', 'ROLLBACK'), isCommon: true, undoes: true },
  'failed transaction': { ...enclose('BEGIN', FAILURE, 'COMMIT'), undoes: true },
  'another node': {
    needsOwnRows: true,
    isCommon: true,
    isPlain: true,
    commitsEach: true,
    needs: ['multi-session'],
    send: (all) => [
      ...all.slice(0, -1).map(inline),
      ...sendIn('peer', ...all.slice(-1).map(inline)),
    ],
  },
  parameters: {
    isCommon: true,
    commitsEach: true,
    send: (all) => all.map((one) => ({ ...one, delivery: 'extended' })),
  },
  // A server that routes a query by its first word takes this for a read.
  batch: { isCommon: true, send: (all) => [join('SELECT 1 AS i', ...all)] },
  'transaction in a batch': {
    needsOwnRows: true,
    needs: ['transactions'],
    send: (all) => [join('BEGIN', ...all, 'COMMIT')],
  },
})

/** These suit only writes of rows. */
export const ROW_CONTEXTS = listEntries<Context>({
  'START TRANSACTION and END': enclose('START TRANSACTION', 'END'),
  'ABORT after a batch': {
    needs: ['transactions'],
    undoes: true,
    send: (all) => [join('BEGIN', ...all), 'ABORT'],
  },
  disconnect: {
    needsOwnRows: true,
    needs: ['transactions', 'multi-session'],
    isPlain: true,
    undoes: true,
    send: (all) => [...sendIn('b', 'BEGIN', ...all.map(inline)), ...reconnect('b')],
  },
  pipeline: { send: (all) => [{ ...join(...all, 'SELECT 1 AS i'), delivery: 'pipeline' }] },
  'binary parameters in a transaction': {
    needs: ['transactions', 'binary-parameters'],
    send: (all) => ['BEGIN', ...all.map(prepareWithBinaryParameters), 'COMMIT'],
  },
  // DuckDB 1.5 cannot prepare a MERGE in SQL, and PostgreSQL 15 has no MERGE with RETURNING.
  'PREPARE and EXECUTE': { excludes: /^MERGE/, send: (all) => all.flatMap(prepareInSql) },
  RETURNING: {
    ...rewrite((sql) => `${sql} RETURNING k, v, n`),
    isCommon: true,
    needs: ['returning'],
    excludes: /^MERGE/,
  },
  WITH: rewrite((sql) => `WITH unused AS (SELECT 1) ${sql}`),
  'EXPLAIN ANALYZE': {
    needs: DUCKDB,
    send: (all) => all.map((one) => allowRejection(`EXPLAIN ANALYZE ${inline(one).sql}`)),
  },
})

export function selectContexts(...names: readonly string[]): readonly Named<Context>[] {
  return CONTEXTS.filter(({ name }) => names.includes(name))
}

/** Returns undefined if the context cannot send these writes. */
export function sendInContext(
  context: Context,
  writes: readonly Write[],
): readonly Line[] | undefined {
  const all = writes.map(toStatement)
  const canSend = ({ sql, expect, copyData }: Statement): boolean | undefined =>
    (expect === 'ok' || context.commitsEach) &&
    (!copyData || context.isPlain) &&
    !context.excludes?.test(sql)
  return all.every(canSend) ? context.send(all) : undefined
}

function enclose(begin: string, ...end: readonly Line[]): Context {
  return {
    needs: ['transactions'],
    isPlain: true,
    send: (all) => [begin, ...all.map(inline), ...end],
  }
}

function rewrite(change: (sql: string) => string): Context {
  return {
    commitsEach: true,
    send: (all) => all.map((one) => inline({ ...one, sql: change(one.sql) })),
  }
}

function join(...all: readonly Write[]): Statement {
  return toStatement(all.map((one) => inline(one).sql).join('; '))
}

function prepareWithBinaryParameters(one: Statement): Statement {
  return { ...one, delivery: 'prepared', wire: { parameters: 'binary' } }
}

function prepareInSql({ sql, params }: Statement, at: number): readonly Line[] {
  const typed = sql.replaceAll(
    /\$(\d+)/g,
    (whole, number) => `${whole}::${params[number - 1]?.type}`,
  )
  const values = params.map(printLiteral).join(', ')
  return [`PREPARE p${at}# AS ${typed}`, `EXECUTE p${at}#(${values})`].map(allowRejection)
}
