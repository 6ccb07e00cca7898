import { parseCase, printCase } from '../../../src/cases/case-file.js'
import { buildKnownCase, readRecordedDifference } from '../../../src/commands/known/known-case.js'
import type { FindingSummary } from '../../../src/report/findings.js'
import type { KnownCase } from '../../../src/triage/excuse/known/known-case.js'
import { migrateKnown } from '../../../src/triage/excuse/known/load.js'

/** Builds a known difference from a match line such as `kind=value skeleton="..."` and an optional results id. */
export function accepted(match: string, name = 'accepted', answers?: string): KnownCase {
  const seen = answers === undefined ? '' : `-- answers: ${answers}\n`
  const text = `-- goldeneye case 1\n-- known: #7\n-- reason: a test\n-- match: ${match}\n${seen}SELECT 1;`
  const file = `${name}.case.sql`
  const parsed = parseCase(text, file)
  const { known } = parsed.header
  if (!known) throw new Error('the test has written no known difference')
  return migrateKnown({ name, file, known, case: parsed })
}

/** The file that `known add` writes, as the next run reads it. */
export function acceptFinding(finding: FindingSummary): KnownCase {
  const seen = readRecordedDifference({
    finding,
    run: { subject: { profile: 'duckdb' }, oracles: [] },
  })
  const metadata = { issue: '#7', reason: 'a test', applies: [] }
  const file = parseCase(seen ? printCase(buildKnownCase(seen, metadata)) : '', finding.id)
  const { known } = file.header
  if (!known) throw new Error(`${finding.id} cannot be accepted`)
  return { name: finding.id, file: finding.id, known, case: file }
}
