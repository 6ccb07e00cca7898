import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { type AddressInfo, connect, createServer } from 'node:net'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
import { describe, expect, onTestFinished, test } from 'vitest'
import { startLab } from '../../src/lab/lab.js'
import { Conversation } from '../../src/mutants/proxy/conversation.js'
import { defineColumnMutant } from '../../src/mutants/proxy/results.js'
import { createProject, queryNode } from '../cluster/project.js'
import { expectExit, lab, newProject, read, SMALL } from './check-project.js'
import { goldeneye } from './cli.js'
import { unrulyServer } from './unruly-server.js'

const RECORD = 'check --update --workload none'

async function useServer(setup: string, script: string) {
  const server = await startLab({ nodes: 1 })
  onTestFinished(() => server.close())
  const port = server.endpoints[0]?.port ?? 0
  const host = `127.0.0.1:${port}`
  await queryNode(host, setup)
  const project = createProject(`postgres://me@${host}/lab`)
  mkdirSync(join(project.place.folder, 'corpus'))
  project.write('corpus/a.sql', script)
  return { ...project, port, query: (sql: string) => queryNode(host, sql) }
}

describe("the server's settings", () => {
  const ORDERED = 'SELECT i FROM (VALUES (1), (NULL), (2)) v(i) ORDER BY i DESC LIMIT 2;'
  const CONFIGURE = "SET GLOBAL default_null_order = 'postgres'"

  test('apply to the reference, and hide no wrong result', async () => {
    const server = await useServer(CONFIGURE, `${ORDERED} SELECT 'nan'::DOUBLE AS d;`)
    expect(await server.run('replay corpus/a.sql', 0)).not.toContain('warning')
    await server.run('replay corpus/a.sql --mutant nan-as-null', 1)
  })

  test('fail a check once they change, even if no result does', async () => {
    const server = await useServer(CONFIGURE, ORDERED)
    expect(await server.run(RECORD, 0)).not.toContain('Accepted failures')
    await server.run('check', 0)
    await server.query('SET GLOBAL order_by_non_integer_literal = true')
    expect(await server.run('check', 1)).toContain(
      `setting order_by_non_integer_literal has changed from DuckDB's default to "true"`,
    )
    expect(await server.run('check --update corpus/a.sql', 2)).toContain('whole suite')
    await server.run('check --update', 0)
    await server.run('check', 0)
  })
})

test('a query that only the server can run keeps its answer', async () => {
  const define = (suffix: string) => `CREATE OR REPLACE MACRO my_macro(a) AS a || '${suffix}'`
  const server = await useServer(define('x'), "SELECT my_macro('a') AS v;")
  expect(await server.run(RECORD, 3)).toContain('--unprotected')
  const flag = '--unprotected memory'
  expect(await server.run(`${RECORD} ${flag}`, 0)).not.toContain('Missing error')
  await server.run(`check ${flag}`, 0)
  await server.query(define('y'))
  expect(await server.run(`check ${flag}`, 1)).toContain('no longer has its recorded answer')
  await server.query('DROP MACRO my_macro')
  await server.run(`check ${flag}`, 1)
})

test('a query that only the server can run does not pass without a recorded answer', async () => {
  const server = await useServer('CREATE MACRO price(x) AS x * 2', 'SELECT price(1) AS v;')
  server.write('corpus/b.sql', 'SELECT 1 AS v;')
  await server.run(RECORD, 3)
  await server.run('check --unprotected memory', 3)
})

describe('a regression', () => {
  async function regress(script: string, old: string, added: string) {
    const place = newProject(`-- goldeneye case 1\n${script}`)
    // It is inconclusive if an old bug is never triggered.
    await goldeneye(place, ['check', ...lab(old), ...SMALL])
    const args = ['check', ...lab(`${old}+${added}`), '--reduce-budget', '10m']
    const output = await expectExit(place, args, 1)
    return { output, findings: JSON.parse(read(place, 'reports/latest/report.json')).findings }
  }

  test('is not reduced to an old bug with the same symptom', async () => {
    const script = `SELECT 'nan'::DOUBLE AS d;
-- @delivery extended
-- @params INTEGER '5000'
SELECT repeat('x', $1) AS v;`
    const { findings } = await regress(
      script,
      'nan-as-null+long-literal-closes',
      'parameters-close',
    )
    expect(findings.map((one: { case: string }) => one.case)).toEqual([
      expect.stringContaining('@params'),
    ])
  })

  test('is printed, and not the recorded failure of its step', async () => {
    const script = `SELECT 1 AS v;
-- @delivery extended
SELECT CAST(x AS INTEGER) AS v FROM (VALUES ('no')) f(x);`
    const { output } = await regress(script, 'errors-as-not-supported', 'bind-confirmed-twice')
    expect(output).toContain('BindComplete')
    expect(output).not.toContain('0A000')
  })

  test('fixes nothing in the steps that it cuts off', async () => {
    const script = `BEGIN;
-- @delivery extended
SELECT 1 AS v;
-- @delivery extended
-- @params INTEGER '1'
SELECT $1::INTEGER AS v;
-- @delivery extended
SELECT 2 AS v;
COMMIT;`
    const { output } = await regress(script, 'bind-unconfirmed', 'parameters-close')
    expect(output).not.toMatch(/\bfixed\b/)
  })

  test('says what the server no longer sends', async () => {
    const server = await useServer('SELECT 1', 'SELECT 1 AS v;')
    await server.run(RECORD, 0)
    const unsized = defineColumnMutant('', (column) => ({ ...column, size: -1 }))
    const options = {
      connect: async () => connect(server.port, '127.0.0.1'),
      fault: unsized.fault({ isStandby: () => false, onActed: () => undefined }),
      onActed: () => undefined,
      cancelled: new Map(),
    }
    await using proxy = createServer((socket) => new Conversation(socket, options))
    await once(proxy.listen(0, '127.0.0.1'), 'listening')
    const url = `postgres://me@127.0.0.1:${(proxy.address() as AddressInfo).port}/lab`
    const output = await server.run(`check --subject ${url}`, 1)
    expect(output).toContain('no longer described with the sizes')
    expect(output).not.toMatch(/flaky|not again/)
  })

  test('has the request of the probe that blocks the server', { tags: 'slow' }, async () => {
    const server = await useServer('SELECT 1', 'SELECT 1 AS v;')
    await server.run(RECORD, 0)
    const blocked = await unrulyServer({
      does: 'falls silent',
      at: /COPY .* FROM STDIN/,
      upstream: server.port,
    })
    const output = await server.run(`check --subject ${blocked.url} --wait 1s --timeout 2s`, 1)
    expect(output).toMatch(/COPY .* FROM STDIN.*GE-/)
  })
})

