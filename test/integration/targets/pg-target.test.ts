import { mkdtempSync, rmSync } from 'node:fs'
import { type AddressInfo, connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import pg from 'pg'
import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import { TargetLost } from '../../../src/core/errors.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { type Statement, statement } from '../../../src/core/statement.js'
import type { Session } from '../../../src/core/target.js'
import { UNPROTECTED } from '../../../src/targets/containment/rules.js'
import { openDuckDBTarget } from '../../../src/targets/duckdb/duckdb-target.js'
import { openPgTarget } from '../../../src/targets/postgres-protocol/open-pg-target.js'
import type { PgTargetOptions } from '../../../src/targets/postgres-protocol/pg-target-options.js'
import { parsePgUrl } from '../../../src/targets/postgres-protocol/settings/connection-settings.js'
import { lab } from '../../../src/targets/profile/lab.js'
import { unrulyServer } from '../../e2e/unruly-server.js'
import { startServer } from '../../unit/targets/lab-server.js'

const LIMITS = { timeoutMs: 30_000 }
const ENDLESS = 'SELECT count(*) FROM range(1000000000000) a, range(1000000) b'
const SCOPE = { schema: 'goldeneye_1' }

const directory = mkdtempSync(join(tmpdir(), 'goldeneye-pg-'))
afterAll(() => rmSync(directory, { recursive: true, force: true }))

async function openTarget(port: number, more: Partial<PgTargetOptions> = {}) {
  const target = await openPgTarget({
    name: 'subject',
    endpoints: parsePgUrl(`postgres://u@127.0.0.1:${port}/lab`, { environment: {} }),
    profile: 'generic',
    files: { kind: 'shared', directory: directory },
    ...more,
  })
  onTestFinished(() => target.close())
  return target
}

/** The names of goldeneye's schemas and databases on a server. */
async function ownNames(port: number): Promise<readonly unknown[]> {
  const client = new pg.Client({ host: '127.0.0.1', port, user: 'u', database: 'lab' })
  await client.connect()
  const { rows } = await client.query(`SELECT schema_name AS name FROM duckdb_schemas()
UNION ALL SELECT database_name FROM duckdb_databases() ORDER BY 1`)
  await client.end()
  return rows.map(({ name }) => name).filter((name) => name.startsWith('goldeneye_'))
}

/** Starts a server, connects a target, and opens a session in a fresh scope. */
async function freshSession() {
  const server = await startServer()
  const target = await openTarget(server.port)
  await target.reset(SCOPE)
  return { server, target, session: await target.open('any', SCOPE) }
}

async function send(session: Session, sql: string, more: Partial<Statement> = {}) {
  return session.send(statement(sql, more), LIMITS)
}

const shape = (outcome: Outcome): unknown => {
  if (outcome.kind === 'rows') return outcome.rows
  if (outcome.kind === 'error') return outcome.errorClass
  if (outcome.kind === 'violation') return outcome.what
  return outcome.kind === 'done' ? outcome.affected : outcome.reason
}

/** In DuckDB 1.5.6, the last of these causes an internal error that invalidates the database. */
const INVALIDATING = [
  'CREATE TABLE t (v VARIANT)',
  'INSERT INTO t VALUES (1)',
  'INSERT INTO t VALUES (2)',
  'ALTER TABLE t ADD COLUMN l INTEGER[] DEFAULT [0]',
]

test('probes an unknown endpoint and leaves nothing behind', async () => {
  const { port } = await startServer()
  const target = await openTarget(port)
  expect([...target.profile.capabilities].sort()).toEqual([...lab.capabilities].sort())
  expect(target.profile.batches).toBe('each')
  expect(target.profile.statusAfterError).toBe('duckdb')
  expect(await ownNames(port)).toEqual([])
})

describe('a statement', () => {
  test('keeps the results, tags and counts that precede an error', async () => {
    const { session } = await freshSession()
    const { outcomes, status } = await send(
      session,
      "CREATE TABLE t (a INTEGER); INSERT INTO t VALUES (1), (NULL); SELECT a FROM t ORDER BY a; SELECT 'x'::INTEGER; SELECT 2",
    )
    expect(outcomes.map(shape)).toEqual([undefined, 2, [['1'], [null]], 'conversion'])
    expect(outcomes[2]).toMatchObject({
      tag: 'SELECT',
      columns: [{ name: 'a', type: { oid: 23 } }],
    })
    expect(outcomes[3]).toMatchObject({ sqlstate: '22P02' })
    expect(status).toBe('I')
  })

  test.each(['extended', 'prepared'] as const)('takes parameters when %s', async (delivery) => {
    const { session } = await freshSession()
    const params = [
      { type: 'TINYINT', text: '5' },
      { type: 'BLOB', text: '\\xAAb' },
      { type: 'VARCHAR', text: null },
    ]
    const sql = 'SELECT $1::TINYINT, $2::BLOB, $3::VARCHAR'
    for (let i = 0; i < 2; i += 1) {
      const { outcomes } = await send(session, sql, { params, delivery })
      expect(outcomes.map(shape)).toEqual([[['5', '\\xaa62', null]]])
    }
  })

  test('reports the transaction status from the endpoint', async () => {
    const { session } = await freshSession()
    expect((await send(session, 'BEGIN')).status).toBe('T')
    expect((await send(session, 'SELECT nothing')).status).toBe('T')
    expect((await send(session, "SELECT 'x'::INTEGER")).status).toBe('E')
    expect((await send(session, 'ROLLBACK')).status).toBe('I')
  })

  test('is never sent if it contains a NUL', async () => {
    const { session } = await freshSession()
    expect((await send(session, "SELECT 'a\0b'")).outcomes.map(shape)).toEqual(['parser'])
    expect((await send(session, 'SELECT 1')).outcomes.map(shape)).toEqual([[['1']]])
  })

  test('is canceled on timeout, and its session stays usable', async () => {
    const { session } = await freshSession()
    const { outcomes, status } = await session.send(statement(ENDLESS), { timeoutMs: 50 })
    expect(outcomes.map(shape)).toEqual(['timeout'])
    expect(status).toBe('I')
    expect((await send(session, 'SELECT 1')).outcomes.map(shape)).toEqual([[['1']]])
  })

  test('does not time out until its node is no longer paused', async () => {
    const { session } = await freshSession()
    let pausedTicks = 50
    const limits = { timeoutMs: 50, isNodePaused: () => pausedTicks-- > 0 }
    const { outcomes } = await session.send(statement(ENDLESS), limits)
    expect(outcomes.map(shape)).toEqual(['timeout'])
    expect(pausedTicks).toBeLessThan(0)
  })

  test("is canceled at the run's deadline without blaming the endpoint", async () => {
    const { session } = await freshSession()
    const signal = AbortSignal.timeout(50)
    const { outcomes } = await session.send(statement(ENDLESS), { ...LIMITS, signal })
    const detail = 'no answer before the time of the run was over; cancelled'
    expect(outcomes).toEqual([{ kind: 'unknown', reason: 'timeout', detail, isCut: true }])
  })
})

test('the state matches the reference after the same statements, and differs after different ones', async () => {
  const { target, session } = await freshSession()
  const reference = await openDuckDBTarget({ name: 'reference', directory, threads: 1 })
  onTestFinished(() => reference.close())
  await reference.reset(SCOPE)
  const twin = await reference.open('any', SCOPE)
  const sql = `CREATE TABLE t (a DOUBLE PRIMARY KEY, b VARCHAR[]); INSERT INTO t VALUES ('-0.0', ['x', NULL]);
    ATTACH ':memory:' AS \${db:lake}; CREATE TABLE \${db:lake}.k AS SELECT 1 AS a; CREATE SCHEMA \${schema:more};
    CREATE VIEW v AS FROM t; CREATE SEQUENCE s; CREATE MACRO m(x) AS x + 1; CREATE TYPE mood AS ENUM ('a')`
  await send(session, sql)
  await send(twin, sql)
  const objects = async () =>
    Promise.all(
      [target, reference].map(async (side) => {
        const [report] = await side.state(SCOPE)
        return report?.kind === 'state' ? [...report.objects] : report
      }),
    )
  const [subjectState, referenceState] = await objects()
  expect(subjectState).toEqual(referenceState)
  expect(subjectState).toHaveLength(15)
  await send(twin, 'UPDATE t SET a = 0.0')
  const [unchanged, changed] = await objects()
  expect(unchanged).toEqual(subjectState)
  expect(changed).not.toEqual(referenceState)
})

test("detects DuckDB's types even if sending them makes the server disconnect", async () => {
  const server = await unrulyServer({ does: 'hangs up', at: /(?:HUGEINT|UTINYINT|\]\})\0/ })
  const { profile } = await openTarget(server.port)
  expect([profile.capabilities.has('duckdb-types'), server.times]).toEqual([true, 0])
})

