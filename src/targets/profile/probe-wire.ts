import { type Outcome, readLeniently } from '../../core/outcome.js'
import type { Capability } from '../../core/profile.js'
import { type CopyData, type Statement, statement } from '../../core/statement.js'
import { copyRows } from '../../wire/client/copy-writer.js'
import { getFirstCell } from '../first-cell.js'
import type { ProfileProbeConnection } from './probe-connection.js'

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
  const lastOf = async (question: Statement, timeoutMs?: number) =>
    readLeniently((await session.ask(question, timeoutMs)).outcomes.at(-1))
  // DuckDB would need a minute for PostgreSQL's step count, and might block other clients meanwhile.
  const long = slow(isPostgres ? POSTGRES_STEPS : DUCKDB_STEPS)
  const cancelled = statement(long, { wire: { cancelAfterMs: CANCEL_AFTER_MS } })
  return new Map([
    ['binary-results', isBinary258(await lastOf(BINARY_RESULT))],
    ['binary-parameters', getFirstCell(await lastOf(BINARY_PARAMETER)) === '258'],
    ['portals', countResultRows(await lastOf(TWO_PAGES)) === 2],
    ['copy-to-stdout', countResultRows(await lastOf(COPY)) === 1],
    ['copy-binary', getFirstCell(await lastOf(BINARY_COPY)) === BINARY_258],
    ['cancel', session.skipsCancel || isInterrupt(await lastOf(cancelled, CANCEL_TIMEOUT_MS))],
  ])
}

/** A server that does not request the data from the client may block on its own stdin. */
const COPY_TIMEOUT_MS = 2000

/** Probes COPY FROM STDIN in text and binary format, on a table with one INTEGER column. */
export async function probeCopyCapabilities(
  session: ProfileProbeConnection,
  table: string,
): Promise<ReadonlyMap<Capability, boolean>> {
  const copies = async (options: string, copyData: CopyData) => {
    const copy = statement(`COPY ${table} FROM STDIN${options}`, { copyData })
    const last = (await session.ask(copy, COPY_TIMEOUT_MS)).outcomes.at(-1)
    return last?.kind === 'done' && Number(last.affected) === 1
  }
  const isSupported = await copies('', { text: '4\n' })
  const five = [{ type: 'INTEGER', text: '5' }]
  return new Map([
    ['copy-from-stdin', isSupported],
    [
      'copy-from-stdin-binary',
      isSupported && (await copies(' (FORMAT binary)', copyRows('binary', [five]))),
    ],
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

function isBinary258(outcome: Outcome | undefined): boolean {
  return getFirstCell(outcome) === BINARY_258
}

function countResultRows(outcome: Outcome | undefined): number | undefined {
  return outcome?.kind === 'rows' ? outcome.rows.length : undefined
}

function isInterrupt(outcome: Outcome | undefined): boolean {
  return outcome?.kind === 'error' && outcome.errorClass === 'interrupt'
}
