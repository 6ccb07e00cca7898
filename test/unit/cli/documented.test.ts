import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Command } from 'commander'
import { expect, test } from 'vitest'
import { addSubcommands } from '../../../src/cli/definitions/commands.js'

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

test('the package exports exactly the values and types in the API reference', () => {
  const read = (file: string) => readFileSync(join(ROOT, file), 'utf8')
  const [index, page] = [read('src/index.ts'), read('docs/reference/api.md')]
  expect(index).not.toMatch(/^export (?!(?:type )?\{)/m)
  const exported = [...index.matchAll(/\{([^}]*)\}/g)]
    .flatMap(([, list = '']) => list.split(','))
    .flatMap((entry) => /\w+$/.exec(entry.trim()) ?? [])
  // Values open a table row. Types and classes are in Pascal case, anywhere on the page.
  const values = (page.match(/^\| `[^|]+/gm) ?? []).join('').match(/(?<=`)\w+/g) ?? []
  const types = page.match(/(?<=`)[A-Z][a-z]\w*(?=`)/g) ?? []
  const documented = new Set([...values, ...types]).difference(new Set(['AbortSignal']))
  expect(exported.toSorted()).toEqual([...documented].sort())
})
