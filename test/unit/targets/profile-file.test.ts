import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { diffProfiles, formatProbeChanges } from '../../../src/commands/probe/changes.js'
import { UsageError } from '../../../src/core/errors.js'
import { resolveProfile } from '../../../src/targets/profile/named.js'
import {
  type ProfileFile,
  printProfileFile,
  readProfileFile,
} from '../../../src/targets/profile/profile-file.js'

const folder = mkdtempSync(join(tmpdir(), 'goldeneye-profile-'))
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const lossy = { as: 'milliseconds', because: 'cut' } as const
const FILE: ProfileFile = {
  goldeneye: 'profile 1',
  endpoint: 'acme 2.0',
  capabilities: ['transactions', 'cancel'],
  statusAfterError: 'postgres',
  batches: 'transaction',
  reads: 'local',
  sessionSetup: [],
  types: {
    'VARCHAR[]': { oid: 1009, text: '{duck}' },
    TIME: { oid: 1083, text: '12:34:56.789', lossy },
    'INTEGER[]': { oid: 1007, text: '{42}', refused: ['result binary'] },
    BLOB: { oid: 17, text: '\\x00', refused: ['result binary', 'parameter binary'] },
    'DECIMAL(18,2)': { oid: 1700, modifier: 1179654, text: '0.00', wrong: ['result text'] },
    HUGEINT: { missing: true },
  },
}

function written(name: string, text: string): string {
  const path = join(folder, name)
  writeFileSync(path, text)
  return path
}

test('stores rejected features in format 2, so that older versions do not misread the file', () => {
  const refused = [{ needs: ['function:list_sum'], because: 'the endpoint refuses it: no' }]
  const text = printProfileFile({ ...FILE, refused })
  expect(text).toContain('"goldeneye": "profile 2"')
  const path = written('refused.json', text)
  expect(readProfileFile(path)).toMatchObject({ refused, types: FILE.types })
  expect(resolveProfile(path).refused).toEqual(refused)
})

test('prints a sorted file with one line per type', () => {
  expect(printProfileFile(FILE)).toMatchInlineSnapshot(`
    "{
      "goldeneye": "profile 1",
      "endpoint": "acme 2.0",
      "capabilities": [
        "cancel",
        "transactions"
      ],
      "batches": "transaction",
      "reads": "local",
      "sessionSetup": [],
      "statusAfterError": "postgres",
      "types": {
        "BLOB": { "oid": 17, "refused": ["result binary","parameter binary"], "text": "\\\\x00" },
        "DECIMAL(18,2)": { "modifier": 1179654, "oid": 1700, "text": "0.00", "wrong": ["result text"] },
        "HUGEINT": { "missing": true },
        "INTEGER[]": { "oid": 1007, "refused": ["result binary"], "text": "{42}" },
        "TIME": { "lossy": {"as":"milliseconds","because":"cut"}, "oid": 1083, "text": "12:34:56.789" },
        "VARCHAR[]": { "oid": 1009, "text": "{duck}" }
      }
    }
    "
  `)
})

test('round-trips a profile file', () => {
  const path = written('acme.profile.json', printProfileFile(FILE))
  const read = readProfileFile(path)
  expect(diffProfiles(FILE, read)).toEqual([])
  expect(printProfileFile(read)).toBe(printProfileFile(FILE))
})

test('merges types by key and keeps only the losses that they all share', () => {
  const profile = resolveProfile(written('acme.profile.json', printProfileFile(FILE)))
  expect(profile).toMatchObject({ name: 'acme', batches: 'transaction', reads: 'local' })
  expect(profile.capabilities).toEqual(new Set(['cancel', 'transactions']))
  expect(Object.fromEntries(profile.types)).toEqual({
    TIME: { oids: [1083], lossy },
    LIST: { oids: [1007, 1009] },
    BLOB: { oids: [17], textOnly: ['results', 'parameters'] },
    DECIMAL: { oids: [1700] },
  })
})

test.each([
  ['invalid JSON', '{', 'is not valid JSON'],
  ['unrelated JSON', '{"name": "x"}', 'is not a goldeneye profile file'],
  ['a newer format', '{"goldeneye": "profile 3"}', 'by a newer goldeneye (format 3'],
  ['a list', '[]', 'is not a goldeneye profile file'],
  ['an unknown member', printProfileFile(FILE).replace('"reads"', '"raeds"'), 'raeds'],
  ['an unknown capability', printProfileFile(FILE).replace('"cancel"', '"fly"'), 'capabilities.0'],
  [
    'an invalid type',
    printProfileFile(FILE).replace('"BLOB"', '"BL OB("'),
    '"BL OB(" is not a DuckDB type',
  ],
])('rejects a file with %s and explains why', (name, text, says) => {
  const path = written(`${name}.json`, text)
  const read = () => readProfileFile(path)
  expect(read).toThrow(UsageError)
  expect(read).toThrow(says)
})

test('reports a missing file', () => {
  expect(() => resolveProfile(join(folder, 'none.json'))).toThrow('there is no profile file')
})

test('lists changes line by line and ignores the version', () => {
  const { BLOB: _, ...types } = FILE.types
  const after: ProfileFile = {
    ...FILE,
    endpoint: 'acme 2.1',
    capabilities: ['transactions', 'portals'],
    batches: 'each',
    types: { ...types, TIME: { oid: 1083, text: '12:34:56.789' }, UUID: { missing: true } },
  }
  expect(formatProbeChanges(diffProfiles(FILE, after))).toMatchInlineSnapshot(`
    "batches
      - "transaction"
      + "each"
    capabilities.cancel
      - yes
      + no: a running statement cannot be canceled
    capabilities.portals
      - no: a result cannot be fetched in pages
      + yes
    types.BLOB
      - { "oid": 17, "refused": ["result binary","parameter binary"], "text": "\\\\x00" }
    types.TIME
      - { "lossy": {"as":"milliseconds","because":"cut"}, "oid": 1083, "text": "12:34:56.789" }
      + { "oid": 1083, "text": "12:34:56.789" }
    types.UUID
      + { "missing": true }
    "
  `)
})
