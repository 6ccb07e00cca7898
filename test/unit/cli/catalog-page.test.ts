import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { CATALOG_PATH, renderCatalogPage } from '../../../scripts/catalog-page.js'

test(`${CATALOG_PATH} is up to date`, () => {
  const committed = readFileSync(join(import.meta.dirname, '../../..', CATALOG_PATH), 'utf8')
  expect(committed, 'run `npm run docs` to regenerate the page').toBe(renderCatalogPage())
})
