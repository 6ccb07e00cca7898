import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, test } from 'vitest'
import { type Attack, runAttacks, withBench } from '../../../bench/sensitivity/attacks.js'
import { type BenchCase, buildScriptCase } from '../../../bench/sensitivity/cases.js'
import { classify } from '../../../bench/sensitivity/classify.js'
import { runCommand } from '../../../bench/sensitivity/commands.js'
import { explainInvisible } from '../../../bench/sensitivity/invisible.js'
import { findEffects, runPlain } from '../../../bench/sensitivity/plain-duckdb.js'
import type { SabotageKind } from '../../../bench/sensitivity/sabotage.js'
import { MAIN } from '../../e2e/built.js'
import { CORPUS_ONLY, expectExit } from '../../e2e/check-project.js'
import { newPlace } from '../../e2e/cli.js'

const SETUP = [
  'CREATE TABLE t (id INTEGER, n INTEGER, made TIMESTAMP)',
  'INSERT INTO t VALUES (1, 10, now())',
]

/** Sabotages the first statement after the tag and the setup. */
async function attack(target: BenchCase, kind: SabotageKind, hasBugs = false): Promise<Attack> {
  const at = SETUP.length + 1
  const honest = await runPlain(target, { hasBugs })
  const sabotage = { kind, at, salt: 1, honest: honest.results[at] }
  return {
    target,
    sabotage,
    effects: await findEffects(target, honest, { hasBugs, sabotage }),
  }
}

/** Each script ends by reading empty text, which the buggy server returns as NULL. */
const SABOTAGES = [
  ['wrong cell', 'SELECT id, n FROM t'],
  ['lost row', 'SELECT id, made FROM t'],
  ['lost write', 'UPDATE t SET n = n + 1'],
  ['write applied twice', 'INSERT INTO t VALUES (2, 20, now())'],
  ['internal error', 'DELETE FROM t'],
  ['dropped connection', 'SELECT count(*) FROM t'],
] as const

test.each([
  ['replay', 'healthy', SABOTAGES.filter((_, at) => at % 2 === 1)],
  ['check', 'buggy', SABOTAGES.filter((_, at) => at % 2 === 0)],
] as const)('a sabotage fails %s on the %s server', async (command, server, sabotages) => {
  const hasBugs = server === 'buggy'
  const place = newPlace()
  const attacks = await Promise.all(
    sabotages.map(([kind, sql], at) =>
      attack(buildScriptCase(at, [...SETUP, sql, "SELECT '' AS note"]), kind, hasBugs),
    ),
  )
  const cases = attacks.map(({ target }) => target)
  await withBench({ cli: MAIN, folder: place.folder, hasBugs }, cases, async (bench) => {
    const subject = ['--subject', bench.project.url]
    const record = ['check', '--update', '--corpus', 'cases', '--runs', '2', ...CORPUS_ONLY]
    if (command === 'check') await expectExit(place, [...record, ...subject], 0)
    // Without a sabotage, the command passes.
    await expectExit(place, [command, 'cases', ...subject], 0)
    const outcomes = await runAttacks(attacks, bench, command)
    expect(outcomes.map(({ result }) => result)).toEqual(['failed', 'failed', 'failed'])
  })
})

test('a silent pass is noticed, even if another file fails the same command', async () => {
  const { folder } = newPlace()
  // This build of goldeneye never compares the final state.
  const cli = join(folder, 'blind.mjs')
  const main = JSON.stringify(pathToFileURL(MAIN).href)
  writeFileSync(
    cli,
    `process.argv.push('--oracle', 'differential')\nawait import(${main} + new URL(import.meta.url).search)`,
  )
  const cases = [
    buildScriptCase(0, [...SETUP, 'UPDATE t SET n = n + 1', 'SELECT n FROM t']),
    buildScriptCase(1, [...SETUP, 'UPDATE t SET n = n + 1', 'SELECT id FROM t']),
  ]
  const attacks = await Promise.all(cases.map((one) => attack(one, 'lost write')))
  const outcomes = await withBench({ cli, folder, hasBugs: false }, cases, (bench) =>
    runAttacks(attacks, bench, 'replay'),
  )
  expect(outcomes.map(({ target, result }) => [target.index, result])).toEqual([
    [0, 'failed'],
    [1, 'silent'],
  ])
})

