import { expect, test } from 'vitest'
import { decodeBlob } from '../../src/cases/blob.js'
import { parseCase } from '../../src/cases/case-file.js'
import { loadConfig } from '../../src/config/config.js'
import { loadProfileFromFile, readProfileFile } from '../../src/targets/profile/profile-file.js'
import { storedPath, storedText } from './stored.js'

test.each([
  ['everything.case.sql', 'everything.json'],
  ['error-classes.case.sql', 'error-classes.json'],
  ['by-hand.case.sql', 'by-hand.json'],
  ['plain.sql', 'plain.json'],
])('%s still parses to the same case', (file, meaning) => {
  const expected = JSON.parse(storedText(`cases/${meaning}`))
  expect(parseCase(storedText(`cases/${file}`), file)).toEqual(expected)
})

test('a blob is decoded to the whole case', () => {
  const expected = JSON.parse(storedText('cases/everything.json'))
  expect(decodeBlob(storedText('cases/everything.blob'))).toEqual(expected)
})

test.each(['lab', 'everything'])('reads every field of the profile %s', (name) => {
  const file = `profiles/${name}.profile.json`
  expect(readProfileFile(storedPath(file))).toEqual(JSON.parse(storedText(file)))
})

test('a stored profile still describes its endpoint the same way', () => {
  const profile = loadProfileFromFile(storedPath('profiles/everything.profile.json'))
  expect(profile).toMatchObject({
    name: 'everything',
    statusAfterError: 'postgres',
    batches: 'transaction',
    sql: 'postgres',
    followers: 'read-only',
    reads: 'linearizable',
    sessionSetup: ["SET search_path = 'main'"],
    leaderQuery: 'SELECT is_leader()',
  })
  const written = JSON.parse(storedText('profiles/everything.profile.json'))
  expect([...profile.capabilities].sort()).toEqual(written.capabilities)
  expect(Object.fromEntries(profile.types)).toEqual({
    DECIMAL: { oids: [1700] },
    DOUBLE: { oids: [701] },
    LIST: { oids: [1007], textOnly: ['results', 'parameters'] },
    STRUCT: { oids: [2249] },
  })
})

test('reads every setting of a stored config file', () => {
  const file = 'settings/goldeneye.config.json'
  expect(loadConfig(storedPath(file))).toEqual(JSON.parse(storedText(file)))
})
