import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { goldeneye, newPlace } from './cli.js'

const CONTROL = /[^\P{Cc}\n]/u

test('file names and values cannot control a terminal or a GitHub Actions job', async () => {
  const place = newPlace()
  const name = 'red\u001b[31m\n::error::name.sql'
  const value = 'x\u009b2J\n::error::value\n##[warning]value'
  writeFileSync(join(place.folder, name), `SELECT '${value}' AS "${value}", 'a'::BLOB;\n`)
  const flags = ['--subject', 'lab:nodes=1,mutant=blob-as-raw-text', '--reduce-budget', '0']
  const job = { GITHUB_ACTIONS: 'true' }
  const shown = await goldeneye(place, ['replay', name, ...flags], job)
  expect(shown.code).toBe(1)
  const missing = await goldeneye(place, ['replay', `not-there-${name}`], job)
  expect(missing.code).toBe(2)
  const exported = await goldeneye(place, ['export', name], job)
  expect(exported.stderr).toContain('--output FILE writes the exact text')
  for (const { stdout, stderr } of [shown, missing, exported])
    for (const text of [stdout, stderr]) {
      expect(text).not.toMatch(CONTROL)
      // Only goldeneye's own one-line annotation for the finding is allowed.
      expect(text).not.toMatch(/^\s*::(?!error file=)|##\[/m)
    }
})

test('a piped export keeps every character unchanged', async () => {
  const place = newPlace()
  const sql = "SELECT '\u001b[31m\n::error::x\t';\n"
  writeFileSync(join(place.folder, 'a.sql'), sql)
  const { stdout } = await goldeneye(place, ['export', 'a.sql'])
  expect(stdout).toContain(sql)
})