test.each([
  ['lost write', ['UPDATE t SET n = n + 1'], true],
  ['lost write', ['UPDATE t SET made = now()'], true],
  ['lost write', ['UPDATE t SET n = n + 1', 'SELECT n FROM t', 'DROP TABLE t'], true],
  ['lost write', ['UPDATE t SET n = n + 1', 'DROP TABLE t'], true],
  ['lost write', ['UPDATE t SET n = 5', 'UPDATE t SET n = 6'], false],
  ['write applied twice', ['UPDATE t SET n = n + 1'], true],
  [
    'write applied twice',
    ['UPDATE t SET n = 5', 'INSERT INTO t VALUES (2, random() * 1e9, now())'],
    false,
  ],
  ['wrong cell', ['SELECT made FROM t'], true],
] as const)(
  'plain DuckDB decides whether a %s in %j is visible: %s',
  async (kind, script, isVisible) => {
    const { effects } = await attack(buildScriptCase(0, [...SETUP, ...script]), kind)
    expect(effects.length > 0).toBe(isVisible)
  },
)

test.each([
  ['lost write', ['UPDATE t SET made = now()'], /clock value of made/],
  ['wrong cell', ['SELECT random() AS r'], /random value of r/],
  ['lost write', ['UPDATE t SET made = now(), n = 1'], undefined],
  ['lost write', ['UPDATE t SET made = NULL'], undefined],
  ['lost write', ['UPDATE t SET made = now() + INTERVAL 30 DAY'], undefined],
  ['lost write', ['INSERT INTO t VALUES (2, 20, now())'], undefined],
  ['lost write', ["UPDATE t SET made = '2020-01-01'"], undefined],
  ['lost row', ['SELECT made FROM t'], undefined],
] as const)('no correct comparison could see a %s in %j: %s', async (kind, script, reason) => {
  const sabotaged = await attack(buildScriptCase(0, [...SETUP, ...script]), kind)
  const because = await explainInvisible({ ...sabotaged, hasBugs: false })
  expect(because).toEqual(reason && expect.stringMatching(reason))
})

test('a gap counts only for the columns that it names', async () => {
  const { folder } = newPlace()
  const target = buildScriptCase(0, [...SETUP, 'UPDATE t SET made = now()'])
  const lost = await attack(target, 'lost write')
  const wider = { ...lost, effects: [{ place: { table: 't' }, columns: ['made', 'n'] }] }
  const results = await withBench(
    { cli: MAIN, folder, hasBugs: false },
    [target],
    async (bench) => {
      bench.traffic.reset([[target, lost.sabotage]])
      const run = await runCommand(bench.project, 'replay', [target.file])
      const unprinted = { ...run, printed: '' }
      return Promise.all([
        classify(lost, run, folder),
        classify(wider, run, folder),
        classify(lost, unprinted, folder),
      ])
    },
  )
  expect(results).toEqual(['not compared', 'silent', 'silent'])
})

test('a known wrong write in a table with a clock column hides no lost write', async () => {
  const { folder } = newPlace()
  const setup = [
    'CREATE TABLE t (n INTEGER, name VARCHAR, note VARCHAR, made TIMESTAMP)',
    "INSERT INTO t VALUES (1, 'Ada', NULL, now())",
  ]
  const known = 'UPDATE t SET note = upper(name)'
  const cases = [
    buildScriptCase(0, [...setup, 'UPDATE t SET n = n + 1', known]),
    buildScriptCase(1, [...setup, known, 'SELECT note FROM t']),
  ]
  const attacks = await Promise.all(cases.map((one) => attack(one, 'lost write')))
  const outcomes = await withBench({ cli: MAIN, folder, hasBugs: true }, cases, (bench) =>
    runAttacks(attacks, bench, 'replay'),
  )
  expect(outcomes.map(({ target, result }) => [target.index, result])).toEqual([
    [0, 'failed'],
    [1, 'failed'],
  ])
})
