import { execFile } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { runReportCommand } from '../../src/cli/handlers/report/report.js'
import { expectExit, lab, OLD } from '../e2e/check-project.js'
import { newPlace } from '../e2e/cli.js'
import { expectLogReadWhole, printedBy, storedCopy, storedPath, storedText } from './stored.js'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const path = (name: string): string => storedPath(`5caffb6f/${name}`)
const text = (name: string): string => storedText(`5caffb6f/${name}`)

const REPLAY = 'runs/2027-01-08T185316Z-replay-b6d3'
const RECORDING = 'runs/2027-01-08T185316Z-check-d412'

/** The headlines that the release printed. */
const HEADLINES = {
  'GE-6494d159': 'The server lacks the constraints of t',
  'GE-03cb0709': 'UPDATE t SET c = c + 1 stores 2 instead of 1',
  'GE-d6ceb4a4': "The query for a table's digest returns a wrong result",
  'GE-476808ea': 'Some values of type TIMESTAMP arrive with the wrong date',
  'GE-4c917617': 'INSERT INTO t VALUES (0) succeeds instead of failing',
  'GE-ff359354': 'Errors of different classes share one SQLSTATE: P0001 for catalog and conversion',
  'GE-e71bbade': 'CommandComplete has the wrong row count: expected 1, got 0',
  'GE-fea34288': 'SELECT sum(0) describes a HUGEINT result as float8',
  'GE-93dbea39': 'A query returns 9.007199254740992e+15 instead of 9007199254740993',
}

test.each([REPLAY, RECORDING])('reads every event of %s', (run) => {
  expectLogReadWhole(`5caffb6f/${run}/events.ndjson`)
})

test('regenerates the reports of a run, with the headline and case of each finding', async () => {
  const run = storedCopy(`5caffb6f/${REPLAY}`)
  expect((await printedBy(() => runReportCommand(run))).code).toBe(0)
  const read = (name: string) => readFileSync(join(run, name), 'utf8')
  for (const [id, headline] of Object.entries(HEADLINES)) {
    expect(read('summary.md')).toContain(`## ${id}: ${headline}\n`)
    const reduced = `findings/${id}/case.sql`
    expect(read(reduced)).toBe(text(`${REPLAY}/${reduced}`))
  }
})

test('regenerates the reports of a recording', async () => {
  const run = storedCopy(`5caffb6f/${RECORDING}`)
  const { code, stdout } = await printedBy(() => runReportCommand(run))
  expect(code).toBe(0)
  expect(stdout).toContain('3 cases, 489 checks passed, 2 failed')
})

test('a suite in format 5 passes, and fails for a new bug beside the old ones', async () => {
  const place = newPlace()
  const check = ['check', '--expected', path('suite'), '--reduce-budget', '0']
  expect(await expectExit(place, [...check, ...lab(OLD), '--strict'], 0)).toContain(
    '2 failed as expected',
  )
  const file = 'corpus/corpus-values-sql-a71f7e'
  expect(await expectExit(place, [...check, ...lab(`${OLD}+plus-inf`), file], 1)).toMatch(
    /Wrong DOUBLE value.*\+Inf/,
  )
})

test('the program names everything in the API reference of its release', () => {
  const program = readdirSync(path('program')).map((name) => text(`program/${name}`))
  const imports = program.map((one) => /^import \{([^}]*)\} from 'goldeneye'/m.exec(one)?.[1])
  expect(new Set(imports.join('').match(/\w+(?=,)/g)).size).toBe(63)
})

test('a program that uses the whole API runs', async () => {
  const cwd = storedCopy('5caffb6f/program')
  mkdirSync(join(cwd, 'node_modules'))
  symlinkSync(ROOT, join(cwd, 'node_modules/goldeneye'))
  writeFileSync(join(cwd, 'package.json'), '{ "type": "module" }')
  const env = { ...process.env, GOLDENEYE_REDUCE_BUDGET: '10m' }
  const { stdout } = await promisify(execFile)(process.execPath, ['program.ts'], { cwd, env })
  expect(JSON.parse(stdout)).toEqual({
    run: ['findings 1', 'total-stays'],
    replay: 'agree 0',
    reduce: ['findings 1', 'total-stays', true],
    minimize: ['agree 0', 2],
    check: ['agree 0', true],
    error: [true, false],
  })
})
