import { readFileSync, statSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { join } from 'node:path'
import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'
import { expectUsageError, goldeneye, newPlace, type Place, start, until } from './cli.js'

/** Starts `record` in front of a server and waits until it accepts connections. */
async function startRecorder(place: Place, server: number) {
  const to = `postgres://127.0.0.1:${server}`
  const args = ['record', '--listen', '127.0.0.1:0', '--to', to, '--output', 'app.jsonl']
  const running = start(place, args)
  const port = await until(
    running,
    () => /connect to 127\.0\.0\.1:(\d+)/.exec(running.printed())?.[1],
  )
  return { running, port: Number(port), file: join(place.folder, 'app.jsonl') }
}

/** Acts as the application. Returns the number of statements sent. */
async function runApplication(port: number): Promise<number> {
  const settings = { host: '127.0.0.1', port, user: 'app', database: 'shop', password: 'hunter2' }
  const clients = [new pg.Client(settings), new pg.Client(settings)]
  for (const client of clients) {
    client.on('error', () => undefined) // The recorder ends its connections.
    await client.connect()
    onTestFinished(() => client.end().catch(() => undefined))
  }
  const [a, b] = clients as [pg.Client, pg.Client]
  const insert = { name: 'insert', text: 'INSERT INTO item VALUES ($1, $2, $3)' }
  await a.query('CREATE TABLE item (id INTEGER, name VARCHAR, data BYTEA)')
  await a.query({ ...insert, values: [1, "it's", Buffer.from([0, 255])] })
  await b.query({ ...insert, values: [2, null, null] })
  await a.query('BEGIN')
  await a.query('DELETE FROM item WHERE id = $1', [2])
  await a.query('ROLLBACK')
  await expect(b.query('SELECT nosuch FROM item')).rejects.toThrow(/nosuch/)
  const { rows } = await b.query('SELECT * FROM item ORDER BY id')
  expect(rows).toEqual([
    { id: 1, name: "it's", data: Buffer.from([0, 255]) },
    { id: 2, name: null, data: null },
  ])
  return 8
}

test('recorded application traffic replays with the same results', async () => {
  const place = newPlace()
  const { port: server } = await startServer()
  const { running, port, file } = await startRecorder(place, server)
  const sent = await runApplication(port)
  const whileItRuns = readFileSync(file, 'utf8')
  running.kill('SIGINT')
  const { code, stdout } = await running.ended
  expect(code).toBe(0)
  expect(stdout).toContain(`2 sessions and ${sent} statements in app.jsonl`)
  expect(whileItRuns.match(/"kind":"sql"/g)).toHaveLength(sent)
  expect(whileItRuns).not.toContain('hunter2')
  expect(statSync(file).mode & 0o077).toBe(0)
  const subject = `postgres://app@127.0.0.1:${server}/shop`
  const replayed = await goldeneye(place, ['replay', 'app.jsonl', '--subject', subject])
  expect(replayed.stdout).toContain(`0 findings after 1 case, ${sent} statements`)
  expect(replayed.code).toBe(0)
})

test('rejects an address in use, an unreachable server and an invalid URL', async () => {
  const place = newPlace()
  const taken = createServer().listen(0, '127.0.0.1')
  await new Promise((resolve) => taken.once('listening', resolve))
  const { port } = taken.address() as AddressInfo
  const { port: server } = await startServer()
  const record = (to: string, listen: string) =>
    goldeneye(place, ['record', '--to', to, '--listen', listen])
  expectUsageError(place, await record(`postgres://127.0.0.1:${server}`, `127.0.0.1:${port}`), {
    says: `127.0.0.1:${port} is already in use`,
    next: 'choose a different address with --listen',
  })
  await new Promise((resolve) => taken.close(resolve))
  expectUsageError(place, await record(`postgres://127.0.0.1:${port}`, '127.0.0.1:0'), {
    says: `127.0.0.1:${port}`,
    next: '',
  })
  expectUsageError(place, await record('shop', '127.0.0.1:0'), {
    says: '--to shop is not a server URL',
    next: 'postgres://host:5432',
  })
})
