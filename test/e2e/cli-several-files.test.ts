import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { goldeneye, newPlace } from './cli.js'

async function replay(files: Readonly<Record<string, string>>, ...flags: readonly string[]) {
  const place = newPlace()
  for (const [name, text] of Object.entries(files)) writeFileSync(join(place.folder, name), text)
  return goldeneye(place, ['replay', ...Object.keys(files), ...flags])
}

test('one cause in several files is one finding, with the command that shows it again', async () => {
  const { code, stdout } = await replay(
    {
      'dates.sql': "SELECT DATE '2020-01-01' AS d;",
      'numbers.sql': 'SELECT 1.5::DOUBLE AS n;',
      'fine.sql': "SELECT 'duck' AS v;",
    },
    ...['--subject', 'lab:nodes=1,mutant=every-oid-text', '--timeout', '5m'],
  )
  expect(stdout).toContain('1 finding after 3 cases')
  expect(stdout).toMatch(/columns of type DATE, DOUBLE are described as text/)
  expect(stdout).toMatch(/ replay .*case\.sql --subject \S+ --timeout 5m\n/)
  expect(code).toBe(1)
})
