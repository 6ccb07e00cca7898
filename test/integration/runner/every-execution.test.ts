import { fileURLToPath } from 'node:url'
import { describe, expect, test } from 'vitest'
import { BANK, EXCUSES, LOST_UPDATE, TOTAL } from '../../../bench/sensitivity/excuses.js'
import {
  fail,
  isReplica,
  loseWrite,
  type Misbehavior,
  reject,
  rewrite,
  sabotageWith,
} from '../../../bench/sensitivity/misbehavior.js'
import { listRunGaps } from '../../../src/report/gaps.js'
import { useMisbehavingServer } from '../bench/misbehaving.js'

const LOST_ONCE = { ...LOST_UPDATE, nth: 1 }
const BURST = `-- goldeneye case 1
-- @session home
CREATE TABLE \${schema}.keyed (k BIGINT PRIMARY KEY, v INTEGER NOT NULL);
CREATE TABLE \${schema}.plain (k BIGINT, v INTEGER NOT NULL);
CREATE TABLE \${schema}.counters (k INTEGER, n INTEGER);
INSERT INTO \${schema}.counters VALUES (0, 0), (1, 0), (2, 0), (3, 0);
-- @close home
-- @client s1 burst-writer {"number":5,"seed":1,"writes":40,"kinds":"insert update"}
-- @client s2 burst-writer {"number":6,"seed":2,"writes":40,"kinds":"insert update"}
-- @close home
-- @client r burst-reader {"readers":1}
`

