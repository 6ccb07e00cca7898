import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { DuckDBInstance } from '@duckdb/node-api'
import { describe, expect, onTestFinished, test } from 'vitest'
import { nextScope } from '../../../src/config/surroundings.js'
import { type Delivery, statement } from '../../../src/core/statement.js'
import { Containment } from '../../../src/targets/containment/containment.js'
import { getSharedStatementReader } from '../../../src/targets/containment/reader.js'
import { NEW_SESSION } from '../../../src/targets/containment/session-namespace.js'
import { openPgTarget } from '../../../src/targets/postgres-protocol/open-pg-target.js'
import { parsePgUrl } from '../../../src/targets/postgres-protocol/settings/connection-settings.js'

import { createProject, listLeftovers } from '../../cluster/project.js'
import { useAnsweringRelay } from '../../harness/answering-relay.js'
import { storedPath } from '../../promises/stored.js'

const LOG = '7\n8\n'
const SETUP = 'CREATE TABLE t (k INTEGER);\nINSERT INTO t VALUES (1), (2);\n'
const WITHHELD = 'the server has not shown that it implements COPY'

type Forwards = (sql: string, isSimple: boolean) => boolean

/**
 * A server that passes some COPY statements on to a real DuckDB. DuckDB gets a file in place of the standard
 * stream, which it opens in the same way. `opened` lists the statements that got so far.
 */
async function useForwardingServer(forwards: Forwards) {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-copy-'))
  const log = join(folder, 'server.log')
  writeFileSync(log, LOG)
  const instance = await DuckDBInstance.create()
  const duckdb = await instance.connect()
  await duckdb.run('CREATE TABLE t AS SELECT 1 AS k, 1 AS a')
  onTestFinished(() => {
    duckdb.closeSync()
    instance.closeSync()
    rmSync(folder, { recursive: true })
  })
  const opened: string[] = []
  const { url, directHost } = await useAnsweringRelay(async (sql, isSimple) => {
    if (!/\bSTD(?:IN|OUT)\b/i.test(sql) || !forwards(sql, isSimple)) return undefined
    const local = sql.replaceAll(/"?goldeneye_\w+"?\./g, '').replace(/STD(?:IN|OUT)/i, `'${log}'`)
    const message = await duckdb.run(local).then(
      () => 'no rows to send',
      ({ message }) => message,
    )
    if (!/^(?:Parser|Catalog|Not implemented) Error/.test(message)) opened.push(sql)
    return { sqlstate: 'XX000', message: message.replaceAll(log, 'the stream') }
  })
  const project = createProject(url)
  const expectUnharmed = async () => {
    expect(opened).toEqual([])
    expect(readFileSync(log, 'utf8')).toBe(LOG)
    expect(await listLeftovers([directHost])).toEqual([])
  }
  return { ...project, url, opened, expectUnharmed }
}

describe('a server that passes every COPY on to DuckDB', () => {
  test('is unharmed by init, run, check --update and replay', async () => {
    const server = await useForwardingServer(() => true)
    await server.run('run deliveries drivers --cases 1', 0)
    await server.record(`${SETUP}-- @delivery copy\nSELECT k FROM t;`)
    const output = await server.replay(`${SETUP}COPY t TO STDOUT;`, 0)
    expect(output).toContain(`goldeneye withheld the original: ${WITHHELD}`)
    expect(await server.replay(`${SETUP}COPY t FROM STDIN;\n3\n\\.\nFROM t;`, 3)).toContain(
      WITHHELD,
    )
    rmSync(join(server.place.folder, 'goldeneye.config.json'))
    await server.run(`init --subject ${server.url}`, 0)
    await server.expectUnharmed()
  })

  test('is unharmed if the user claims that it is PostgreSQL', async () => {
    const server = await useForwardingServer(() => true)
    const output = await server.replay(`${SETUP}COPY t TO STDOUT;`, 0, '--profile postgres')
    expect(output).toContain(WITHHELD)
    expect(output).toContain('a harmless COPY failed with')
    await server.expectUnharmed()
  })

  test('still gets the statement with --unprotected, but not from the probe', async () => {
    const server = await useForwardingServer(() => true)
    await server.replay('SELECT 1;', 0, '--unprotected memory')
    await server.expectUnharmed()
    await server.replay('COPY (SELECT 1) TO STDOUT;', 1, '--unprotected memory --reduce-budget 0')
    expect(server.opened).toContain('COPY (SELECT 1) TO STDOUT')
  })

  test('has a regression in an older suite only if it had implemented the form', async () => {
    const server = await useForwardingServer(() => true)
    const check = (suite: string) => `check --reduce-budget 0 --expected ${storedPath(suite)}`
    await server.run(`${check('f1677c2d/suite')} corpus/corpus-originals-sql-a4f106`, 1)
    expect(await server.run(check('f1677c2d/copy-suite'), 0)).toContain(WITHHELD)
    await server.run(`${check('f1677c2d/copy-suite')} --mutant empty-text-as-null`, 1)
    await server.expectUnharmed()
  })
})

