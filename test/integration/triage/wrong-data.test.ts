import { describe, expect, test } from 'vitest'
import {
  isReplica,
  loseWrite,
  type Misbehavior,
  rewrite,
} from '../../../bench/sensitivity/misbehavior.js'
import { isCounted } from '../../../src/report/findings.js'
import { readRun } from '../../../src/report/render.js'
import { useMisbehavingServer } from '../bench/misbehaving.js'

type Server = Awaited<ReturnType<typeof useMisbehavingServer>>

function listFindings({ place }: Server) {
  return readRun(`${place.folder}/reports/latest`).findings.filter(isCounted)
}

const listWrites = (server: Server) =>
  listFindings(server)
    .map(({ write }) => `${write?.kind}: ${write?.effect}`)
    .sort()

const fill = (name: string) =>
  `CREATE TABLE ${name} (k INTEGER, v INTEGER);\nINSERT INTO ${name} VALUES (1, 1), (2, 2);\n`

/** Three bugs of a replica, of which two concern an UPDATE, and two leave extra rows. */
const BUGS: readonly Misbehavior[] = [
  { match: /^UPDATE .* SET v = /, on: isReplica, act: loseWrite },
  {
    match: /^UPDATE .* SET k = /,
    on: isReplica,
    act: rewrite(/^UPDATE (\S+) .*/, 'INSERT INTO $1 VALUES (9, 9)'),
  },
  { match: /^DELETE/, on: isReplica, act: loseWrite },
]
const THREE = `${fill('a')}${fill('b')}${fill('c')}UPDATE a SET v = 5;\nUPDATE b SET k = 5;\nDELETE FROM c WHERE k = 1;\n`

describe('nodes that differ in three tables', () => {
  test('give three findings with their writes, and accepting one leaves the others', async () => {
    const server = await useMisbehavingServer({ text: THREE, nodes: 2, standing: BUGS })
    const replay = `replay ${server.file} --reduce-budget 10m`
    const output = await server.run(replay, 1)
    expect(listWrites(server)).toEqual(['DELETE: extra', 'UPDATE: changed', 'UPDATE: extra'])
    expect(output).toMatch(/✗ UPDATE \w+ SET k = \d+ leaves extra rows on some nodes/)
    expect(output).toMatch(/-- the wrong write, through 127\.0\.0\.1:\d+/)

    const { id } = listFindings(server).find(({ write }) => write?.effect === 'changed') ?? {}
    const reduced = await server.runAsIs(`reduce ${id} --workers 1`, 1)
    expect(reduced).toContain(`${id}: `)
    expect(reduced).toContain('leaves different values on the nodes')
    expect(reduced).toContain('the wrong write')

    const added = await server.runAsIs(
      `known add ${id} --issue https://example.org/1 --reason x`,
      0,
    )
    expect(added).toContain('accepts changed rows after every write like UPDATE')
    await server.run(replay, 1)
    expect(listWrites(server)).toEqual(['DELETE: extra', 'UPDATE: extra'])
    server.write(server.file, `${fill('z')}UPDATE z SET v = 7 WHERE k = 2;\nSELECT 1;\n`)
    await server.run(replay, 0)
  })

  test('stay apart without a budget, and the case runs only to confirm them', async () => {
    let executions = 0
    const count: Misbehavior = {
      match: /^CREATE TABLE \S*\ba\b/,
      on: ({ isReplicated }) => !isReplicated,
      act: ({ execute }) => {
        executions += 1
        return execute()
      },
    }
    const server = await useMisbehavingServer({ text: THREE, nodes: 2, standing: [...BUGS, count] })
    const output = await server.run(`replay ${server.file}`, 1)
    expect(listFindings(server).map(({ mismatch }) => mismatch.facts?.name)).toHaveLength(3)
    expect(output).toContain('it is not known which write causes the difference')
    expect(executions).toBe(1 + 3 * 2)
  })
})

test('two files with the same symptom and different writes give two findings', {
  tags: 'slow',
}, async () => {
  const server = await useMisbehavingServer({
    text: `${fill('t')}UPDATE t SET k = 5;\n`,
    nodes: 2,
    standing: BUGS,
  })
  server.write('cases/b.sql', `${fill('t')}DELETE FROM t WHERE k = 1;\n`)
  server.write('cases/c.sql', `${fill('u')}DELETE FROM u WHERE k = 2;\n`)
  await server.run('replay cases --reduce-budget 10m', 1)
  expect(listWrites(server)).toEqual(['DELETE: extra', 'UPDATE: extra'])
})

test('a write that only copies wrong rows is not blamed, but a wrong write beside it is', async () => {
  const copy = 'CREATE VIEW v AS FROM a;\nINSERT INTO b FROM v;\n'
  const server = await useMisbehavingServer({
    text: `${fill('a')}${fill('b')}${fill('c')}UPDATE a SET v = 5;\n${copy}DELETE FROM c WHERE k = 1;\n`,
    nodes: 2,
    standing: BUGS,
  })
  await server.run(`replay ${server.file} --reduce-budget 10m`, 1)
  expect([...new Set(listWrites(server))]).toEqual(['DELETE: extra', 'UPDATE: changed'])
})

