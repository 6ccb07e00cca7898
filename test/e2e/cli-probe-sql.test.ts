import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'
import { expectUsageError, goldeneye, newPlace } from './cli.js'

const FEW = ['PIVOT', 'MERGE INTO', 'list_sum', 'read_csv'].flatMap((name) => ['--feature', name])

test('writes the SQL contract of a server, and reports changes with --against', async () => {
  const place = newPlace()
  const { port } = await startServer()
  const subject = ['--subject', `postgres://u@127.0.0.1:${port}/d`]
  const probe = (...more: readonly string[]) =>
    goldeneye(place, ['probe', 'sql', ...FEW, ...subject, ...more])
  const first = await probe(
    '--output',
    'old.json',
    '--html',
    'page.html',
    '--json-file',
    'report.json',
  )
  expect(first.stdout).toMatch(
    /verdict {2}3 of 3 features behave the same: 0 differ, 0 rejected, 0 unclean rejections; 1 not tested\n/,
  )
  expect(first.code).toBe(0)
  expect(readFileSync(join(place.folder, 'page.html'), 'utf8')).toContain('3 of 3 features')
  const json = JSON.parse(readFileSync(join(place.folder, 'report.json'), 'utf8'))
  expect(json).toMatchObject({ counts: { same: 3, 'not asked': 1 } })
  const file = join(place.folder, 'old.json')
  const contract = readFileSync(file, 'utf8')
  expect(contract).toMatch(/^\{\n {2}"goldeneye": "contract 1",\n/)

  writeFileSync(file, contract.replace('"PIVOT": {"is":"same"', '"PIVOT": {"is":"refused"'))
  const better = await probe('--against', 'old.json')
  expect(better.stdout).toMatch(/^· clause PIVOT\n {2}- rejected\n {2}\+ same\n/)
  expect(better.code).toBe(0)
}, 300_000)

test.each([
  [['--feature', 'PIVOTT'], 'DuckDB has no feature "PIVOTT"', 'did you mean PIVOT?'],
  [['--against', 'none.json'], 'there is no contract file none.json', '--output'],
  [['--against', 'newer.json'], 'by a newer goldeneye (format 9', 'regenerate the file'],
  [['--output', 'newer.json'], 'newer.json already exists', '--force'],
])('%j is a usage error', async (args, says, next) => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'newer.json'), '{"goldeneye": "contract 9"}')
  const ended = await goldeneye(place, ['probe', 'sql', '--subject', 'duckdb', ...args])
  expectUsageError(place, ended, { says, next })
})
