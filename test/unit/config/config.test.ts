import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { loadConfig } from '../../../src/config/config.js'
import { UsageError } from '../../../src/core/errors.js'

function configFile(text: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'goldeneye-config-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  const file = join(folder, 'config.json')
  writeFileSync(file, text)
  return file
}

/** Returns the error message that the user sees. */
function refusal(text: string): string {
  const file = configFile(text)
  try {
    loadConfig(file)
  } catch (error) {
    expect(error).toBeInstanceOf(UsageError)
    return (error as UsageError).message.replace(file, 'FILE')
  }
  throw new Error('the config was accepted')
}

test('defaults are filled in', () => {
  const targets = { one: { kind: 'duckdb' }, two: { kind: 'lab', mutant: 'm' } }
  expect(loadConfig(configFile(JSON.stringify({ targets, cases: 5 })))).toEqual({
    targets: { one: { kind: 'duckdb', threads: 1 }, two: { kind: 'lab', nodes: 3, mutant: 'm' } },
    cases: 5,
  })
})

test.each([
  ['{"case": 5}', 'FILE is not a valid config: Unrecognized key: "case"'],
  ['{"cases": 0}', 'FILE is not a valid config: cases: '],
  ['[]', 'FILE is not a valid config: '],
  ['{"targets": {"p": {"kind": "pgg"}}}', 'targets.p'],
  ['{"targets": {"p": {"kind": "pg", "url": "http://h"}}}', 'targets.p.url: must begin with'],
  ['{"targets": {"l": {"kind": "lab", "nodes": 99}}}', 'targets.l.nodes: '],
  ['', 'FILE is not valid JSON'],
  ['{\n\n"a" 1}', 'FILE is not valid JSON (line 3)'],
  [
    '{"seed": 12345678901234567890}',
    'FILE is not a valid config: seed: is too large for a JSON number',
  ],
])('rejects the config %j', (text, says) => {
  expect(refusal(text)).toContain(says)
})

test('the error for a misspelled setting suggests the right one', () => {
  const misspelt = () => loadConfig(configFile('{"durration": "10m"}'))
  expect(misspelt).toThrow(expect.objectContaining({ hint: 'did you mean duration?' }))
})

test('accepts comments, trailing commas, a BOM and CRLF', () => {
  const text = `\ufeff{
  // found last week
  "seed": 42, "timeout": 5,
  "targets": { "p": { "kind": "pg", "url": "POSTGRESQL://h/d" } },
}`
  expect(loadConfig(configFile(text.replaceAll('\n', '\r\n')))).toMatchObject({
    seed: '42',
    timeout: '5',
    targets: { p: { url: 'POSTGRESQL://h/d' } },
  })
})

test.each([
  '{"targets": {"p": {"kind": "pg", "url": "postgres://h", "password": "hunter2"}}}',
  '{"targets": {"p": {"kind": "pg", "url": "http://u:hunter2@h"}}}',
  '{"password": "hunter2" "next"}',
  '{"password": hunter2}',
])('errors never echo a value from the file: %j', (text) => {
  expect(refusal(text)).not.toContain('hunter2')
})

test('an explicitly named config file must exist', () => {
  expect(() => loadConfig('/missing/config.json')).toThrow('cannot be read: there is no such file')
})

test("uses a parent folder's config inside a repository, and resolves its paths from there", () => {
  const top = mkdtempSync(join(tmpdir(), 'goldeneye-above-'))
  const before = process.cwd()
  onTestFinished(() => {
    process.chdir(before)
    rmSync(top, { recursive: true, force: true })
  })
  const below = join(top, 'a', 'b')
  mkdirSync(below, { recursive: true })
  writeFileSync(
    join(top, 'goldeneye.config.json'),
    JSON.stringify({ subject: 'postgres', out: 'runs' }),
  )
  process.chdir(below)
  expect(loadConfig(undefined)).toEqual({ targets: {} })
  mkdirSync(join(top, '.git'))
  expect(loadConfig(undefined)).toMatchObject({
    subject: 'postgres',
    out: join('..', '..', 'runs'),
  })
})
