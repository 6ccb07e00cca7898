// `npm run docs`: regenerates the reference pages and the README's count from the definitions in the code.
import { writeFileSync } from 'node:fs'
import { CATALOG_PATH, renderCatalogPage } from './catalog-page.js'
import { README_PATH, renderReadme } from './readme-page.js'
import { renderReferencePages } from './reference-pages.js'

const pages = {
  ...renderReferencePages(),
  [CATALOG_PATH]: renderCatalogPage(),
  [README_PATH]: renderReadme(),
}

for (const [path, text] of Object.entries(pages)) {
  writeFileSync(new URL(`../${path}`, import.meta.url), text)
  console.log(`Wrote ${path}`)
}