describe('a failure that remains for SELECT 1', () => {
  const NAMED = '-- @delivery prepared messages=PDSBE results=binary\n'
  const toFile = (script: string) => `-- goldeneye case 1\nCREATE TABLE t (i INTEGER);\n${script}`
  const BUDGET = ['--reduce-budget', '10m']

  async function replay(script: string, mutants: string, code: number, place = newProject()) {
    writeFileSync(join(place.folder, 'a.sql'), toFile(script))
    const output = await expectExit(place, ['replay', 'a.sql', ...lab(mutants), ...BUDGET], code)
    return {
      place,
      output,
      findings: JSON.parse(read(place, 'reports/latest/report.json')).findings,
    }
  }

  test('has one id and headline for every statement', async () => {
    const [insert, update] = [
      await replay(`${NAMED}INSERT INTO t VALUES (1);`, 'named-describe-closes', 1),
      await replay(
        '-- @delivery prepared messages=PDSBDE\nUPDATE t SET i = 2;',
        'named-describe-closes',
        1,
      ),
    ]
    expect(insert.output).toContain(
      'The server closes the connection at Describe of a named statement',
    )
    expect(update.findings[0].id).toBe(insert.findings[0].id)
  })

  test('is accepted for every statement, but not for another form of request', async () => {
    const { place, findings } = await replay(
      `${NAMED}INSERT INTO t VALUES (1);`,
      'named-describe-closes',
      1,
    )
    await expectExit(place, ['known', 'add', findings[0].id, '--issue', 'a', '--reason', 'b'], 0)
    const other = `INSERT INTO t VALUES (1);\n${NAMED}FROM t;\nSELECT count(*) AS n FROM t;`
    expect((await replay(other, 'named-describe-closes', 0, place)).output).toContain('known')
    const beside = `${other}\n-- @delivery extended\n-- @params DOUBLE '1.5'\nINSERT INTO t VALUES ($1);`
    const { output } = await replay(beside, 'named-describe-closes+parameters-close', 1, place)
    expect(output).toContain('closes the connection at any statement with parameters')
  })

  test('is accepted for every kind of write with RETURNING, and hides no wrong value', async () => {
    const { place, findings } = await replay(
      'UPDATE t SET i = 1 RETURNING i;',
      'returning-without-rows',
      1,
    )
    await expectExit(place, ['known', 'add', findings[0].id, '--issue', 'a', '--reason', 'b'], 0)
    const other = 'INSERT INTO t VALUES (1);\nDELETE FROM t WHERE i = 2 RETURNING i + 1;\nFROM t;'
    await replay(other, 'returning-without-rows', 0, place)
    await replay(
      `${other}\nSELECT 'nan'::DOUBLE AS d;`,
      `returning-without-rows+nan-as-null`,
      1,
      place,
    )
  })

  test('is not assumed for a failure that needs its statement', async () => {
    const script = `-- @delivery prepared\nSELECT '${'x'.repeat(5000)}' AS v;`
    const { findings } = await replay(script, 'long-literal-closes', 1)
    expect(findings).toEqual([expect.not.objectContaining({ request: expect.anything() })])
  })
})

test('a script that lacks the row limit of its case does not claim that both sides agree', async () => {
  const server = await useServer(
    'SELECT 1',
    '-- goldeneye case 1\n-- @delivery extended fetch=1\nFROM range(2);',
  )
  const output = await server.run('export corpus/a.sql --format script --output a.mjs', 0)
  expect(output).toContain('may not reproduce the case: step 1')
  symlinkSync(resolve('node_modules'), join(server.place.folder, 'node_modules'))
  const args = ['a.mjs', `postgres://me@127.0.0.1:${server.port}/lab`]
  await expect(
    promisify(execFile)(process.execPath, args, { cwd: server.place.folder }),
  ).rejects.toMatchObject({
    code: 3,
    stdout: expect.stringContaining('fetch=1'),
  })
})

test('a key of a target at the top of the config file gets a hint', async () => {
  const place = newProject()
  writeFileSync(join(place.folder, 'goldeneye.config.json'), '{ "restart": "true" }')
  expect(await expectExit(place, ['run'], 2)).toContain('"restart" belongs to a target')
})
