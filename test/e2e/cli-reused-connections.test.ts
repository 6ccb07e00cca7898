import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { CORPUS_ONLY } from './check-project.js'
import { goldeneye, newPlace } from './cli.js'
import { startReusingServer } from './reusing-server.js'

function createProject(lastQuery = 'SELECT 1 AS i;') {
  const place = newPlace()
  mkdirSync(join(place.folder, 'corpus'))
  const write = (name: string, sql: string) =>
    writeFileSync(join(place.folder, 'corpus', name), `-- goldeneye case 1\n${sql}\n`)
  write('a.case.sql', `ATTACH ':memory:' AS \${db:moved};\nUSE \${db:moved};\n${lastQuery}`)
  write('b.case.sql', 'SELECT 2 AS i;')
  return place
}

test('a session leaves the database of its case before it closes', async () => {
  const { url, counts } = await startReusingServer()
  const { code, stdout, stderr } = await goldeneye(createProject(), [
    'replay',
    'corpus',
    '--subject',
    url,
  ])
  expect(code, stdout + stderr).toBe(0)
  expect(counts.usedDatabases).toBeGreaterThan(0)
  expect(counts.staleConnections).toBe(0)
})

test('a session also leaves that database if a protocol violation ends it', async () => {
  const { url, counts } = await startReusingServer()
  const flags = ['--subject', url, '--reduce-budget', '0']
  const place = createProject('SELECT 1 AS garbled;')
  const { code, stdout, stderr } = await goldeneye(place, ['replay', 'corpus/a.case.sql', ...flags])
  expect(code, stdout + stderr).toBe(1)
  expect(stdout).toContain('\nPROTOCOL (')
  expect(counts.usedDatabases).toBeGreaterThan(0)
  expect(counts.staleConnections).toBe(0)
})

test('a session also leaves that database if a timeout ends it', { tags: 'slow' }, async () => {
  const { url, counts } = await startReusingServer()
  const flags = ['--subject', url, '--reduce-budget', '0', '--timeout', '2s']
  const place = createProject('SELECT 1 AS stuck;')
  const { code, stdout, stderr } = await goldeneye(place, ['replay', 'corpus/a.case.sql', ...flags])
  expect(code, stdout + stderr).toBe(1)
  expect(counts.usedDatabases).toBeGreaterThan(0)
  expect(counts.staleConnections).toBe(0)
})

test('a login that fails because of an earlier case is not a regression', async () => {
  const place = createProject()
  const small = [...CORPUS_ONLY, '--runs', '1']
  const clean = await startReusingServer()
  const recorded = await goldeneye(place, ['check', '--subject', clean.url, '--update', ...small])
  expect(recorded.code, recorded.stdout + recorded.stderr).toBe(0)

  // The connection's own retry absorbs one failure. Three make the case run again.
  for (const failuresPerSession of [1, 3]) {
    const { url, counts } = await startReusingServer({ ignoresReset: true, failuresPerSession })
    const checked = await goldeneye(place, ['check', '--subject', url, '--strict'])
    expect(checked.code, checked.stdout + checked.stderr).toBe(0)
    expect(counts.rejectedLogins).toBe(failuresPerSession)
    const report = readFileSync(join(place.folder, 'reports/latest/events.ndjson'), 'utf8')
    const isDiscarded = /\d logins? failed, so the case ran again/.test(report)
    expect(isDiscarded).toBe(failuresPerSession > 1)
  }
})
