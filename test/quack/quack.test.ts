import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, onTestFinished, test } from 'vitest'
import { statement } from '../../src/core/statement.js'
import { findLoadableExtensions } from '../../src/targets/duckdb/extension-files.js'
import { openQuackTarget } from '../../src/targets/quack/open-quack.js'
import { findExtensions } from '../ducklake-client/extensions.js'
import { goldeneye, newPlace } from '../e2e/cli.js'
import { writeFixedWorkloads } from '../e2e/fixed-workloads.js'
import { startQuack } from './server.js'

const TOKEN = 'swordfish-4711'
const LIMITS = { timeoutMs: 60_000 }

const CASES = [
  `CREATE TABLE t (k INTEGER PRIMARY KEY, d DECIMAL(18, 2), z TIMESTAMPTZ, l VARCHAR[], b BLOB);
INSERT INTO t VALUES (1, 1.5, '2024-01-31 12:00:00+02', ['a', NULL], 'x'), (2, NULL, NULL, [], '');
-- @delivery prepared
-- @params INTEGER '2'
UPDATE t SET d = 0 WHERE k = $1 RETURNING k, d;
INSERT INTO t (k) VALUES (1);
FROM t;`,
  `CREATE TABLE t AS SELECT 'nan'::DOUBLE AS d;
BEGIN; DELETE FROM t;
-- @session b
FROM t;
-- @session a
ROLLBACK; FROM t;`,
]

const extensions = findExtensions(['httpfs', 'quack'])
const program =
  'folder' in extensions
    ? findLoadableExtensions(extensions.folder, ['httpfs', 'quack'])
    : { kind: 'missing' as const, reason: extensions.missing }

if (program.kind === 'missing' || 'missing' in extensions) {
  const why = program.kind === 'missing' ? program.reason : ''
  process.stderr.write(`SKIPPED: the Quack protocol; ${why}\n`)
  test.skip(`the Quack protocol: ${why}`)
} else {
  describe('the Quack protocol', async () => {
    const server = await startQuack(program, TOKEN)
    const directory = mkdtempSync(join(tmpdir(), 'goldeneye-quack-'))
    const target = await openQuackTarget({
      name: 'subject',
      directory,
      place: { address: server.address, token: TOKEN },
      extensionDirectory: extensions.folder,
      containment: { isOwnServer: true, hasFiles: false },
      unprotected: undefined,
      probe: { schema: 'goldeneye_probe_1' },
    })
    afterAll(async () => {
      await target.close()
      await server.stop()
      rmSync(directory, { recursive: true, force: true })
    })

    test('a plain HTTP server that is not localhost needs sslmode=disable', async () => {
      const remote = await startQuack(program, TOKEN, '127.0.0.2')
      onTestFinished(remote.stop)
      const place = newPlace()
      writeFileSync(join(place.folder, 'a.sql'), 'SELECT 1;')
      const args = [
        'replay',
        'a.sql',
        '--reference',
        'duckdb',
        '--extension-dir',
        extensions.folder,
      ]
      const replay = (subject: string) =>
        goldeneye(place, [...args, '--subject', subject], { GOLDENEYE_QUACK_TOKEN: TOKEN })
      const plain = `${remote.address}?sslmode=disable`
      expect(await replay(remote.address)).toMatchObject({
        code: 2,
        stderr: expect.stringContaining(plain),
      })
      expect(await replay(plain)).toMatchObject({ code: 0 })
    })

    test("returns the server's results and keeps sessions separate", async () => {
      const scope = { schema: 'goldeneye_test_quack' }
      await target.reset(scope)
      const [a, b] = [await target.open('any', scope), await target.open('any', scope)]
      const say = async (session: typeof a, sql: string, more = {}) => {
        const { outcomes, status } = await session.send(statement(sql, more), LIMITS)
        return [...outcomes.map((one) => (one.kind === 'rows' ? one.rows : one)), status]
      }
      const done = (affected?: number) => ({ kind: 'done', affected })
      expect(await say(a, "CREATE TABLE t AS SELECT 1 AS i; SELECT i, '$quack$' FROM t")).toEqual([
        done(1),
        [['1', '$quack$']],
        'I',
      ])
      expect(await say(a, 'BEGIN; INSERT INTO t VALUES (2)')).toEqual([done(), done(1), 'T'])
      expect(await say(b, 'FROM t')).toEqual([[['1']], 'I'])
      const params = [{ type: 'VARCHAR', text: "it's\0" }]
      expect(await say(a, 'SELECT $1', { params, delivery: 'extended' })).toEqual([
        [["it's\0"]],
        'T',
      ])
      expect(await say(a, 'SELECT x FROM t')).toMatchObject([{ kind: 'error' }, 'T'])
      expect(await say(b, 'INSERT INTO t VALUES (3); SELEC')).toMatchObject([
        { kind: 'error' },
        'I',
      ])
      await a.close()
      expect(await say(b, 'FROM t')).toEqual([[['1']], 'I'])
      await target.clean(scope)
      expect(target.leftovers).toEqual([])
    })

    test('a wrong token is a usage error', async () => {
      const env = {
        GOLDENEYE_QUACK_TOKEN: 'wrong-4711',
        GOLDENEYE_EXTENSION_DIR: extensions.folder,
      }
      const run = ['run', '--subject', server.address]
      const { code, stdout, stderr } = await goldeneye(newPlace(), run, env)
      expect(code).toBe(2)
      expect(stderr).toContain(`${server.address} cannot be used: Invalid Input Error: `)
      expect(stdout + stderr).not.toContain('wrong-4711')
    })

    test('a run compares Quack with in-process DuckDB and never reveals the token', async () => {
      const place = newPlace()
      writeFixedWorkloads(place, { fixed: CASES })
      const args = ['run', '--subject', server.address, '--cases', '2']
      const env = { GOLDENEYE_QUACK_TOKEN: TOKEN, GOLDENEYE_EXTENSION_DIR: extensions.folder }
      const { code, stdout, stderr } = await goldeneye(place, args, env)
      expect(code, stdout + stderr).toBe(0)
      expect(stdout).toMatch(/after 2 cases/)
      expect(spawnSync('grep', ['-rl', TOKEN, place.folder], { encoding: 'utf8' }).stdout).toBe('')
    })
  })
}
