import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import {
  extractDuckDBGrammarText,
  VERSION_WITH_GRAMMAR,
} from '../../../../src/targets/duckdb/grammar-text.js'

test('the version that users are told to pin is the tested one, and includes the grammar', async () => {
  const lock = readFileSync(new URL('../../../../package-lock.json', import.meta.url), 'utf8')
  const { version } = JSON.parse(lock).packages['node_modules/@duckdb/node-api']
  expect(VERSION_WITH_GRAMMAR).toBe(version)
  expect(await extractDuckDBGrammarText()).toContain('SelectStatement')
})