test('a long script that loses one write gives one finding, which names it', {
  tags: 'slow',
}, async () => {
  const writes = Array.from({ length: 400 }, (_, k) => `INSERT INTO t VALUES (${k}, 'v${k}');\n`)
  const server = await useMisbehavingServer({
    text: `CREATE TABLE t (k INTEGER, v VARCHAR);\n${writes.join('')}`,
    nodes: 2,
    standing: [{ match: /^INSERT.*'v77'/, on: isReplica, act: loseWrite }],
  })
  const unreduced = await server.run(`replay ${server.file}`, 1)
  expect(unreduced).toContain("VALUES (77, 'v77')")
  expect(unreduced).not.toContain("'v399'")
  const output = await server.run(`replay ${server.file} --reduce-budget 10m`, 1)
  expect(listWrites(server)).toEqual(['INSERT: missing'])
  expect(output).toMatch(/'v77'\); {2}-- the wrong write/)
})

test.each([
  ['SELECT v, k FROM t', 'UPDATE'],
  ['SELECT * FROM t ORDER BY k LIMIT 78', 'UPDATE'],
  ['SELECT * FROM t', 'INSERT'],
])(
  'if %s shows a lost %s of a long script, the first guess of the reducer keeps that write',
  { tags: 'slow' },
  async (query, verb) => {
    const keys = Array.from({ length: 100 }, (_, k) => k)
    let lastWrites = 0
    const server = await useMisbehavingServer({
      text: [
        'CREATE TABLE t (k INTEGER, v INTEGER)',
        ...keys.map((k) => `INSERT INTO t (v, k) VALUES (0, ${k})`),
        ...keys.map((k) => `UPDATE t SET v = v + 1 WHERE k = ${k}`),
        query,
      ].join(';\n'),
      standing: [
        { match: new RegExp(`^${verb}.* 77\\b`), act: loseWrite },
        {
          match: /^UPDATE.* = 99\b/,
          act: ({ execute }) => {
            lastWrites += 1
            return execute()
          },
        },
      ],
    })
    const output = await server.run(`replay ${server.file} --reduce-budget 10m`, 1)
    expect(listWrites(server)).toEqual([verb === 'UPDATE' ? 'UPDATE: changed' : 'INSERT: missing'])
    expect(output).toMatch(/77\)?; {2}-- the wrong write/)
    // Only the confirmation needs the whole script. A lost INSERT also gives the UPDATE a wrong count to confirm.
    expect(lastWrites).toBeLessThanOrEqual(verb === 'UPDATE' ? 3 : 7)
  },
)

test('a row of concurrent clients is shown with the statements that name it', {
  tags: 'slow',
}, async () => {
  const server = await useMisbehavingServer({
    extension: 'case.sql',
    nodes: 2,
    text: `-- goldeneye case 1
-- @session home
CREATE TABLE \${schema}.keyed (k BIGINT PRIMARY KEY, v INTEGER NOT NULL);
CREATE TABLE \${schema}.plain (k BIGINT, v INTEGER NOT NULL);
CREATE TABLE \${schema}.counters (k INTEGER, n INTEGER);
INSERT INTO \${schema}.counters VALUES (0, 0), (1, 0), (2, 0), (3, 0);
-- @close home
-- @client s1 burst-writer {"number":5,"seed":1,"writes":20,"kinds":"insert"}
-- @client s2 burst-writer {"number":6,"seed":2,"writes":20,"kinds":"insert"}
`,
  })
  const output = await server.run(`replay ${server.file} --oracle node-agreement`, 1, {
    match: /^INSERT INTO \S*plain/,
    on: (arrival) => arrival.isIdle && isReplica(arrival),
    nth: 1,
    act: loseWrite,
  })
  expect(output).toMatch(/The nodes differ in the rows of plain.*with concurrent clients/s)
  expect(output).toMatch(/INSERT INTO plain .*-- session s\d through 127\.0\.0\.1/)
})

test('a known wrong write excuses a LIMIT query that shows its rows, but not one that is wrong once', async () => {
  const server = await useMisbehavingServer({
    text: `${fill('a')}${fill('b')}UPDATE a SET v = 5;\nSELECT v FROM a LIMIT 1;\nSELECT k FROM b LIMIT 1;\n`,
    standing: [{ match: /^UPDATE/, act: loseWrite }],
  })
  const replay = `replay ${server.file} --reduce-budget 10m`
  await server.run(replay, 1)
  const ids = listFindings(server).map(({ id }) => id)
  await server.runAsIs(`known add ${ids.join(' ')} --issue https://example.org/1 --reason x`, 0)
  await server.run(replay, 0)
  const once = { match: /^SELECT k FROM \S*b LIMIT/, nth: 1, act: rewrite('k', 'k + 7 AS k') }
  expect(await server.run(replay, 1, once)).toContain('seen once')
})
