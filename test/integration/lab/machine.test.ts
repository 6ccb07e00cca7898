import { afterEach, beforeEach, expect, test } from 'vitest'
import type { EngineResult } from '../../../src/lab/engine.js'
import type { Abort, Entry } from '../../../src/lab/entry.js'
import { type LocalEngine, openLocalEngine } from '../../../src/lab/local-engine.js'
import { Machine, NO_MAJORITY } from '../../../src/lab/machine.js'
import { ReadGate } from '../../../src/lab/read-gate.js'

const LOGIN = { user: 'u', database: 'd' }
const SLOW = 'SELECT count(*) FROM range(10000000) a, range(10000000) b'
let engine: LocalEngine
let machine: Machine
let log: Entry[]

beforeEach(async () => {
  engine = await openLocalEngine({ path: ':memory:' })
})

afterEach(() => engine.close())

/** Starts a machine whose log contains only its own entries. */
function start({ readsEarly = false } = {}): Machine {
  log = []
  const made: Machine = new Machine({
    engine,
    gate: new ReadGate(),
    index: 0,
    log: (entry) => {
      log.push(entry)
      made.push([entry])
    },
    readsEarly: () => readsEarly,
  })
  return made
}

function entryOf(session: string, sql: string) {
  return { kind: 'execute', session, login: LOGIN, sql, parameters: [] } as const
}

function apply(session: string, sql: string): Promise<EngineResult> {
  return machine.submit(entryOf(session, sql))
}

async function rows(session: string, sql: string): Promise<unknown> {
  return (await apply(session, sql)).rows
}

function statusOf(session: string): string | undefined {
  return machine.sessions.get(session)?.engine.status()
}

/** Simulates an interruption of the statement on another node. */
async function abort(session: string, more: Partial<Abort> = {}): Promise<void> {
  machine.push([{ kind: 'abort', session, index: machine.index, undoes: false, ...more }])
  await machine.done
}

test('each session has its own transaction, which ends when the session closes', async () => {
  machine = start()
  await apply('n1.1.', 'CREATE TABLE t (i INT)')
  await apply('n1.1.', 'BEGIN')
  await apply('n1.1.', 'INSERT INTO t VALUES (1)')
  expect(statusOf('n1.1.')).toBe('T')
  expect(await rows('n2.1.', 'FROM t')).toEqual([])
  expect(machine.isQuiet).toBe(false)
  machine.push([{ kind: 'close', sessions: 'n1.' }])
  await machine.done
  expect(machine.isQuiet).toBe(true)
  expect(await rows('n2.1.', 'FROM t')).toEqual([])
})

test('an aborted transaction rejects statements until it ends', async () => {
  machine = start()
  await apply('a', 'CREATE TABLE t (i INT)')
  await apply('a', 'BEGIN')
  await apply('a', 'INSERT INTO t VALUES (1)')
  await abort('a')
  await expect(apply('a', 'INSERT INTO t VALUES (2)')).rejects.toMatchObject({
    errorClass: 'transaction',
  })
  expect((await apply('a', 'COMMIT')).verb).toBe('ROLLBACK')
  expect(await rows('a', 'FROM t')).toEqual([])
})

test('an interrupted statement aborts its transaction on every node', async () => {
  machine = start()
  await apply('a', 'BEGIN')
  const running = apply('a', SLOW)
  const stop = setInterval(() => machine.interrupt('a'), 10)
  await expect(running).rejects.toMatchObject({ errorClass: 'interrupt' })
  clearInterval(stop)
  expect(statusOf('a')).toBe('E')
  expect(log.at(-1)).toEqual({ kind: 'abort', session: 'a', index: 2, undoes: false })
})

test('stops or skips a statement that was interrupted on another node', async () => {
  machine = start()
  const [begin, slow] = [entryOf('a', 'BEGIN'), entryOf('a', SLOW)]
  machine.push([begin, slow])
  await abort('a', { index: 2 })
  expect(statusOf('a')).toBe('E')
  machine.push([entryOf('a', 'ROLLBACK'), begin, slow, { ...ABORT, index: 6 }])
  await machine.done
  expect(statusOf('a')).toBe('E')
})

const ABORT = { kind: 'abort', session: 'a', undoes: false } as const

test.each([
  ['a read', false],
  ['a write', true],
])('after %s is interrupted, every node holds the same row locks', async (_, undoes) => {
  machine = start()
  await apply('a', 'CREATE TABLE t AS SELECT 1 AS i')
  await apply('a', 'BEGIN')
  await apply('a', 'UPDATE t SET i = 2')
  await abort('a', { undoes })
  const other = apply('b', 'UPDATE t SET i = 3')
  if (undoes) await other
  else await expect(other).rejects.toMatchObject({ errorClass: 'transaction' })
  await expect(apply('a', 'SELECT 1')).rejects.toThrow()
  expect((await apply('a', 'COMMIT')).verb).toBe('ROLLBACK')
  expect(await rows('b', 'FROM t')).toEqual([[undoes ? 3 : 1]])
})

test('a database attached in a failed transaction stays until the rollback', async () => {
  machine = start()
  const listed = 'SELECT database_name FROM duckdb_databases() WHERE NOT internal ORDER BY 1'
  await apply('a', 'BEGIN')
  await apply('a', "ATTACH ':memory:' AS m")
  await abort('a')
  expect(await rows('b', listed)).toEqual([['m'], ['memory']])
  await apply('a', 'ROLLBACK')
  expect(await rows('b', listed)).toEqual([['memory']])
})

test("executes another node's entry as many times as it specifies", async () => {
  machine = start()
  await apply('a', 'CREATE TABLE t (i INT)')
  const insert = (i: number) => entryOf('b', `INSERT INTO t VALUES (${i})`)
  machine.push([insert(1), { ...insert(2), times: 0 }, { ...insert(3), times: 2 }])
  expect(await rows('a', 'FROM t')).toEqual([[1], [3], [3]])
})

test('tells the client to retry if its entry is skipped', async () => {
  machine = start()
  const lost = { ...entryOf('a', 'CREATE TABLE t (i INT)'), times: 0 } as const
  await expect(machine.submit(lost)).rejects.toBe(NO_MAJORITY)
})

test('with stale-own-read, a client does not see its own write', async () => {
  machine = start({ readsEarly: true })
  await apply('a', 'CREATE TABLE t (i INT)')
  expect((await apply('a', 'INSERT INTO t VALUES (1)')).affected).toBe(1)
  const read = () => machine.sessions.get('a')?.engine.execute('FROM t', [])
  expect((await read())?.rows).toEqual([])
  await machine.done
  expect((await read())?.rows).toEqual([[1]])
})
