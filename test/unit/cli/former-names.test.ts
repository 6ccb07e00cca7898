import { Command, type OptionValues } from 'commander'
import { describe, expect, test } from 'vitest'
import { addSubcommands } from '../../../src/cli/definitions/commands.js'
import { expandAnonymiseFlag } from '../../../src/cli/definitions/flags.js'
import { resolveGoldeneyeCommand } from '../../../src/commands/gate/subcommands.js'
import { UsageError } from '../../../src/core/errors.js'

/** Parses a command line without running it. */
function parse(line: string): { readonly flags: OptionValues; readonly help: string } {
  const top = new Command().exitOverride().configureOutput({ outputError: () => undefined })
  addSubcommands(top, () => undefined)
  let parsed = top
  for (const command of top.commands.flatMap((one) => [one, ...one.commands]))
    command.action(() => {
      parsed = command
    })
  top.parse(expandAnonymiseFlag(line.split(' ')), { from: 'user' })
  return { flags: parsed.opts(), help: parsed.helpInformation() }
}

describe.each([
  ['record --to url', '--output', '--out'],
  ['probe types', '--json-file', '--json'],
  ['probe sql', '--json-file', '--json'],
  ['probe drivers', '--json-file', '--json'],
  ['run', '--mutate', '--corpus'],
  ['known check', '--last-runs', '--runs'],
  ['shadow --to url --subject lab', '--duration', '--for'],
  ['shadow --to url', '--subject', '--compare'],
  ['replay a.sql', '--anonymize', '--anonymise'],
  ['reduce a.sql', '--anonymize', '--anonymise'],
  ['export a.sql', '--anonymize', '--anonymise'],
])('%s %s, formerly %s', (command, name, former) => {
  test('both names set the same value, and the help shows only the current one', () => {
    const { flags, help } = parse(`${command} ${former}=a`)
    expect(flags).toEqual(parse(`${command} ${name}=a`).flags)
    expect(Object.values(flags).flat()).toContain('a')
    expect(help).toContain(`${name} `)
    expect(help).not.toContain(`${former} `)
  })

  if (name === '--mutate') return
  test('both names together must have the same value', () => {
    expect(parse(`${command} ${name}=a ${former}=a`)).toEqual(parse(`${command} ${name}=a`))
    expect(parse(`${command} ${former}=b ${former}=a`)).toEqual(parse(`${command} ${name}=a`))
    for (const both of [`${name}=a ${former}=b`, `${former}=a ${name}=b`]) {
      expect(() => parse(`${command} ${both}`)).toThrow(UsageError)
      expect(() => parse(`${command} ${both}`)).toThrow(`${former} is the former name of ${name}`)
    }
  })
})

test('a flag that may be repeated collects the values of both names', () => {
  expect(parse('run --corpus a --mutate b --corpus c').flags).toEqual({ mutate: ['a', 'b', 'c'] })
})

test('a former name has the conflicts of the current one', () => {
  expect(() => parse('run --last-failed --corpus a')).toThrow("with option '--mutate <path>'")
})

test.each(['--anonymize', '--anonymise'])('a bare %s does not consume the file', (flag) => {
  expect(parse(`replay ${flag} a.sql`).flags).toEqual({ anonymize: 'values' })
})

test('check keeps --corpus and --runs', () => {
  expect(parse('check --corpus a --runs 2').flags).toMatchObject({ corpus: ['a'], runs: '2' })
})

test('a gate does not pass its subject to shadow', () => {
  const inherits = (line: string) =>
    resolveGoldeneyeCommand(line.split(' '), 'release').supportedFlags.has('--subject')
  expect(inherits('run')).toBe(true)
  expect(inherits('shadow --to url --compare lab')).toBe(false)
})
