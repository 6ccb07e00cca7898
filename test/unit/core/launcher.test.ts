import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { formatCommand, LAUNCHER } from '../../../src/core/launcher.js'

test('a command quotes its words', () => {
  expect(formatCommand('replay', 'my file $(x).sql', '--keep')).toBe(
    `${LAUNCHER} replay 'my file $(x).sql' --keep`,
  )
})

test('only formatCommand puts a variable after the launcher', () => {
  const source = join(import.meta.dirname, '../../../src')
  const handmade =
    /\$\{LAUNCHER\}[^`\n]*\$\{(?!LAUNCHER\})|\[\s*(?:LAUNCHER\b|`\$\{LAUNCHER\}[^`]*`,\s*\.\.\.)|LAUNCHER \+/
  const files = globSync('**/*.ts', { cwd: source }).filter((file) =>
    handmade.test(readFileSync(join(source, file), 'utf8')),
  )
  expect(files).toEqual(['core/launcher.ts'])
})
