import { expect, test } from 'vitest'
import { selectGroups } from '../../../../src/commands/gate/groups.js'
import type { Config } from '../../../../src/config/config.js'

type Command = NonNullable<Config['gates']>[string][number]

const specs = { subject: { kind: 'lab', name: 'lab', nodes: 1, mutant: undefined } } as const
const select = (gates: Config['gates']) => selectGroups({ gates, specs }, [])
const parse = (command: Command) => select({ release: [command] })[0]?.commands[0]

test('rejects a gate without groups instead of passing it', () => {
  expect(() => select({})).toThrow('has no groups')
})

test('the default groups for the lab include failover', () => {
  expect(select(undefined)).toMatchObject([
    {
      name: 'workloads',
      commands: [{ words: expect.arrayContaining(['run', 'queries', '--cases']) }],
    },
    { name: 'drivers', commands: [{ words: ['run', 'drivers', '--cases', '10'] }] },
    { name: 'durability', commands: [{ words: ['run', 'failover', '--cases', '1'] }] },
  ])
})

test.each([
  [`run --restart "sh -c 'db start'"`, ['run', '--restart', "sh -c 'db start'"]],
  [`run --restart 'sh -c "db start"'`, ['run', '--restart', 'sh -c "db start"']],
  [`run --restart="echo 'a b'"' "c"'`, ['run', `--restart=echo 'a b' "c"`]],
  [`replay "it's.sql" "Bob's file.sql"`, ['replay', "it's.sql", "Bob's file.sql"]],
  [`run --restart ''`, ['run', '--restart', '']],
])('keeps the inner quotes of %s', (command, words) => {
  expect(parse(command)).toMatchObject({ words })
})

test.each<Command>([
  'init',
  'init --subject postgres://db/test',
  { init: [] },
  'gate',
  'make test',
])('rejects %j', (command) =>
  expect(() => parse(command)).toThrow('is not a command that a gate can run'),
)

test('an object with "shell" is a shell command, whatever the order of its keys', () => {
  expect(
    parse({ junit: 'out.xml', timeout: 90, secrets: ['PIN'], shell: `sh -c "echo 'a'"` }),
  ).toEqual({
    kind: 'shell',
    script: `sh -c "echo 'a'"`,
    junitFile: 'out.xml',
    timeoutMs: 90_000,
    secretNames: ['PIN'],
  })
  expect(parse({ shell: 'make' })).toMatchObject({ timeoutMs: 3_600_000 })
})

test.each<[Command, string]>([
  [{ shell: ' ' }, 'shell: must not be empty'],
  [{ shell: ['make', 'test'] }, 'shell: Invalid input'],
  [{ shell: 'make', junti: 'a.xml' }, 'junti'],
  [{ run: ['types'], shell: 'make' }, '"run"'],
  [{ shell: 'make', timeout: 'soon' }, 'is not a duration'],
  [{ shell: 'make', timeout: 0 }, 'is not between'],
  [{ shell: 'make', secrets: ['$PIN'] }, 'must be the name of an environment variable'],
])('rejects the shell command %j', (command, message) => {
  expect(() => parse(command)).toThrow(message)
})

test('a gate does not pass its subject to shadow', () => {
  const inherits = (line: string) => {
    const command = parse(line)
    return command?.kind === 'goldeneye' && command.supportedFlags.has('--subject')
  }
  expect(inherits('run')).toBe(true)
  expect(inherits('shadow --to url --subject lab')).toBe(false)
})
