import { fork, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { DuckDBInstance } from '@duckdb/node-api'
import { expect, onTestFinished, test } from 'vitest'
import { findFreePorts } from '../../src/targets/processes/free-ports.js'
import { MAIN } from './built.js'
import { eventsOf, goldeneye, newPlace, start, untilCases } from './cli.js'

/** Returns the function that kills the server. Throws if the file does not open. */
async function serveFile(path: string, port: number): Promise<() => Promise<void>> {
  const server = fork(new URL('file-server.ts', import.meta.url), [path, String(port)], {
    execArgv: ['--import', 'tsx'],
  })
  const ended = once(server, 'exit')
  const kill = async () => {
    server.kill('SIGKILL')
    await ended
  }
  onTestFinished(kill)
  expect((await Promise.race([once(server, 'message'), ended]))[0]).toBe('ready')
  return kill
}

test('a file opens after its server is killed, although another client blocked every checkpoint', async () => {
  const [replayed, fuzzed] = [newPlace(), newPlace()]
  const path = join(replayed.folder, 'shop.db')
  const [port] = (await findFreePorts(1)) as [number]
  const subject = ['--subject', `postgres://u@127.0.0.1:${port}/shop`]
  let kill = await serveFile(path, port)
  const script =
    "CREATE TABLE t (a INTEGER); ALTER TABLE t ADD b INTEGER; CREATE TYPE mood AS ENUM ('ok'); FROM t;"
  writeFileSync(join(replayed.folder, 'a.sql'), script)
  const { stdout, stderr } = await goldeneye(replayed, ['replay', 'a.sql', ...subject])
  expect(stdout).toContain('0 findings')
  expect(stderr).toContain('warning: CHECKPOINT failed')
  expect(eventsOf(replayed).find(({ type }) => type === 'case-finished')?.skipped).toMatchObject([
    { because: expect.stringContaining('CREATE TYPE can break WAL replay'), count: 1 },
  ])
  await kill()

  kill = await serveFile(path, port)
  const running = start(fuzzed, [
    'run',
    'rare-statements',
    '--seed',
    '1',
    '--cases',
    '1000',
    ...subject,
  ])
  await untilCases(fuzzed, running, 3)
  await kill()
  const instance = await DuckDBInstance.create(path)
  onTestFinished(() => instance.closeSync())
  const orders = await (await instance.connect()).runAndReadAll('SELECT count(*) FROM orders')
  expect(orders.getRows()).toEqual([[2n]])
})

test('a global setting of one file does not reach the next file on the lab', async () => {
  const place = newPlace()
  const query = 'SELECT i FROM range(3) AS r(i) ORDER BY i;'
  writeFileSync(join(place.folder, 'a.sql'), `SET GLOBAL default_order = 'desc'; ${query}`)
  writeFileSync(join(place.folder, 'b.sql'), query)
  const { code, stdout } = await goldeneye(place, ['replay', 'a.sql', 'b.sql', '--subject', 'lab'])
  expect(code, stdout).toBe(0)
})

test('a user without a home directory can run goldeneye', () => {
  const { folder, temporary } = newPlace()
  // Node throws this for a uid without a passwd entry. A real one needs root, and might not be able to read the checkout.
  const preload = `const os = require('node:os')
os.homedir = os.userInfo = () => { throw Object.assign(new Error('uv_os_homedir returned ENOENT'), { code: 'ERR_SYSTEM_ERROR' }) }
require('node:module').syncBuiltinESMExports()`
  writeFileSync(join(folder, 'no-home.cjs'), preload)
  writeFileSync(join(folder, 'a.sql'), 'SELECT 1;')
  const args = ['--require', './no-home.cjs', MAIN, 'replay', 'a.sql', '--subject', 'lab:nodes=1']
  const { status, stderr } = spawnSync(process.execPath, args, {
    cwd: folder,
    env: { TMPDIR: temporary },
    encoding: 'utf8',
  })
  expect(status, stderr).toBe(0)
})
