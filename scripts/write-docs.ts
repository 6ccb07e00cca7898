// `npm run docs`: regenerates the reference pages from the command definitions and the config schema.
import { writeFileSync } from 'node:fs'
import { renderReferencePages } from './reference-pages.js'

for (const [path, text] of Object.entries(renderReferencePages())) {
  writeFileSync(new URL(`../${path}`, import.meta.url), text)
  console.log(`Wrote ${path}`)
}
