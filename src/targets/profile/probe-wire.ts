import type { Failure, Outcome } from '../../core/outcome.js'
import type { Capability } from '../../core/profile.js'
import { type CopyData, type Statement, statement } from '../../core/statement.js'
import { copyRows } from '../../wire/client/copy-writer.js'
import { getFirstCell } from '../first-cell.js'
import { type Ask, hasFeature, type ProfileProbeConnection } from './probe-connection.js'

/**
 * A query that no optimizer can shorten and that runs longer than CANCEL_AFTER_MS. An endpoint that
 * cannot cancel runs it to the end.
 */
const slow = (steps: number) =>
  `WITH RECURSIVE t(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM t WHERE n < ${steps}) SELECT count(*) FROM t`
const DUCKDB_STEPS = 20_000
const POSTGRES_STEPS = 1_000_000
const CANCEL_AFTER_MS = 50
/** An endpoint that has not stopped after this time does not support cancellation. */
const CANCEL_TIMEOUT_MS = 1000

/** Probes protocol features with six statements. The last one may kill the connection. */
export async function probeWireCapabilities(
  session: ProfileProbeConnection,
  isPostgres: boolean,
): Promise<ReadonlyMap<Capability, boolean>> {
  const returns = (sent: Statement, isRight: (outcome: Outcome | undefined) => boolean) =>
    hasFeature(session, async (ask) => isRight((await ask(sent)).last))
  const isBinary258 = (outcome: Outcome | undefined) => getFirstCell(outcome) === BINARY_258
  return new Map([
    ['binary-results', await returns(BINARY_RESULT, isBinary258)],
    ['binary-parameters', await returns(BINARY_PARAMETER, (one) => getFirstCell(one) === '258')],
    ['portals', await returns(TWO_PAGES, (one) => countResultRows(one) === 2)],
    ['copy-to-stdout', await returns(COPY, (one) => countResultRows(one) === 1)],
    ['copy-binary', await returns(BINARY_COPY, isBinary258)],
    [
      'cancel',
      session.skipsCancel || (await hasFeature(session, (ask) => cancels(ask, isPostgres))),
    ],
  ])
}

async function cancels(ask: Ask, isPostgres: boolean): Promise<boolean> {
  // DuckDB would need a minute for PostgreSQL's step count, and might block other clients meanwhile.
  const long = slow(isPostgres ? POSTGRES_STEPS : DUCKDB_STEPS)
  const canceled = statement(long, { wire: { cancelAfterMs: CANCEL_AFTER_MS } })
  const { last } = await ask(canceled, { timeoutMs: CANCEL_TIMEOUT_MS, expects: namesCancel })
  return last?.kind === 'error' && last.errorClass === 'interrupt'
}

function namesCancel({ errorClass, message }: Failure): boolean {
  return errorClass === 'interrupt' || /cancel|interrupt/i.test(message)
}

/** Probes COPY FROM STDIN in text and binary format, on a table with one INTEGER column. */
export async function probeCopyCapabilities(
  session: ProfileProbeConnection,
  table: string,
  nextKey: () => number,
): Promise<ReadonlyMap<Capability, boolean>> {
  const copies = (options: string, buildData: (key: string) => CopyData) =>
    hasFeature(session, async (ask) => {
      const copyData = buildData(String(nextKey()))
      const { last } = await ask(statement(`COPY ${table} FROM STDIN${options}`, { copyData }))
      return last?.kind === 'done' && Number(last.affected) === 1
    })
  const isSupported = await copies('', (key) => ({ text: `${key}\n` }))
  const toBinary = (text: string) => copyRows('binary', [[{ type: 'INTEGER', text }]])
  return new Map([
    ['copy-from-stdin', isSupported],
    ['copy-from-stdin-binary', isSupported && (await copies(' (FORMAT binary)', toBinary))],
  ])
}

const BINARY_RESULT = statement('SELECT CAST(258 AS INTEGER) AS a', {
  delivery: 'extended',
  wire: { results: 'binary' },
})
const BINARY_PARAMETER = statement('SELECT CAST($1 AS INTEGER) AS a', {
  delivery: 'extended',
  params: [{ type: 'INTEGER', text: '258' }],
  wire: { parameters: 'binary' },
})
const TWO_PAGES = statement('SELECT 1 AS a UNION ALL SELECT 2', {
  delivery: 'extended',
  wire: { fetchRows: 1 },
})
const COPY = statement('SELECT 1 AS a', { delivery: 'copy' })
const BINARY_COPY = statement('SELECT CAST(258 AS INTEGER) AS a', {
  delivery: 'copy',
  wire: { results: 'binary' },
})

const BINARY_258 = '\u0000\u0000\u0001\u0002'

function countResultRows(outcome: Outcome | undefined): number | undefined {
  return outcome?.kind === 'rows' ? outcome.rows.length : undefined
}
