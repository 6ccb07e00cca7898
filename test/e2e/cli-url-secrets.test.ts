import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import pg from 'pg'
import { expect, test } from 'vitest'
import { storedPath } from '../promises/stored.js'
import { startServer } from '../unit/targets/lab-server.js'
import { type Ended, newPlace, type Place, start, until } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'
import { startRewritingServer } from './rewriting-server.js'

const [IN_OPTIONS, IN_DATABASE] = ['opt-hunter2', 'db/hunter2']
const DATABASE = `md:db?motherduck_token=${IN_DATABASE}`
const OPTIONS = `--token=${IN_OPTIONS}`
const SCRIPT = 'SELECT 12345 AS n;\nSELECT 54321 AS n;\n'

/** Starts a server that echoes both tokens in an error and in a row, and returns its URL with them. */
async function startEchoingServer(): Promise<string> {
  const tokens = `'${IN_OPTIONS} ${IN_DATABASE}'`
  const relay = await startRewritingServer((await startServer()).port, (sql) =>
    sql.replace('12345', `error(${tokens})`).replace('54321', tokens),
  )
  const path = `${encodeURIComponent(DATABASE)}?options=${encodeURIComponent(OPTIONS)}`
  return `postgres://u@${new URL(relay).host}/${path}&sslmode=disable`
}

/** The lines of the output and of all files that contain a token. */
function findLeaks({ folder }: Place, { stdout, stderr }: Ended): readonly string[] {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => [name, readFileSync(join(parentPath, name), 'latin1')])
  return [['stdout', stdout], ['stderr', stderr], ...files].flatMap(([name, text = '']) =>
    text.includes('hunter2') ? `${name}: ${/.{0,150}hunter2/.exec(text)?.[0]}` : [],
  )
}

async function expectNoLeak(line: string, code: number): Promise<void> {
  const [place, url] = [newPlace(), await startEchoingServer()]
  writeFileSync(join(place.folder, 'a.sql'), SCRIPT)
  if (line.includes('reads')) writeFixedWorkloads(place, { reads: SCRIPT })
  const args = line.split(' ').map((word) => word.replace('URL', url))
  const ended = await start(place, args).ended
  expect(findLeaks(place, ended)).toEqual([])
  expect(ended.code, ended.stdout + ended.stderr).toBe(code)
}

test.each([
  ['replay a.sql --subject URL --reduce-budget 0s', 1],
  ['URL', 2],
])('no token is in the output of %s', expectNoLeak)

test.each([
  ['run reads --cases 1 --subject URL --reduce-budget 0s', 1],
  ['replay a.sql --subject duckdb --reference URL', 1],
  ['replay a.sql --subject URL --baseline URL', 0],
  ['check --update --workload reads --cases 1 --subject URL', 0],
  ['reduce a.sql --subject URL', 1],
  ['export a.sql --reference URL', 0],
  ['clean --subject URL', 0],
  ['init --subject URL', 0],
])('no token is in the output of %s', { tags: 'slow' }, expectNoLeak)

test.each([
  ['record', ['--output', 'trace.jsonl']],
  ['shadow', ['--subject']],
])('no token is in the output of %s', { tags: 'slow' }, async (command, more) => {
  const [place, url] = [newPlace(), await startEchoingServer()]
  const candidate = command === 'shadow' ? [await startEchoingServer()] : []
  const running = start(place, [
    command,
    '--listen',
    '127.0.0.1:0',
    '--to',
    url,
    ...more,
    ...candidate,
  ])
  const port = await until(
    running,
    () => /connect to 127\.0\.0\.1:(\d+)/.exec(running.printed())?.[1],
  )
  const client = new pg.Client({
    host: '127.0.0.1',
    port: Number(port),
    user: 'u',
    database: DATABASE,
    options: OPTIONS,
  })
  await client.connect()
  await expect(client.query('SELECT 12345 AS n')).rejects.toThrow(IN_OPTIONS)
  await client.end()
  running.kill('SIGINT')
  expect(findLeaks(place, await running.ended)).toEqual([])
})

test('report masks the tokens that the log of an earlier release holds', async () => {
  const place = newPlace()
  const [run, log] = [join(place.folder, 'run'), join(place.folder, 'run/events.ndjson')]
  cpSync(storedPath('5caffb6f/runs/2027-01-08T185316Z-replay-b6d3'), run, { recursive: true })
  const url = `postgres://u@db.example/${encodeURIComponent(DATABASE)}?options=${encodeURIComponent(OPTIONS)}`
  const events = readFileSync(log, 'utf8').replaceAll(/lab:(?:nodes=1,)?mutant=[\w+,=-]+/g, url)
  expect(events).toContain('hunter2')
  writeFileSync(log, events)
  const ended = await start(place, ['report', 'run']).ended
  expect(readFileSync(join(run, 'summary.md'), 'utf8')).toContain('db.example')
  rmSync(log)
  expect(findLeaks(place, ended)).toEqual([])
})
