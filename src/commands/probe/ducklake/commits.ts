import { setTimeout as pause } from 'node:timers/promises'
import { isToldToRetry, RACE_SQLSTATES, RETRY_WORDS } from '../../../core/error-class.js'
import { isSuccess, type Outcome } from '../../../core/outcome.js'
import { quoteString } from '../../../sql/identifiers.js'
import { summarizeOutcome } from '../session.js'
import type { Clients, DuckLakeRequirement } from './requirement.js'

export async function checkCommitRequirements(
  clients: Clients,
): Promise<readonly DuckLakeRequirement[]> {
  return [
    ...(await checkCommitRaces(clients)),
    await checkRepeatableRead(clients),
    await checkFailedBatch(clients),
    await checkFailedCommit(clients),
    await checkMissingTable(clients),
    await checkStableNow(clients),
    await checkQuotedNumber(clients),
    await checkNames(clients),
  ]
}

function toRequirement(
  what: string,
  consequence: string,
  isThere: boolean,
  seen: string,
): DuckLakeRequirement {
  return { group: 'commits', what, consequence, state: isThere ? 'there' : 'missing', seen }
}

/** After this time, a writer that conflicts on a key is assumed to be blocked. */
const BEGINS_TO_WAIT_MS = 300

/** Two clients write the same snapshot id: once after the other has committed, and once before either commits. */
async function checkCommitRaces(clients: Clients): Promise<readonly DuckLakeRequirement[]> {
  const losers = [await writeAfterCommit(clients), await writeConcurrently(clients)]
  const rowsOf = async (table: string) => {
    const count = (id: number) => `SELECT COUNT(*) FROM ${table} WHERE snapshot_id = ${id}`
    return [await clients.a.cell(count(1)), await clients.a.cell(count(2))]
  }
  const [kept, strays] = [await rowsOf('ge_snapshot'), await rowsOf('ge_change')]
  const isOne = (count: string | undefined) => count === '1'
  const answers = losers.map(summarizeOutcome).join('; ')
  const errors = losers.flatMap((one) => (one.kind === 'error' ? [one] : []))
  const areAll = (test: (error: (typeof errors)[number]) => boolean) =>
    errors.length === losers.length && errors.every(test)
  return [
    toRequirement(
      'primary keys are enforced, so only one of two conflicting commits wins',
      'two clients can commit the same snapshot id, which corrupts the catalog',
      kept.every(isOne) && !losers.some(isSuccess),
      `${kept.join(' and ')} rows with the same id; the second writer got: ${answers}`,
    ),
    toRequirement(
      'the losing commit leaves no rows behind',
      'the rows of a failed commit remain, and are duplicated when the client retries',
      strays.every(isOne),
      `${strays.join(' and ')} rows from a single commit`,
    ),
    toRequirement(
      `the error of the losing commit contains one of the words ${RETRY_WORDS.join(', ')}`,
      'the client does not retry: its user gets the error, and the commit is lost',
      areAll(({ message }) => isToldToRetry(message)),
      answers,
    ),
    toRequirement(
      `the error of the losing commit has SQLSTATE ${[...RACE_SQLSTATES].join(' or ')}`,
      'drivers and proxies that check the SQLSTATE do not retry; a DuckLake client checks only the message',
      areAll(({ sqlstate }) => RACE_SQLSTATES.has(sqlstate)),
      answers,
    ),
  ]
}

const LATEST = 'SELECT MAX(snapshot_id) FROM ge_snapshot'

function commitOf(id: number, author: string): readonly string[] {
  return [
    `INSERT INTO ge_change VALUES (${id}, '${author}')`,
    `INSERT INTO ge_snapshot VALUES (${id}, 0)`,
  ]
}

/** The second client writes after the first has committed, in a transaction that does not see that commit. */
async function writeAfterCommit({ a, b, begin }: Clients): Promise<Outcome> {
  await a.ask(begin, LATEST)
  await b.ask(begin, LATEST)
  await a.ask(...commitOf(1, 'a'), 'COMMIT')
  const lost = await b.ask(...commitOf(1, 'b'), 'COMMIT')
  await b.ask('ROLLBACK')
  return lost
}

/**
 * Both clients write, then both commit. If writers of a key block each other, the second waits for
 * the first commit.
 */
async function writeConcurrently({ a, b, begin }: Clients): Promise<Outcome> {
  await a.ask(begin, LATEST)
  await b.ask(begin, LATEST)
  await a.ask(...commitOf(2, 'a'))
  const writing = b.ask(...commitOf(2, 'b'))
  await Promise.race([writing, pause(BEGINS_TO_WAIT_MS)])
  await a.ask('COMMIT')
  const written = await writing
  const lost = isSuccess(written) ? await b.ask('COMMIT') : written
  await b.ask('ROLLBACK')
  return lost
}