describe('an attempt that runs again is judged too', () => {
  const text = `${BANK}CREATE UNIQUE INDEX ix ON acct (bal, id);\n${TOTAL}`
  const standing = [{ match: /^CREATE UNIQUE INDEX/, act: reject }]

  test('in run', async () => {
    const server = await useMisbehavingServer({ text, standing })
    const command = `run fixed --cases 1 ${server.addFixedWorkload(text)}`
    await server.run(command, 0)
    await server.run(command, 1, LOST_ONCE)
  })

  test('in corpus check, and for a new file in check', async () => {
    const server = await useMisbehavingServer({ text: 'SELECT 1 AS n;', standing })
    await server.record(1)
    server.write('cases/new.sql', text)
    for (const command of ['check', 'corpus check cases']) {
      await server.run(command, 0)
      await server.run(command, 1, LOST_ONCE)
    }
  })

  test('after a transaction was retried', async () => {
    const server = await useMisbehavingServer({
      nodes: 2,
      text: `${BANK}SELECT 1;\nBEGIN;\n${TOTAL}DELETE FROM acct WHERE id = 2;\nCOMMIT;`,
    })
    const election = { match: /^DELETE FROM \S*acct/, act: fail('not leader', '40001'), nth: 1 }
    const stale = { match: /^SELECT sum/, act: rewrite(' AS total', ' + 10 AS total'), nth: 2 }
    await server.record(1)
    for (const command of [`replay ${server.file}`, 'check']) {
      await server.run(command, 0, election)
      await server.run(command, 1, election, stale)
    }
    await server.stream(0, election)
    await server.stream(1, election, stale)
  })

  test('in the triage of a known difference', async () => {
    const known = { match: /= upper\(/, act: rewrite('upper(', 'lower(') }
    const text = `CREATE TABLE t (v VARCHAR);\nINSERT INTO t VALUES ('a');\nUPDATE t SET v = upper(v);\nSELECT v FROM t;`
    const server = await useMisbehavingServer({ text, standing: [known] })
    const replay = `replay ${server.file} --reduce-budget 10m`
    const [id] = /GE-\w+/.exec(await server.run(replay, 1)) ?? []
    await server.runAsIs(`known add ${id} --issue https://example.org/1 --reason lower`, 0)
    await server.run(replay, 0)
    const crash = fail('INTERNAL Error: no such block', 'XX000')
    await server.run(replay, 1, { match: /^INSERT INTO \S*\bt\b/, act: crash, nth: 2 })
  })
})

test('a known wrong write excuses no rare bug in another table or column', async () => {
  const known = { match: /= upper\(/, act: rewrite('upper(', 'lower(') }
  const wrong = `CREATE TABLE t (v VARCHAR);\nINSERT INTO t VALUES ('a');\nUPDATE t SET v = upper(v);\n`
  const server = await useMisbehavingServer({ text: `${wrong}${BANK}`, standing: [known] })
  const [id] = /GE-\w+/.exec(await server.run(`replay ${server.file} --reduce-budget 10m`, 1)) ?? []
  await server.runAsIs(`known add ${id} --issue https://example.org/1 --reason lower`, 0)
  const view = 'CREATE VIEW joined AS SELECT v, bal FROM t, acct;\n'
  for (const reads of ['', `${view}${TOTAL}`, `SELECT v FROM t;\n${TOTAL}`]) {
    server.write(server.file, `${wrong}${BANK}${reads}`)
    await server.replay(0)
    await server.replay(1, LOST_ONCE)
  }
  const beside = `ALTER TABLE t ADD n INTEGER;\nUPDATE t SET n = 1;\n`
  server.write(server.file, `${wrong}${beside}`)
  await server.replay(0)
  await server.replay(1, { match: /SET n = 1/, act: loseWrite, nth: 1 })
})

test('a known write of random values passes, and excuses no rare bug in another column', async () => {
  const known = { match: /= md5\(/, act: rewrite('md5(', 'md5(random()::VARCHAR || ') }
  const wrong = `CREATE TABLE t (v VARCHAR, n INTEGER);\nINSERT INTO t VALUES ('a', 0);\nUPDATE t SET v = md5(v);\n`
  const server = await useMisbehavingServer({ text: wrong, standing: [known] })
  const [id] = /GE-\w+/.exec(await server.run(`replay ${server.file} --reduce-budget 10m`, 1)) ?? []
  await server.runAsIs(`known add ${id} --issue https://example.org/1 --reason random`, 0)
  server.write(server.file, `${wrong}UPDATE t SET n = 1;\nSELECT * FROM t;\n`)
  await server.replay(0)
  await server.replay(1, { match: /SET n = 1/, act: loseWrite, nth: 1 })
})

test('a wrong result that only triage finds to be known hides no wrong final state', async () => {
  const asNull: Misbehavior = {
    match: /^SELECT/,
    on: ({ schema }) => schema !== undefined,
    act: async ({ execute }) => {
      const result = await execute()
      return { ...result, rows: result.rows.map((row) => row.map((cell) => cell || null)) }
    },
  }
  const server = await useMisbehavingServer({
    text: `CREATE TABLE t (e ENUM ('', 'a'));\nINSERT INTO t VALUES ('');\nSELECT e FROM t;\n${BANK}`,
    standing: [asNull],
    flags: ['--known', fileURLToPath(new URL('../../../bench/sensitivity/known', import.meta.url))],
  })
  await server.replay(0)
  await server.replay(1, LOST_UPDATE)
})

test('a streamed file counts no gap for a table that it has dropped', async () => {
  const server = await useMisbehavingServer({
    text: `CREATE TABLE t (k INTEGER, seen TIMESTAMP);\nINSERT INTO t VALUES (1, NULL);\nUPDATE t SET seen = now();\nSELECT * FROM t;\nDROP TABLE t;\n${BANK}${TOTAL}`,
  })
  const gaps = JSON.stringify(listRunGaps(await server.stream(0)))
  expect(gaps).toContain('column seen of rows:')
  expect(gaps).not.toMatch(/"rows:[^"]*\.t\b/)
})

describe('check', () => {
  test('fails if a lost write turns a transaction error into a constraint error', async () => {
    const server = await useMisbehavingServer({
      extension: 'case.sql',
      text: `-- goldeneye case 1\nCREATE TABLE t (k INTEGER, v INTEGER);\nINSERT INTO t VALUES (1, 1), (1, 2);\nBEGIN;\nUPDATE t SET k = v;\nCREATE UNIQUE INDEX ix ON t (k);\nROLLBACK;\n${BANK}${TOTAL}`,
    })
    const lost = { match: /SET k = v/, act: rewrite('k = v', 'v = v') }
    const violation = { match: /^CREATE UNIQUE/, act: fail('duplicate key value', '23505') }
    await server.record(1)
    await server.run('check', 1, lost, violation)
    await server.run('check', 1, { ...violation, act: fail('no such column', '42703') })
  })

  test('fails if a rare recorded failure becomes constant, or strikes another file', async () => {
    const server = await useMisbehavingServer({ text: `${BANK}${TOTAL}` })
    server.write('cases/b.sql', `${BANK}${TOTAL}`.replaceAll('acct', 'other'))
    await server.record(3, LOST_ONCE)
    await server.run('check --strict', 0, LOST_ONCE)
    expect(await server.run('check', 1, LOST_UPDATE)).toContain('in 1 of 9 runs')
    await server.run('check', 1, { ...LOST_ONCE, match: /^UPDATE \S*other/ })
  })

  test('fails for one repeated write of concurrent clients', async () => {
    const server = await useMisbehavingServer({ text: BURST })
    await server.record(1)
    await server.run('check', 0)
    await server.run('check', 1, {
      match: /^INSERT INTO \S*plain/,
      on: ({ isIdle }) => isIdle,
      nth: 1,
      act: sabotageWith('write applied twice'),
    })
  })

  test('records the values beside a clock and a LIMIT', async () => {
    const [one] = EXCUSES.nondeterministic
    const server = await useMisbehavingServer(one)
    await server.record(1)
    await server.run('check --strict', 0)
    await server.run('check', 1, one.outside[0] as Misbehavior)
  })

  test('fails if a table can no longer be read before it is dropped', async () => {
    const server = await useMisbehavingServer({
      text: `${BANK}DROP TABLE acct;\nCREATE TABLE done AS SELECT 1 AS i;\nSELECT i FROM done;`,
    })
    const unreadable = { match: /md5_number.*"acct"/s, act: fail('IO Error: checksum', '58030') }
    await server.record(1)
    await server.replay(1, unreadable)
    expect(await server.run('check', 1, unreadable)).toContain('table acct before step 4')
    await server.run('check --update --runs 1', 0, unreadable)
    await server.run('check', 0, unreadable)
  })

  test('records nothing if a named workload is skipped', async () => {
    const server = await useMisbehavingServer({
      text: 'SELECT 1;',
      standing: [{ match: /^CREATE SCHEMA/, act: reject }],
    })
    const output = await server.run('check --update --corpus cases --workload typed-mutations', 3)
    expect(output).toContain('the suite tests typed-mutations')
    expect(await server.run('check --strict', 2)).toContain('there is no recorded suite')
  })
})

describe('on a cluster', () => {
  test.each([
    ['INTERNAL Error: no such block', 'XX000', ''],
    ['IO Error: wrong checksum', '58030', 'DELETE FROM acct;\nDROP TABLE acct;'],
  ])(
    'a node that answers every read of a table with "%s" is a finding',
    async (message, sqlstate, rest) => {
      const server = await useMisbehavingServer({
        nodes: 2,
        text: `${BANK}SELECT 1 FROM range(1);\n${rest}`,
      })
      const broken: Misbehavior = {
        match: /^SELECT.*"acct"/s,
        act: fail(message, sqlstate),
        on: ({ node }) => node === 1,
      }
      expect(await server.replay(1, { ...broken, nth: 1 })).toContain(message)
      expect(await server.replay(1, broken)).toContain(message)
      await server.stream(1, broken)
    },
  )

  const STAGE =
    'CREATE TABLE stage (id INT, v INT);\nINSERT INTO stage VALUES (1, 5);\nUPDATE stage SET v = v + 1;\n'
  const REST = 'CREATE TABLE done (i INT);\nINSERT INTO done VALUES (1);\nSELECT i FROM done;'
  const lost = { match: /^UPDATE \S*stage/, act: loseWrite }

  test.each([
    `${STAGE}DROP TABLE stage;`,
    `${STAGE}DELETE FROM stage;`,
    `${STAGE}BEGIN;\nSELECT 1;\nSELECT 2;\nCREATE OR REPLACE TABLE stage (i INT);\nCOMMIT;`,
    `ATTACH ':memory:' AS side;\n${STAGE.replaceAll('stage', 'side.stage')}DETACH side;`,
  ])('a lost write is found before it is erased: %j', async (text) => {
    const server = await useMisbehavingServer({ nodes: 2, text: `${text}\n${REST}` })
    for (const replay of [server.replay, server.stream]) {
      await replay(0)
      await replay(1, { ...lost, on: isReplica })
      await replay(1, lost)
    }
  })

  test('check finds an erased write', async () => {
    const server = await useMisbehavingServer({
      nodes: 2,
      text: `${STAGE}DROP TABLE stage;\n${REST}`,
    })
    await server.record(1)
    expect(await server.run('check', 1, { ...lost, on: isReplica, nth: 1 })).toContain(
      'Two nodes differ in the rows of',
    )
    await server.run('check', 1, { match: /^INSERT INTO \S*done/, act: loseWrite, on: isReplica })
  })

  test('a single divergence needs no reference', async () => {
    const server = await useMisbehavingServer({ nodes: 2, text: `${BANK}${TOTAL}` })
    const command = `replay ${server.file} --reference none --oracle node-agreement`
    await server.run(command, 0)
    await server.run(command, 1, { ...LOST_ONCE, on: isReplica })
  })

  test.each(['127.0.0.1', 'localhost'])(
    'a node that is listed again as %s is refused',
    async (host) => {
      const server = await useMisbehavingServer({ text: BANK })
      const url = server.url.replace(/:\d+/, `$&,${host}$&`)
      expect(await server.run(`replay ${server.file} --subject ${url}`, 2)).toContain(
        'are the same server',
      )
    },
  )
})

test('a named oracle judges the case, is reported as skipped, or makes the run inconclusive', async () => {
  const server = await useMisbehavingServer({ text: `${BANK}${TOTAL}` })
  const replay = (name: string, code: number) =>
    server.run(`replay ${server.file} --verbose --oracle differential --oracle ${name}`, code)
  await replay('table-model', 0)
  expect(server.read('reports/latest/events.ndjson')).toContain(
    '"oracle":"table-model","verdict":"agree"',
  )
  expect(await replay('server-log', 0)).toContain('the oracle server-log is skipped')
  expect(await replay('isolation', 3)).toContain('nothing to judge for isolation')
})

test('a table with 5,000 columns gets a verdict', { tags: 'slow' }, async () => {
  const numbers = [...Array(5_000).keys()]
  const text = `CREATE TABLE w (${numbers.map((at) => `c${at} INT`)}, made TIMESTAMP);
INSERT INTO w VALUES (${numbers}, now());\nUPDATE w SET c4999 = 0;\nSELECT c0 FROM w;`
  const server = await useMisbehavingServer({ text })
  await server.replay(1, { match: /^UPDATE/, act: loseWrite })
})
