import { Command } from 'commander'
import { expect, test } from 'vitest'
import { addSubcommands, rejectFlagsAsValues } from '../../../src/cli/definitions/commands.js'
import { UsageError } from '../../../src/core/errors.js'

/** Lists every flag that takes a value, in every subcommand: `run --out`, `corpus minimize --merge`. */
function flagsWithValues(command: Command, path: readonly string[] = []): readonly string[][] {
  const own = command.options.filter(({ required }) => required)
  return [
    ...own.map((option) => [...path, option.long ?? '']),
    ...command.commands.flatMap((verb) => flagsWithValues(verb, [...path, verb.name()])),
  ]
}

function allVerbs(): Command {
  const program = new Command('goldeneye').exitOverride()
  addSubcommands(program, () => undefined)
  return program
}

test('no subcommand accepts a flag as the value of another flag', async () => {
  const flags = flagsWithValues(allVerbs())
  expect(flags.length).toBeGreaterThan(80)
  for (const words of flags) {
    const parsed = allVerbs().parseAsync([...words, '--quiet'], { from: 'user' })
    const error = await parsed.catch((thrown: unknown) => thrown)
    expect(error, words.join(' ')).toBeInstanceOf(UsageError)
    expect((error as UsageError).message).toContain(`${words.at(-1)} needs a value`)
  }
})

test.each([
  [['--one', './--x'], { one: './--x' }],
  [['--one=-'], { one: '-' }],
  [['--some', 'a', 'b', '--flag'], { some: ['a', 'b'], flag: true }],
  [['--count', '2'], { count: 4 }],
  [['--maybe', '--flag'], { maybe: true, flag: true }],
])('still parses %j correctly', (words, options) => {
  const command = new Command()
    .option('--one <folder>')
    .option('--some <folder...>')
    .option('--maybe [what]')
    .option('--flag')
    .option('--count <n>', '', (text) => Number(text) * 2)
  rejectFlagsAsValues(command)
  command.parse(words, { from: 'user' })
  expect(command.opts()).toEqual(options)
})

test.each([
  [['--last-failed', '--dry-run']],
  [['--last-failed', '--seed', '2']],
  [['--dry-run', '--resume']],
])('rejects run %j, because one of the flags would have no effect', async (words) => {
  const parsed = allVerbs().parseAsync(['run', ...words], { from: 'user' })
  await expect(parsed).rejects.toThrow('cannot be used with')
})
