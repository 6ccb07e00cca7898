import { cpSync, existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'
import { expectExit, newProject, read, readSuite } from './check-project.js'
import { start, until } from './cli.js'
import { startRewritingServer } from './rewriting-server.js'

/** A single server skips this workload, so the suite has only the corpus. */
const RECORD = ['check', '--update', '--regenerate', '--workload', 'none']
const ENDLESS = 'SELECT sleep_ms(3600000)'

/** The server has a bug in `a.sql`, and counts how often each file runs. */
async function createProject() {
  const place = newProject('SELECT 1001 AS n, i FROM range(3) AS r(i);')
  writeFileSync(join(place.folder, 'corpus/b.sql'), 'SELECT 1002 AS n;')
  const server = {
    runs: { a: 0, b: 0 },
    replace: (_file: 'a' | 'b'): string | undefined => undefined,
  }
  const url = await startRewritingServer((await startServer()).port, (sql) => {
    const file = sql.startsWith('SELECT 1001') ? 'a' : sql.startsWith('SELECT 1002') && 'b'
    if (!file) return sql
    server.runs[file] += 1
    return server.replace(file) ?? sql.replace('1001', '7')
  })
  return { place, server, subject: ['--subject', url] }
}

test('a killed recording keeps the old suite, locks it while it runs, and resumes', async () => {
  const { place, server, subject } = await createProject()
  await expectExit(place, [...RECORD, ...subject], 0)
  const whole = readSuite(place)
  expect(JSON.stringify(whole)).toContain('fail value:1')

  server.runs = { a: 0, b: 0 }
  server.replace = (file) => (file === 'b' && server.runs.b === 2 ? ENDLESS : undefined)
  const running = start(place, [...RECORD, ...subject])
  await until(running, () => server.runs.b === 2 || undefined)
  expect(await expectExit(place, ['check', 'corpus/a.sql', '--update', ...subject], 2)).toContain(
    'another job is recording corpus/expected',
  )
  running.kill('SIGKILL')
  await running.ended
  for (const [name, text] of Object.entries(whole))
    expect(read(place, `corpus/expected/${name}`)).toBe(text)

  server.runs = { a: 0, b: 0 }
  server.replace = () => undefined
  const output = await expectExit(place, [...RECORD, '--resume', ...subject], 0)
  expect(server.runs).toEqual({ a: 0, b: 1 })
  expect(output).toContain('expected 1001, got 7')
  expect(readSuite(place)).toEqual(whole)
  expect(readdirSync(join(place.folder, 'reports/recordings'))).toEqual([])
})

test('a case is repeated as often as its stability needs, or as --runs says', async () => {
  const { place, server, subject } = await createProject()
  const countRuns = async (flags: readonly string[]) => {
    server.runs = { a: 0, b: 0 }
    await expectExit(place, [...RECORD, ...flags, ...subject], 0)
    return server.runs
  }
  server.replace = (file) => (file === 'b' && server.runs.b === 2 ? 'SELECT 8 AS n' : undefined)
  expect(await countRuns([])).toEqual({ a: 2, b: 9 })
  expect(await countRuns(['--runs', '4'])).toEqual({ a: 4, b: 12 })
})

test('a suite whose files were being moved into place is completed', async () => {
  const { place, subject } = await createProject()
  await expectExit(place, [...RECORD, '--runs', '1', '--expected', 'new', ...subject], 0)
  const suite = join(place.folder, 'corpus/expected')
  const staged = join(suite, '.goldeneye-recording/staged')
  mkdirSync(staged, { recursive: true })
  cpSync(join(place.folder, 'new'), staged, { recursive: true })
  cpSync(join(staged, 'corpus'), join(suite, 'corpus'), { recursive: true })
  rmSync(join(staged, 'corpus'), { recursive: true })
  await expectExit(place, ['check', '--strict', ...subject], 0)
  expect(existsSync(staged)).toBe(false)
})

test('a recording that fails leaves no folder behind', async () => {
  const place = newProject()
  await expectExit(
    place,
    ['check', '--update', '--expected', 'x/y', '--runs', 'many', '--subject', 'lab'],
    2,
  )
  expect(existsSync(join(place.folder, 'x'))).toBe(false)
})

test('--workload smoke keeps the smoke checks', { tags: 'slow' }, async () => {
  const place = newProject()
  await expectExit(
    place,
    [...RECORD, '--workload', 'smoke', '--runs', '1', '--subject', 'duckdb'],
    0,
  )
  expect(readdirSync(join(place.folder, 'corpus/expected'))).toContain('smoke')
})
