import { Command } from 'commander'
import { expect, test } from 'vitest'
import { addSubcommands } from '../../src/cli/definitions/commands.js'
import { expandBareAnonymize } from '../../src/cli/definitions/flags.js'
import { storedText } from './stored.js'

interface StoredCommand {
  readonly name: string
  readonly takes: readonly string[]
  readonly required: readonly string[]
  readonly flags: readonly string[]
}

const COMMANDS: readonly StoredCommand[] = [
  'ba236bae',
  '2a03b633',
  '92daff5d',
  'f1677c2d',
  '5caffb6f',
]
  .flatMap((commit) => storedText(`${commit}/commands.ndjson`).trimEnd().split('\n'))
  .filter((line, at, lines) => lines.indexOf(line) === at)
  .map((line) => JSON.parse(line))

/** Parses a command line without running it. Returns the command's name and arguments. */
function parse(words: readonly string[]): readonly string[] {
  const top = new Command().exitOverride().configureOutput({ outputError: () => undefined })
  addSubcommands(top, () => undefined)
  let parsed: readonly string[] = []
  const intercept = (command: Command, names: readonly string[]): void => {
    command.action(() => {
      parsed = [...names, ...command.args]
    })
    for (const inner of command.commands) intercept(inner, [...names, inner.name()])
  }
  for (const command of top.commands) intercept(command, [command.name()])
  top.parse(expandBareAnonymize(words), { from: 'user' })
  return parsed
}

/** Fills only the required placeholders of a usage line. */
function fillShortest(usage: string): readonly string[] {
  return usage
    .replaceAll(/ \[\S+\]/g, '')
    .replaceAll(/<\S+>/g, 'x')
    .split(' ')
}

/** Fills every placeholder, and gives a list two values. */
function fillLongest(usage: string): readonly string[] {
  return usage
    .replaceAll(/(--\S+) \[\S+\]/g, '$1=x')
    .replaceAll(/\S+\.{3}[>\]]/g, 'x x')
    .replaceAll(/[<[]\S+/g, 'x')
    .split(' ')
}

/** The flags that CHANGELOG.md lists as renamed, with their current names. */
const RENAMED: ReadonlyMap<string, string> = new Map([
  ['run --corpus', '--mutate'],
  ['record --out', '--output'],
  ['shadow --compare', '--subject'],
  ['shadow --for', '--duration'],
  ['known check --runs', '--last-runs'],
  ['probe types --json', '--json-file'],
  ['probe sql --json', '--json-file'],
  ['probe drivers --json', '--json-file'],
  ['replay --anonymise', '--anonymize'],
  ['reduce --anonymise', '--anonymize'],
  ['export --anonymise', '--anonymize'],
])

test.each(COMMANDS)(
  '$name accepts its released arguments and flags, and renamed flags only under their current names',
  ({ name, takes, required, flags }) => {
    const command = [name, ...takes].join(' ')
    const rename = (flag: string) =>
      flag.replace(/^\S+/, (long) => RENAMED.get(`${name} ${long}`) ?? long)
    const start = [command, ...required.map(rename)].join(' ')
    for (const flag of ['', ...flags])
      for (const fill of [fillShortest, fillLongest]) {
        const usage = `${start} ${rename(flag)}`.trim()
        expect(parse(fill(usage)), usage).toEqual(fill(command))
        if (rename(flag) !== flag)
          expect(() => parse(fill(`${start} ${flag}`)), flag).toThrow('unknown option')
      }
  },
)

test('every renamed flag was released', () => {
  const released = COMMANDS.flatMap(({ name, flags }) =>
    flags.map((flag) => `${name} ${flag.split(' ')[0]}`),
  )
  expect(released).toEqual(expect.arrayContaining([...RENAMED.keys()]))
})

test('a bare --anonymize does not consume the file', () => {
  expect(parse(['replay', '--anonymize', 'a.sql'])).toEqual(['replay', 'a.sql'])
})

test.each(['run --gone', 'corpus gone', 'export x --format gone'])('%s is rejected', (line) => {
  expect(() => parse(line.split(' '))).toThrow()
})
