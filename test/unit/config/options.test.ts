import { afterEach, expect, test, vi } from 'vitest'
import { readOptions } from '../../../src/api/read-options.js'
import { buildGateContext } from '../../../src/commands/gate/context.js'
import { resumeCommand } from '../../../src/commands/reduce/reduce-format.js'
import { restoreSearchFlags } from '../../../src/commands/run/resume.js'
import { resolveOutput } from '../../../src/commands/shared/output.js'
import { loadConfig } from '../../../src/config/config.js'
import { COMMANDS } from '../../../src/config/options/commands.js'
import { listFlags } from '../../../src/config/options/flag.js'
import { createOptionReader, resolveSetting } from '../../../src/config/options/resolve.js'
import { resolveSearch } from '../../../src/config/search-settings.js'

afterEach(() => vi.unstubAllEnvs())

const config = loadConfig(undefined)

test.each(Object.entries(COMMANDS))('the flags of %s are consistent', (_, command) => {
  const flags = listFlags(command.flags)
  const names = flags.map(({ name }) => name)
  expect(names).toEqual([...new Set(names)])
  for (const { long, type, excludes = [], default: value } of flags) {
    expect(names).toEqual(expect.arrayContaining([...excludes]))
    if (value !== undefined) expect(type.parse(value as never, long)).toBeDefined()
  }
})

test.each([
  ...(['reference', 'subject', 'profile', 'subjectFiles', 'postgresDir', 'extensionDir'] as const),
  ...(['wait', 'serverLog', 'seed', 'shard', 'workers', 'cases', 'duration', 'timeout'] as const),
  ...(['maxFindings', 'confirm', 'reduceBudget', 'known', 'baseline', 'out', 'reporter'] as const),
])('%s has a variable', (name) => {
  vi.stubEnv(`GOLDENEYE_${name.replace(/[A-Z]/, '_$&').toUpperCase()}`, 'value\n')
  expect(resolveSetting(name, {})).toBe('value')
})

test.each(['unprotected', 'scratch', 'faults', 'restart', 'mutant'] as const)(
  '%s can harm a server, so it has no variable',
  (name) => {
    vi.stubEnv(`GOLDENEYE_${name.toUpperCase()}`, 'value')
    expect(resolveSetting(name, {})).toBeUndefined()
  },
)

test('a flag with a meaning of its own ignores the variable and the config key of run', () => {
  for (const name of ['DURATION', 'REDUCE_BUDGET', 'TIMEOUT', 'WORKERS', 'CASES'])
    vi.stubEnv(`GOLDENEYE_${name}`, '7')
  const configured = { duration: '7', workers: 7, cases: 7 }
  expect(createOptionReader('shadow', {}, configured)('duration')).toBeUndefined()
  expect(createOptionReader('check', {}, configured)('cases')).toBeUndefined()
  expect(createOptionReader('reduce', {}, configured)('reduceBudget')).toBe(60_000)
  expect(createOptionReader('corpus minimize', {}, configured)('workers')).toBe(2)
  expect(createOptionReader('corpus minimize', {})('timeout')).toBe(30_000)
  expect(createOptionReader('bisect', {})('timeout')).toBe(30_000)
  expect(createOptionReader('corpus check', {})('workers')).toBe(7)
})

test('an error names the variable or config key of a wrong value', () => {
  const read = (flags: object) => () =>
    createOptionReader('run', flags, { timeout: 'soon' })('timeout')
  expect(read({})).toThrow(/^"timeout" in the config file: --timeout "soon"/)
  vi.stubEnv('GOLDENEYE_TIMEOUT', 'late')
  expect(read({})).toThrow(/^GOLDENEYE_TIMEOUT: --timeout "late"/)
  expect(read({ timeout: 'now' })).toThrow(/^--timeout "now"/)
})

test('a gate passes its flags on as variables', () => {
  const flags = { subject: 'lab', serverLog: 'log', config: undefined, against: 'gate.json' }
  expect(buildGateContext(flags, config, {}).env).toEqual({
    GOLDENEYE_SUBJECT: 'lab',
    GOLDENEYE_SERVER_LOG: 'log',
    GOLDENEYE_OUT: 'reports',
    GOLDENEYE_SEED: '1',
  })
})

test('the options of the API override the environment', async () => {
  vi.stubEnv('GOLDENEYE_CASES', '9')
  const options = { seed: 2n ** 63n, cases: '3', durationMs: 1_500.4, faults: ['a', 'b'] }
  expect(resolveSearch(await readOptions('run', options as never), config)).toMatchObject({
    seed: 2n ** 63n,
    cases: 3,
    durationMs: 1_500,
    faults: ['a', 'b'],
  })
})

test('a printed command keeps the unit of a duration from the API', async () => {
  const flags = await readOptions('reduce', { timeoutMs: 500, reduceBudgetMs: 9 } as never)
  expect(resumeCommand('a.sql', flags)).toContain('--timeout 500ms --reduce-budget 9ms')
  expect(resolveOutput(flags, config).targetFlags).toEqual(['--timeout', '500ms'])
})

test('a switch that is off and a null count as not given', async () => {
  const options = { regenerate: false, corpus: null, bail: true }
  expect(await readOptions('check', options as never)).toEqual({ bail: true, isSilent: true })
})

test('replay ignores the options of a campaign', async () => {
  const options = { subject: 'lab', faults: ['kill-leader'], cases: 1 }
  expect(await readOptions('replay', options as never, 'run')).toEqual({
    subject: 'lab',
    isSilent: true,
  })
})

test.each([
  ['check', { timeoutMs: 0 }, 'a positive integer', 'pass a positive integer'],
  ['check', { runs: 1.5 }, 'a positive integer', 'pass a positive integer'],
  ['check', { cases: '1' }, 'a positive integer', 'pass a positive integer'],
  ['check', { only: [1] }, 'an array of strings', 'pass an array of strings'],
  ['check', { bail: 1 }, 'true or false', 'pass true or false'],
  ['reduce', { output: 1 }, 'a string', 'pass a string'],
  ['run', { workers: 65 }, 'a whole number from 1 to 64, got 65', 'correct workers, or omit it'],
] as const)('%s rejects %j', async (command, options, expected, hint) => {
  await expect(readOptions(command, options as never)).rejects.toMatchObject({
    message: `the option ${Object.keys(options)} must be ${expected}`,
    hint,
  })
})

test('--resume restores every setting of a search from its flag', () => {
  const flags = {
    cases: '7',
    duration: '90s',
    writers: '2',
    commits: '30',
    sessions: '4',
    workers: '5',
    ducklakeVersion: '1.1',
    faults: 'kill-leader,rebuild-follower',
    maxFindings: '6',
    timeout: '1500ms',
    confirm: '8',
    reduceBudget: '0',
  }
  // The log has the seed and the shard in a form of their own.
  const { seed, shard, ...settings } = resolveSearch(flags, config)
  expect(Object.values(settings)).not.toContain(undefined)
  expect(resolveSearch(restoreSearchFlags(settings), config)).toMatchObject(settings)
})