async function checkRepeatableRead({ a, b, begin }: Clients): Promise<DuckLakeRequirement> {
  const count = 'SELECT COUNT(*) FROM ge_change'
  await a.ask(begin)
  const before = await a.cell(count)
  await b.ask("INSERT INTO ge_change VALUES (100, 'b')")
  const after = await a.cell(count)
  await a.ask('COMMIT')
  return toRequirement(
    'a transaction reads a consistent state of the catalog',
    'a client reads its catalog at one snapshot and its files at another',
    before !== undefined && before === after,
    `${before} rows, then ${after}`,
  )
}

async function checkFailedBatch({ a, b, begin }: Clients): Promise<DuckLakeRequirement> {
  await a.ask(begin)
  const text = [
    'CREATE TABLE ge_inlined (row_id BIGINT)',
    "INSERT INTO ge_change VALUES (200, 'a')",
    'INSERT INTO ge_snapshot VALUES (300, 0)',
    'INSERT INTO ge_snapshot VALUES (300, 0)',
  ].join(';')
  const failed = await a.ask(text)
  await a.ask('ROLLBACK')
  const rows = await b.cell('SELECT COUNT(*) FROM ge_change WHERE snapshot_id = 200')
  const table = await b.ask('SELECT row_id FROM ge_inlined')
  return toRequirement(
    'a batch that fails leaves neither rows nor tables',
    'part of a commit stays in the catalog, under a snapshot that does not exist',
    rows === '0' && table.kind === 'error' && !isSuccess(failed),
    `${summarizeOutcome(failed)}; ${rows} rows are left, and the table ${isSuccess(table) ? 'exists' : 'does not exist'}`,
  )
}

async function checkFailedCommit({ a, begin }: Clients): Promise<DuckLakeRequirement> {
  const insert = 'INSERT INTO ge_snapshot VALUES (400, 0)'
  await a.ask(begin, insert, insert)
  const end = await a.ask('COMMIT')
  await a.ask('ROLLBACK')
  const rows = await a.cell('SELECT COUNT(*) FROM ge_snapshot WHERE snapshot_id = 400')
  const tag = end.kind === 'done' ? (end.tag ?? 'no tag') : summarizeOutcome(end)
  const isHonest = end.kind === 'error' || (end.kind === 'done' && end.tag !== 'COMMIT')
  return toRequirement(
    'COMMIT of a failed transaction is not reported as successful',
    'a client treats a rolled-back transaction as committed',
    isHonest && rows === '0',
    `${tag}; ${rows} of its rows exist`,
  )
}

async function checkMissingTable({ a, begin }: Clients): Promise<DuckLakeRequirement> {
  await a.ask(begin)
  const { status } = await a.reply('SELECT NULL FROM ge_missing LIMIT 1')
  const next = await a.ask('SELECT 1')
  await a.ask('ROLLBACK')
  const isAlive = isSuccess(next)
  const found = toRequirement(
    'querying a missing table',
    'clients cannot tell whether the transaction is usable: with a DuckDB catalog they continue in it, with PostgreSQL they query pg_catalog instead',
    false,
    `the transaction status is ${status}, but the next statement got: ${summarizeOutcome(next)}`,
  )
  if (isAlive !== (status === 'T')) return found
  const seen = isAlive
    ? 'leaves its transaction usable, as in DuckDB'
    : 'aborts its transaction, as in PostgreSQL'
  return { ...found, state: 'other', seen }
}

async function checkStableNow({ a, begin }: Clients): Promise<DuckLakeRequirement> {
  const insert = (id: number) => `INSERT INTO ge_moment VALUES (${id}, NOW())`
  const made = await a.ask(begin, insert(1), insert(2), 'COMMIT')
  await a.ask('ROLLBACK')
  const moments = await a.cell('SELECT COUNT(DISTINCT moment) FROM ge_moment')
  return toRequirement(
    'NOW() is constant within a transaction',
    'the rows of one commit get different timestamps, so time-based expiry and cleanup remove only part of it',
    moments === '1',
    isSuccess(made) ? `${moments} moments` : summarizeOutcome(made),
  )
}

async function checkQuotedNumber({ a }: Clients): Promise<DuckLakeRequirement> {
  await a.ask('INSERT INTO ge_snapshot VALUES (9, 9), (10, 10)')
  const between = `SELECT COUNT(*) FROM ge_snapshot WHERE "next_id" >= '9' AND "next_id" <= '10'`
  const found = await a.cell(between)
  return toRequirement(
    "a quoted number is compared with BIGINT as a number, '9' < '10'",
    'a client that pushes filters down misses files and tables of every snapshot from 10 on',
    found === '2',
    `${found} of 2 rows are between '9' and '10'`,
  )
}

const NAME = `we'ird "S\u00e9é, a.B`

async function checkNames({ a }: Clients): Promise<DuckLakeRequirement> {
  await a.ask(`INSERT INTO ge_change VALUES (500, ${quoteString(NAME)})`)
  const name = await a.cell('SELECT author FROM ge_change WHERE snapshot_id = 500')
  return toRequirement(
    'names and strings keep their case, quotes and non-ASCII characters',
    'tables and columns cannot be found by the names they were created with',
    name === NAME,
    `${NAME} came back as ${name}`,
  )
}
