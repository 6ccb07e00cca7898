import { spawnSync } from 'node:child_process'
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { checkSuite, minimizeCorpus, reduceCase, UsageError } from '../../src/index.js'
import { newPlace } from './cli.js'

const PACKAGE = new URL('../../dist/src/index.js', import.meta.url)
/** Only this subject has the setting, so reading it always produces a mismatch. */
const SUBJECT = 'duckdb:perturbed=vectors'
const MISMATCH = "SELECT current_setting('debug_verify_vector');\n"

function createProject(): string {
  const { folder } = newPlace()
  mkdirSync(join(folder, 'cases'))
  writeFileSync(join(folder, 'cases/a.sql'), `CREATE TABLE t (k INTEGER);\n${MISMATCH}`)
  writeFileSync(join(folder, 'cases/b.sql'), 'CREATE TABLE t (k INTEGER);\n')
  return folder
}

/**
 * Its only output is the last line, and it must end without `process.exit`. A single server skips
 * `replication`, so the suite has only the corpus.
 */
const PROGRAM = `
import { subscribe } from 'node:diagnostics_channel'
import { checkSuite, minimizeCorpus, reduceCase } from '${PACKAGE}'
const [children, signals] = [[], []]
subscribe('child_process', (message) => children.push(message.process))
process.on('newListener', (name) => /^SIG(INT|TERM)$/.test(name) && signals.push(name))
const listListeners = () => process.eventNames().flatMap((name) => process.listeners(name))
const before = listListeners()
const results = {
  recorded: await checkSuite({ subject: 'lab:nodes=1', update: true, workloads: ['none'], cases: 1, runs: 1 }),
  checked: await checkSuite({ subject: 'lab:nodes=1' }),
  reduction: await reduceCase('cases/a.sql', { subject: '${SUBJECT}', workers: 1 }),
  agreement: await reduceCase('cases/b.sql', { subject: 'duckdb' }),
  listed: await minimizeCorpus(['cases'], { workers: 1 }),
  minimized: await minimizeCorpus(['cases'], { workers: 1, delete: true }),
}
const listeners = listListeners().filter((one) => !before.includes(one)).map(String)
const running = children.filter((one) => one.exitCode === null && !one.signalCode).map((one) => one.spawnargs)
console.log(JSON.stringify({ ...results, signals, listeners, running, hadChildren: children.length > 0 }))
`

test('the calls return results, print nothing, and leave no listener or child process', () => {
  const cwd = createProject()
  mkdirSync(join(cwd, 'corpus'))
  writeFileSync(join(cwd, 'corpus/query.sql'), 'SELECT 1 AS i;\n')
  writeFileSync(join(cwd, 'program.mjs'), PROGRAM)
  const ended = spawnSync(process.execPath, ['program.mjs'], { cwd, encoding: 'utf8' })
  expect(ended).toMatchObject({ status: 0, stderr: '' })
  const results = JSON.parse(ended.stdout)
  expect(results).toMatchObject({
    recorded: { verdict: 'agree' },
    checked: { verdict: 'agree', cases: [{ counts: { regression: 0 }, changes: [] }] },
    reduction: {
      verdict: 'findings',
      reduced: { isMinimal: true, case: expect.stringContaining(MISMATCH) },
    },
    agreement: { verdict: 'inconclusive', exitCode: 3 },
    listed: { kept: [{ file: 'cases/a.sql' }], redundant: ['cases/b.sql'], deleted: [] },
    minimized: { verdict: 'agree', deleted: ['cases/b.sql'] },
    signals: [],
    listeners: [],
    running: [],
    hadChildren: true,
  })
  expect(results.reduction.reduced.case).not.toContain('CREATE')
  expect(readdirSync(join(cwd, 'cases'))).toEqual(['a.sql'])
})

test('an aborted call is interrupted and changes nothing', async () => {
  const out = createProject()
  const options = { out, signal: AbortSignal.abort() }
  const cases = join(out, 'cases')
  const results = [
    await checkSuite({
      ...options,
      subject: 'duckdb',
      update: true,
      corpus: [cases],
      expected: join(out, 'suite'),
    }),
    await reduceCase(join(cases, 'a.sql'), { ...options, subject: SUBJECT }),
    await minimizeCorpus([cases], { ...options, delete: true }),
  ]
  for (const result of results)
    expect(result).toMatchObject({ verdict: 'interrupted', exitCode: 130 })
  expect(readdirSync(out, { recursive: true }).sort()).toEqual([
    'cases',
    'cases/a.sql',
    'cases/b.sql',
    'tmp',
  ])
})

test.each<[string, () => Promise<unknown>]>([
  ['there is no option "subjet"', () => checkSuite({ subjet: 'lab' } as never)],
  ['the options must be an object', () => checkSuite('lab' as never)],
  ['cannot be used with --shard', () => checkSuite({ update: true, shard: '1/2' })],
  ['the case must be a string', () => reduceCase(['a.sql'] as never)],
  ['workers must be a positive integer', () => reduceCase('a.sql', { workers: 0 })],
  ['delete must be true or false', () => minimizeCorpus(['none'], { delete: 'no' } as never)],
  ['the list of paths is empty', () => minimizeCorpus([])],
])('rejects invalid input: %s', async (message, call) => {
  await expect(call()).rejects.toThrow(UsageError)
  await expect(call()).rejects.toThrow(message)
})
