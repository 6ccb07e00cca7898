import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { README_PATH, renderReadme } from '../../../scripts/readme-page.js'

test(`${README_PATH} has the current number of basic combinations`, () => {
  const committed = readFileSync(join(import.meta.dirname, '../../..', README_PATH), 'utf8')
  expect(committed, 'run `npm run docs` to update the number').toBe(renderReadme())
})