test('reads the state from a server that recognizes a query only by its first word', async () => {
  const server = await unrulyServer({ does: 'hangs up', at: /^Q.{4}\s/s })
  const target = await openTarget(server.port)
  await target.reset(SCOPE)
  await send(await target.open('any', SCOPE), 'CREATE TABLE t (i INT); CREATE TABLE u (i INT)')
  expect(await target.state(SCOPE)).toMatchObject([{ kind: 'state' }])
})

describe('cleanup', () => {
  test('drops the scope and the objects named after it, and nothing else', async () => {
    const { server, target, session } = await freshSession()
    const somebody = await openTarget(server.port, { containment: UNPROTECTED })
    const beside = await somebody.open('any', SCOPE)
    await send(beside, 'CREATE SCHEMA not_ours; CREATE SCHEMA goldeneye_10')
    await send(session, "CREATE SCHEMA ${schema:x}; ATTACH ':memory:' AS ${db:y}; BEGIN")
    await target.clean(SCOPE)
    expect(target.leftovers).toEqual([])
    await target.reset(SCOPE)
    const again = await target.open('any', SCOPE)
    const { outcomes } = await send(
      again,
      "SELECT schema_name FROM duckdb_schemas() WHERE NOT internal AND schema_name <> 'main' UNION ALL SELECT database_name FROM duckdb_databases() WHERE database_name = 'goldeneye_1_y' ORDER BY 1",
    )
    expect(outcomes.map(shape)).toEqual([[['${schema}'], ['goldeneye_10'], ['not_ours']]])
  })

  test("never drops a schema without goldeneye's prefix", async () => {
    const { port } = await startServer()
    const target = await openTarget(port)
    await expect(target.reset({ schema: 'public' })).rejects.toThrow('not ours')
    await expect(target.clean({ schema: 'public' })).rejects.toThrow('not ours')
  })
})

