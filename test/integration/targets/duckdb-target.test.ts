import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { UsageError } from '../../../src/core/errors.js'
import type { Outcome } from '../../../src/core/outcome.js'
import { type Statement, statement } from '../../../src/core/statement.js'
import type { Session } from '../../../src/core/target.js'
import { type DuckDBTarget, openDuckDBTarget } from '../../../src/targets/duckdb/duckdb-target.js'
import { INVALIDATING } from '../../unit/invalidating.js'

const LIMITS = { timeoutMs: 30_000 }
/** Crashes the process with a stack overflow, because DuckDB parses nested JSON recursively. */
const DEADLY = "SELECT json_structure(repeat('[', 100000) || repeat(']', 100000))"
const ENDLESS = 'SELECT count(*) FROM range(1000000000000) a, range(1000000) b'

const directory = mkdtempSync(join(tmpdir(), 'goldeneye-duckdb-'))
let target: DuckDBTarget
let scopeCount = 0

beforeAll(async () => {
  target = await openDuckDBTarget({
    name: 'reference',
    directory,
    threads: 1,
    secrets: (name) => (name === 'key' ? 'hunter2' : undefined),
  })
})
afterAll(async () => {
  await target.close()
  rmSync(directory, { recursive: true, force: true })
})

/** Creates a scope and its first session. Both are cleaned up when the test ends. */
async function freshScope() {
  scopeCount += 1
  const scope = { schema: `goldeneye_${scopeCount}` }
  await target.reset(scope)
  onTestFinished(() => target.clean(scope))
  return { scope, session: await target.open('any', scope) }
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

describe('a statement', () => {
  test('runs in every protocol mode even if DuckDB expands it into several', async () => {
    const { session } = await freshScope()
    await send(session, "CREATE TABLE t AS SELECT 'x' AS k, 1 AS v")
    for (const delivery of ['simple', 'extended', 'prepared', 'pipeline'] as const) {
      const reply = await send(session, 'PIVOT t ON k USING sum(v)', { delivery })
      expect(reply.outcomes.map(shape), delivery).toEqual([[['1']]])
    }
  })

  test('returns rows with DuckDB types, row counts and error classes', async () => {
    const { session } = await freshScope()
    const reply = await send(
      session,
      "CREATE TABLE t (a INTEGER); INSERT INTO t VALUES (1), (2); SELECT a FROM t ORDER BY a; SELECT 'x'::INTEGER; SELECT 2",
    )
    expect(reply.outcomes.map(shape)).toEqual([undefined, 2, [['1'], ['2']], 'conversion'])
    expect(reply.outcomes[2]).toMatchObject({ columns: [{ name: 'a', type: { name: 'INTEGER' } }] })
  })

  test('does not run if its batch has a syntax error', async () => {
    const { session } = await freshScope()
    expect((await send(session, 'CREATE TABLE t (a INTEGER); SELEC')).outcomes.map(shape)).toEqual([
      'parser',
    ])
    expect((await send(session, 'FROM t')).outcomes.map(shape)).toEqual(['catalog'])
  })

  test('succeeds if it is empty', async () => {
    const { session } = await freshScope()
    expect((await send(session, ' -- nothing')).outcomes).toEqual([
      { kind: 'done', affected: undefined },
    ])
  })

  test.each(['extended', 'prepared'] as const)(
    'accepts parameters in %s mode',
    async (delivery) => {
      const { session } = await freshScope()
      await send(session, 'CREATE TABLE t (a DECIMAL(9,2), b VARCHAR, c BLOB)')
      const params = [
        { type: 'DECIMAL(9,2)', text: '1.5' },
        { type: 'VARCHAR', text: "it's" },
        { type: 'BLOB', text: '\\xAA' },
      ]
      const insert = 'INSERT INTO t VALUES ($1, $2, $3) RETURNING *'
      for (let i = 0; i < 2; i += 1) {
        const { outcomes } = await send(session, insert, { params, delivery })
        expect(outcomes.map(shape)).toEqual([[['1.50', "it's", '\\xaa']]])
      }
      const bad = [{ type: 'INTEGER', text: 'x' }]
      const { outcomes } = await send(session, 'SELECT $1::INTEGER', { params: bad, delivery })
      expect(outcomes.map(shape)).toEqual(['conversion'])
    },
  )
})

test('returns PostgreSQL’s command tag if it is unambiguous', async () => {
  const { session } = await freshScope()
  const tags: unknown[] = []
  for (const sql of [
    'CREATE OR REPLACE TABLE t (a INTEGER)',
    'CREATE TABLE u AS SELECT 1 AS a',
    'FROM u',
    'START TRANSACTION',
    "SELECT 'x'::INTEGER",
    'END',
  ]) {
    const [outcome] = (await send(session, sql)).outcomes
    tags.push(outcome && 'tag' in outcome ? outcome.tag : outcome?.kind)
  }
  expect(tags).toEqual(['CREATE TABLE', 'done', 'SELECT', 'done', 'error', 'ROLLBACK'])
})

describe('the transaction status', () => {
  test.each([
    ['a parser error', 'SELEC', 'T'],
    ['a binder error', 'SELECT nothing', 'T'],
    ['a catalog error', 'FROM nowhere', 'T'],
    ['a conversion error', "SELECT 'x'::INTEGER", 'E'],
    ['a nested BEGIN', 'BEGIN', 'E'],
  ])('matches DuckDB after %s', async (_, sql, status) => {
    const { session } = await freshScope()
    expect((await send(session, 'BEGIN')).status).toBe('T')
    expect((await send(session, sql)).status).toBe(status)
    expect((await send(session, 'ROLLBACK')).status).toBe('I')
  })

  test('is idle after a failed COMMIT', async () => {
    const { scope, session } = await freshScope()
    const other = await target.open('any', scope)
    await send(session, 'CREATE TABLE t (a INTEGER PRIMARY KEY)')
    for (const one of [session, other]) await send(one, 'BEGIN; INSERT INTO t VALUES (1)')
    expect((await send(session, 'COMMIT')).status).toBe('I')
    const failed = await send(other, 'COMMIT')
    expect(failed.outcomes[0]?.kind).toBe('error')
    expect(failed.status).toBe('I')
    expect((await send(other, 'SELECT 1')).outcomes.map(shape)).toEqual([[['1']]])
  })
})

describe('a scope', () => {
  test('is gone after clean, with its schemas, databases and files', async () => {
    const scope = { schema: 'goldeneye_gone' }
    await target.reset(scope)
    const session = await target.open('any', scope)
    await send(
      session,
      "CREATE SCHEMA ${schema:more}; ATTACH ':memory:' AS ${db:lake}; CREATE TABLE ${db:lake}.t (a INTEGER); COPY (SELECT 1) TO '${dir:out}/x.csv'; BEGIN",
    )
    expect(existsSync(join(directory, 'reference', scope.schema, 'out', 'x.csv'))).toBe(true)
    await target.clean(scope)
    expect(existsSync(join(directory, 'reference', scope.schema))).toBe(false)
    const { session: next } = await freshScope()
    const { outcomes } = await send(
      next,
      "SELECT schema_name FROM duckdb_schemas() WHERE schema_name LIKE 'goldeneye_gone%' UNION ALL SELECT database_name FROM duckdb_databases() WHERE database_name LIKE 'goldeneye_gone%'",
    )
    expect(outcomes.map(shape)).toEqual([[]])
  })

  test('does not see the settings or leftover objects of an earlier scope', async () => {
    const first = { schema: 'goldeneye_first' }
    await target.reset(first)
    const session = await target.open('any', first)
    await send(session, "SET GLOBAL default_null_order = 'NULLS_FIRST'")
    await send(session, 'CREATE TABLE memory.main.left_over (a INTEGER)')
    await send(session, "ATTACH ':memory:' AS left_open")
    await target.clean(first)
    const { session: next } = await freshScope()
    const { outcomes } = await send(
      next,
      "SELECT current_setting('default_null_order'); FROM memory.main.left_over; FROM left_open.t",
    )
    expect(shape(outcomes[0] as Outcome)).toEqual([['NULLS_LAST']])
    expect((await send(next, 'USE left_open')).outcomes.map(shape)).toEqual(['catalog'])
    expect(outcomes[1]).toMatchObject({ kind: 'error' })
  })

  test('cannot detach the main database', async () => {
    const scope = { schema: 'goldeneye_taking' }
    await target.reset(scope)
    const taking = await target.open('any', scope)
    for (const sql of ["ATTACH ':memory:' AS other", 'USE other'])
      expect((await send(taking, sql)).outcomes.map(shape)).toEqual([undefined])
    expect((await send(taking, 'DETACH memory')).outcomes.map(shape)).toEqual(['binder'])
    await target.clean(scope)
    const { session } = await freshScope()
    expect((await send(session, 'CREATE TABLE t (i INT)')).outcomes.map(shape)).toEqual([undefined])
  })

  test('has a state that lists every object and depends on values but not on row order', async () => {
    const { scope, session } = await freshScope()
    await send(session, 'CREATE TABLE t (a DOUBLE PRIMARY KEY, b VARCHAR DEFAULT 1 NOT NULL)')
    await send(session, "INSERT INTO t VALUES (1, 'x'), (2, 'y')")
    await send(session, "ATTACH ':memory:' AS ${db:l}; CREATE VIEW ${db:l}.v AS SELECT 1 AS a")
    const rowsOf = async () => {
      const [report] = await target.state(scope)
      if (report?.kind !== 'state') throw new Error(JSON.stringify(report))
      return report.objects
    }
    const before = await rowsOf()
    expect([...before.keys()]).toEqual([
      'columns:${schema}.t',
      'constraints:${schema}.t',
      'database:${db:l}',
      'rows:${schema}.t',
      'schema:${schema}',
      'table:${schema}.t',
      'view:${db:l}.main.v',
    ])
    await send(session, "DELETE FROM t WHERE a = 1; INSERT INTO t VALUES (1, 'x')")
    expect(await rowsOf()).toEqual(before)
    await send(session, "UPDATE t SET b = 'X' WHERE a = 1")
    expect((await rowsOf()).get('rows:${schema}.t')).not.toBe(before.get('rows:${schema}.t'))
  })
})

describe('secrets', () => {
  test('are redacted from results and the statement log', async () => {
    const { session } = await freshScope()
    const reply = await send(session, "SELECT '${secret:key}'::INTEGER; ")
    const shown = await send(session, "SELECT '${secret:key}' AS c")
    const log = readFileSync(join(directory, 'reference.last.sql'), 'utf8')
    const kept = JSON.stringify([reply, shown]) + log
    expect(kept).not.toContain('hunter2')
    expect(kept).toContain('${secret:key}')
  })
})

test('redacts a partial secret in an error message that truncates the statement', async () => {
  const { session } = await freshScope()
  const kept: string[] = []
  for (let length = 0; length < 100; length += 3) {
    const [before, after] = ['b'.repeat(length), 'a'.repeat(100 - length)]
    const sql = `SELECT '${before}', '\${secret:key}', '${after}' FROM nowhere, '\${secret:key}'`
    kept.push(...(await send(session, sql)).outcomes.map((one) => JSON.stringify(one)))
  }
  expect(kept.join('')).toContain('...')
  expect(kept.join('')).not.toMatch(/hun|nte|ter2/)
})

describe('a process that dies', () => {
  test('gives its sessions a crash outcome, and is replaced', async () => {
    const { scope, session } = await freshScope()
    const other = await target.open('any', scope)
    const lostBefore = target.incidents.length
    const { outcomes, status } = await send(session, DEADLY)
    expect(outcomes).toMatchObject([{ kind: 'unknown', reason: 'crash' }])
    expect(outcomes[0]).toHaveProperty('detail', expect.stringContaining('SIGSEGV'))
    expect(status).toBeUndefined()
    expect((await send(other, 'SELECT 1')).outcomes.map(shape)).toEqual(['crash'])
    expect(await target.state(scope)).toMatchObject([{ kind: 'unavailable' }])
    expect(target.incidents.length).toBe(lostBefore + 1)
    const log = readFileSync(join(directory, 'reference.last.sql'), 'utf8')
    expect(log.trimEnd().split('\n').at(-1)).toBe(`${DEADLY};`)
    const next = await freshScope()
    expect((await send(next.session, 'SELECT 1')).outcomes.map(shape)).toEqual([[['1']]])
  })

  test('is killed immediately if an internal error invalidates the database', async () => {
    const { scope, session } = await freshScope()
    const other = await target.open('any', scope)
    for (const sql of INVALIDATING.slice(0, -1)) await send(session, sql)
    const { outcomes } = await send(session, INVALIDATING.at(-1) ?? '')
    expect(outcomes.map(shape)).toEqual(['internal'])
    const detail = expect.stringMatching(/^earlier, its database was invalidated by INTERNAL Error/)
    const lost = { kind: 'unknown', reason: 'crash', detail, isSent: false }
    for (const one of [session, other])
      expect((await send(one, 'SELECT 1')).outcomes).toEqual([lost])
    const next = await freshScope()
    expect((await send(next.session, 'SELECT 1')).outcomes.map(shape)).toEqual([[['1']]])
  })

  test('an internal error in the parser leaves the process running', async () => {
    const { session } = await freshScope()
    await send(session, 'CREATE SEQUENCE s')
    const { outcomes } = await send(session, 'ALTER SEQUENCE s OWNED BY a.b.c')
    expect(outcomes.map(shape)).toEqual(['internal'])
    expect((await send(session, 'SELECT 1')).outcomes.map(shape)).toEqual([[['1']]])
  })

  test('gives a crash outcome after kill -9 during a statement', async () => {
    const { session } = await freshScope()
    const running = send(session, ENDLESS)
    process.kill(target.processId as number, 'SIGKILL')
    expect((await running).outcomes).toMatchObject([{ kind: 'unknown', reason: 'crash' }])
  })
})

test('interrupts a statement that times out, and keeps the session usable', async () => {
  const { session } = await freshScope()
  const { outcomes } = await session.send(statement(ENDLESS), { timeoutMs: 50 })
  expect(outcomes.map(shape)).toEqual(['timeout'])
  expect((await send(session, 'SELECT 1')).outcomes.map(shape)).toEqual([[['1']]])
})

test.each(['the first case', 'the next case'])(
  'endless statements block no other session in %s',
  async () => {
    const { scope, session } = await freshScope()
    const others = [await target.open('any', scope), await target.open('any', scope)]
    const stop = new AbortController()
    const limits = { ...LIMITS, signal: stop.signal }
    const running = [session, ...others].map((one) => one.send(statement(ENDLESS), limits))
    const last = await target.open('any', scope)
    expect((await send(last, 'SELECT 1')).outcomes.map(shape)).toEqual([[['1']]])
    stop.abort()
    for (const reply of running) expect((await reply).outcomes.map(shape)).toEqual(['timeout'])
  },
)

test('interrupts a running statement when the run ends, without blaming DuckDB', async () => {
  const { session } = await freshScope()
  const signal = AbortSignal.timeout(50)
  const { outcomes } = await session.send(statement(ENDLESS), { ...LIMITS, signal })
  const detail = 'no answer before the time of the run was over; interrupted'
  expect(outcomes).toEqual([{ kind: 'unknown', reason: 'timeout', detail, isCut: true }])
})

test('applies settings to sessions, and rejects an unknown setting with a usage error', async () => {
  const open = (settings: Record<string, string>) =>
    openDuckDBTarget({ name: 'variant', directory, settings })
  const variant = await open({ threads: '2', preserve_insertion_order: 'false' })
  onTestFinished(() => variant.close())
  const scope = { schema: 'goldeneye_variant' }
  await variant.reset(scope)
  const session = await variant.open('any', scope)
  const sql = "SELECT current_setting('threads'), current_setting('preserve_insertion_order')"
  expect((await send(session, sql)).outcomes.map(shape)).toEqual([[['2', 'false']]])
  await expect(open({ no_such_setting: '1' })).rejects.toThrow(UsageError)
})

test('lists the loaded extensions, but does not load others from the machine', async () => {
  const { session } = await freshScope()
  const sql = "SELECT 1 FROM duckdb_extensions() WHERE loaded AND extension_name = 'json'"
  expect((await send(session, sql)).outcomes.map(shape)).toEqual([[['1']]])
  expect((await send(session, 'LOAD spatial')).outcomes.map(shape)).toEqual(['not-sent'])
})

test('keeps a leading U+FEFF in a string', async () => {
  const { session } = await freshScope()
  const sql = "SELECT chr(65279) || 'x', [chr(65279)], length($1)"
  const params = [{ type: 'VARCHAR', text: '\ufeffx' }]
  const { outcomes } = await send(session, sql, { params })
  expect(outcomes.map(shape)).toEqual([[['\ufeffx', '["\ufeff"]', '2']]])
})

test('casts parameters with the settings that the plan has changed', async () => {
  const { session } = await freshScope()
  const params = [{ type: 'TIMESTAMP WITH TIME ZONE', text: '2020-01-01 00:00:00' }]
  const ask = async () => {
    const sql = 'SELECT epoch($1)::BIGINT % 86400'
    const { outcomes } = await send(session, sql, { params, delivery: 'extended' })
    return shape(outcomes[0] as Outcome)
  }
  expect(await ask()).toEqual([['0']])
  await send(session, "SET GLOBAL TimeZone = 'Asia/Tokyo'")
  expect(await ask()).toEqual([[String(15 * 3600)]])
})
