import { parseCase } from '../../../src/cases/case-file.js'
import type { KnownCase } from '../../../src/triage/excuse/known/known-case.js'

/** Builds a known difference from a match line such as `kind=value skeleton="..."` and an optional results id. */
export function accepted(match: string, name = 'accepted', answers?: string): KnownCase {
  const seen = answers === undefined ? '' : `-- answers: ${answers}\n`
  const text = `-- goldeneye case 1\n-- known: #7\n-- reason: a test\n-- match: ${match}\n${seen}SELECT 1;`
  const file = `${name}.case.sql`
  const parsed = parseCase(text, file)
  const { known } = parsed.header
  if (!known) throw new Error('the test has written no known difference')
  return { name, file, known, case: parsed }
}
