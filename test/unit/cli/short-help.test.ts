import { Command } from 'commander'
import { describe, expect, test } from 'vitest'
import { addSubcommands } from '../../../src/cli/definitions/commands.js'
import { COMMANDS } from '../../../src/config/options/commands.js'
import { listFlags } from '../../../src/config/options/flag.js'
import { LAUNCHER } from '../../../src/core/launcher.js'

function createProgram(writeOut: (text: string) => void = () => undefined): Command {
  const program = new Command('goldeneye').exitOverride().configureOutput({ writeOut })
  addSubcommands(program, () => undefined)
  return program
}

/** Returns what a command line prints, which must end with exit code 0 before its command runs. */
function printHelp(line: string): string {
  const printed: string[] = []
  const program = createProgram((text) => printed.push(text))
  expect(() => program.parse(line.split(' '), { from: 'user' })).toThrow(
    expect.objectContaining({ exitCode: 0 }),
  )
  return printed.join('')
}

describe.each(['run', 'check', 'replay'] as const)('%s', (name) => {
  const all = listFlags(COMMANDS[name]?.flags).map(({ syntax }) => syntax)

  test('-h fits a screen of 24 lines and 80 columns, with room for the prompt', () => {
    const lines = printHelp(`${name} -h`).trimEnd().split('\n')
    expect(lines.length).toBeLessThan(24)
    expect(lines.filter(({ length }) => length > 80)).toEqual([])
    expect(lines.at(-1)).toContain(`${name} --help`)
  })

  test('-h has two examples that the command accepts', () => {
    const examples = printHelp(`${name} -h`).split(`\n  ${LAUNCHER} ${name} `).slice(1)
    expect(examples).toHaveLength(2)
    for (const example of examples) {
      const [line = ''] = example.split('\n')
      const command = createProgram().commands.find((one) => one.name() === name)
      expect(command?.parseOptions(line.split(' ')).unknown).toEqual([])
    }
  })

  test('-h lists only flags that exist, and --help lists them all', () => {
    const short = printHelp(`${name} -h`).match(/(?<=^ {2})--.*?(?= {2})/gm) ?? []
    expect(short).toContain('--subject <target>')
    expect(all).toEqual(expect.arrayContaining(short))
    for (const full of [printHelp(`${name} --help`), printHelp(`help ${name}`)])
      expect(all.filter((syntax) => !full.includes(`  ${syntax} `))).toEqual([])
  })

  test('-h also works after other arguments', () => {
    expect(printHelp(`${name} a --subject lab --misspelled -h`)).toBe(printHelp(`${name} -h`))
  })
})

test('other commands print the same text for -h and --help', () => {
  for (const name of ['reduce', 'corpus check'])
    expect(printHelp(`${name} -h`)).toBe(printHelp(`${name} --help`))
})