test('a stopped server causes unknown outcomes and then a lost target', async () => {
  const { server, target, session } = await freshSession()
  const running = send(session, ENDLESS)
  await server.stop()
  expect((await running).outcomes.map(shape)).toEqual(['connection-lost'])
  expect((await send(session, 'SELECT 1')).outcomes.map(shape)).toEqual(['connection-lost'])
  expect(await target.state(SCOPE)).toMatchObject([{ kind: 'unavailable' }])
  const late = await target.open('any', SCOPE)
  expect((await send(late, 'SELECT 1')).outcomes.map(shape)).toEqual(['connection-lost'])
  await expect(target.reset(SCOPE)).rejects.toThrow(TargetLost)
})

/** Starts a relay that drops the connection once, when the server responds to this SQL. Returns its port. */
async function losingAnswerTo(text: string, port: number): Promise<number> {
  let isLost = false
  const relay = createServer((client) => {
    const server = connect(port, '127.0.0.1')
    for (const socket of [client, server]) socket.on('error', () => undefined)
    client.on('data', (chunk) => {
      if (isLost || !chunk.includes(text)) return
      isLost = true
      server.unpipe(client)
      server.once('data', () => client.destroy()).resume()
    })
    client.on('close', () => server.destroy())
    client.pipe(server).pipe(client)
  })
  await new Promise<void>((resolve) => relay.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void relay.close())
  return (relay.address() as AddressInfo).port
}

