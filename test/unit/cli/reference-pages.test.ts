import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { renderReferencePages } from '../../../scripts/reference-pages.js'
import { VERBS } from '../../../src/cli/commands/verbs/verbs.js'

test.each(Object.entries(renderReferencePages()))('%s is up to date', (path, text) => {
  const committed = readFileSync(join(import.meta.dirname, '../../..', path), 'utf8')
  expect(committed, 'run `npm run docs` to regenerate the page').toBe(text)
})

test('the help lists the main commands first', () => {
  expect(Object.keys(VERBS).slice(0, 4)).toEqual(['init', 'run', 'check', 'replay'])
})
