import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Command } from 'commander'
import { expect, test } from 'vitest'
import { renderReferencePages } from '../../../scripts/reference-pages.js'
import { addSubcommands } from '../../../src/cli/definitions/commands.js'
import { COMMANDS } from '../../../src/config/options/commands.js'
import { OPT_IN_WORKLOADS } from '../../../src/runner/registry.js'

test.each(Object.entries(renderReferencePages()))('%s is up to date', (path, text) => {
  const committed = readFileSync(join(import.meta.dirname, '../../..', path), 'utf8')
  expect(committed, 'run `npm run docs` to regenerate the page').toBe(text)
})

test('the help lists every command, the three main uses first', () => {
  const program = new Command('goldeneye')
  addSubcommands(program, () => undefined)
  const words = program.helpInformation().match(/^[A-Z].*:$|(?<=^ {2})[a-z]+/gm) ?? []
  expect(words.join(' ')).toMatch(
    /CI: init run check Replay.*: replay record Reduce.*: reduce corpus export Other commands: [a-z ]+ help$/,
  )
  expect(words).toEqual(
    expect.arrayContaining(Object.keys(COMMANDS).map((name) => name.split(' ')[0])),
  )
})

test('the help and the config schema name the workloads that do not run by default', () => {
  for (const page of Object.values(renderReferencePages()))
    for (const { name } of OPT_IN_WORKLOADS) expect(page).toMatch(new RegExp(`all except.*${name}`))
})