describe("a scope's schema", () => {
  test('is used and dropped even if the response to CREATE SCHEMA was lost', async () => {
    const { port } = await startServer()
    const target = await openTarget(await losingAnswerTo(`CREATE SCHEMA "${SCOPE.schema}"`, port))
    await target.reset(SCOPE)
    const session = await target.open('any', SCOPE)
    const { outcomes } = await send(session, 'SELECT current_schema()')
    expect(outcomes.map(shape)).toEqual([[['${schema}']]])
    await target.clean(SCOPE)
    expect(await ownNames(port)).toEqual([])
  })

  test('is not a leftover if only the response to DROP SCHEMA was lost', async () => {
    const { port } = await startServer()
    const target = await openTarget(await losingAnswerTo(`DROP SCHEMA "${SCOPE.schema}"`, port))
    await target.reset(SCOPE)
    await target.clean(SCOPE)
    expect([target.leftovers, await ownNames(port)]).toEqual([[], []])
  })

  test('is dropped at the end if cleanup after its case failed', async () => {
    const { port } = await startServer()
    const target = await openTarget(await losingAnswerTo("SELECT 'DETACH'", port))
    await target.reset(SCOPE)
    await target.clean(SCOPE)
    expect(target.leftovers).toHaveLength(1)
    await target.close()
    expect([target.leftovers, await ownNames(port)]).toEqual([[], []])
  })

  test('is dropped at the end if it reappears, as after a ROLLBACK on a pooled connection', async () => {
    const { port } = await startServer()
    const [target, other] = [await openTarget(port), await openTarget(port)]
    await target.reset(SCOPE)
    await target.clean(SCOPE)
    await other.reset(SCOPE)
    await other.reset({ schema: `${SCOPE.schema}0` })
    await target.close()
    expect([target.leftovers, await ownNames(port)]).toEqual([[], [`${SCOPE.schema}0`]])
  })

  test('is reported as a leftover if the final check gets no response', async () => {
    const server = await startServer()
    const target = await openTarget(server.port)
    await target.reset(SCOPE)
    await target.clean(SCOPE)
    await server.stop()
    expect(target.leftovers).toEqual([])
    await target.close()
    expect(target.leftovers).toHaveLength(1)
  })

  test('is never taken over from another client, even on retry', async () => {
    const { server } = await freshSession()
    const other = await openTarget(server.port)
    await expect(other.reset(SCOPE)).rejects.toThrow('already exists')
    await expect(other.reset(SCOPE)).rejects.toThrow('already exists')
  })
})

test('sessions go to the nodes that the plan chose', async () => {
  const ports = [(await startServer()).port, (await startServer()).port, (await startServer()).port]
  const hosts = ports.map((port) => `127.0.0.1:${port}`)
  const endpoints = parsePgUrl(`postgres://u@${hosts.join(',')}/lab`, { environment: {} })
  const leaderQuery = "SELECT current_setting('threads')::INTEGER < 0"
  const { generic } = await import('../../../src/targets/profile/generic.js')
  const profile = { ...generic, name: 'three', reads: 'linearizable' as const, leaderQuery }
  const target = await openTarget(1, { endpoints, profile })
  const nodeOf = async (node: Parameters<typeof target.open>[0]) => {
    const session = await target.open(node, SCOPE)
    return (session as unknown as { node: string }).node
  }
  expect(await nodeOf(2)).toBe(hosts[2])
  expect(await nodeOf('leader')).toBe(hosts[0])
  expect([await nodeOf('follower'), await nodeOf('follower')].sort()).toEqual(hosts.slice(1).sort())
})

describe("an internal error in the server's DuckDB", () => {
  test('is a crash if it invalidates the database, and later statements are not blamed', async () => {
    const { target, session } = await freshSession()
    const other = await target.open('any', SCOPE)
    for (const sql of INVALIDATING.slice(0, -1)) await send(session, sql)
    const { outcomes } = await send(session, INVALIDATING.at(-1) ?? '')
    const crash = { kind: 'unknown', reason: 'crash', isInvalidated: true }
    const by = expect.stringMatching(/^its database was invalidated by INTERNAL Error: [^\n]+$/)
    expect(outcomes).toEqual([{ ...crash, detail: by }])
    const lost = { ...crash, isSent: false, detail: expect.stringContaining('answers nothing') }
    for (const one of [session, other])
      expect((await send(one, 'SELECT 1')).outcomes).toEqual([lost])
    await expect(target.reset({ schema: 'goldeneye_2' })).rejects.toThrow(/answers nothing until/)
  })

  test('is an ordinary error if the database keeps working', async () => {
    const { session } = await freshSession()
    await send(session, 'CREATE SEQUENCE s')
    const { outcomes } = await send(session, 'ALTER SEQUENCE s OWNED BY a.b.c')
    expect(outcomes.map(shape)).toEqual(['internal'])
    expect((await send(session, 'SELECT 1')).outcomes.map(shape)).toEqual([[['1']]])
  })
})
