import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { runKnownCheckCommand } from '../../../src/cli/handlers/known/known-check.js'
import { runKnownListCommand } from '../../../src/cli/handlers/known/known-list.js'
import { runReplayCommand } from '../../../src/cli/handlers/replay/replay.js'
import { addKnownDifferences } from '../../../src/commands/known/known-add.js'
import { readKnownFolder } from '../../../src/commands/known/known-folder.js'
import { type Lab, startLab } from '../../../src/lab/lab.js'
import { printedBy } from '../../promises/stored.js'

const folder = mkdtempSync(join(tmpdir(), 'goldeneye-known-cli-'))
const [out, known, file] = ['reports', 'known', 'empty.sql'].map((name) => join(folder, name)) as [
  string,
  string,
  string,
]
let lab: Lab
let targets: { subject: string; profile: string; reference: string }

beforeAll(async () => {
  lab = await startLab({
    nodes: 1,
    directory: join(folder, 'lab'),
    mutations: new Set(['empty-text-as-null']),
  })
  const [{ host, port } = { host: '', port: 0 }] = lab.endpoints
  const subject = `postgres://goldeneye@${host}:${port}/lab?sslmode=disable`
  targets = { subject, profile: 'lab', reference: 'duckdb' }
  writeFileSync(file, "SELECT 1 AS one;\nSELECT '' AS empty;\n")
})

afterAll(async () => {
  await lab?.close()
  rmSync(folder, { recursive: true, force: true, maxRetries: 3 })
})

/** Runs a command and returns its exit code and stdout. */
async function captureOutput(
  verb: () => Promise<number>,
): Promise<readonly [code: number, text: string]> {
  const { code, stdout } = await printedBy(verb)
  return [code, stdout]
}

function replayed() {
  const flags = { ...targets, out, known, reporter: 'json,junit', reduceBudget: '0s', quiet: true }
  return captureOutput(() =>
    runReplayCommand([file], existsSync(known) ? flags : { ...flags, known: false }),
  )
}

function latest(name: string): string {
  return readFileSync(join(out, 'latest', name), 'utf8')
}

test.each([
  ["SELECT '' AS v;", false],
  ["CREATE TABLE t AS SELECT '' AS v;\nSELECT v FROM t;", true],
])('known add of %j warns that it may also accept other bugs: %s', async (text, isWarned) => {
  const script = join(folder, `warned-${isWarned}.sql`)
  writeFileSync(script, text)
  const flags = { ...targets, known: `${script}.known`, issue: '#7', reason: 'no', quiet: true }
  const { code, stderr } = await printedBy(() => addKnownDifferences([script], flags))
  expect([code, stderr.includes('even if a different bug causes it')]).toEqual([0, isWarned])
})

test('a known difference is counted instead of reported, and becomes stale after a fix', async () => {
  const [first] = await replayed()
  expect(first).toBe(1)
  const id = JSON.parse(latest('report.json')).findings[0].id as string
  const add = (more: object) =>
    captureOutput(() => addKnownDifferences([id], { out, known, ...more }))
  await expect(add({ reason: 'no' })).rejects.toThrow('needs an issue')
  await expect(add({ issue: '#7', reason: ' ' })).rejects.toThrow('needs a reason')
  const both = addKnownDifferences([id, 'GE-00000000'], { out, known, issue: '#7', reason: 'no' })
  await expect(both).rejects.toThrow('GE-00000000')
  expect(existsSync(known)).toBe(false)

  const [, path] = await add({
    issue: 'https://example.org/7',
    reason: 'old clients',
    expires: '2020-01-01',
  })
  const accepted = readFileSync(path.trim(), 'utf8')
  expect(accepted).toContain('-- known: https://example.org/7\n-- reason: old clients\n')
  expect(accepted).toContain('-- expires: 2020-01-01\n-- applies: profile=lab\n')
  expect(accepted).toMatch(/^-- match: .* shows="VARCHAR: empty became NULL" edge="empty"$/m)
  expect(accepted).toMatch(/^SELECT '' AS empty;$/m)
  expect(await add({ issue: '#8', reason: 'again' })).toEqual([
    0,
    `this is already a known difference: ${path}`,
  ])
  expect(readdirSync(known)).toHaveLength(1)

  const [second] = await replayed()
  const report = JSON.parse(latest('report.json'))
  expect([second, report.findings.length, report.known[0].cases]).toEqual([0, 0, 1])
  expect(report.verdict.conclusion).toContain('1 known difference')
  expect(latest('junit.xml')).toMatch(/<testsuite name="known differences"[^>]*skipped="1"/)

  const [, list] = await captureOutput(() => runKnownListCommand({ known }))
  expect(list).toContain('expired 2020-01-01')

  await lab.mutate(new Set())
  // A known difference for a different profile is replayed on a configured target with that profile.
  const config = join(folder, 'goldeneye.config.json')
  writeFileSync(config, JSON.stringify({ targets: { own: { kind: 'duckdb' } } }))
  const text = readFileSync(path.trim(), 'utf8').replace('profile=lab', 'profile=duckdb')
  writeFileSync(join(known, 'elsewhere.case.sql'), text.replace('2020-01-01', '2999-01-01'))
  const check = { ...targets, out, known, config, quiet: true }
  const [code, checked] = await captureOutput(() =>
    runKnownCheckCommand({ ...check, strict: true }),
  )
  expect(code).toBe(3)
  expect(checked).toContain('! elsewhere  agrees now on own ')
  expect(checked).toContain('! value-select  agrees now on postgres://goldeneye@127.0.0.1:')
  expect(checked).toContain('2 known differences: 2 stale, 1 expired')
})

test('a broken file stops a run before anything is opened', async () => {
  const broken = join(folder, 'broken')
  mkdirSync(broken)
  writeFileSync(join(broken, 'a.case.sql'), '-- goldeneye case 1\n-- known: #7\nSELECT 1;\n')
  const flags = { ...targets, out: join(folder, 'none'), known: broken, quiet: true }
  await expect(runReplayCommand([file], flags)).rejects.toThrow(`${join(broken, 'a.case.sql')}:2: `)
  expect(existsSync(join(folder, 'none'))).toBe(false)
  expect(await readKnownFolder({ known: false }, undefined)).toBeUndefined()
})
