import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Command } from 'commander'
import { expect, test } from 'vitest'
import { addSubcommands } from '../../../src/cli/commands/commands.js'

const ROOT = join(import.meta.dirname, '../../..')
const PAGES = [
  ...readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .map((name) => `docs/${name}`),
  ...['README.md', 'corpus/README.md', 'reports/README.md', 'examples/money/README.md'],
]

const top = new Command('goldeneye')
addSubcommands(top, () => undefined)

/**
 * Returns the unknown flags in a documented command line, or the whole line if the command does not
 * exist.
 */
function unknownIn(line: string): readonly string[] {
  let command = top
  for (const word of line.split(' ')) {
    const inner = command.commands.find((one) => one.name() === word)
    if (!inner) break
    command = inner
  }
  if (command === top) return [line]
  const flags = line.replace(/ #.*| '.*?'| ".*?"/g, '').match(/--[a-z][a-z-]*/g) ?? []
  return flags.filter((flag) => !command.options.some(({ long }) => long === flag))
}

test.each(PAGES)('%s uses only commands and flags that exist', (page) => {
  const text = readFileSync(join(ROOT, page), 'utf8')
  const lines = [
    ...text.matchAll(/\bnpx --no-install goldeneye ([a-z](?:(?! \| npx)[^`\n])*)/g),
  ].map(([, line = '']) => line)
  expect(lines.flatMap(unknownIn)).toEqual([])
})

test('docs/guides/extending.md mentions every public export', () => {
  const read = (file: string) => readFileSync(join(ROOT, file), 'utf8')
  const [forUsers = ''] = read('src/building-blocks.ts').split('/** @internal')
  const listed = [...forUsers.matchAll(/^export .*\{(.*)\}/gm)].flatMap(([, names = '']) =>
    names.split(',').map((name) => name.replace('type ', '').trim()),
  )
  const own = [...read('src/api/public/run.ts').matchAll(/^export (?:async )?\w+ (\w+)/gm)]
  const names = [...listed, ...own.map(([, name = '']) => name)]
  expect(names.length).toBeGreaterThan(20)
  expect(names.filter((name) => !read('docs/guides/extending.md').includes(`\`${name}\``))).toEqual(
    [],
  )
})
