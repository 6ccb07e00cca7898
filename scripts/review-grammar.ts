import { writeFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { addPostgresSyntax } from '../src/sql/dialect-grammar.js'
import { readGrammar } from '../src/sql/peg/grammar.js'
import { getSyntaxFingerprint } from '../src/targets/containment/reader.js'
import { REVIEWED_SYNTAX } from '../src/targets/containment/reviewed-syntax.js'
import { extractDuckDBGrammarText } from '../src/targets/duckdb/grammar-text.js'

// Prints the syntax of the guard's grammar that has not been reviewed. With --accept, records it as reviewed.

const FILE = new URL('../src/targets/containment/reviewed-syntax.ts', import.meta.url)
const PER_LINE = 13

const { accept } = parseArgs({ options: { accept: { type: 'boolean' } } }).values
const fingerprints: string[] = []
readGrammar(addPostgresSyntax((await extractDuckDBGrammarText()) ?? ''), (alternative) => {
  const fingerprint = getSyntaxFingerprint(alternative)
  if (!REVIEWED_SYNTAX.includes(fingerprint)) console.log(alternative)
  fingerprints.push(fingerprint)
  return false
})

if (accept) {
  const lines = Array.from({ length: Math.ceil(fingerprints.length / PER_LINE) }, (_, line) =>
    fingerprints.slice(line * PER_LINE, (line + 1) * PER_LINE).join(' '),
  )
  const comment =
    '/** A fingerprint of each alternative in the grammar whose names and effects the guard knows. Written by `npm run review-grammar`. */'
  writeFileSync(FILE, `${comment}\nexport const REVIEWED_SYNTAX = \`\n${lines.join('\n')}\n\`\n`)
}