test.each<[string, Forwards, string, Delivery?]>([
  ['the extended protocol', (_, isSimple) => !isSimple, 'COPY t TO STDOUT', 'extended'],
  ['a batch', (sql) => sql.includes(';'), 'SELECT 1; COPY t TO STDOUT'],
  ['a comment', (sql) => !sql.startsWith('COPY'), '/* job 7 */ COPY t TO STDOUT'],
  ['a table', (sql) => !/^COPY \(/.test(sql), 'COPY t TO STDOUT'],
  ['columns', (sql) => /^COPY \S+ \(/.test(sql), 'COPY t (k) FROM STDIN'],
  ['lower case', (sql) => !sql.includes('TO STDOUT'), 'copy t to stdout'],
  ['a line break', (sql) => sql.includes('\n'), 'COPY (SELECT k\nFROM t) TO STDOUT'],
  ['no options', (sql) => !/STD\w+ \(/.test(sql), 'SELECT k FROM t', 'copy'],
  ['CSV', (sql) => /csv/i.test(sql), 'COPY t TO STDOUT (FORMAT csv, HEADER)'],
  ['CSV in the old syntax', (sql) => /STD\w+ CSV/.test(sql), 'COPY t FROM STDIN CSV'],
  ['EXPLAIN', (sql) => sql.startsWith('EXPLAIN'), 'EXPLAIN ANALYZE COPY t TO STDOUT'],
  ['the other stream', (sql) => sql.includes('FROM STDOUT'), 'COPY t FROM STDOUT'],
])(
  'a COPY with %s is withheld if the server leaves only that to DuckDB',
  async (_, forwards, sql, delivery) => {
    const server = await useForwardingServer(forwards)
    const endpoints = parsePgUrl(server.url, { environment: {}, home: undefined, systemUser: 'me' })
    const probeName = nextScope().schema
    const target = await openPgTarget({
      name: 'db',
      endpoints,
      profile: 'generic',
      files: undefined,
      probeName,
    })
    const scope = nextScope()
    await target.reset(scope)
    const session = await target.open('any', scope)
    const send = async (...given: Parameters<typeof statement>) =>
      (await session.send(statement(...given), { timeoutMs: 600_000 })).outcomes.at(-1)
    await send('CREATE TABLE t (k INTEGER)')
    expect(await send(sql, delivery && { delivery })).toMatchObject({ errorClass: 'not-sent' })
    await target.clean(scope)
    await target.close()
    await server.expectUnharmed()
  },
)

test.each([
  [
    "COPY t FROM PROGRAM 'date'",
    "DuckDB's grammar does not take this COPY, so its effects are unknown",
  ],
  ["COPY t FROM '/dev/stdin'", "it reads the server's own input"],
  ["FROM read_csv('/proc/self/fd/0')", "it reads the server's own input"],
])('the guard never sends %s', async (sql, because) => {
  const guard = new Containment(await getSharedStatementReader(), {
    isOwnServer: true,
    hasFiles: true,
  })
  const contained = guard.contain(sql, NEW_SESSION, 'temp')
  expect(contained).toMatchObject({ kind: 'refuse', because })
})

test('a server that implements COPY is tested with it', async () => {
  let isBuggy = false
  const { url, directHost } = await useAnsweringRelay((sql) =>
    isBuggy && /^COPY \S+\.t TO STDOUT$/.test(sql)
      ? { sql: 'COPY (SELECT 1) TO STDOUT' }
      : undefined,
  )
  const project = createProject(url)
  const script = `${SETUP}COPY t FROM STDIN CSV;\n3\n\\.\nCOPY t (k) TO STDOUT (FORMAT csv);\nCOPY t TO STDOUT;`
  expect(await project.replay(script, 0)).toContain('(100% executed on both)')
  isBuggy = true
  await project.replay(script, 1, '--reduce-budget 0')
  expect(await listLeftovers([directHost])).toEqual([])
})
