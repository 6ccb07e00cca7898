import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { MAIN } from './built.js'
import { eventsOf, goldeneye, newPlace, runFolder } from './cli.js'
import { writeFixedWorkloads } from './fixed-workloads.js'

const WORKLOADS = {
  reads: 'SELECT 1 AS i;',
  writes: 'CREATE TABLE t (i INTEGER); INSERT INTO t VALUES (1); SELECT * FROM t;',
}
const RUN = ['run', '--cases', '2', '--subject', 'duckdb']

test('a run writes its event log and all reports', async () => {
  const place = newPlace()
  writeFixedWorkloads(place, WORKLOADS)
  const { code, stdout, stderr } = await goldeneye(place, [...RUN, '--quiet'])
  expect([code, stderr]).toEqual([0, ''])
  expect(stdout).toMatch(/^ *verdict {2}0 findings after 2 cases, /m)
  expect(eventsOf(place).filter(({ type }) => type === 'case-finished')).toHaveLength(2)
  const folder = runFolder(place) ?? ''
  const files = ['codequality.json', 'events.ndjson', 'goldeneye.log', 'index.html', 'junit.xml']
  const reports = ['report.json', 'run.json', 'summary.md']
  expect(readdirSync(folder).sort()).toEqual([...files, ...reports])
  expect(JSON.parse(readFileSync(join(folder, 'run.json'), 'utf8'))).toMatchObject({ exitCode: 0 })
  expect(readFileSync(join(place.folder, 'reports/latest/junit.xml'), 'utf8')).toContain(
    '<testsuite',
  )
})

test('--reporter writes only the selected reports', async () => {
  const place = newPlace()
  writeFixedWorkloads(place, WORKLOADS)
  const { code, stdout, stderr } = await goldeneye(place, [...RUN, '--reporter', 'junit,json'])
  expect([code, stdout, stderr]).toEqual([0, '', ''])
  const always = ['events.ndjson', 'goldeneye.log', 'run.json']
  expect(readdirSync(runFolder(place) ?? '').sort()).toEqual(
    [...always, 'junit.xml', 'report.json'].sort(),
  )
})

test.each(['workloads', 'oracles', 'mutants', 'profiles', 'features', 'invariants'])(
  'list %s',
  async (what) => {
    const place = newPlace()
    const [text, json] = await Promise.all([
      goldeneye(place, ['list', what]),
      goldeneye(place, ['list', what, '--json']),
    ])
    expect([text.code, json.code, text.stderr, json.stderr]).toEqual([0, 0, '', ''])
    const entries = JSON.parse(json.stdout) as { name: string; summary: string }[]
    expect(entries.length).toBeGreaterThan(1)
    const shown = text.stdout.trimEnd().split('\n')
    expect(shown).toHaveLength(entries.length)
    for (const [at, { name, summary }] of entries.entries()) {
      expect(shown[at]).toMatch(/^\S+ {2,}\S/)
      expect(shown[at]).toContain(name)
      expect(shown[at]).toContain(summary)
    }
  },
)

test('a slow pipe reader gets all output, and a closed pipe is not an error', () => {
  const { folder } = newPlace()
  const lines = Array.from({ length: 400 }, (_, at) => `SELECT '${'x'.repeat(900)}${at}';`)
  writeFileSync(join(folder, 'large.sql'), lines.join('\n'))
  const shell = (script: string) => {
    const command = `"${process.execPath}" "${MAIN}" export large.sql --format sql`
    return execFileSync('sh', ['-c', script.replace('EXPORT', command)], {
      cwd: folder,
      encoding: 'utf8',
    })
  }
  const whole = shell('EXPORT > out.sql; cat out.sql')
  expect(whole).toContain(lines.at(-1))
  // The output is far larger than a pipe buffer.
  expect(shell('EXPORT | (sleep 1; cat)')).toBe(whole)
  expect(shell('(EXPORT; echo $? > code) | head -c 4; cat code')).toBe('-- a0\n')
})
