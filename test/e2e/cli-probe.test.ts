import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { startServer } from '../unit/targets/lab-server.js'
import { expectUsageError, goldeneye, newPlace } from './cli.js'

const TYPES = ['probe', 'types', '--type', 'TIME', '--type', 'UUID']

test('reports no differences for the healthy lab on the console, in HTML and in JSON', async () => {
  const place = newPlace()
  const files = ['--html', 'matrix.html', '--json-file', 'matrix.json']
  const random = ['--values', '3', '--seed', '1']
  const { code, stdout } = await goldeneye(place, [...TYPES, ...random, ...files])
  expect(stdout).toMatch(/^TIME +1083 +(?:[=·] +)+[=·]$/m)
  expect(stdout).toMatch(
    /verdict {2}0 differences in \d+ cell comparisons: 2 types, 18 cells right/,
  )
  expect(code).toBe(0)
  expect(readFileSync(join(place.folder, 'matrix.html'), 'utf8')).toContain('0 differences in')
  const json = JSON.parse(readFileSync(join(place.folder, 'matrix.json'), 'utf8'))
  expect(json).toMatchObject({ seed: '1', totals: { differences: 0 }, unprobed: ['TYPE'] })
})

test('marks the cells that a mutant breaks, and shows an example with both values', async () => {
  const mutant = ['--subject', 'lab:mutant=microseconds-dropped,nodes=1']
  const { code, stdout } = await goldeneye(newPlace(), [...TYPES, '--values', '0', ...mutant])
  expect(stdout).toMatch(/^TIME +1083 +(?:[✗·] +)+[✗·]$/m)
  expect(stdout).toMatch(/^UUID +2950 +(?:[=·] +)+[=·]$/m)
  const [, reference = '', subject = ''] =
    /reference {2}(\S+)\n {4}subject {4}(\S+)\n {4}run {8}SELECT CAST/.exec(stdout) ?? []
  expect(reference.slice(0, 12)).toBe(subject.slice(0, 12))
  expect(reference).not.toBe(subject)
  expect(code).toBe(1)
})

test('reports a changed profile line by line, and passes an unchanged one', async () => {
  const place = newPlace()
  const { port } = await startServer()
  const subject = `postgres://u@127.0.0.1:${port}/d`
  const profile = (...more: readonly string[]) =>
    goldeneye(place, ['probe', 'profile', '--type', 'UUID', '--subject', subject, ...more])
  expect(await profile('--output', 'lab.profile.json')).toMatchObject({ code: 0, stdout: '' })
  expect((await profile('--against', 'lab.profile.json')).code).toBe(0)
  const file = join(place.folder, 'lab.profile.json')
  writeFileSync(file, readFileSync(file, 'utf8').replace('2950', '25'))
  const { code, stdout } = await profile('--against', 'lab.profile.json')
  expect(stdout).toMatch(
    /^types\.UUID\n {2}- { "oid": 25, .*\n {2}\+ { "oid": 2950, .*\n\n *verdict {2}1 change since/,
  )
  expect(code).toBe(1)
})

test.each([
  ['one-sqlstate', /^asyncpg \S+ +fails at INSERT/m, /^pgx \S+ +works$/m],
  ['binary-unasked', /^node-postgres \S+ +fails at SELECT id/m, /^HikariCP \S+ +works$/m],
])('probe drivers names the drivers that the mutant %s breaks', async (mutant, ...lines) => {
  const subject = ['--subject', `lab:mutant=${mutant},nodes=1`]
  const { code, stdout } = await goldeneye(newPlace(), ['probe', 'drivers', ...subject])
  for (const line of [...lines, /^SQLAlchemy \S+ +fails at select pg_catalog.version/m])
    expect(stdout).toMatch(line)
  expect(code).toBe(1)
})

const NEWER = '{"goldeneye": "profile 9"}'

test.each([
  [['probe', 'types', '--type', 'DAET'], 'there is no type "DAET"', 'did you mean DATE?'],
  [['probe', 'types', '--values', 'x'], '--values "x" is not a whole number', '--values 10'],
  [
    ['probe', 'types', '--subject', 'duckdb'],
    'has no wire protocol to probe',
    'give --subject lab',
  ],
  [['probe', 'types', '--html', 'newer.json'], 'newer.json already exists', '--force'],
  [['probe', 'profile', '--against', 'none.json'], 'there is no profile file', '--output'],
  [['probe', 'profile', '--against', 'broken.json'], 'broken.json is not valid JSON', '--output'],
  [
    ['probe', 'profile', '--against', 'newer.json'],
    'by a newer goldeneye (format 9',
    'regenerate the file',
  ],
  [['probe', 'profile', '--output', 'newer.json'], 'newer.json already exists', '--output'],
  [['probe', 'type'], "unknown command 'type'", 'did you mean types?'],
])('%j is a usage error', async (args, says, next) => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'broken.json'), '{')
  writeFileSync(join(place.folder, 'newer.json'), NEWER)
  expectUsageError(place, await goldeneye(place, args), { says, next })
})

test('run rejects an invalid --profile file', async () => {
  const place = newPlace()
  writeFileSync(join(place.folder, 'broken.json'), '{')
  const subject = `postgres://u@127.0.0.1:${(await startServer()).port}/d`
  const ended = await goldeneye(place, ['run', '--subject', subject, '--profile', './broken.json'])
  expectUsageError(place, ended, { says: 'broken.json is not valid JSON', next: '--output' })
})
