import { describe, expect, test } from 'vitest'
import { selectGroups } from '../../../src/commands/gate/groups.js'
import type { Config } from '../../../src/config/config.js'
import { COMMANDS } from '../../../src/config/options/commands.js'
import { listFlags } from '../../../src/config/options/flag.js'
import { UsageError } from '../../../src/core/errors.js'
import { migrateConfig } from '../../../src/stored/config.js'

type Command = NonNullable<Config['gates']>[string][number]

const specs = { subject: { kind: 'lab', name: 'lab', nodes: 1, mutant: undefined } } as const

/** The command line that a gate runs for a command in its config. */
function readCommand(command: Command): string | undefined {
  const read = selectGroups({ gates: { release: [command] }, specs }, [])[0]?.commands[0]
  return read?.kind === 'goldeneye' ? read.words.join(' ') : undefined
}

describe.each([
  ['record', '--out', '--output'],
  ['probe types', '--json', '--json-file'],
  ['probe sql', '--json', '--json-file'],
  ['probe drivers', '--json', '--json-file'],
  ['run', '--corpus', '--mutate'],
  ['known check', '--runs', '--last-runs'],
  ['shadow', '--for', '--duration'],
  ['shadow', '--compare', '--subject'],
  ['replay', '--anonymise', '--anonymize'],
  ['reduce', '--anonymise', '--anonymize'],
  ['export', '--anonymise', '--anonymize'],
])('a gate with %s %s', (command, from, to) => {
  test(`runs it with ${to}`, () => {
    expect(listFlags(COMMANDS[command]?.flags).map(({ long }) => long)).toContain(to)
    expect(readCommand(`${command} ${from} a`)).toBe(`${command} ${to} a`)
    expect(readCommand(`${command} ${from}=a=b`)).toBe(`${command} ${to}=a=b`)
    expect(readCommand({ [command]: [], [from.slice(2)]: 'a' })).toBe(`${command} ${to} a`)
    expect(readCommand(`${command} ${to}=a ${from}=a`)).toBe(`${command} ${to}=a ${to}=a`)
  })

  if (to === '--mutate') return
  test('rejects both names with different values', () => {
    for (const both of [`${to}=a ${from} b`, `${from}=a ${to}=b`]) {
      expect(() => readCommand(`${command} ${both}`)).toThrow(UsageError)
      expect(() => readCommand(`${command} ${both}`)).toThrow(`${from} is the former name of ${to}`)
    }
  })
})

test.each([
  ['run --corpus a --mutate b --corpus c', 'run --mutate a --mutate b --mutate c'],
  ['replay --anonymise a.sql --anonymize b.sql', 'replay --anonymize a.sql --anonymize b.sql'],
])('the two names in %s do not conflict', (stored, current) => {
  expect(readCommand(stored)).toBe(current)
})

test.each([
  'check --corpus a --runs 2',
  'run --out a --json',
  'known check --out a --json',
  'record --output a',
  'replay -- --anonymise',
])('a gate runs %s unchanged', (command) => {
  expect(readCommand(command)).toBe(command)
})

test.each([
  [null],
  [[]],
  [{ targets: [] }],
  [{ targets: { a: null, b: { faults: 'kill' } } }],
  [{ targets: { a: { cluster: { maxLag: '1s' }, faults: { maxReadyLag: 'soon' } } } }],
])('leaves %j to the schema', (config) => {
  expect(migrateConfig(config, 'config.json', () => undefined)).toEqual(config)
})
