import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { MAIN } from './built.js'
import { eventsOf, goldeneye, newPlace, type Place, runFolder } from './cli.js'

const WORKLOADS = ['typed-mutations', 'protocol-states', 'queries', 'attach-storm']
const CASES = `${WORKLOADS.length}`
const RUN = ['run', ...WORKLOADS, '--seed', '5', '--cases', CASES, '--subject', 'duckdb', '--quiet']

/** The deterministic parts of the finished cases, without timings and completion order. */
function casesOf(place: Place): readonly unknown[] {
  return eventsOf(place)
    .filter(({ type }) => type === 'case-finished')
    .map(({ workload, index, statements, verdicts }) => ({ workload, index, statements, verdicts }))
    .sort((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b)))
}

test('a run writes its event log and all reports, and the same seed gives the same cases', async () => {
  const [one, two] = [newPlace(), newPlace()]
  const [first, second] = await Promise.all([goldeneye(one, RUN), goldeneye(two, RUN)])
  expect([first.code, second.code]).toEqual([0, 0])
  expect(first.stdout).toMatch(/^ *verdict {2}0 findings after 4 cases, /m)
  expect(first.stderr).toBe('')
  expect(casesOf(one)).toHaveLength(WORKLOADS.length)
  expect(casesOf(two)).toEqual(casesOf(one))
  const folder = runFolder(one) ?? ''
  const files = ['codequality.json', 'events.ndjson', 'goldeneye.log', 'index.html', 'junit.xml']
  const reports = ['report.json', 'run.json', 'summary.md']
  expect(readdirSync(folder).sort()).toEqual([...files, ...reports])
  expect(JSON.parse(readFileSync(join(folder, 'run.json'), 'utf8'))).toMatchObject({ exitCode: 0 })
  expect(readFileSync(join(one.folder, 'reports/latest/junit.xml'), 'utf8')).toContain('<testsuite')
})

test('--reporter writes only the selected reports', async () => {
  const place = newPlace()
  const args = ['run', 'typed-mutations', '--cases', '1', '--subject', 'duckdb', '--seed', '1']
  const { code, stdout, stderr } = await goldeneye(place, [...args, '--reporter', 'junit,json'])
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
