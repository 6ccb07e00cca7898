import pg from 'pg'
import { expect, onTestFinished, test } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'
import { expectMistake, goldeneye, newPlace, type Place, start, until } from './cli.js'

/** A shadow in front of a server, once applications can connect. */
async function shadowing(place: Place, server: number, candidate: string) {
  const to = `postgres://app@127.0.0.1:${server}/shop`
  const args = ['shadow', '--listen', '127.0.0.1:0', '--to', to, '--compare', candidate]
  const running = start(place, args)
  const port = await until(
    running,
    () => /connect to 127\.0\.0\.1:(\d+)/.exec(running.printed())?.[1],
  )
  return { running, port: Number(port) }
}

async function connected(port: number): Promise<pg.Client> {
  const client = new pg.Client({ host: '127.0.0.1', port, user: 'app', database: 'shop' })
  client.on('error', () => undefined) // The shadow ends its connections.
  await client.connect()
  onTestFinished(() => client.end().catch(() => undefined))
  return client
}

/** What the applications of this test do, with prices that end in a zero. */
async function useIt(port: number): Promise<void> {
  const [a, b] = [await connected(port), await connected(port)]
  await a.query('CREATE TABLE item (id INTEGER PRIMARY KEY, price DECIMAL(10,2))')
  const insert = { name: 'insert', text: 'INSERT INTO item VALUES ($1, $2)' }
  for (let id = 0; id < 20; id += 1) await b.query({ ...insert, values: [id, id * 1.5] })
  await a.query('BEGIN')
  await a.query('UPDATE item SET price = price + 1 WHERE id = $1', [3])
  await a.query('COMMIT')
  await expect(b.query('SELECT nosuch FROM item')).rejects.toThrow(/nosuch/)
  const { rows } = await b.query('SELECT price FROM item WHERE id = $1', [3])
  expect(rows).toEqual([{ price: '5.50' }])
}

test('a candidate that answers alike gets the same tables, and no finding', async () => {
  const place = newPlace()
  const [today, candidate] = [await startServer(), await startServer()]
  const url = `postgres://app@127.0.0.1:${candidate.port}/copy`
  const { running, port } = await shadowing(place, today.port, url)
  await useIt(port)
  running.kill('SIGINT')
  const { code, stdout } = await running.ended
  expect(stdout).toContain('0 findings after 1 case, 26 statements')
  expect(code).toBe(0)
  const { rows } = await (await connected(candidate.port)).query(
    'SELECT sum(price) AS sum FROM item',
  )
  expect(rows).toEqual([{ sum: '286.00' }])
})

test('a candidate that answers otherwise is told once, without the values of the application', async () => {
  const place = newPlace()
  const { port: today } = await startServer()
  const mutant = 'lab:nodes=1,mutant=decimal-zeros-lost'
  const { running, port } = await shadowing(place, today, mutant)
  await useIt(port)
  running.kill('SIGINT')
  const { code, stdout } = await running.ended
  expect(stdout).toContain('1 finding after 1 case')
  expect(stdout).toMatch(/confirmed 2\/2/)
  expect(stdout).not.toContain('5.5')
  expect(code).toBe(1)
})

test('a candidate that is not there, and one that is the server itself', async () => {
  const place = newPlace()
  const { port } = await startServer()
  const to = `postgres://app@127.0.0.1:${port}/shop`
  const shadow = (...more: readonly string[]) =>
    goldeneye(place, ['shadow', '--to', to, '--listen', '127.0.0.1:0', ...more])
  const same = await shadow('--compare', to)
  expect(same.stderr).toContain('--compare is the database of --to')
  expect(same.code).toBe(2)
  // It listens first, so that applications are not refused while the tables are compared.
  const taken = await shadow('--compare', to, '--listen', `${port}`)
  expect(taken.stderr).toContain('another program listens')
  expectMistake(newPlace(), await shadow('--compare', 'lab', '--sample', '0%'), {
    says: '--sample 0% is no share',
    next: '--sample 10%',
  })
})
